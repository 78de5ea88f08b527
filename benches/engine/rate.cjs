// Prints the wasm engine's median throughput in messages per second. The argument is the wasm-bindgen module
// for `benches/engine_rate.rs`.
const { messages } = require(process.argv[2]);

const PUTS = 2_000;
const ROUNDS = 15;
const rates = [];
// Negative rounds warm up the JIT and aren't counted.
for (let round = -ROUNDS; round < ROUNDS; round += 1) {
  const start = performance.now();
  const delivered = messages(PUTS);
  if (round >= 0) {
    rates.push((delivered * 1e3) / (performance.now() - start));
  }
}
rates.sort((left, right) => left - right);
console.log(rates[ROUNDS >> 1].toFixed(0));
