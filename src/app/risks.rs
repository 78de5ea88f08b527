//! "What can go wrong?": finds the answers between frames while its panel is open, and puts their examples on the stage.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use super::state::header::Header;
use super::state::run::ReplacedRun;
use super::{Msg, Panel, Snapshot};
use crate::app::document::Document;
use crate::app::open_run::OpenRun;
use crate::check::risks::{Assessment, Risk, RiskAnswer, Survey};
use crate::dynamo::node::Cluster;
use crate::projection::caveat;
use crate::scenario::{Problem, Scenario};
use crate::sim::history::{Cursor, History};
use crate::sim::story::Stop;
use crate::sim::world::World;
use crate::text::page::risks as words;
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use strum::VariantArray;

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

/// An example as Show me played it.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
struct Script {
    /// The risk's index among the questions.
    risk: usize,
    requests: usize,
    commands: usize,
    /// The cursor at which playback stops.
    end: u64,
}

/// The user's run behind an example.
#[derive(Clone, Debug, Serialize, Deserialize)]
struct OwnRun {
    /// The run as the browser stores it.
    text: Rc<str>,
    has_work: bool,
}

/// What a reload needs to put an example in front of the user's run again.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct StoredExample {
    script: Script,
    own: OwnRun,
    /// The example's title and its number of commands. They tell it from another run that the address may open.
    name: (String, usize),
}

impl StoredExample {
    pub fn own_run(&self) -> &str {
        &self.own.text
    }

    pub fn is_of(&self, document: &Document) -> bool {
        self.name == name(document)
    }
}

fn name(document: &Document) -> (String, usize) {
    (document.title().to_owned(), document.history().commands().len())
}

/// The "What can go wrong?" example that was most recently put on the stage.
#[derive(Debug)]
struct Shown {
    script: Script,
    header: Rc<Header>,
    own: OwnRun,
    /// The example before this one, if the user had added requests to it. Undo leads there before it leads to their run.
    continued: Option<Box<(Self, Box<OpenRun>)>>,
    /// The place in the run that a reload opens. `None` once a reload opens the example itself: the user has
    /// changed it, or put its link in the address.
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

    /// Notes that a reload now opens the run on the stage.
    pub fn note_stored(&mut self) {
        self.shown.iter_mut().for_each(|it| it.stored_place = None);
    }

    /// Returns true if `header` belongs to an example, however the user has changed it.
    pub fn began_as_example(&self, header: &Header) -> bool {
        self.shown_as(header).is_some()
    }

    /// Returns true if `header` belongs to an example that stands in front of the user's work.
    pub fn covers_work(&self, header: &Header) -> bool {
        self.shown_as(header).is_some_and(|it| it.own.has_work)
    }

    pub fn stored_example(&self, document: &Document) -> Option<StoredExample> {
        let Shown { script, own, .. } = self.shown_as(document.header())?;
        Some(StoredExample { script: *script, own: own.clone(), name: name(document) })
    }

    /// Notes that a reload has opened `example` as `document`. Returns `run`, the user's own, as the run behind it.
    pub fn note_reopened(
        &mut self,
        example: StoredExample,
        document: &Document,
        run: Box<OpenRun>,
    ) -> ReplacedRun {
        let (StoredExample { script, own, .. }, header) = (example, Rc::clone(document.header()));
        self.shown = Some(Shown { script, header, own, continued: None, stored_place: None });
        ReplacedRun { run, begun_with: script.commands }
    }

    /// Lets the next action play, if `run` rests at an example's end. Messages may be in flight there, but the user didn't
    /// pause them.
    pub fn hold_at_end(&self, run: &mut OpenRun) {
        let history = run.document.history();
        let is_at_end =
            self.shown_as(run.document.header()).is_some_and(|Shown { script, .. }| {
                history.commands().len() == script.commands
                    && history.cursor() >= Cursor(script.end)
            });
        if is_at_end && run.playback.is_paused() {
            run.playback.hold();
        }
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
        if is_current { Risk::VARIANTS.get(shown.script.risk).copied() } else { None }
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
            .is_some_and(|it| requests(document.history()) <= it.script.requests)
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
        risk: Risk,
        example: &Document,
        before: Box<OpenRun>,
        stored_place: String,
        replaced: Option<ReplacedRun>,
    ) -> Box<OpenRun> {
        let is_continued = !self.is_example(&before.document);
        let last =
            self.shown.take().filter(|it| it.header.is_of_same_run(before.document.header()));
        let (run, own, continued) = match last.zip(replaced) {
            // Only one is kept here. Those before it are among the earlier runs.
            Some((last, behind)) if is_continued => {
                let own = last.own.clone();
                (behind.run, own, Some(Box::new((Shown { continued: None, ..last }, before))))
            }
            Some((last, behind)) => (behind.run, last.own, last.continued),
            None => {
                let text = Snapshot::of(&before, None).text().into();
                let own = OwnRun { text, has_work: before.has_commands() };
                (before, own, None)
            }
        };
        let (header, history) = (Rc::clone(example.header()), example.history());
        let script = Script {
            risk: Risk::VARIANTS.iter().take_while(|it| **it != risk).count(),
            requests: requests(history),
            commands: history.commands().len(),
            end: history.edge().0,
        };
        if let Some(known) = &mut self.known {
            (known.header, known.cluster) =
                (Rc::clone(&header), Rc::clone(example.world().cluster()));
        }
        self.shown =
            Some(Shown { script, header, own, continued, stored_place: Some(stored_place) });
        run
    }
}
