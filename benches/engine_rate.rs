//! Measures engine throughput on the `benches/engine` workload. `cargo xtask bench --rate` builds this
//! natively and as wasm (with the page's settings), then runs the two alternately.

use quorumscope::workloads::puts::{Engine, MESSAGES_PER_PUT};

const NODES: u16 = 5;
const LATENCY_MS: u64 = 10;

/// Makes `puts` writes and returns the number of messages delivered.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
pub fn messages(puts: u32) -> u32 {
    let mut engine = Engine::new(NODES, LATENCY_MS);
    engine.run(puts.into());
    let delivered = engine.delivered();
    assert_eq!(delivered, u64::from(puts) * MESSAGES_PER_PUT);
    u32::try_from(delivered).unwrap_or(u32::MAX)
}

/// Does nothing: on wasm, JavaScript calls [`messages`] directly.
#[cfg(target_arch = "wasm32")]
fn main() {}

/// Prints the median throughput in messages per second.
#[cfg(not(target_arch = "wasm32"))]
fn main() {
    let mut rates: Vec<f64> = (0..15)
        .map(|_| {
            let start = std::time::Instant::now();
            f64::from(messages(2_000)) / start.elapsed().as_secs_f64()
        })
        .collect();
    rates.sort_by(f64::total_cmp);
    println!("{:.0}", rates[rates.len() / 2]);
}
