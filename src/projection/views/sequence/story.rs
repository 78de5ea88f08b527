//! Tells the visible part of the diagram in sentences, for screen readers. Faint arrows are left out.

use super::heads::lane_name;
use super::labels::Label;
use super::painter::Painter;
use super::window::overlaps;
use crate::depiction::End;
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::projection::facts::key_trace::Entry;
use crate::text::page;
use crate::text::page::{pieces, sequence as words};
use crate::text::terms::Terms;
use std::rc::Rc;

impl Painter<'_> {
    pub fn lane_names(&self) -> Vec<Rc<str>> {
        let name = |owner| match owner {
            End::Node(node) => Some(&**self.facts.name(NodeId(node))),
            End::Client(id) => {
                self.facts.clients.iter().find(|it| it.glyph.id == id).map(lane_name)
            }
        };
        self.lanes.all.iter().filter_map(|lane| name(lane.owner).map(Rc::from)).collect()
    }

    /// Returns the sentences for each visible column, with the column's event number. The first entry describes what the
    /// nodes hold at the window's left edge.
    pub fn story(&self) -> Vec<(u32, Rc<str>)> {
        let (key_trace, first) = (self.context.key_trace, self.visible.start.max(1));
        let holdings = key_trace.holdings.iter().enumerate();
        let entering = holdings.filter(|(_, it)| overlaps(it.span, &(first..first)));
        let mut items = vec![(0, Vec::from_iter(entering.map(|(at, _)| Entry::Holds(at))))];
        for column in key_trace.columns.iter().take(self.visible.end).skip(first) {
            let (arrivals, effects): (Vec<Entry>, _) =
                column.entries.iter().partition(|it| matches!(it, Entry::Ends(_)));
            items.push((column.events.end, [arrivals, effects].concat()));
        }
        let told = |(event, entries): (u32, Vec<Entry>)| {
            let sentences = Vec::from_iter(entries.into_iter().filter_map(|it| self.sentence(it)));
            (!sentences.is_empty()).then(|| (event, sentences.join(" ").into()))
        };
        items.into_iter().filter_map(told).collect()
    }

    fn spoken(&self, label: &Label) -> String {
        let value = label.value.as_ref().map(page::held).unwrap_or_default();
        let mut text = format!("{}{value}{}", label.before, label.after);
        text.extend(self.small_print(label).flat_map(|it| [" (", it, ")"]));
        text
    }

    fn sentence(&self, entry: Entry) -> Option<String> {
        let (context, key_trace) = (self.context, self.context.key_trace);
        let names = context.moment.history.world().names();
        Some(match entry {
            Entry::Holds(at) => {
                let holding = &key_trace.holdings[at];
                let versions = Vec::from_iter(
                    context.versions(holding).iter().map(|(label, _)| self.spoken(label)),
                );
                words::holds(names.node(holding.node), holding.state, &versions)
            }
            Entry::Calls(at) => {
                let call = &key_trace.calls[at];
                words::calls(
                    names.client(call.request.client),
                    &self.spoken(&context.asked(call, self.window.columns.end)),
                )
            }
            Entry::Returns(at) => {
                let call = &key_trace.calls[at];
                let quorum = call.quorum.as_ref()?;
                let counted = Vec::from_iter(quorum.counted.iter().map(|it| it.holder));
                let is_lost = context.is_lost(quorum.op);
                let result =
                    if is_lost { Label::plain(words::LOST[0]) } else { context.result(call) };
                let request = pieces::request(names.client(quorum.client), quorum.kind);
                words::returns(&request, &self.spoken(&result), &self.facts.names(&counted))
            }
            Entry::Ends(at) if context.hides(&key_trace.flights[at], self.window.columns.end) => {
                return None;
            }
            Entry::Incident(_, incident) if !context.tells(incident) => return None,
            Entry::Ends(at) if self.has_mattered(&key_trace.flights[at]) => {
                let told = &key_trace.flights[at];
                let terms = Terms::of_policy(&context.moment.history.world().cluster().policy);
                words::ends(names, terms, &told.flight.envelope, told.loss, told.has_counted)
            }
            Entry::Appears(_) | Entry::Ends(_) => return None,
            Entry::Splits(at) => {
                let named = |side: &Vec<Endpoint>| {
                    side.iter().map(|it| Rc::clone(names.endpoint(*it))).collect()
                };
                words::splits(&Vec::from_iter(key_trace.partitions[at].sides.iter().map(named)))
            }
            Entry::Heals => words::HEALS.to_owned(),
            Entry::Gap(passed) => words::remarks::later(passed) + ".",
            Entry::Remark(_) if context.excerpt.is_some() => return None,
            Entry::Remark(at) => key_trace.remarks[at].clone() + ".",
            Entry::Incident(place, incident) => {
                words::noted(names.endpoint(place), &words::incident(incident, names))
            }
        })
    }
}
