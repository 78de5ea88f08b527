//! User actions on clients, nodes, messages, the network and the policy.

pub(super) mod client_forms;
mod clients;
pub(super) mod commands;
mod effect;
pub(super) mod faults;
pub(super) mod keys;
mod members;
mod messages;
mod network;
mod places;
mod put;
mod repair;
pub(super) mod split;
pub(super) mod updates;
