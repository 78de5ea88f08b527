//! What a student has entered for a problem's question, before it's recorded.

use crate::scenario::format::Clock;
use std::collections::BTreeMap;
#[cfg(any(test, target_arch = "wasm32"))]
use {crate::lesson::Answer, crate::question::Blank};

/// Reads a field for a whole number. An empty one counts as 0.
pub(crate) fn count(typed: &str) -> Option<u64> {
    if typed.trim().is_empty() { Some(0) } else { typed.trim().parse().ok() }
}

/// Returns the clock that the fields hold, by actor. Returns `None` if any field is mistyped.
pub(super) fn clock(typed: &BTreeMap<String, String>) -> Option<Clock> {
    let mut clock = Clock::new();
    for (actor, text) in typed {
        let counter = count(text)?;
        if counter > 0 {
            clock.insert(actor.clone(), counter);
        }
    }
    Some(clock)
}

#[cfg(any(test, target_arch = "wasm32"))]
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Entry {
    /// The option or the nodes that are picked.
    pub chosen: Option<Answer>,
    pub number: String,
    /// The text in each counter's field, by actor.
    pub counters: BTreeMap<String, String>,
}

#[cfg(any(test, target_arch = "wasm32"))]
impl Entry {
    /// Returns `None` unless all that is entered makes an answer.
    pub fn answer(&self, blank: &Blank) -> Option<Answer> {
        match blank {
            Blank::Choice(_) | Blank::Nodes(_) => self.chosen.clone(),
            Blank::Clock(_) => clock(&self.counters).filter(|it| !it.is_empty()).map(Answer::Clock),
            Blank::Number => self.number.trim().parse().ok().map(Answer::Number),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Answer, Blank, Entry};

    #[test]
    fn one_mistyped_field_makes_no_answer() {
        let blank = Blank::Clock(vec!["A".into(), "B".into()]);
        for (typed, right) in [
            (["2", "1"], Some(r#"{"A": 2, "B": 1}"#)),
            ([" 2 ", ""], Some(r#"{"A": 2}"#)),
            (["0", "3"], Some(r#"{"B": 3}"#)),
            (["", ""], None),
            (["2", "1.0"], None),
            (["2", "one"], None),
            (["-1", "1"], None),
            (["2", "99999999999999999999"], None),
        ] {
            let counters = ["A", "B"].into_iter().zip(typed).map(|(a, b)| (a.into(), b.into()));
            let entry = Entry { counters: counters.collect(), ..Entry::default() };
            let right = right.map(|it| Answer::Clock(serde_json::from_str(it).unwrap()));
            assert_eq!(entry.answer(&blank), right, "{typed:?}");
        }
        for (typed, right) in [("0", Some(0)), (" 4", Some(4)), ("", None), ("two", None)] {
            let entry = Entry { number: typed.into(), ..Entry::default() };
            assert_eq!(entry.answer(&Blank::Number), right.map(Answer::Number));
        }
    }
}
