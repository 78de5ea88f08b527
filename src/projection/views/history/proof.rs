//! The verdict for each consistency guarantee, with the requests and the sentence that prove it.

use super::ViewMoment;
use super::bars::Bars;
use crate::check::consistency::{
    Conflict, Consistency, Judged, LADDER, Link, Order, Request, RunHistory, Rung, Unfit,
};
use crate::check::judge::has_converged;
use crate::depiction::Guarantee;
use crate::text::history;
use crate::text::page::history::{self as words, RungAnswer};

pub(super) struct Row {
    pub guarantee: Guarantee,
    pub answer: RungAnswer,
    /// The proofs of the row's verdict; never empty. If the guarantee lets each reader see its own order, there's one proof
    /// for each reader.
    pub proofs: Vec<Proof>,
}

/// The evidence that a history meets or breaks a consistency model, and a sentence that explains it. Requests are given by
/// their index.
#[derive(Default)]
pub(super) struct Proof {
    pub sentence: String,
    pub order: Vec<usize>,
    pub clash: Vec<usize>,
    /// The requests in `clash` that are named in the proof's sentence. The last one is a read, and the user can ask to have
    /// it explained.
    pub culprits: Vec<usize>,
    pub arrows: Vec<(usize, usize, Link)>,
}

impl Row {
    fn saying(guarantee: Guarantee, answer: RungAnswer, sentence: &str) -> Self {
        Self {
            guarantee,
            answer,
            proofs: vec![Proof { sentence: sentence.to_owned(), ..Proof::default() }],
        }
    }

    fn unfit(guarantee: Guarantee, unfit: Unfit) -> Self {
        let answer =
            if unfit == Unfit::TooLong { RungAnswer::Undecided } else { RungAnswer::Inapplicable };
        Self::saying(guarantee, answer, words::unfit(unfit))
    }

    fn of_model(
        model: Consistency,
        rung: &Rung,
        requests: &[Request],
        bars: &Bars,
        is_export: bool,
    ) -> Self {
        let guarantee = Guarantee::Model(model);
        match rung {
            Rung::Holds(orders) if orders.is_empty() => {
                Self::saying(guarantee, RungAnswer::Yes, &words::ordered(model))
            }
            Rung::Holds(orders) => {
                let proof = |(place, Order { client, requests }): (usize, &Order)| Proof {
                    sentence: match client {
                        Some(client) => {
                            let offered = if is_export { 1 } else { orders.len() };
                            words::ordered_for(&bars.clients[*client], model, place, offered)
                        }
                        None => words::ordered(model),
                    },
                    order: requests.clone(),
                    ..Proof::default()
                };
                Self {
                    guarantee,
                    answer: RungAnswer::Yes,
                    proofs: orders.iter().enumerate().map(proof).collect(),
                }
            }
            Rung::Clash(clash) => {
                let proof = Proof { clash: clash.clone(), ..refute(model, clash, requests, bars) };
                Self { guarantee, answer: RungAnswer::No, proofs: vec![proof] }
            }
            Rung::Undecided(doubt) => {
                Self::saying(guarantee, RungAnswer::Undecided, history::doubt(*doubt))
            }
        }
    }
}

fn refute(model: Consistency, clash: &[usize], requests: &[Request], bars: &Bars) -> Proof {
    // Without times, a history fails to be linearizable only by not being sequential.
    let model = if bars.has_times { model } else { model.max(Consistency::Sequential) };
    let (said, mut arrows) = (|at| bars.said(at), Vec::new());
    let (sentence, culprits) = match Conflict::of(requests, model, clash) {
        Conflict::Unwritten(read) => (words::unwritten(said(read)), vec![read]),
        Conflict::Early { read, write, link } => {
            arrows.push((read, write, link));
            (words::early(said(read), said(write).0), vec![write, read])
        }
        Conflict::Opposite([one, other]) => {
            (words::opposite(one.map(said), said(other[0]).0), [one, other].concat())
        }
        Conflict::Crossed(pairs @ [[one, _], [other, _]]) => {
            arrows.extend(pairs.map(|[read, write]| (read, write, Link::Missed)));
            let own = [(pairs[1][1], one), (pairs[0][1], other)];
            arrows.extend(own.map(|(write, read)| (write, read, Link::OwnOrder)));
            (words::CROSSED.to_owned(), vec![one, other])
        }
        Conflict::Other => (words::no_order(model), clash.to_vec()),
        Conflict::Missed { write, links, cause } => {
            let mut read = write;
            for (link, to) in &links {
                arrows.push((std::mem::replace(&mut read, *to), *to, *link));
            }
            let (mut sentence, first) = match links[..] {
                [(last, _)] => (words::missed(said(read), said(write), last, None), write),
                [(Link::Source, seen), (last, _)] => {
                    (words::missed(said(read), said(write), last, Some(said(seen))), seen)
                }
                [.., (Link::Source, seen), (Link::OwnOrder, _)] => {
                    (words::missed_cause(said(seen), said(write)), seen)
                }
                _ => (words::missed_earlier(said(read), said(write)), write),
            };
            if let Some([older, seen]) = cause {
                arrows.push((older, seen, Link::Source));
                sentence = words::with_cause(&sentence, said(seen), said(write));
            }
            (sentence, vec![first, read])
        }
    };
    Proof { sentence, culprits, arrows, ..Proof::default() }
}

pub(super) fn of_typed(typed: &Judged, bars: &Bars, is_export: bool) -> Vec<Row> {
    let row = |model: Consistency| {
        let mut row = Row::of_model(
            model,
            &typed.rungs[model as usize],
            &typed.history.requests,
            bars,
            is_export,
        );
        if let Some(choices) = typed.open_reads().next().filter(|_| row.answer == RungAnswer::Yes) {
            let read = &bars.all[choices[0].read];
            let read = format!("{}'s {}", bars.clients[read.client], read.label());
            let sentence =
                words::may_return(&read, model, &typed.values(choices, model, Some(true)));
            row.proofs.iter_mut().for_each(|proof| proof.sentence.clone_from(&sentence));
        }
        row
    };
    LADDER.map(row).into()
}

pub(super) fn of_run(moment: ViewMoment<'_>, run: &RunHistory, bars: &Bars) -> Vec<Row> {
    let world = moment.history.world();
    let session =
        |guarantee, at: usize, kept, broken: fn(words::Said<'_>, words::Said<'_>) -> String| {
            match run.sessions.map(|found| found[at]) {
                None => Row::unfit(
                    guarantee,
                    run.rungs.as_ref().err().copied().unwrap_or(Unfit::TooLong),
                ),
                Some(None) => Row::saying(guarantee, RungAnswer::Yes, kept),
                Some(Some(pair @ [earlier, read])) => {
                    let mut sentence = broken(bars.said(read), bars.said(earlier));
                    if matches!(run.rungs, Ok([.., Rung::Holds(_)])) {
                        sentence = words::by_versions(&sentence, bars.said(read));
                    }
                    let proof = Proof {
                        sentence,
                        clash: pair.into(),
                        culprits: pair.into(),
                        ..Proof::default()
                    };
                    Row { guarantee, answer: RungAnswer::No, proofs: vec![proof] }
                }
            }
        };
    let row = |guarantee| match guarantee {
        Guarantee::Model(model) => match &run.rungs {
            Ok(rungs) => Row::of_model(
                model,
                &rungs[model as usize],
                &run.requests,
                bars,
                moment.extras.purpose.is_export(),
            ),
            Err(unfit) => Row::unfit(guarantee, *unfit),
        },
        Guarantee::ReadYourWrites => session(guarantee, 0, words::KEPT_OWN_WRITES, words::forgot),
        Guarantee::MonotonicReads => session(guarantee, 1, words::KEPT_MONOTONIC, words::went_back),
        Guarantee::Converged => {
            let mut keys = run.ops.iter().map(|op| world.names().key(op.key));
            match keys.find(|name| !has_converged(world, world.names().key_or_unused(name))) {
                Some(name) => Row::saying(guarantee, RungAnswer::No, &words::diverged(name)),
                None => Row::saying(guarantee, RungAnswer::Yes, words::CONVERGED),
            }
        }
    };
    Guarantee::ALL.map(row).into()
}
