//! Writes a parsed line as the step of a scenario file, which the compiler then checks.

use crate::dynamo::policy::Policy;
use crate::notation::parse::Parsed;
use crate::notation::settings::{self, Given};
use crate::scenario::{self, format, write_us};
use crate::scene::ValueKind;
use crate::sim::names::Names;
use crate::text::forms::Form;
use crate::text::notation as words;
use serde_json::{Value, json};

/// A parsed line, with the context needed to write it as a scenario's step.
pub(super) struct Writer<'a> {
    pub parsed: &'a Parsed,
    /// The node and client names in the line. There is one list for each placeholder in the line's pattern, or for each
    /// side of a partition.
    pub slots: Vec<Vec<String>>,
    pub via: Option<String>,
    pub names: &'a Names,
    pub policy: &'a Policy,
    pub values: ValueKind,
}

fn checked(step: &Value) -> Result<format::Step, String> {
    scenario::read_step(&step.to_string()).map_err(|it| it.sentence().to_owned())
}

/// Converts a consistency level to JSON: a number if the text is one, and otherwise a string.
fn level(text: &str) -> Value {
    text.parse::<u64>().map_or_else(|_| json!(text), |it| json!(it))
}

impl Writer<'_> {
    fn value(&self, items: &[String]) -> Value {
        match items {
            [only]
                if self.values == ValueKind::Numbers
                    && self.parsed.values() != Some(ValueKind::Carts) =>
            {
                json!(only)
            }
            _ => json!(items),
        }
    }

    fn request(&self, form: Form) -> Result<Value, String> {
        use Form as F;
        let parsed = self.parsed;
        let only_item = || match &parsed.items[..] {
            [only] => Ok(only),
            _ => Err(words::ONE_ITEM),
        };
        let (name, mut fields) = match form {
            F::Get => ("get", json!({})),
            F::Delete => ("delete", json!({})),
            F::Merge => ("merge", json!({"rule": "union"})),
            F::Keep => ("merge", json!({"rule": "keep", "value": self.value(&parsed.items)})),
            F::AddToSet => ("add", json!({"item": only_item()?})),
            F::RemoveFromSet => ("remove", json!({"item": only_item()?})),
            F::Count => ("increment", json!({"by": parsed.number.unwrap_or(1)})),
            _ => ("put", json!({"value": self.value(&parsed.items)})),
        };
        fields["client"] = json!(parsed.client);
        for (field, given) in [("key", &parsed.key), ("via", &self.via)] {
            given.iter().for_each(|it| fields[field] = json!(it));
        }
        for detail in &parsed.details {
            let (field, value, is_for) = match detail {
                F::Via => ("fail_over", json!(true), true),
                F::Blind => ("context", json!("none"), matches!(name, "put" | "delete")),
                F::Paxos => ("serial", json!(true), name == "get"),
                // Playing fills in what the client last saw.
                F::IfAbsent | F::OnCondition => ("if", json!({"absent": true}), name == "put"),
                F::IfEquals => {
                    ("if", json!({"equals": self.value(&parsed.expected)}), name == "put")
                }
                _ => continue,
            };
            if !is_for {
                return Err(words::no_such_detail(detail.words().line, name));
            }
            fields[field] = value;
        }
        let own: &[&str] = if form == F::Get { &["r", "pr"] } else { &["w", "pw", "dw"] };
        for (letter, value) in &parsed.counts {
            let letter = letter.as_deref().unwrap_or(own[0]);
            if !own.contains(&letter) || fields.get(letter).is_some() {
                return Err(words::wrong_count(letter, name, own));
            }
            if value.parse::<u64>().is_ok_and(|it| it > self.policy.quorum.n.into()) {
                return Err(words::above_n(letter, value, self.policy.quorum.n));
            }
            fields[letter] = level(value);
        }
        Ok(json!({name: fields}))
    }

    /// Returns the scenario step for a line of settings. It changes only the settings that the line names.
    fn rules(&self) -> Result<Value, String> {
        let mut fields = json!({});
        for given in &self.parsed.settings {
            let (name, value) = match given {
                Given::Network(fields) if self.parsed.settings.len() == 1 => {
                    return Ok(json!({"network": fields}));
                }
                Given::Rule(name, value) if given.can_change() => (name, value),
                _ => return Err(words::ONLY_AT_START.to_owned()),
            };
            if ["n", "r", "w", "pr", "pw", "dw"].contains(&name.as_str()) {
                if fields.get("quorum").is_none() {
                    fields["quorum"] = json!(format::Quorum::of(self.policy.quorum));
                }
                fields["quorum"][name] = level(value);
                if let (Some(quorum), "none" | "off", 2) =
                    (fields["quorum"].as_object_mut(), value.as_str(), name.len())
                {
                    quorum.remove(name);
                }
            } else if let Some(setting) = settings::setting(name, value, self.policy) {
                fields[name] = setting
                    .first_accepted(|it| checked(&json!({"set": {name: it}})).map(|_| it))?;
            }
        }
        Ok(json!({"set": fields}))
    }

    pub fn step(&self, form: Form) -> Result<format::Step, String> {
        use Form as F;
        let (parsed, none) = (self.parsed, Vec::new());
        let [first, second] = [0, 1].map(|at| self.slots.get(at).unwrap_or(&none));
        let (one, other) = (first.first(), second.first());
        let us = parsed.number.unwrap_or(0);
        let length = format!("{}{}", if us < 0 { "-" } else { "" }, write_us(us.unsigned_abs()));
        let is_client = self.names.clients.iter().any(|it| one.is_some_and(|one| **one == **it));
        let owner = if is_client { "client" } else { "node" };
        let step = match form {
            F::Kill => json!({"kill": first}),
            F::Crash => json!({"crash": first}),
            F::Restart => json!({"restart": first}),
            F::Pause => json!({"pause": first}),
            F::Resume => json!({"resume": first}),
            F::Wipe => json!({"wipe": {"nodes": first}}),
            F::WipeKey => json!({"wipe": {"nodes": first, "key": parsed.key}}),
            F::CutOff => {
                let all = self.names.nodes.iter().chain(&self.names.clients);
                let sides: (Vec<_>, Vec<_>) =
                    all.partition(|it| first.iter().any(|own| **own == ***it));
                json!({"partition": sides})
            }
            F::Split => json!({"partition": self.slots}),
            F::Block => json!({"partition": {"from": first, "to": second}}),
            F::Heal => json!({"heal": true}),
            F::Reconnect => json!({"heal": first}),
            F::SlowLink => json!({"link": {"from": one, "to": other, "delay": length}}),
            F::DropLink => json!({"link": {"from": one, "to": other, "drop": true}}),
            F::ResetLink => json!({"link": {"from": one, "to": other, "clear": true}}),
            F::Suspect => json!({"suspect": {"node": one, "peer": other}}),
            F::Trust => json!({"trust": {"node": one, "peer": other}}),
            F::SetClock | F::CorrectClock => json!({"skew": {(owner): one, "offset": length}}),
            F::Gain | F::Lose | F::StopDrift => {
                json!({"drift": {(owner): one, "rate": format!("{length}/day")}})
            }
            F::Join | F::JoinNext => json!({"join": first}),
            F::Leave => json!({"leave": first}),
            F::Replace | F::ReplaceWith => json!({"replace": {"node": one, "by": other.or(one)}}),
            F::Set | F::Network => self.rules()?,
            F::HandOff => json!({"handoff": {"from": one, "to": other}}),
            F::Promote | F::PromoteUnfenced => {
                json!({"promote": {"node": one, "fence": form == F::Promote}})
            }
            F::Follow => json!({"follow": {"node": one, "leader": other}}),
            F::AntiEntropy => json!({"anti_entropy": {"between": [one, other]}}),
            F::Compact => json!({"compact": first}),
            F::Cleanup => json!({"cleanup": first}),
            F::Wait => json!({"wait": length}),
            F::Fill => json!({"fill": us}),
            F::Seed | F::ShortSeed => {
                let mut seed = json!({"value": self.value(&parsed.items), "clock": {}});
                parsed.key.iter().for_each(|it| seed["key"] = json!(it));
                json!({"seed": seed})
            }
            request => self.request(request)?,
        };
        checked(&step)
    }
}
