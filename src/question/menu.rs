//! Lists the questions that fit at a place in a story, so that nobody needs the syntax.

use super::Solver;
use super::measure::RequestKind;
use super::scope::Scope;
use crate::scenario::TeacherLine;
use crate::text::question::{Asked, request, suggestion};

/// A question that the engine can answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Offer {
    /// The suggested words of the `Ask:` line.
    pub ask: String,
    /// The words of the `Answer:` line.
    pub answer: String,
    pub result: String,
}

/// How many nodes a question about one node is offered for.
const NODES_OFFERED: usize = 8;

impl Solver<'_> {
    /// Lists the questions for a new `Ask:` below `after` steps, and below the `lines` that are there already.
    pub fn menu(&self, lines: &[TeacherLine], after: usize) -> Vec<Offer> {
        let later = &lines[lines.partition_point(|it| it.after <= after)..];
        let scope = Scope::below(after, later, self.played.steps.len());
        let mut offers: Vec<Offer> = Vec::new();
        for (ask, answer) in self.suggestions(&scope) {
            if offers.iter().all(|it| it.answer != answer)
                && let (_, Ok(solution)) = self.solve(&answer, &scope)
            {
                offers.push(Offer { ask, answer, result: solution.right.text });
            }
        }
        offers
    }

    fn suggestions(&self, scope: &Scope) -> Vec<(String, String)> {
        let (steps, world) = (self.played.story.steps(), self.world_after(scope.own.end));
        let (mut all, mut writes) = (Vec::new(), Vec::new());
        for at in scope.search_order() {
            let Some(own) = steps[at].command.request() else { continue };
            let (client, kind) = (steps[at].origin.names.client(own.client), RequestKind::of(own));
            let name = request(client, kind.into());
            if kind == RequestKind::Get {
                all.extend(
                    [Asked::Read(client), Asked::GetSucceeds(&name), Asked::Answerers(&name)]
                        .map(suggestion),
                );
            } else {
                all.extend(
                    [Asked::IsSaved(&name), Asked::Holders(&name), Asked::Clock(&name)]
                        .map(suggestion),
                );
                if !writes.contains(&name) {
                    writes.push(name);
                }
            }
        }
        if let [one, other, ..] = &writes[..] {
            all.push(suggestion(Asked::Order(one, other)));
        }
        if let Ok(key) = self.usual_key(scope) {
            all.extend(
                [Asked::Replicas(key), Asked::Gainers(key), Asked::Losers(key)].map(suggestion),
            );
        }
        for node in world.cluster().view.members.iter().take(NODES_OFFERED) {
            let name = world.names().node(*node);
            all.push(suggestion(Asked::Held(name)));
            if world.is_down(*node) {
                all.push(suggestion(Asked::Hints(name)));
            }
        }
        all.extend(
            [
                Asked::Siblings,
                Asked::Overlap,
                Asked::Smallest("R"),
                Asked::Smallest("W"),
                Asked::Spare("puts"),
                Asked::Spare("gets"),
            ]
            .map(suggestion),
        );
        all
    }
}
