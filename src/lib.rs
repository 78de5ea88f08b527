//! A deterministic simulator of a Dynamo-style key-value cluster. It's the engine of the Quorumscope page, and it
//! needs no browser.
//!
//! # Crash a node, read, and ask why
//!
//! Describe the cluster and its script as JSON, play it, and look up the requests in the ledger.
//!
//! ```
//! use quorumscope::check::why::{Inquiry, Question};
//! use quorumscope::dynamo::message::Outcome;
//! use quorumscope::scenario;
//! use quorumscope::sim::ledger::Ledger;
//!
//! let file = scenario::parse(r#"{
//!     "version": 1,
//!     "cluster": {"nodes": ["A", "B", "C"], "quorum": {"n": 3, "r": 2, "w": 2}},
//!     "clients": ["Alice"],
//!     "script": [
//!         {"put": {"key": "cart", "value": ["milk"], "via": "A"}},
//!         {"after": "100ms", "crash": ["A"]},
//!         {"get": {"key": "cart", "via": "B"}},
//!         {"run_until": "idle"}
//!     ]
//! }"#)?;
//! let played = scenario::play(&file);
//!
//! let ledger = Ledger::of(played.history.trace());
//! let read = ledger.iter().last().expect("the script has requests");
//! assert_eq!(read.outcome, Some(Outcome::Ok));
//! let values = read.record.iter().flat_map(|record| record.values());
//! assert_eq!(values.map(ToString::to_string).collect::<Vec<_>>(), ["[milk]"]);
//!
//! let why = Inquiry::explain(&played.history, played.ended_at, Question::Reply(read.op));
//! let why = why.expect("the read is in this run").to_string();
//! println!("{why}");
//! # assert!(why.contains("milk") && why.contains("\n  1. ") && why.contains("B and C"), "{why}");
//! # Ok::<(), scenario::Problem>(())
//! ```
//!
//! ```text
//! Why did Alice get “milk”?
//!   Because Alice put “milk”.
//!   Replicas of cart: A, B and C. A was down.
//!   1. Alice put “milk”. (0 ms)
//! ```
//!
//! A script can also `delete`, `merge`, `restart`, `pause`, `partition`, `heal`, `join`, `leave` and `expect`. Set
//! the cluster's `preset` to `riak`, `cassandra`, `dynamodb` or `mysql` for another system's rules.
//! `docs/scenarios.md` in the repository describes the whole format, and [`scenario::schema()`] returns its schema.
//!
//! # Judge a key, and look into a replica
//!
//! Names in the file become ids in the engine. The world's [`Names`](sim::names::Names) translates.
//!
//! ```
//! use quorumscope::check::judge::judge;
//! use quorumscope::dynamo::{ids::NodeId, quorum::plan::Replica};
//! use quorumscope::scenario;
//! use quorumscope::sim::ledger::Ledger;
//!
//! let played = scenario::play(&scenario::parse(r#"{
//!     "version": 1,
//!     "cluster": {"nodes": ["A", "B", "C"], "quorum": {"n": 3, "r": 1, "w": 1}},
//!     "clients": ["Alice", "Bob"],
//!     "script": [
//!         {"partition": [["A", "Alice"], ["B", "C", "Bob"]]},
//!         {"put": {"client": "Alice", "key": "cart", "value": ["milk"], "via": "A"}},
//!         {"after": "100ms", "get": {"client": "Bob", "key": "cart", "via": "B"}},
//!         {"after": "100ms", "heal": true}
//!     ]
//! }"#)?);
//! let (world, ledger) = (played.history.world(), Ledger::of(played.history.trace()));
//! let key = world.names().find_key("cart").expect("the script uses it");
//!
//! let verdict = judge(&ledger, world, played.ended_at, key, None).expect("a consistent ledger");
//! assert_eq!(verdict.stale_reads.len(), 1);
//!
//! let a = NodeId(0);
//! let copy = world.node(a).and_then(|node| node.store().get(key.id, Replica::own(a)));
//! assert_eq!(copy.expect("A stored the put").values().count(), 1);
//! # Ok::<(), scenario::Problem>(())
//! ```
//!
//! # Act without a script
//!
//! A [`History`](sim::history::History) takes commands at any time. Nodes are numbered in the file's order.
//!
//! ```
//! use quorumscope::dynamo::ids::NodeId;
//! use quorumscope::scenario;
//! use quorumscope::sim::{command::Command, history::History, world::Health};
//! use quorumscope::time::{SimDuration, SimTime};
//!
//! let file = scenario::parse(r#"{"version": 1, "cluster": {"nodes": 3}}"#)?;
//! let mut history = History::new(file.setup());
//! history.act(SimTime::ZERO + SimDuration::from_ms(50), Command::Crash(vec![NodeId(1)]));
//! assert_eq!(history.world().hosts()[1].health, Health::Down);
//!
//! history.seek_time(SimTime::ZERO);
//! assert_eq!(history.world().hosts()[1].health, Health::Up);
//! # Ok::<(), scenario::Problem>(())
//! ```
//!
//! # Where to go next
//!
//! | To | Use |
//! |---|---|
//! | try another random seed | [`Scenario::with_seed`](scenario::Scenario::with_seed) |
//! | check a script's `expect` steps | [`Played::held`](scenario::Played::held) |
//! | get all results and verdicts, ready for serde | [`scenario::report()`] |
//! | see a request's value, route and replies | [`OpRecord`](sim::ledger::OpRecord) |
//! | see every message and its cause | [`History::trace`](sim::history::History::trace) |
//! | check for lost writes or linearizability | the other fields of [`Verdict`](check::Verdict) |
//! | ask other questions, or get the causes as data | [`Question`](check::why::Question), [`Inquiry`](check::why::Inquiry) |
//! | save a run, or link to it | [`scenario::save()`], [`link::write`] |
//!
//! # Compatibility
//!
//! Public paths stay, and so do the results of old files. New features add variants and fields, though, and no
//! type is marked `#[non_exhaustive]`.
//!
//! - Match enums with a `_` arm. These grow most often: [`Command`](sim::command::Command),
//!   [`TraceKind`](sim::trace::TraceKind), [`Message`](dynamo::message::Message), [`Note`](dynamo::note::Note),
//!   [`Question`](check::why::Question), [`Fact`](check::why::Fact), [`Change`](check::why::Change), and those in
//!   [`dynamo::policy`] and [`scenario::format`].
//! - Match structs with `..`, and don't build them field by field. Get a [`Setup`](sim::setup::Setup) or a
//!   [`Policy`](dynamo::policy::Policy) from a scenario, then change its fields.
//! - Don't parse sentences. Their wording can change in any version.
//!
//! The modules that draw the page and run the command line are hidden here. Their paths stay too, but they aren't
//! meant for other programs.

// `as` drops bits silently, so conversions go through `checked` (invariant 14 in ARCHITECTURE.md).
#![cfg_attr(
    not(test),
    warn(clippy::cast_possible_truncation, clippy::cast_possible_wrap, clippy::cast_sign_loss)
)]
// The page sorts through `sort`. clippy.toml lists the methods.
#![cfg_attr(all(target_arch = "wasm32", not(test)), warn(clippy::disallowed_methods))]

#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, unused_imports, reason = "`ui` uses it"))]
#[doc(hidden)]
pub mod app;
pub mod check;
mod checked;
#[cfg(not(target_arch = "wasm32"))]
#[doc(hidden)]
pub mod cli;
pub mod dynamo;
pub mod export;
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "`ui` uses it"))]
mod homework;
pub mod lab;
pub mod lesson;
pub mod limits;
pub mod link;
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, unused_imports, reason = "`ui` uses it"))]
#[doc(hidden)]
pub mod projection;
pub mod scenario;
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, unused_imports, reason = "`ui` uses it"))]
#[doc(hidden)]
pub mod scene;
pub mod sim;
mod sort;
mod stage_view;
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, unused_imports, reason = "`ui` uses it"))]
#[doc(hidden)]
pub mod text;
pub mod time;

#[cfg(target_arch = "wasm32")]
#[doc(hidden)]
pub mod ui;
