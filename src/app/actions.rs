//! What a user does to clients, nodes, messages, the network and the rules.

mod commands;
mod drafts;
mod faults;
mod messages;
mod network;
mod panels;
mod system;
