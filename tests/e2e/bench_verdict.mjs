// Decides which of the page benchmark's figures fail it. See docs/contributing/performance.md.

/**
 * One figure. `build` is 1 for the other build, and `by` names the statistic in `judged`.
 * @typedef {{ what: string, build?: number, median: number, worst: number, judged: number, by: string, budget: number }} Row
 */

const WORST_RATIO = 1.1;

/**
 * Judges one measurement's rows, which each build lists in the same order. A time depends on the machine, so only a
 * comparison within one run can fail: with the other build if there is one, and else a row that is a ratio itself.
 * @param {Row[]} rows
 * @param {boolean} hasOtherBuild
 * @returns {{ text: string, fails: boolean }[]}
 */
export function judge(rows, hasOtherBuild) {
  const others = rows.filter((row) => row.build);
  return rows.filter((row) => !row.build).map((row, place) => {
    const isMet = row.judged <= row.budget;
    const text = `${row.what}\n  median ${row.median.toFixed(2)}  worst ${row.worst.toFixed(1)}  `
      + `${row.by} ${row.judged.toFixed(2)}: ${isMet ? 'meets' : 'misses'} the goal of ${row.budget}`;
    const other = others.at(place);
    if (!other) return { text, fails: !hasOtherBuild && row.by === 'ratio' && !isMet };
    const ratio = row.judged / other.judged;
    const fails = ratio > WORST_RATIO;
    return { text: `${text}\n  ${ratio.toFixed(2)} times the other build's ${other.judged.toFixed(2)}${fails ? ': WORSE' : ''}`, fails };
  });
}
