//! Drives the page with seeded random actions, and checks what it claims against forks of the engine.
//!
//! `CLAIMS_SEEDS=2000` runs the first 2,000 seeds, and `CLAIMS_SEEDS=17..18` runs one. Claims are read by their
//! wording, so the sample must meet every kind: a rewording can't turn a check off unnoticed.

mod actions;
mod demos;
mod forks;
mod load;
mod merging;

use crate::app::{Model, ViewMsg, update};
use crate::depiction::{Depiction, Mark, StageView};
use crate::dynamo::ids::NodeId;
use crate::effort;
use crate::projection::shop;
use crate::sim::random::{Stream, StreamPurpose};
use crate::text::page::workbench::split;
use forks::Fork;
use std::collections::BTreeMap;
use std::ops::Range;

const SAMPLE: Range<u64> = 0..40;
/// Seeds outside `SAMPLE` that once exposed a false claim.
const FOUND: [u64; 4] = [494, 875, 1130, 1272];
const FOUND_UNDER_LOAD: [u64; 4] = [360, 400, 1372, 1908];
const ACTIONS: u32 = 9;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, strum::VariantArray)]
enum Claim {
    NoQuorum,
    KeepsQuorum,
    ReliesOnStandIns,
    CountsItsDots,
    RingCountsFailingCarts,
    MustOverlap,
    FaultIsTheCause,
    ShoppersOverwrote,
    NothingIsLost,
    NoFileWords,
    NoHintsInALog,
    MergedItems,
    MergedTotal,
    BarsShowBusyTime,
    NodesAreFull,
    SlownessIsTheCause,
    HotCartIsTheCause,
    EveryNodeTakesEveryWrite,
}

#[derive(Default)]
struct Claims {
    checked: BTreeMap<Claim, u32>,
    false_ones: Vec<String>,
    /// The seed and the actions so far, for a failure's report.
    place: String,
}

fn labels(depiction: &Depiction) -> Vec<&str> {
    let drawn = depiction.stage.drawing.marks().filter_map(|mark| match mark {
        Mark::Text(label) => Some(label),
        _ => None,
    });
    drawn.chain(depiction.stage.middle.iter()).map(|label| &*label.text).collect()
}

fn numbers(text: &str) -> Vec<u64> {
    text.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok()).collect()
}

impl Claims {
    fn check(&mut self, claim: Claim, is_true: bool, text: &str) {
        *self.checked.entry(claim).or_default() += 1;
        self.false_ones.extend((!is_true).then(|| format!("{claim:?}: {text}\n  {}", self.place)));
    }

    fn keys(&mut self, model: &Model, dice: &mut Stream) {
        let depiction = model.depiction();
        let (dots, said) = (&depiction.stage.drawing.dots, &*depiction.stage.drawing.description);
        let Some((_, claim)) = said.split_once(" down") else { return };
        let (crossed, others): (Vec<_>, Vec<_>) = dots.iter().partition(|dot| dot.lacks_quorum);
        if labels(&depiction).iter().any(|it| it.ends_with("no quorum") || it.ends_with("a quorum"))
        {
            let counts = [crossed.len() as u64, dots.len() as u64];
            self.check(Claim::CountsItsDots, numbers(claim).starts_with(&counts), said);
        }
        let fork = Fork::of(model);
        if let Some(dot) = actions::pick(dice, &crossed) {
            self.check(Claim::NoQuorum, !fork.serves(&dot.key), &format!("{}: {said}", dot.key));
        }
        let (kind, is_promised) = match claim {
            _ if claim.contains("keeps its quorum") => (Claim::KeepsQuorum, true),
            _ if claim.contains("on stand-ins") => (Claim::ReliesOnStandIns, !fork.is_split()),
            _ => (Claim::KeepsQuorum, !fork.is_split()),
        };
        if let Some(dot) = actions::pick(dice, &others).filter(|_| is_promised && fork.is_calm()) {
            self.check(kind, fork.serves(&dot.key), &format!("{}: {said}", dot.key));
        }
    }

    fn ring(&mut self, model: &Model) {
        let (depiction, fork) = (model.depiction(), Fork::of(model));
        let said = &*depiction.stage.drawing.description;
        let Some(shop) = shop::on_stage(model.history()) else { return };
        if depiction.stage.middle.iter().any(|it| it.text.contains("no quorum")) && fork.is_calm() {
            let names = model.history().world().names();
            let failing = shop.carts().filter(|key| !fork.serves(names.key(key.id))).count() as u64;
            let shown = numbers(said)[1];
            let is_true = shown == failing || shown < failing && fork.is_split();
            self.check(Claim::RingCountsFailingCarts, is_true, said);
        }
    }

    fn quorum(&mut self, model: &Model) {
        let depiction = model.depiction();
        let said = &*depiction.stage.drawing.description;
        if !said.contains("must overlap") {
            return;
        }
        let group = said.split_once("): ").and_then(|it| it.1.split_once('.')).expect("a group").0;
        let names = (0..).map(NodeId).zip(&model.history().world().names().nodes);
        let group = names.filter(|(_, name)| group.split([' ', ',']).any(|it| it == &***name));
        let fork = Fork::of(model).without(group.map(|(node, _)| node).collect());
        self.check(Claim::MustOverlap, !fork.can_read(&model.run.selection.key), said);
    }

    /// Checks the shop's headline. It may blame a fault only if the same shoppers fare better in a run without faults.
    fn headline(&mut self, model: &Model) {
        let depiction = model.depiction();
        let figures = depiction.strip.as_ref().and_then(|strip| strip.figures.as_ref());
        let figures = if shop::on_stage(model.history()).is_some() { figures } else { None };
        let Some((figures, headline)) = figures.zip(depiction.headline.as_ref()) else { return };
        let (said, [.., from, to]) = (split(&headline.text).0, &numbers(&figures.counted)[..])
        else {
            return;
        };
        let [_, failed, stale, lost] = figures.counts.each_ref().map(|it| it.count);
        if said.contains("overwrote") {
            let is_true = numbers(said).ends_with(&[lost.into(), *from, *to]);
            self.check(Claim::ShoppersOverwrote, is_true, said);
        }
        if ![" down", " paused", " split"].iter().any(|fault| said.contains(fault)) {
            return;
        }
        let healthy = || forks::without_faults(model.history(), *from..*to);
        let is_true = match said {
            _ if said.contains("fail") => healthy().not_saved < failed,
            _ if said.contains("stale") => healthy().stale < stale,
            _ if said.contains("lost") || said.contains("overwrote") => healthy().lost == 0,
            _ => return,
        };
        self.check(Claim::FaultIsTheCause, is_true, &headline.text);
    }

    /// Checks every text on the page for banned words. Skips the shop's traffic chart, because it shows "0 lost" even when
    /// nothing is lost.
    fn words(&mut self, model: &Model) {
        let whole =
            format!("{:?}", Depiction { strip: None, ..Depiction::clone(&model.depiction()) });
        let policy = &model.history().world().cluster().policy;
        let banned = [
            (Claim::NoFileWords, &["seed", "fill"][..], true),
            (Claim::NoHintsInALog, &["hint", "hints"], policy.has_leaders()),
            (Claim::NothingIsLost, &["lost"], forks::keeps_every_write(model.history())),
        ];
        for (claim, words, _) in banned.into_iter().filter(|it| it.2) {
            let found = whole.split('"').skip(1).step_by(2).find(|text| {
                let mut own = text.split(|it: char| !it.is_alphabetic());
                own.any(|own| words.iter().any(|word| own.eq_ignore_ascii_case(word)))
            });
            self.check(claim, found.is_none(), found.unwrap_or_default());
        }
    }

    fn play(&mut self, seed: u64) {
        let (mut model, mut dice) = (Model::new(), Stream::new(seed, StreamPurpose::Practice));
        self.place = format!("seed {seed}:");
        for step in 0..ACTIONS {
            for msg in actions::next(step, &mut dice) {
                self.place += &format!(" {msg:?}");
                update(&mut model, msg);
            }
            actions::wait(&mut model, &mut dice);
            self.headline(&model);
            let view = *actions::pick(&mut dice, &actions::VIEWS).expect("a view");
            update(&mut model, ViewMsg::ShowView(view));
            match view {
                StageView::Keys => self.keys(&model, &mut dice),
                StageView::Ring => self.ring(&model),
                StageView::Quorum => self.quorum(&model),
                _ => {}
            }
            self.words(&model);
        }
    }
}

#[test]
fn what_the_page_claims_is_true() {
    let asked = std::env::var("CLAIMS_SEEDS").ok();
    let seeds = match asked.as_deref().map(numbers).as_deref() {
        Some([count]) => 0..*count,
        Some([from, to]) => *from..*to,
        _ => effort::small_or(1..2, SAMPLE),
    };
    let is_usual = asked.is_none() && !effort::is_small();
    let mut claims = Claims::default();
    FOUND.into_iter().filter(|_| is_usual).for_each(|seed| claims.play(seed));
    FOUND_UNDER_LOAD.into_iter().filter(|_| is_usual).for_each(|seed| claims.play_load(seed));
    for seed in seeds {
        claims.play(seed);
        claims.play_merging(seed);
        // Queues need more visits, so fewer seeds get them.
        if seed % 4 == 0 {
            claims.play_load(seed);
        }
    }
    println!("{:?}", claims.checked);
    assert!(claims.false_ones.is_empty(), "{}", claims.false_ones.join("\n"));
    let mut kinds = <Claim as strum::VariantArray>::VARIANTS.iter().filter(|_| is_usual);
    assert_eq!(kinds.find(|kind| !claims.checked.contains_key(kind)), None);
}
