//! `quorumscope why`: prints the headline, the verdicts and the explanation, as the page shows them.

use super::CommandOutput;
use super::source::{LoadError, PlayedSource, Why};
use crate::app::verdicts;
use crate::check::findings::Findings;
use crate::check::why::{Inquiry, Precomputed, Question};
use crate::depiction::{Depiction, WhyPanel};
use crate::dynamo::ids::OpId;
use crate::projection::headline::Headlines;
use crate::projection::{DepictionCache, Selection, View, why};
use crate::scenario::{Played, parse_time};
use crate::sim::history::History;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::story::PlayedStory;
use crate::text::page::workbench::VERDICTS;
use crate::text::why::{WHAT_IF, program as words, time};
use crate::text::{page, program};
use crate::time::SimTime;
use serde::Serialize;
use std::rc::Rc;

#[derive(Debug, clap::Args)]
pub(super) struct Options {
    #[arg(help = program::FILE)]
    file: String,
    #[arg(long, value_name = "T", value_parser = parse_time, help = words::AT)]
    at: Option<SimTime>,
    #[arg(long, value_name = "ID", help = words::OP)]
    op: Option<String>,
    #[arg(long, help = words::JSON)]
    json: bool,
}

#[derive(Debug, Default, Serialize)]
struct Report {
    at_us: u64,
    headline: Option<Rc<str>>,
    /// The headline of the last request. Set only if `headline` raises no question, so that the report explains this
    /// request instead.
    last_request: Option<Rc<str>>,
    verdicts: Vec<ReportedFinding>,
    question: Option<Rc<str>>,
    question_kind: Option<&'static str>,
    /// The answer in one sentence.
    lead: Option<Rc<str>>,
    setting: Option<Rc<str>>,
    explanation: Vec<ReportedStep>,
    changes: Vec<Change>,
    delay: Option<Delay>,
    #[serde(skip)]
    has_visits: bool,
}

/// The page's follow-up question about why a request was slow, with its one-sentence answer.
#[derive(Debug, Serialize)]
struct Delay {
    question: Rc<str>,
    lead: Rc<str>,
}

impl Delay {
    fn after(first: &Inquiry, history: &History, now: SimTime) -> Option<Self> {
        let inquiry = Inquiry::explain(history, now, first.second_question()?)?;
        let panel = why::panel(&inquiry, history);
        Some(Self { question: panel.asked.text, lead: panel.lead? })
    }
}

#[derive(Debug, Serialize)]
struct ReportedFinding {
    kind: &'static str,
    title: &'static str,
    text: String,
}

#[derive(Debug, Serialize)]
struct ReportedStep {
    kind: &'static str,
    places: Vec<Rc<str>>,
    text: Rc<str>,
    at_us: u64,
    is_background: bool,
    #[serde(skip)]
    is_lasting: bool,
}

#[derive(Debug, Serialize)]
struct Change {
    change: Rc<str>,
    result: Rc<str>,
    differs: bool,
}

pub(super) fn why(options: &Options) -> CommandOutput {
    match report(options) {
        Ok(report) if options.json => CommandOutput::default().with_json(&report),
        Ok(report) => CommandOutput { output: report.text(), ..CommandOutput::default() },
        Err(error) => error.into(),
    }
}

fn report(options: &Options) -> Result<Report, LoadError> {
    let PlayedSource { name, link, played, steps, .. } = PlayedSource::read(&options.file)?;
    let at = options.at.or(link.and_then(|read| read.link.at).filter(|_| options.op.is_none()));
    let ledger = Ledger::of(played.history.whole_trace());
    let request =
        options.op.as_deref().map(|id| find_request(&played, &ledger, id, at)).transpose();
    let request = request.map_err(|sentence| LoadError { name, why: Why::Unread(sentence) })?;
    let Played { mut history, ended_at, .. } = played;
    let now = at.map_or(ended_at, |at| at.min(ended_at));
    history.seek_time(now);
    Ok(explain(&history, now, &ledger, request, steps.as_ref()))
}

fn find_request<'a>(
    played: &Played,
    ledger: &'a Ledger,
    id: &str,
    at: Option<SimTime>,
) -> Result<&'a OpRecord, String> {
    let name = |op: OpId| played.op_names.get(&op).filter(|name| !name.is_empty()).cloned();
    let ids = || ledger.iter().map(|op| name(op.op).unwrap_or_else(|| format!("o{}", op.op.0)));
    let request = ledger.iter().zip(ids()).filter(|(_, name)| name == id).map(|(op, _)| op).last();
    match request {
        Some(request) if at.is_some_and(|at| at < request.invoked_at) => {
            Err(words::not_yet(id, &page::time(request.invoked_at)))
        }
        Some(request) => Ok(request),
        None => Err(words::no_request(id, &ids().collect::<Vec<_>>())),
    }
}

/// Builds the report that explains `request`, or else the run's latest result. Like the page, it describes one key: that of
/// `request`, or else that of the last request.
fn explain(
    history: &History,
    now: SimTime,
    ledger: &Ledger,
    request: Option<&OpRecord>,
    story: Option<&PlayedStory>,
) -> Report {
    let world = history.world();
    let (names, happened) = (world.names(), world.trace_length());
    let key = request.or(ledger.before(world.next_op()).next_back()).map(|op| names.key(op.key));
    let key = key.or(names.keys().next().map(|(name, _)| name)).cloned().unwrap_or_default();
    let (mut cache, stage_key) = (DepictionCache::default(), names.key_or_unused(&key));
    let depiction = depiction(&mut cache, history, now, &key);
    let (index, lost) = (cache.index(history), &depiction.versions.lost[..]);
    let ended = |op: &&OpRecord| op.completed_event.is_some_and(|event| event < happened);
    let result = |op: OpId| {
        // A cause such as "C is down" must be as of the reply.
        let mut then = history.aside();
        then.seek_event(ledger.get(op).filter(ended)?.completed_event?);
        Headlines { index, history: &then, key: stage_key, lost: &[], offers_repair: false }
            .of_request(op)
    };
    let (headline, last) = match (request, depiction.headline.clone()) {
        (Some(request), current) => (result(request.op).or(current), None),
        (None, Some(current)) if current.question.is_some() => (Some(current), None),
        (None, current) => {
            (current, ledger.iter().filter(ended).max_by_key(|op| op.completed_event))
        }
    };
    let question = match request.or(last) {
        Some(request) => Some(Question::about_request(request.op, ledger, world)),
        None => headline.as_ref().and_then(|it| it.question),
    };
    let verdicts = verdicts::lines(history, ledger, &mut Findings::default(), stage_key.id, lost);
    let mut report = Report {
        at_us: now.as_us(),
        headline: headline.map(|it| it.text),
        last_request: last.and_then(|op| result(op.op)).map(|it| it.text),
        verdicts: verdicts
            .into_iter()
            .map(|it| ReportedFinding { kind: it.kind, title: it.title, text: it.text })
            .collect(),
        has_visits: world.shop().is_some(),
        ..Report::default()
    };
    let known = Precomputed { story, ledger: None };
    if let Some(mut inquiry) = question.and_then(|it| Inquiry::knowing(history, now, it, known)) {
        while !inquiry.is_done() {
            inquiry.advance(history, u32::MAX);
        }
        report.add_explanation(&inquiry, why::panel(&inquiry, history));
        report.delay = Delay::after(&inquiry, history, now);
    }
    report
}

fn depiction(
    cache: &mut DepictionCache,
    history: &History,
    time: SimTime,
    key: &Rc<str>,
) -> Depiction {
    let client_keys = vec![Rc::clone(key); history.world().clients().len()];
    let selection = Selection { key: Rc::clone(key), client_keys, ..Selection::default() };
    cache.depiction(&View { history, time, selection: &selection })
}

impl Report {
    fn add_explanation(&mut self, inquiry: &Inquiry, panel: WhyPanel) {
        let (names, steps) = (inquiry.world().names(), inquiry.steps().unwrap_or_default());
        self.question_kind = Some(panel.asked.question.into());
        (self.question, self.lead, self.setting) =
            (Some(panel.asked.text), panel.lead, panel.setting);
        self.explanation.extend(panel.light.causes.into_iter().zip(steps).map(|(cause, step)| {
            ReportedStep {
                kind: step.fact.kind(),
                places: step.places.iter().map(|end| Rc::clone(names.endpoint(*end))).collect(),
                text: cause.text,
                at_us: cause.at.as_us(),
                is_background: cause.is_background,
                is_lasting: cause.is_lasting,
            }
        }));
        self.changes.extend(panel.alternatives.into_iter().filter_map(|it| {
            Some(Change { change: it.change, result: it.result?, differs: it.differs })
        }));
    }

    fn text(&self) -> String {
        let last =
            self.last_request.as_ref().map(|line| format!("{}\n{line}", words::LAST_REQUEST));
        let verdicts = self.verdicts.iter().map(|it| format!("  {}: {}", it.title, it.text));
        let steps = (1..).zip(&self.explanation).map(|(number, step)| {
            let at = time(SimTime(step.at_us), step.is_lasting);
            words::step(number, &step.text, &at, step.is_background)
        });
        let setting = self.lead.iter().chain(&self.setting).map(|line| format!("  {line}"));
        let changes = self.changes.iter().map(|it| format!("  {}: {}", it.change, it.result));
        let parts = [
            self.headline.as_deref().map(str::to_owned),
            last,
            section(VERDICTS, verdicts),
            match &self.question {
                Some(question) => section(question, setting.chain(steps)),
                None if self.has_visits => Some(words::ONLY_NAMED_CLIENTS.to_owned()),
                None => Some(words::NOTHING_TO_EXPLAIN.to_owned()),
            },
            section(WHAT_IF, changes),
            self.delay.as_ref().map(|it| format!("{}\n  {}", it.question, it.lead)),
        ];
        parts.into_iter().flatten().collect::<Vec<_>>().join("\n\n") + "\n"
    }
}

fn section(title: &str, lines: impl Iterator<Item = String>) -> Option<String> {
    let lines: Vec<String> = lines.collect();
    (!lines.is_empty()).then(|| format!("{title}\n{}", lines.join("\n")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario;

    #[test]
    fn a_run_with_only_visits_is_not_called_empty() {
        let traffic = r#"[{"traffic": true}, {"advance": "1s"}]"#;
        for (script, expected) in
            [("[]", words::NOTHING_TO_EXPLAIN), (traffic, words::ONLY_NAMED_CLIENTS)]
        {
            let file = format!(r#"{{"version": 1, "script": {script}}}"#);
            let played = scenario::play(&scenario::parse(&file).expect("a scenario"));
            let ledger = Ledger::of(played.history.whole_trace());
            let text = explain(&played.history, played.ended_at, &ledger, None, None).text();
            assert!(text.contains(expected), "{text}");
        }
    }
}
