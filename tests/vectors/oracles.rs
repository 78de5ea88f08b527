//! Reference implementations of rules that the engine lacks or represents differently. Each module follows
//! one real system and is checked by the published cases. If the engine has the same rule, a test compares
//! the two.

pub mod clock_pruning;
pub mod consistency_level;
pub mod dotted;
pub mod event_clock;
pub mod most_recent;
pub mod network_topology;
pub mod position_160;
pub mod riak_get_core;
pub mod riak_put_core;
pub mod riak_ring;
pub mod xor_tree;
