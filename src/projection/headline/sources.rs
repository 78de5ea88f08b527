//! Chooses a depiction's headline from a ranked list of sources. The first that has something to say writes all of it.

use super::{Headlines, wait_under_way};
use crate::depiction::{CardTone, Headline, StageView};
use crate::dynamo::ids::OpId;
use crate::projection::shop;
use crate::projection::view::Selection;
use std::rc::Rc;

/// What a headline depends on besides the run and the selection.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Occasion {
    pub medium: Medium,
    /// Set while the class must work out for itself what the run means.
    pub last_cue: Option<LastCue>,
    /// The author's sentence for the cue that is playing.
    pub during_cue: Option<&'static str>,
    /// The author's sentence for the cue that has just ended.
    pub after_cue: Option<&'static str>,
    pub highlight: Option<Highlight>,
    /// True if the page offers to switch anti-entropy back on.
    pub offers_repair: bool,
}

/// The part of a story that is playing, or has just played.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LastCue {
    /// Its steps, as sentences.
    pub steps: Rc<str>,
    /// The number of its first request.
    pub first_request: OpId,
}

/// Where a headline appears.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Medium {
    #[default]
    Page,
    /// An exported picture, with the trace event of its command if it shows one step.
    Slide(Option<u32>),
    /// A scene's poster, where the question takes the headline's place.
    Poster,
}

/// The result that the user is waiting for, which needn't be the latest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Highlight {
    /// An edit has lost a write that was kept before, or else changed the result of `request`.
    Edit { has_new_loss: bool, request: Option<OpId> },
    /// A what-if has kept `write`, which the scene as written loses. `sentence` says so.
    Rescue { write: OpId, sentence: Rc<str> },
    /// The class was asked about this request.
    Request(OpId),
    /// The run is an example of a lost write.
    Loss,
}

#[derive(Clone, Copy)]
enum Source {
    LastCue,
    DuringCue,
    Highlight,
    AfterCue,
    Traffic,
    View,
    Slide,
    Run,
}

const RANKED: [Source; 8] = [
    Source::LastCue,
    Source::DuringCue,
    Source::Highlight,
    Source::AfterCue,
    Source::Traffic,
    Source::View,
    Source::Slide,
    Source::Run,
];

/// Everything that can write a depiction's headline.
pub(crate) struct Sources<'a> {
    pub occasion: &'a Occasion,
    pub selection: &'a Selection,
    pub run: Headlines<'a>,
    /// What the view says about its own picture.
    pub of_view: Option<&'a Headline>,
    /// What the shoppers' traffic is like.
    pub of_traffic: Option<&'a Headline>,
}

impl Sources<'_> {
    pub fn choose(&self) -> Option<Headline> {
        if self.occasion.medium == Medium::Poster {
            return None;
        }
        self.first_of(&RANKED)
    }

    fn first_of(&self, sources: &[Source]) -> Option<Headline> {
        (0..sources.len()).find_map(|rank| self.of(sources[rank], &sources[rank + 1..]))
    }

    /// Returns what `source` has to say. `lower` has the sources that rank below it.
    fn of(&self, source: Source, lower: &[Source]) -> Option<Headline> {
        match source {
            Source::LastCue => Some(self.run.of_cue(self.occasion.last_cue.as_ref()?)),
            Source::DuringCue => {
                let text = self.occasion.during_cue?.into();
                Some(Headline { text, tone: CardTone::Idle, question: None, cure: None })
            }
            Source::Highlight => self.of_highlight(),
            // The author words what happened, and the run supplies its tone and its question.
            Source::AfterCue => {
                let text = self.occasion.after_cue?.into();
                Some(Headline { text, ..self.first_of(lower)? })
            }
            Source::Traffic => self.of_shop(),
            Source::View => self.of_view.cloned(),
            Source::Slide => self.of_slide(),
            Source::Run => match self.only_key() {
                Some(name) => self.run.beside_key(name),
                None => self.run.current(),
            },
        }
    }

    fn of_highlight(&self) -> Option<Headline> {
        match self.occasion.highlight.as_ref()? {
            Highlight::Edit { has_new_loss, request } => {
                let loss = if *has_new_loss { self.run.of_last_loss() } else { None };
                loss.or_else(|| self.run.of_request((*request)?))
            }
            Highlight::Rescue { write, sentence } => {
                let result = self.run.of_request(*write)?;
                Some(Headline { text: format!("{sentence} {}", result.text).into(), ..result })
            }
            Highlight::Request(request) => self.run.of_request(*request),
            Highlight::Loss if self.of_view.is_some() => None,
            Highlight::Loss => self.run.of_lasting_loss(),
        }
    }

    fn of_shop(&self) -> Option<Headline> {
        let traffic = self.of_traffic?;
        if self.selection.keys.is_preview() || self.selection.view == StageView::History {
            return None;
        }
        Some(wait_under_way(self.run.history).unwrap_or_else(|| traffic.clone()))
    }

    fn of_slide(&self) -> Option<Headline> {
        let Medium::Slide(step) = self.occasion.medium else { return None };
        let history = self.run.history;
        if shop::on_stage(history).is_some() || history.watched_visit().is_some() {
            return None;
        }
        let of_step = step.and_then(|event| self.run.of_step(event, self.only_key()));
        of_step.or_else(|| self.run.of_key(self.only_key()?))
    }

    /// Returns the selected key, or `None` if the view is about all keys.
    fn only_key(&self) -> Option<&str> {
        if self.selection.view.shows_one_key() { Some(&self.selection.key) } else { None }
    }
}
