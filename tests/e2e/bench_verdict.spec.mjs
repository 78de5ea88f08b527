import { judge } from './bench_verdict.mjs';
import { expect, test } from './fixtures.mjs';

const row = (judged, build, by = 'p95') => ({ what: 'a frame', median: judged, worst: judged, judged, by, budget: 16, build });
const failures = (rows, hasOtherBuild) => judge(rows, hasOtherBuild).map((verdict) => verdict.fails);

test('against another build, the benchmark fails only where this one is over 10% worse', () => {
  const rows = [row(110, 0), row(11.1, 0), row(50, 0), row(100, 1), row(10, 1), row(80, 1)];
  expect(failures(rows, true)).toEqual([false, true, false]);
  expect(failures([row(20, 0, 'ratio')], true)).toEqual([false]);
});

test('alone, the benchmark fails on a missed ratio, but not on a missed time', () => {
  expect(failures([row(20), row(20, 0, 'ratio'), row(16, 0, 'ratio')], false)).toEqual([false, true, false]);
});
