//! Typed histories on the stage, and practice on them. The solver here shares no code with the checker.

use crate::app::{FileMsg, Model, ViewMsg, update};
use crate::effort;
use crate::tests::it::practice::assert_agrees;
use crate::tests::it::stage_boxes::{STAGES, faults};
use rand_core::{RngCore, SeedableRng};
use rand_pcg::Pcg64;
use std::collections::BTreeSet;

#[test]
fn nothing_covers_anything_in_a_typed_history() {
    let mut dice = Pcg64::seed_from_u64(1);
    let mut below = |bound: u64| dice.next_u64() % bound;
    let mut model = Model::new();
    for (clients, each) in
        effort::thinned([(1, 1), (2, 3), (3, 4), (5, 2), (1, 30), (12, 1), (32, 6)].repeat(4), 20)
    {
        let (has_times, name) = (below(3) > 0, ["P", "A long name "][usize::from(below(4) == 0)]);
        let lanes = (0..clients).map(|client| {
            let requests = (0..each).map(|turn| {
                let value = ["1", "2", "\"milk and a dozen eggs\""][(below(7) / 3) as usize];
                let call = 6 * turn + below(4);
                let span = format!("@{call}-{}", call + below(5));
                let verb = if below(2) == 0 { "W" } else { "R" };
                format!("{verb}(x){value}{}", if has_times { &span } else { "" })
            });
            format!("{name}{client}: {}", Vec::from_iter(requests).join(" "))
        });
        let link = format!("history={}", Vec::from_iter(lanes).join("\n"));
        update(&mut model, FileMsg::OpenText(link.clone()));
        for &(size, is_large, needs) in STAGES.iter() {
            update(&mut model, ViewMsg::FitStage(size, needs));
            update(&mut model, ViewMsg::Enlarge(is_large));
            let stage = &model.depiction().stage;
            assert_eq!(faults(stage), [""; 0], "{link} on {size:?}");
            assert!(stage.drawing.description.contains(&format!("{name}{}: ", clients - 1)));
            assert!(stage.drawing.buttons.len() >= 4, "no ladder for {link} on {size:?}");
        }
    }
}

struct Request {
    client: char,
    is_write: bool,
    key: char,
    value: char,
    span: [i64; 2],
}

fn read(say: &str) -> Vec<Request> {
    let (mut all, mut client) = (Vec::new(), ' ');
    for word in say.split_whitespace() {
        let letters = Vec::from_iter(word.chars());
        match letters[..] {
            ['P', number, ':'] => client = number,
            [verb, '(', key, ')', value, '@', ..] => {
                let times = word[6..].trim_end_matches([';', '.']).split_once('-').expect("times");
                let span = [times.0, times.1].map(|it| it.parse().expect("a time"));
                all.push(Request { client, is_write: verb == 'W', key, value, span });
            }
            _ => {}
        }
    }
    all
}

type Pairs = BTreeSet<(usize, usize)>;

/// Returns true if the requests in `left` can follow `order` in some sequence in which each read returns the last write,
/// and every pair in `before` keeps its order.
fn can_order(all: &[Request], before: &Pairs, order: &[usize], left: &[usize]) -> bool {
    let fits = |next: usize| {
        let last = order.iter().rfind(|at| all[**at].is_write && all[**at].key == all[next].key);
        (all[next].is_write || last.map_or('0', |at| all[*at].value) == all[next].value)
            && left.iter().all(|at| !before.contains(&(*at, next)))
    };
    left.is_empty()
        || left.iter().filter(|next| fits(**next)).any(|next| {
            let rest = Vec::from_iter(left.iter().copied().filter(|at| at != next));
            can_order(all, before, &[order, &[*next]].concat(), &rest)
        })
}

fn solve(say: &str, _: &str) -> (String, Vec<String>) {
    let all = &read(say);
    let pairs = |is_before: &dyn Fn(&Request, &Request) -> bool| {
        let every = (0..all.len()).flat_map(|a| (0..all.len()).map(move |b| (a, b)));
        Pairs::from_iter(every.filter(|(a, b)| is_before(&all[*a], &all[*b])))
    };
    let own = pairs(&|a, b| a.client == b.client && a.span < b.span);
    let timed = &own | &pairs(&|a, b| a.span[1] < b.span[0]);
    let mut causal = &own | &pairs(&|a, b| a.is_write && !b.is_write && a.value == b.value);
    for via in 0..all.len() {
        let (into, out) = (causal.iter().filter(|it| it.1 == via), causal.iter());
        let chains = into.flat_map(|a| out.clone().filter(|b| b.0 == via).map(|b| (a.0, b.1)));
        causal.extend(Vec::from_iter(chains));
    }
    let for_all = |before| can_order(all, before, &[], &Vec::from_iter(0..all.len()));
    let for_each = |before| {
        all.iter().all(|reader| {
            let seen =
                (0..all.len()).filter(|at| all[*at].is_write || all[*at].client == reader.client);
            can_order(all, before, &[], &Vec::from_iter(seen))
        })
    };
    let ladder = [
        (for_all(&timed), "linearizable"),
        (for_all(&own), "sequential"),
        (for_each(&causal), "causal"),
        (for_each(&own), "PRAM"),
    ];
    let answer = ladder.into_iter().find(|it| it.0).map_or("none of these", |it| it.1);
    (answer.to_owned(), vec![answer.to_owned()])
}

#[test]
fn consistency_questions_are_balanced_and_agree_with_brute_force() {
    assert_agrees("consistency", solve, (5, 165), 950);
}
