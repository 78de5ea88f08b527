//! Reference implementations that the engine is compared with. Each follows one real system, and the
//! published cases check it.

pub mod consistency_level;
pub mod network_topology;
pub mod position_160;
pub mod riak_get_core;
pub mod riak_put_core;
pub mod riak_ring;
