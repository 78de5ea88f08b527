//! User actions on clients, nodes, messages, the network and the policy.

mod commands;
mod conditions;
mod drafts;
mod effect;
pub(super) mod faults;
pub(super) mod keys;
mod messages;
mod network;
mod panels;
mod places;
mod put;
mod repair;
mod split;
pub(super) mod system;
pub(super) mod updates;
mod why;
