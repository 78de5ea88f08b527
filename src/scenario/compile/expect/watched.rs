//! Compiles `once`, `always` and `most_siblings`.

use super::claim;
use crate::scenario::compile::scope::Scope;
use crate::scenario::expect::{Expected, Watched};
use crate::scenario::format::{Expect, MostSiblings};
use crate::scenario::place::Place;
use std::rc::Rc;

pub(super) fn most_siblings(
    scope: &mut Scope<'_>,
    given: &MostSiblings,
    place: &Place<'_>,
) -> Option<Expected> {
    let key = scope.used_key(given.key.as_deref(), place);
    let watch = watch(scope, Watched::MostSiblings(key));
    Some(Expected::MostSiblings { watch, at_most: given.at_most })
}

pub(super) fn once(scope: &mut Scope<'_>, given: &Expect, place: &Place<'_>) -> Option<Expected> {
    let form = scope.elsewhere(("once", true), |scope| claim(scope, given, place))?;
    Some(Expected::Watched(watch(scope, Watched::Once(form))))
}

pub(super) fn always(scope: &mut Scope<'_>, given: &Expect, place: &Place<'_>) -> Option<Expected> {
    let form = scope.elsewhere(("always", true), |scope| claim(scope, given, place))?;
    Some(Expected::Watched(watch(scope, Watched::Always(form))))
}

fn watch(scope: &mut Scope<'_>, watched: Watched) -> usize {
    scope.watched.push(Rc::new(watched));
    scope.watched.len() - 1
}

/// Rejects a `trial` (steps run in a copy of the run) inside another one. Inside `once` and `always`, it rejects any
/// `trial` and any expectation about the whole run.
pub(super) fn check_nesting(scope: &mut Scope<'_>, head: &str, place: &Place<'_>) -> Option<()> {
    if head == "trial" && scope.is_tried() {
        let sentence = "trials can't be nested; append these steps to the outer trial";
        scope.error(&place.field(head), sentence);
        return None;
    }
    let Some(outer) = scope.moment() else { return Some(()) };
    if head == "trial" {
        let sentence = format!("a trial can't run after every event; move it out of \"{outer}\"");
        scope.error(&place.field(head), sentence);
        return None;
    }
    if matches!(head, "messages" | "moved" | "most_siblings" | "once" | "always") {
        let sentence = format!(
            "\"{head}\" covers the whole run so far, not one moment; move it out of \"{outer}\""
        );
        scope.error(&place.field(head), sentence);
        return None;
    }
    Some(())
}
