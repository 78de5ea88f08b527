//! Searches the actions and Setup's rules, using everyday words or the real systems' terms.

use crate::depiction::Action;
use crate::scenario::other_names;
use crate::text::page::actions::{self as words, Rule};
use strum::VariantArray;

fn words_in(text: &str) -> Vec<String> {
    let parts = text.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty());
    parts.map(str::to_ascii_lowercase).collect()
}

/// Lists the actions and the rules that match the most words of `query`. An empty query finds all actions.
pub(crate) fn find(query: &str) -> (Vec<Action>, Vec<Rule>) {
    if query.trim().is_empty() {
        return (Action::VARIANTS.to_vec(), Vec::new());
    }
    let mut typed = words_in(query);
    // Beside other words, a short one is an article or a node's name.
    if typed.iter().any(|it| it.len() > 2) {
        typed.retain(|it| it.len() > 2);
    }
    let score = |texts: &[&str]| {
        let own = words_in(&texts.join(" "));
        // "Crashes" finds "crash", as "cra" does.
        let fits =
            |word: &str, it: &str| it.starts_with(word) || it.len() > 3 && word.starts_with(it);
        typed.iter().filter(|word| own.iter().any(|it| fits(word, it))).count()
    };
    let of_action = |action: &Action| score(&<[&str; 2]>::from(words::entry(*action)));
    let of_rule = |rule: &Rule| {
        let mut texts = Vec::from(<[&str; 2]>::from(rule.entry()));
        if let Rule::Knob(knob) = rule {
            texts.extend(other_names(knob.name()).chain([knob.name()]));
        }
        score(&texts)
    };
    let all = Action::VARIANTS.iter().map(of_action).chain(Rule::all().map(|it| of_rule(&it)));
    let best = all.max().unwrap_or(0).max(1);
    (
        Action::VARIANTS.iter().filter(|it| of_action(it) == best).copied().collect(),
        Rule::all().filter(|it| of_rule(it) == best).collect(),
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::policy::Knob;

    #[test]
    fn everyday_words_find_a_few_actions() {
        for (query, action) in [
            ("crash", Action::Kill),
            ("C crashes", Action::Kill),
            ("split", Action::Split),
            ("slow", Action::Link),
            ("slow D", Action::Slow),
            ("slow one link", Action::Link),
            ("NTP", Action::Clock),
            ("wipe a disk", Action::Wipe),
            ("let a node leave", Action::Leave),
            ("wait an hour", Action::Wait),
        ] {
            let (found, _) = find(query);
            assert!(found.contains(&action) && found.len() <= 3, "{query}: {found:?}");
        }
        assert_eq!(find("xyzzy"), (vec![], vec![]));
        assert_eq!(find(" ").0, Action::VARIANTS);
    }

    #[test]
    fn the_real_systems_words_find_only_their_rule() {
        for (query, rule) in [
            ("virtual nodes", Rule::Tokens),
            ("num_tokens", Rule::Tokens),
            ("gc_grace", Rule::Knob(Knob::TombstoneGrace)),
            ("gc_grace_seconds", Rule::Knob(Knob::TombstoneGrace)),
            ("allow_mult", Rule::Knob(Knob::Versioning)),
            ("concurrent", Rule::Knob(Knob::Versioning)),
            ("notfound_ok", Rule::Knob(Knob::NotfoundOk)),
            ("replication factor", Rule::Copies),
            ("consistency level", Rule::Answers),
        ] {
            assert_eq!(find(query), (vec![], vec![rule]), "{query}");
        }
    }

    #[test]
    fn every_title_finds_its_action_or_rule() {
        for action in Action::VARIANTS {
            assert!(find(words::title(*action)).0.contains(action), "{action:?}");
        }
        for rule in Rule::all() {
            assert!(find(rule.title()).1.contains(&rule), "{rule:?}");
        }
    }
}
