//! "What can go wrong?": finds the answers between frames while its panel is open, and puts their examples on the stage.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use super::state::header::Header;
use super::state::run::ReplacedRun;
use super::{Msg, Panel};
use crate::app::document::Document;
use crate::app::open_run::OpenRun;
use crate::check::risks::{Assessment, Risk, RiskAnswer, Survey};
use crate::dynamo::node::Cluster;
use crate::projection::caveat;
use crate::scenario::{Problem, Scenario};
use crate::sim::history::History;
use crate::sim::story::Stop;
use crate::sim::world::World;
use crate::text::page::risks as words;
use std::rc::Rc;

/// How many steps the search for the "What can go wrong?" answers takes in each frame. This many take about 10 ms in a
/// browser.
const STEPS_IN_A_FRAME: u64 = 2_000;

/// A request to play the example run that demonstrates a risk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ShowRisk(pub Risk);

impl From<ShowRisk> for Msg {
    fn from(msg: ShowRisk) -> Self {
        Self::Risk(msg)
    }
}

/// The answers to the six "What can go wrong?" questions for one cluster, as far as they have been found.
#[derive(Debug)]
pub(crate) struct RiskReport {
    /// The empty run that the examples start from.
    start: Scenario,
    survey: Survey,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RiskRow {
    pub risk: Risk,
    pub answer: RiskAnswer,
    pub verdict: String,
    pub reason: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct RiskPanel {
    /// The answers found so far to the six "What can go wrong?" questions. Some are missing while the search goes on.
    pub rows: Vec<RiskRow>,
    pub notes: Vec<String>,
    pub is_searching: bool,
}

impl RiskReport {
    /// Starts a report for the members and settings of `world`, which belongs to a run of `scenario`.
    ///
    /// # Errors
    /// If no run can start with them.
    pub fn begin(scenario: &Scenario, world: &World, key: &str) -> Result<Self, Problem> {
        let start = scenario.afresh(world, key)?;
        Ok(Self { survey: Survey::new(start.preset(), start.setup()), start })
    }

    pub fn assessments(&self) -> &[Assessment] {
        &self.survey.assessments
    }

    pub fn panel(&self) -> RiskPanel {
        let setup = self.start.setup();
        let row = |it: &Assessment| RiskRow {
            risk: it.risk,
            answer: it.answer,
            verdict: words::answer(it, setup.names.nodes.len()),
            reason: words::reason(it, &setup.policy),
        };
        let seems_strong = !setup.policy.has_leaders() && setup.policy.quorum.overlap() > 0;
        let flaw = self.assessments().iter().find_map(words::not_strong);
        let mut notes = Vec::from_iter(flaw.filter(|_| seems_strong));
        notes.extend(words::places(self.survey.margins()));
        notes.extend(caveat(self.start.preset(), &setup.policy).map(str::to_owned));
        let rows = self.assessments().iter().map(row).collect();
        RiskPanel { rows, notes, is_searching: !self.survey.is_done() }
    }
}

#[cfg(not(target_arch = "wasm32"))]
impl RiskReport {
    pub fn finished(mut self) -> Self {
        self.survey.advance(u64::MAX);
        self
    }

    /// Plays the example run of `assessment`, and returns it as a scenario file.
    pub fn file(&self, assessment: &Assessment) -> Option<crate::scenario::format::File> {
        let (run, _) = assessment.play()?;
        Some(crate::scenario::saved(&self.start.titled(words::question(assessment.risk)), &run))
    }
}

/// The cached "What can go wrong?" report and its panel. `header` and `cluster` are the inputs that they were computed for.
#[derive(Debug)]
struct Known {
    header: Rc<Header>,
    cluster: Rc<Cluster>,
    report: Option<RiskReport>,
    panel: Rc<RiskPanel>,
}

/// The "What can go wrong?" example that was most recently put on the stage.
#[derive(Debug)]
struct Shown {
    risk: Risk,
    header: Rc<Header>,
    requests: usize,
    /// The example before this one, if the user had added requests to it. Undo leads there before it leads to their run.
    continued: Option<Box<(Self, Box<OpenRun>)>>,
    /// The place in the run that a reload opens. `None` once the user has changed the example, since it's then stored.
    stored_place: Option<String>,
}

#[derive(Debug, Default)]
pub(super) struct Risks {
    known: Option<Box<Known>>,
    shown: Option<Shown>,
}

fn requests(run: &History) -> usize {
    run.commands().iter().filter(|it| it.command.request().is_some()).count()
}

impl Known {
    fn new(header: &Rc<Header>, world: &World, key: &str) -> Self {
        let report = RiskReport::begin(header.scenario(), world, key);
        let panel = report.as_ref().map_or_else(
            |problem| RiskPanel {
                notes: vec![words::not_tried(&problem.to_string())],
                ..RiskPanel::default()
            },
            RiskReport::panel,
        );
        let (header, cluster) = (Rc::clone(header), Rc::clone(world.cluster()));
        let mut known = Self { header, cluster, report: report.ok(), panel: Rc::new(panel) };
        known.work();
        known
    }

    fn fits(&self, header: &Rc<Header>, cluster: &Cluster) -> bool {
        Rc::ptr_eq(&self.header, header)
            && self.cluster.policy == cluster.policy
            && self.cluster.view.members == cluster.view.members
    }

    fn work(&mut self) {
        if let Some(report) = self.report.as_mut().filter(|_| self.panel.is_searching) {
            report.survey.advance(STEPS_IN_A_FRAME);
            if report.assessments().len() > self.panel.rows.len() {
                self.panel = Rc::new(report.panel());
            }
        }
    }
}

impl Risks {
    fn shown_as(&self, header: &Header) -> Option<&Shown> {
        self.shown.as_ref().filter(|it| it.header.is_of_same_run(header))
    }

    /// Returns the place in the stored run, if `header` belongs to an example that isn't stored itself.
    pub fn stored_place(&self, header: &Header) -> Option<&String> {
        self.shown_as(header)?.stored_place.as_ref()
    }

    pub fn note_stored(&mut self) {
        self.shown.iter_mut().for_each(|it| it.stored_place = None);
    }

    /// Takes the example that the user had continued before they opened the one with this `header`.
    pub fn take_continued(&mut self, header: &Header) -> Option<Box<OpenRun>> {
        self.shown_as(header)?;
        let (shown, run) = *self.shown.as_mut()?.continued.take()?;
        self.shown = Some(shown);
        Some(run)
    }

    pub fn forget_continued(&mut self) {
        self.shown.iter_mut().for_each(|it| it.continued = None);
    }

    pub fn work(&mut self) {
        self.known.iter_mut().for_each(|it| it.work());
    }

    #[cfg(any(test, target_arch = "wasm32"))]
    pub fn panel(&self) -> Option<&Rc<RiskPanel>> {
        self.known.as_ref().map(|it| &it.panel)
    }

    /// Returns the risk whose example is on the stage. Returns `None` if the setup or the settings have changed since the
    /// example was made.
    pub fn shown_risk(&self, document: &Document) -> Option<Risk> {
        let policy = &document.world().cluster().policy;
        let shown = self.shown.as_ref()?;
        let is_current =
            shown.header.setup.policy == *policy && Rc::ptr_eq(&shown.header, document.header());
        if is_current { Some(shown.risk) } else { None }
    }

    /// Keeps the open panel's answers up to date with the settings at the playhead.
    pub fn refresh(&mut self, run: &OpenRun) {
        let (header, world) = (run.document.header(), run.document.world());
        let is_open = run.panel == Panel::Risks && !run.mode.is_lesson();
        self.known.take_if(|it| !is_open || !it.fits(header, world.cluster()));
        if is_open && self.known.is_none() {
            self.known = Some(Box::new(Known::new(header, world, &run.selection.key)));
        }
    }

    /// Returns true if `document` is an example to which the user has added no request.
    pub fn is_example(&self, document: &Document) -> bool {
        self.shown_as(document.header())
            .is_some_and(|it| requests(document.history()) <= it.requests)
    }

    /// Plays the example of `risk`. Returns its header, its run, and where its playback ends.
    pub fn example(&self, risk: Risk) -> Option<(Header, History, Stop)> {
        let report = self.known.as_ref()?.report.as_ref()?;
        let (run, end) = report.assessments().iter().find(|it| it.risk == risk)?.play()?;
        let mut header = Header::of(report.start.titled(words::question(risk)));
        header.is_quorum_example = true;
        Some((header, run, end))
    }

    /// Notes that `example` has taken the stage from `before`, which was at `stored_place` and had itself replaced `replaced`.
    /// Returns the user's own run, which is one of those two.
    pub fn note_shown(
        &mut self,
        (risk, example): (Risk, &Document),
        (before, stored_place): (Box<OpenRun>, String),
        replaced: Option<ReplacedRun>,
    ) -> Box<OpenRun> {
        let is_continued = !self.is_example(&before.document);
        let last =
            self.shown.take().filter(|it| it.header.is_of_same_run(before.document.header()));
        let (own, continued) = match last.zip(replaced) {
            // Only one is kept here. Those before it are among the earlier runs.
            Some((last, own)) if is_continued => {
                (own.run, Some(Box::new((Shown { continued: None, ..last }, before))))
            }
            Some((last, own)) => (own.run, last.continued),
            None => (before, None),
        };
        let (header, requests) = (Rc::clone(example.header()), requests(example.history()));
        if let Some(known) = &mut self.known {
            (known.header, known.cluster) =
                (Rc::clone(&header), Rc::clone(example.world().cluster()));
        }
        self.shown =
            Some(Shown { risk, header, requests, continued, stored_place: Some(stored_place) });
        own
    }
}
