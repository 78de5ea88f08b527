//! Notices: brief confirmations, warnings and input errors.

use super::length;
use crate::text::page;
use crate::time::{SimDuration, SimTime};

pub fn not_begun(why: &str) -> String {
    format!("Couldn't start a new run: {why}")
}

pub(crate) fn not_changed(why: &str) -> String {
    format!("Nothing changed: {why}.")
}

pub const fn begun_anew() -> &'static str {
    "This needs a new cluster, so a new run has started. Undo brings the old one back."
}

pub const fn new_system() -> &'static str {
    "A new, empty cluster. Undo brings the old one back."
}

pub fn had_no_copy(node: &str, key: &str) -> String {
    format!("{node} had no copy of {key}.")
}

pub const fn copied() -> &'static str {
    "Link copied."
}

pub const fn emptied() -> &'static str {
    "An empty cluster, with your rules. Undo brings the old run back."
}

pub const fn started_over() -> &'static str {
    "The run is back to its original state. Undo restores your changes."
}

/// Returns the reason for a node count, token count or seed that isn't a whole number, to pass to [`not_begun`].
pub const fn no_whole_number() -> &'static str {
    "the node count, tokens and seed must be whole numbers, such as 6, 8 and 42."
}

pub const fn no_more_time() -> &'static str {
    "This run has reached its size limit. Rewind, or start over with fewer nodes or less \
     frequent gossip and anti-entropy."
}

pub const fn full() -> &'static str {
    "Can't do that: this run has reached its size limit. Rewind, or start over with fewer \
     nodes or less frequent gossip and anti-entropy."
}

pub const fn opening() -> &'static str {
    "Opening a long run, which may take a while. Using the current run will cancel loading."
}

pub const fn not_opened_after_all() -> &'static str {
    "Canceled loading the other run because you continued with this one."
}

pub fn not_opened(why: &str) -> String {
    let stop = if why.ends_with('?') { "" } else { "." };
    format!("Couldn't open this run: {why}{stop} Your current run is unchanged.")
}

pub fn left_out(parts: &str) -> String {
    format!("Ignored this part of the link: {parts}.")
}

pub const fn made_by_another_version() -> &'static str {
    "This link is from a different version of Quorumscope, so the run may play out differently."
}

pub fn nothing_to_merge(client: &str) -> String {
    format!("{client} doesn't have that version. Read the key first, then merge the results.")
}

pub fn no_key(client: &str) -> String {
    format!("{client}'s key is empty. Enter one first.")
}

pub fn no_offset(text: &str) -> String {
    format!(
        "“{text}” isn't a valid clock offset. Enter a number and a unit, such as 5 s or -200 ms."
    )
}

pub fn no_time_of_run(text: &str, now: SimTime) -> String {
    format!(
        "“{text}” isn't a time in this run. Enter a time from 0 s to {}, such as 0.05 s.",
        length(SimDuration::from_us(now.as_us()))
    )
}

pub fn no_node_then(name: &str, then: SimTime) -> String {
    format!("{name} hadn't joined yet at {}. Enter a later time.", page::time(then))
}

pub fn no_arrival(text: &str) -> String {
    format!(
        "“{text}” isn't a valid arrival time. Enter a time like 0.25 s, or a delay like +20 ms."
    )
}

pub fn arrival_is_past(text: &str, now: &str) -> String {
    format!("“{text}” is in the past: it's now {now}. Enter a later time, or a delay like +20 ms.")
}

pub const fn nothing_waits() -> &'static str {
    "No messages are waiting for you to deliver them."
}

pub fn no_delay(text: &str) -> String {
    format!("“{text}” isn't a valid delay. Enter a number and a unit, such as 5 ms or 1 s.")
}

pub fn bounds_crossed(text: &str) -> String {
    format!(
        "“{text}” would make the first delay longer than the second. Change the other field first."
    )
}

pub fn no_share(text: &str) -> String {
    format!(
        "“{text}” isn't a valid rate. Enter a percentage from 0 to 100, such as 2 %, or a fraction like 1/50."
    )
}

pub fn too_long(most: u32) -> String {
    format!("That's too long. The limit is {most} bytes.")
}

pub const fn nothing_to_play() -> &'static str {
    "Nothing to play: try a put or a get first."
}

pub const fn not_remembered() -> &'static str {
    "Couldn't store this run in your browser. Save it as a file to keep it."
}

pub const fn not_copied() -> &'static str {
    "Couldn't copy the link. Copy it from the address bar instead."
}

pub const fn not_read() -> &'static str {
    "Couldn't read that file. Your current run is unchanged."
}

pub const fn file_name() -> &'static str {
    "quorumscope-run.json"
}
