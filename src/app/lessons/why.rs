//! Highlights the messages, nodes and clients that led to an answer.

use super::open::{OpenLesson, Part};
use crate::app::Model;
use crate::dynamo::ids::Endpoint;
use crate::lesson::{Act, Step};
use crate::projection::role;
use crate::scene::{End, Spotlight, StoryMessage};
use crate::sim::trace::{TraceEvent, TraceKind};

impl Model {
    pub(super) fn story(&self, open: &OpenLesson) -> Spotlight {
        let (Part::Step(Step { act: Act::Ask(question), .. }), Some(prediction), Some(moment)) =
            (open.part(), &open.prediction, self.moment())
        else {
            return Spotlight::default();
        };
        let numbers = question.story(prediction, &moment);
        let is_part = |event: &&TraceEvent| numbers.binary_search(&event.number).is_ok();
        let trace = self.history.trace();
        let messages: Vec<StoryMessage> =
            trace.iter().filter(is_part).filter_map(message).collect();
        let mut light = Spotlight { events: numbers.clone().into(), ..Spotlight::default() };
        for end in messages.iter().flat_map(|message| [message.from, message.to]) {
            match end {
                End::Node(node) if !light.nodes.contains(&node) => light.nodes.push(node),
                End::Client(client) if !light.clients.contains(&client) => {
                    light.clients.push(client);
                }
                End::Node(_) | End::Client(_) => {}
            }
        }
        light.story = messages;
        light
    }
}

fn message(event: &TraceEvent) -> Option<StoryMessage> {
    let TraceKind::Delivered(flight) = &event.kind else { return None };
    let end = |endpoint| match endpoint {
        Endpoint::Node(node) => End::Node(node.0),
        Endpoint::Client(client) => End::Client(client.0),
    };
    let envelope = &flight.envelope;
    let (from, to) = (end(envelope.from), end(envelope.to));
    // A node's messages to itself aren't drawn.
    (from != to).then(|| StoryMessage { from, to, role: role(&envelope.message) })
}
