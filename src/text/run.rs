//! The errors of the library's `Run`.

pub(crate) const NO_EXPLANATION: &str =
    "this run has no such reply; use one that it returned after the request ended";

pub(crate) fn no_verdict(key: &str) -> String {
    format!("\"{key}\" is one of the shop's carts, whose requests aren't kept; judge another key")
}

pub(crate) fn nothing_to_merge(client: &str, key: &str) -> String {
    format!("{client} knows no version of \"{key}\" to merge; have {client} get it first")
}
