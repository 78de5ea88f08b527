//! Chooses a command's form, and fills its slots.

use super::values::{self, MessageWords, Style};
use super::{Form, Slot, Words};
use crate::dynamo::crdt::Update;
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::intent::Condition;
use crate::dynamo::policy::Policy;
use crate::dynamo::value::Value;
use crate::sim::command::{ClientOp, Command, Invocation, MergeRule, Seed, WriteContext};
use crate::sim::faults::{LinkEffect, LinkRule};
use crate::sim::flight::{Handling, MessageName};
use crate::sim::names::Names;
use crate::sim::setup::Network;
use crate::sim::story::Start;
use crate::sim::story::{Basis, CartChange, NamedEnds, RecordedStep, cut_off_sides};
use crate::sim::world::World;
use crate::text::terms::Terms;
use crate::text::{log, page};
use crate::time::SimDuration;
use std::rc::Rc;

/// A step's text, split into its subject and the text before and after it. The subject is what the user chose: a value, a
/// node or a duration.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Phrase {
    pub before: String,
    pub subject: String,
    pub after: String,
}

/// The wording of one step: a sentence pattern, the texts for its placeholders, and any details that follow a request.
#[derive(Clone, Debug)]
pub(crate) struct Line {
    form: Form,
    /// One of the form's wordings.
    pattern: &'static str,
    slots: Vec<(Slot, String)>,
    details: Vec<Form>,
}

impl Line {
    pub fn new(form: Form) -> Self {
        Self { form, pattern: form.words().line, slots: Vec::new(), details: Vec::new() }
    }

    /// Fills a placeholder in the line with `text`, replacing any earlier text.
    pub fn with(mut self, slot: Slot, text: impl Into<String>) -> Self {
        self.slots.retain(|it| it.0 != slot);
        self.slots.push((slot, text.into()));
        self
    }

    fn and(mut self, detail: Form) -> Self {
        self.details.push(detail);
        self
    }

    fn fill(&self, pattern: &str) -> Phrase {
        let mut phrase = Phrase::default();
        for (at, piece) in pattern.split(['{', '}']).enumerate() {
            let slot = piece.parse::<Slot>().ok().filter(|_| at % 2 == 1);
            let given = |slot| self.slots.iter().find(|it| it.0 == slot).map_or("", |it| &it.1);
            let is_subject = slot.is_some_and(|it| {
                !matches!(
                    it,
                    Slot::Client | Slot::Key | Slot::AnyKey | Slot::KeyNotNode | Slot::Via
                )
            });
            let part = match () {
                () if !phrase.subject.is_empty() => &mut phrase.after,
                () if is_subject => &mut phrase.subject,
                () => &mut phrase.before,
            };
            part.push_str(slot.map_or(piece, given));
        }
        phrase
    }

    fn filled(&self, pattern: &str) -> String {
        let Phrase { before, subject, after } = self.fill(pattern);
        [before, subject, after].concat()
    }

    pub fn phrase(&self) -> Phrase {
        let mut phrase = self.fill(self.pattern);
        if phrase.subject.is_empty() {
            phrase.before.truncate(phrase.before.trim_end().len());
        }
        for detail in &self.details {
            phrase.after = format!("{} {}", phrase.after, self.filled(detail.words().line));
        }
        phrase
    }

    pub fn text(&self) -> String {
        let Phrase { before, subject, after } = self.phrase();
        [before, subject, after].concat()
    }

    /// Returns a noun phrase, such as "B's restart".
    pub fn name(&self) -> String {
        let own = self.details.iter().map(|it| it.words().name).find(|it| !it.is_empty());
        self.filled(own.unwrap_or(self.form.words().name))
    }

    /// Returns the line in the past tense, without a full stop. Returns `None` if that wording depends on the run.
    pub fn past(&self) -> Option<String> {
        Some(self.filled(self.form.words().past)).filter(|it| !it.is_empty())
    }
}

/// The information needed to put a command into words.
#[derive(Clone)]
pub(crate) struct Context<'a> {
    pub names: &'a Names,
    pub style: Style,
    /// The policy as it was before a command changed it.
    pub policy: Option<&'a Policy>,
    /// The network settings before a command changed them.
    pub network: Option<&'a Network>,
    /// The words of the system that the command is for.
    pub terms: &'static Terms,
    pub message: Option<MessageWords>,
    /// How much later a delayed message arrives.
    pub delay: SimDuration,
    /// The items that a put adds and removes. `None` if the put gives its whole value instead.
    pub change: Option<&'a CartChange>,
    pub expects_last_seen: bool,
    pub names_keys: bool,
}

impl<'a> Context<'a> {
    pub fn new(names: &'a Names, style: Style) -> Self {
        Self {
            names,
            style,
            policy: None,
            network: None,
            terms: Terms::DYNAMO,
            message: None,
            delay: SimDuration::ZERO,
            change: None,
            expects_last_seen: false,
            names_keys: false,
        }
    }

    /// Names the message that a command acts on, in the terms of the system that has `policy`.
    pub fn about(mut self, message: Option<MessageName>, policy: &Policy) -> Self {
        let name = |end| Some(Rc::clone(self.names.endpoint(end)));
        self.terms = Terms::of_policy(policy);
        self.message = message.map(|it| MessageWords {
            noun: self.terms.message(it.kind),
            from: name(it.from),
            to: name(it.to),
            request: None,
        });
        self
    }

    /// Fills in the policy, the network and the command's message from `world`, the state just before `command`.
    pub fn within(mut self, world: &'a World, command: &Command) -> Self {
        (self.policy, self.network) = (Some(&world.cluster().policy), world.network());
        let flight = command.message().and_then(|it| world.in_hand(it));
        if let (Command::Handle(_, Handling::Delay(until)), Some(flight)) = (command, flight) {
            self.delay = until.since(flight.ends_at.unwrap_or(*until).min(*until));
        }
        self.about(flight.map(|it| it.name()), &world.cluster().policy)
    }

    /// Returns the context for wording a step that hasn't been played. It uses the names and policy from when the step was
    /// recorded.
    pub fn of_origin(step: &'a RecordedStep) -> Self {
        let context = Self::new(&step.origin.names, Style::Exact);
        let policy = &step.origin.policy;
        Self { policy: Some(policy), terms: Terms::of_policy(policy), ..context }.of_step(step)
    }

    /// Adds the details of `step` other than its command, such as its cart change or its message. If the user named only
    /// one end of a message, the other end is left out.
    pub fn of_step(mut self, step: &'a RecordedStep) -> Self {
        (self.change, self.expects_last_seen) = (step.cart_change(), step.origin.expects_last_seen);
        if let Basis::Network(before) = &step.origin.basis {
            self.network.get_or_insert(before);
        }
        let Some(target) = step.target().filter(|it| it.typed.is_some() || self.message.is_none())
        else {
            return self;
        };
        self.message = Context::new(&step.origin.names, self.style)
            .about(step.message(), &step.origin.policy)
            .message;
        if let Some(message) = &mut self.message {
            message.from.take_if(|_| target.typed == Some(NamedEnds::Receiver));
            message.to.take_if(|_| target.typed == Some(NamedEnds::Sender));
        }
        if let Command::Handle(_, Handling::Delay(until)) = *step.command {
            self.delay = until.since(step.origin.at);
        }
        self
    }

    fn node(&self, node: NodeId) -> String {
        self.style.word(self.names.node(node))
    }

    fn end(&self, end: Endpoint) -> String {
        match end {
            Endpoint::Node(node) => self.node(node),
            Endpoint::Client(client) => self.style.client(self.names.client(client)),
        }
    }

    fn side(&self, ends: &[Endpoint]) -> String {
        let names = Vec::from_iter(ends.iter().map(|it| self.end(*it)));
        if self.style == Style::Exact { names.join(", ") } else { self.style.list(names) }
    }

    fn items(&self, items: &[Rc<str>]) -> String {
        Vec::from_iter(items.iter().map(|it| self.style.word(it))).join(", ")
    }

    fn value(&self, value: &Value) -> String {
        match value {
            Value::Cart(items) if !items.is_empty() => self.items(items),
            Value::Text(text) => self.style.word(text),
            _ => log::value(value),
        }
    }

    /// Returns the line that describes a put, and the pattern for a suffix that names the put's key. The suffix is used
    /// only when keys are shown. It's `None` if the line itself would name the key.
    fn put(&self, value: &Value) -> (Line, Option<Form>) {
        let Some(CartChange { added, removed }) = self.change else {
            let (form, key) = match value {
                Value::Cart(items) if items.is_empty() => (Form::PutEmpty, Some(Form::InKey)),
                _ => (if self.names_keys { Form::PutKey } else { Form::Put }, None),
            };
            return (Line::new(form).with(Slot::Items, self.value(value)), key);
        };
        let (form, key) = match (added.is_empty(), removed.is_empty()) {
            (true, true) => (Form::PutAgain, Form::InKey),
            (false, true) => (Form::Add, Form::ToKey),
            (true, false) => (Form::Remove, Form::FromKey),
            (false, false) => (Form::AddAndRemove, Form::InKey),
        };
        let line = Line::new(form).with(Slot::Items, self.items(added));
        (line.with(Slot::Removed, self.items(removed)), Some(key))
    }

    fn operation(&self, operation: &ClientOp) -> (Line, Option<Form>) {
        let of = |form, slot, text: String| (Line::new(form).with(slot, text), Some(Form::InKey));
        match operation {
            ClientOp::Get { .. } => (Line::new(Form::Get), None),
            ClientOp::Put { value, .. } if value.is_tombstone() => (Line::new(Form::Delete), None),
            ClientOp::Put { value, .. } => self.put(value),
            ClientOp::Merge(MergeRule::Union) => (Line::new(Form::Merge), None),
            ClientOp::Merge(MergeRule::Keep(kept)) => of(Form::Keep, Slot::Items, self.value(kept)),
            ClientOp::Update(Update::Add(item)) => {
                of(Form::AddToSet, Slot::Items, self.style.word(item))
            }
            ClientOp::Update(Update::Remove(item)) => {
                of(Form::RemoveFromSet, Slot::Items, self.style.word(item))
            }
            ClientOp::Update(Update::Increment(by)) => {
                let (line, key) = of(Form::Count, Slot::Number, format!("{by:+}"));
                (line.with(Slot::Remark, page::merging::signed(*by)), key)
            }
        }
    }

    fn request(&self, request: &Invocation) -> Line {
        let (mut line, key) = self.operation(&request.operation);
        line = line.with(Slot::Client, self.end(Endpoint::Client(request.client)));
        if self.names_keys {
            for slot in [Slot::Key, Slot::AnyKey, Slot::KeyNotNode] {
                line = line.with(slot, self.style.word(&request.key));
            }
            line.details.extend(key);
        }
        line = match &request.operation {
            ClientOp::Get { is_serial: true, .. } => line.and(Form::Paxos),
            ClientOp::Put { context: WriteContext::Given(clock), .. } if clock.is_empty() => {
                line.and(Form::Blind)
            }
            ClientOp::Put { condition: Some(_), .. } if self.expects_last_seen => {
                line.and(Form::OnCondition)
            }
            ClientOp::Put { condition: Some(Condition::Absent), .. } => line.and(Form::IfAbsent),
            ClientOp::Put { condition: Some(Condition::Equals(value)), .. } => {
                line.and(Form::IfEquals).with(Slot::Expected, self.value(value))
            }
            _ => line,
        };
        if let ClientOp::Put { ttl, timestamp_us, .. } = &request.operation {
            if let Some(ttl) = ttl {
                line = line.and(Form::Ttl).with(Slot::Length, self.style.length(*ttl));
            }
            if let Some(timestamp) = timestamp_us {
                line = line.and(Form::Timestamp).with(Slot::Timestamp, timestamp.to_string());
            }
        }
        line = self.route(line, request);
        let letters =
            if request.operation.is_read() { ["R", "PR", "DW"] } else { ["W", "PW", "DW"] };
        let levels = [request.needed.answers, request.needed.primaries, request.needed.stored];
        let count = |(letter, level): (&str, Option<_>)| {
            Some(format!("{letter} = {}", page::level(level?).to_ascii_uppercase()))
        };
        let counts = Vec::from_iter(letters.into_iter().zip(levels).filter_map(count));
        if counts.is_empty() {
            line
        } else {
            line.and(Form::With).with(Slot::Counts, counts.join(", "))
        }
    }

    fn nodes(&self, nodes: &[NodeId]) -> String {
        self.style.list(nodes.iter().map(|it| self.node(*it)).collect())
    }

    /// Adds the coordinator, and the replicas that a get is limited to. The first of those coordinates without saying.
    fn route(&self, mut line: Line, request: &Invocation) -> Line {
        let contact = match &request.operation {
            ClientOp::Get { contact: Some(nodes), .. } => &nodes[..],
            _ => &[],
        };
        if let Some(via) =
            request.via.filter(|it| !request.fails_over || contact.first() != Some(it))
        {
            let form = if request.fails_over { Form::Via } else { Form::OnlyVia };
            line = line.and(form).with(Slot::Via, self.node(via));
        }
        match contact {
            [] => line,
            [_] => line.and(Form::OnlyFrom).with(Slot::Replicas, self.nodes(contact)),
            _ => line.and(Form::FromReplicas).with(Slot::SeveralReplicas, self.nodes(contact)),
        }
    }

    fn seed(&self, seed: &Seed) -> Line {
        let has_timestamp = seed.timestamp_us != Seed::OLDEST_US && !seed.is_newer_first_value();
        let mut line = match &seed.on {
            Some(nodes) if seed.timestamp_us != Seed::OLDEST_US => {
                let form = if self.names_keys { Form::NewerSeedKey } else { Form::NewerSeed };
                let Words { line: plural, also: singular, .. } = form.words();
                let pattern = if nodes.len() == 1 { singular[0] } else { plural };
                Line { pattern, ..Line::new(form) }.with(Slot::Nodes, self.nodes(nodes))
            }
            _ => Line::new(Form::Seed),
        };
        if has_timestamp {
            line = line.and(Form::Timestamp).with(Slot::Timestamp, seed.timestamp_us.to_string());
        }
        line.with(Slot::Key, self.style.word(&seed.key))
            .with(Slot::Items, self.value(&seed.value))
            .with(Slot::Remark, log::quoted(&seed.value))
    }

    fn partition(&self, sides: &[Vec<Endpoint>]) -> Line {
        let alone =
            sides.first().filter(|it| it.len() == 1 && cut_off_sides(self.names, it) == sides);
        let all = Vec::from_iter(sides.iter().map(|it| self.side(it))).join(" | ");
        match alone {
            Some(alone) => Line::new(Form::CutOff).with(Slot::Ends, self.side(alone)),
            None => Line::new(Form::Split),
        }
        .with(Slot::Sides, all)
    }

    fn between(&self, form: Form, from: Endpoint, to: Endpoint) -> Line {
        Line::new(form).with(Slot::End, self.end(from)).with(Slot::OtherEnd, self.end(to))
    }

    fn link(&self, rule: &LinkRule) -> Line {
        let line = |form| self.between(form, rule.from, rule.to);
        match (&rule.effect, rule.kind) {
            (LinkEffect::Delay(by), None) => {
                line(Form::SlowLink).with(Slot::Length, self.style.length(*by))
            }
            (LinkEffect::Drop, None) => line(Form::DropLink),
            _ => line(Form::Link).with(Slot::Remark, page::link_effect(rule, self.terms)),
        }
    }

    fn clock(&self, of: Endpoint, us: i64) -> Line {
        let by = self.style.length(SimDuration::from_us(us.unsigned_abs()));
        let (sign, way) = if us < 0 { ('\u{2212}', "behind") } else { ('+', "ahead") };
        Line::new(if us == 0 { Form::CorrectClock } else { Form::SetClock })
            .with(Slot::End, self.end(of))
            .with(Slot::Offset, format!("{sign}{by}"))
            .with(Slot::Remark, format!("{by} {way}"))
    }

    fn drift(&self, of: Endpoint, us_per_day: i64) -> Line {
        let line = match us_per_day {
            0 => Line::new(Form::StopDrift),
            ..0 => Line::new(Form::Lose).with(Slot::Loss, log::rate(us_per_day)),
            _ => Line::new(Form::Gain).with(Slot::Gain, log::rate(us_per_day)),
        };
        line.with(Slot::End, self.end(of))
    }

    fn rules(&self, after: &Policy) -> Line {
        let mut all = self.policy.map(|it| values::settings(it, after)).unwrap_or_default();
        if all.is_empty() {
            all.push(format!("N = {}", after.quorum.n));
        }
        Line::new(Form::Set).with(Slot::Settings, all.join(", "))
    }

    #[expect(clippy::too_many_lines, reason = "one table, one row per command")]
    pub fn line(&self, command: &Command) -> Line {
        use Command as C;
        let list = |names: Vec<String>| self.style.list(names);
        let nodes = |form, all: &[NodeId]| Line::new(form).with(Slot::Nodes, self.nodes(all));
        let node = |form, one: &NodeId| Line::new(form).with(Slot::Node, self.node(*one));
        let pair = |form, one, peer: &NodeId| node(form, one).with(Slot::Peer, self.node(*peer));
        let message = |form| {
            let words = self.message.as_ref().map(|it| it.text(self.style));
            Line::new(form).with(Slot::Message, words.as_deref().unwrap_or("a message"))
        };
        match command {
            C::Invoke(request) => self.request(request),
            C::Seed(seed) => self.seed(seed),
            C::Fill(count) => Line::new(Form::Fill).with(Slot::Number, count.to_string()),
            C::Kill(all) => nodes(Form::Kill, all),
            C::Crash(all) => nodes(Form::Crash, all),
            C::Restart(all) => nodes(Form::Restart, all),
            C::Pause(all) => nodes(Form::Pause, all),
            C::Resume(all) => nodes(Form::Resume, all),
            C::Wipe(all, None) => nodes(Form::Wipe, all),
            C::Wipe(all, Some(key)) => {
                nodes(Form::WipeKey, all).with(Slot::Key, self.style.word(key))
            }
            C::Restore(backup) => nodes(Form::Restore, &backup.nodes()),
            C::Partition(sides) => self.partition(sides),
            C::Cut(from, to) => Line::new(Form::Block)
                .with(Slot::Ends, self.side(from))
                .with(Slot::OtherEnds, self.side(to)),
            C::Heal => Line::new(Form::Heal),
            C::HealEnds(ends) => Line::new(Form::Reconnect).with(Slot::Ends, self.side(ends)),
            C::Link(rule) => self.link(rule),
            C::ClearLink(from, to) => self.between(Form::ResetLink, *from, *to),
            C::Lag(of, Some(by)) => node(Form::Lag, of).with(Slot::Length, self.style.length(*by)),
            C::Lag(of, None) => node(Form::CatchUp, of),
            C::HoldAll => Line::new(Form::HoldAll),
            C::ReleaseAll => Line::new(Form::ReleaseAll),
            C::Network(after) => Line::new(Form::Network).with(
                Slot::Network,
                values::network(self.network, after).unwrap_or_else(|| page::setup::network(None)),
            ),
            C::Suspect(one, peer) => pair(Form::Suspect, one, peer),
            C::Trust(one, peer) => pair(Form::Trust, one, peer),
            C::Skew(of, us) => self.clock(*of, *us),
            C::Drift(of, us_per_day) => self.drift(*of, *us_per_day),
            C::Join(names) => Line::new(Form::Join)
                .with(Slot::NewNodes, list(names.iter().map(|it| self.style.word(it)).collect())),
            C::Leave(all) => nodes(Form::Leave, all),
            C::Replace(old, name) if self.names.node(*old) == name => node(Form::Replace, old),
            C::Replace(old, name) => {
                node(Form::ReplaceWith, old).with(Slot::NewNodes, self.style.word(name))
            }
            C::Set(policy) => self.rules(policy),
            C::Deliver(_) => message(Form::Deliver),
            C::Drop(_) => message(Form::Drop),
            C::Handle(_, Handling::Hold) => message(Form::Hold),
            C::Handle(_, Handling::Release) => message(Form::Release),
            C::Handle(_, Handling::Duplicate) => message(Form::Duplicate),
            C::Handle(_, Handling::Delay(_)) => {
                message(Form::Delay).with(Slot::Length, self.style.length(self.delay))
            }
            C::TimeOut(_) => Line::new(Form::TimeOut),
            C::Finish(_) => Line::new(Form::Finish),
            C::HandOff(from, to) => pair(Form::HandOff, from, to),
            C::Promote(leader, true) => node(Form::Promote, leader),
            C::Promote(leader, false) => node(Form::PromoteUnfenced, leader),
            C::Follow(one, leader) => pair(Form::Follow, one, leader),
            C::AntiEntropy(one, other) => pair(Form::AntiEntropy, one, other),
            C::Compact(all) => nodes(Form::Compact, all),
            C::Cleanup(all) => nodes(Form::Cleanup, all),
            C::Traffic(Some(_)) => Line::new(Form::OpenShop),
            C::Traffic(None) => Line::new(Form::CloseShop),
            C::Capacity(of, Some(jobs)) => node(Form::Capacity, of)
                .with(Slot::Remark, format!("was limited to {}", log::jobs_a_second(*jobs))),
            C::Capacity(of, None) => {
                node(Form::Capacity, of).with(Slot::Remark, "got its usual capacity back")
            }
            C::Wait(length) => Line::new(Form::Wait).with(Slot::Length, self.style.length(*length)),
        }
    }
}

/// Returns the words that say when a step starts, such as "30 s later:". Returns `None` if that goes without saying, or
/// if a script or a message decides it.
pub(crate) fn start(start: &Start) -> Option<String> {
    let (plain, later, gap) = match start {
        Start::Quiet(gap) => (None, Form::Later, *gap),
        Start::After { gap, .. } => (Some(Form::RightAfter), Form::RightAfterBy, *gap),
        Start::Timed(gap) => (Some(Form::Meanwhile), Form::MeanwhileBy, *gap),
        Start::Scheduled { .. } | Start::Behind(_) | Start::Midway => return None,
    };
    let form = if gap == SimDuration::ZERO { plain? } else { later };
    Some(Line::new(form).with(Slot::Later, super::length(gap)).text())
}
