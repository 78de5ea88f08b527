//! Compiles steps that hold, release, duplicate or delay messages.

use super::scope::Scope;
use super::step::within_a_run;
use crate::scenario::duration::write_us;
use crate::scenario::format::{Delay, HeldMessages, OfMessage};
use crate::scenario::place::Place;
use crate::sim::command::Command;
use crate::sim::flight::{FlightId, Handling};
use crate::time::SimTime;

pub(super) fn hold(scope: &mut Scope<'_>, of: HeldMessages, place: &Place<'_>) -> Option<Command> {
    require_automatic_network(scope, place, "every message is already held; remove this step")?;
    Some(match of {
        HeldMessages::All(_) => Command::HoldAll,
        HeldMessages::One(of) => Command::Handle(FlightId(of.message), Handling::Hold),
    })
}

pub(super) fn release(
    scope: &mut Scope<'_>,
    of: HeldMessages,
    place: &Place<'_>,
) -> Option<Command> {
    require_automatic_network(scope, place, "messages can't be released; use \"deliver\"")?;
    Some(match of {
        HeldMessages::All(_) => Command::ReleaseAll,
        HeldMessages::One(of) => Command::Handle(FlightId(of.message), Handling::Release),
    })
}

/// Compiles a `duplicate` step. It works on a manual network too, where each copy needs a separate `deliver` step.
pub(super) fn duplicate(of: OfMessage) -> Command {
    Command::Handle(FlightId(of.message), Handling::Duplicate)
}

pub(super) fn delay(scope: &mut Scope<'_>, delay: Delay, place: &Place<'_>) -> Option<Command> {
    let at = &place.field("until");
    require_automatic_network(
        scope,
        place,
        "messages can't be delayed; use \"deliver\" at that time",
    )?;
    let until = within_a_run(scope, delay.until, at);
    if until < scope.latest_at {
        let latest = write_us(scope.latest_at.as_us());
        scope.error(at, format!("a message can't arrive in the past; write {latest} or later"));
    }
    let handling = Handling::Delay(SimTime(until.as_us()));
    Some(Command::Handle(FlightId(delay.message), handling))
}

/// Checks that the network delivers messages automatically. If a script delivers them by hand, reports an error and returns
/// `None`.
fn require_automatic_network(
    scope: &mut Scope<'_>,
    place: &Place<'_>,
    sentence: &str,
) -> Option<()> {
    if !scope.is_manual {
        return Some(());
    }
    scope.cluster_error(place, format!("on a manual network, {sentence}"));
    None
}
