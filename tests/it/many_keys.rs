//! The workloads that `tests/hostile` and `benches/keys.rs` measure run to their end.

use crate::scenario;

#[path = "../shared/many_keys.rs"]
mod shared;

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn each_measured_workload_settles() {
    for (name, steps) in shared::WORKLOADS {
        for carts in [shared::FEW, shared::MANY] {
            let file = scenario::parse(&shared::file(carts, steps)).expect("a well-formed file");
            let history = scenario::play(&file).history;
            let world = history.world();
            assert!(!history.is_full(), "{name} with {carts} keys");
            assert!(
                world.is_quiet() && world.cluster().view.is_settled(),
                "{name} with {carts} keys"
            );
        }
    }
}
