//! Compares the time for 4,000 keys with that for 400: `cargo bench -p benches --bench keys`. The two sizes alternate, so
//! machine load affects both equally.

#[path = "../tests/shared/many_keys.rs"]
mod many_keys;

use many_keys::{FEW, MANY, RATIO_MAX, WORKLOADS};
use std::process::ExitCode;
use std::time::Instant;

const ROUNDS: usize = 15;

fn main() -> ExitCode {
    let mut code = ExitCode::SUCCESS;
    for (name, steps) in WORKLOADS {
        let mut times = [Vec::new(), Vec::new()];
        for _ in 0..ROUNDS {
            for (carts, times) in [FEW, MANY].into_iter().zip(&mut times) {
                let start = Instant::now();
                many_keys::run(carts, steps);
                times.push(start.elapsed());
            }
        }
        let [few, many] = times.map(|mut times| {
            times.sort();
            times[ROUNDS / 2]
        });
        let ratio = many.div_duration_f64(few);
        println!("{name}: {few:.1?} for {FEW} keys, {many:.1?} for {MANY}, ratio {ratio:.1}");
        if many > few * RATIO_MAX {
            println!("{name} is over its budget of {RATIO_MAX}");
            code = ExitCode::FAILURE;
        }
    }
    code
}
