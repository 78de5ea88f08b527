// Links to the runs in tests/it/why, opened at their end.
import { readFileSync } from 'node:fs';

export function caseFragment(topic, name) {
  const cases = JSON.parse(readFileSync(new URL(`../it/why/${topic}.json`, import.meta.url), 'utf8'));
  const { cluster: { nodes = 3, ...rules }, script } = cases.find((one) => one.name === name);
  const cluster = { nodes, ...rules, ...(rules.leader ? {} : { preference: { cart: [...'ABCDE'].slice(0, nodes) } }) };
  const network = { latency: { fixed: '5ms' }, client_latency: { fixed: '5ms' } };
  const run = { version: 1, cluster, network, clients: ['Alice', 'Bob'], script };
  return `at=100000000&run=${encodeURIComponent(JSON.stringify(run))}`;
}
