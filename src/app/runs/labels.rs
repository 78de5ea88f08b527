//! Tells apart runs that would have the same label.

use crate::scenario::Scenario;
use crate::text::forms::{Context, Style};
use crate::text::page::{setup, workbench as words};

/// Returns a label for `run` that no other run has. That is `label` itself if it's free. Otherwise a detail is appended:
/// how `run` differs from a run with a similar label, or else a number. Each of `others` is another run's label and text,
/// and `read` parses that text.
pub(in crate::app) fn distinct_label(
    label: &str,
    run: &Scenario,
    others: &[(&str, &str)],
    read: fn(&str) -> Option<Scenario>,
) -> String {
    let is_free = |label: &String| others.iter().all(|it| it.0 != label);
    let alike = others.iter().filter(|it| it.0.starts_with(label));
    let details = alike.filter_map(|it| difference(&read(it.1)?, run));
    let numbers = (2..).map(|number: usize| number.to_string());
    let detailed = details.chain(numbers).map(|it| words::with_detail(label, &it));
    std::iter::once(label.to_owned()).chain(detailed).find(is_free).unwrap_or_default()
}

/// Names a setting in which `run` differs from `other`. If their setups are the same, names the first step of `run` that
/// differs.
fn difference(other: &Scenario, run: &Scenario) -> Option<String> {
    let [old, new] = [other, run].map(|it| (it.preset(), it.setup()));
    if old != new {
        return Some(setup::difference(old, new));
    }
    let mut others = steps(other);
    steps(run).find(|step| others.next().as_ref() != Some(step))
}

fn steps(run: &Scenario) -> impl Iterator<Item = String> {
    let mut names = run.setup().names.clone();
    run.commands().into_iter().map(move |command| {
        let phrase = Context::new(&names, Style::Exact).line(&command).phrase();
        names.follow(&command);
        [phrase.before, phrase.subject, phrase.after].concat()
    })
}
