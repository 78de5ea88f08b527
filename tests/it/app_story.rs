//! One long user flow through the app: a replica crashes, a stand-in stores a hint and hands it off, two
//! clients conflict, and one merges. The page state is pinned in `story.txt`; its sentences are in the
//! snapshot.

use crate::app::{ClientMsg, ClusterMsg, MergeChoice, Model, Msg, ViewMsg, update};
use crate::depiction::Depiction;
use crate::tests::it::playing::{play, walk_both_ways};
use crate::tests::snapshot;
use std::fmt::Write;

fn run(model: &mut Model, msg: Msg) {
    update(model, msg);
    play(model);
}

/// Formats the panel state, and the time and importance of each log line starting at index `from`.
fn text(depiction: &Depiction, from: usize) -> String {
    let mut out = String::new();
    for line in &depiction.account[from..] {
        writeln!(out, "{} us {:?}", line.at.as_us(), line.importance).unwrap();
    }
    if let Some(request) = &depiction.request {
        let (kind, outcome) = (request.kind, request.outcome);
        write!(out, "{kind:?} {outcome:?}").unwrap();
        for way in &request.path {
            write!(out, " {}", way.from).unwrap();
            for hop in &way.hops {
                write!(out, " > {}", hop.to).unwrap();
            }
        }
        for one in &request.coordinations {
            write!(out, ", {} {}/{}:", one.node, one.filled, one.needed).unwrap();
            for asked in &one.replicas {
                let answer = format!("{:?}", asked.answer);
                let answer = answer.split('(').next().unwrap_or_default().to_owned();
                let counts = if asked.counts { "" } else { " uncounted" };
                write!(out, " {} {:?} {answer}{counts},", asked.node, asked.part).unwrap();
            }
        }
        writeln!(out).unwrap();
    }
    write!(out, "{:?}:", depiction.replicas.agreement).unwrap();
    for row in &depiction.replicas.rows {
        let siblings: Vec<String> = row.siblings.iter().map(|one| one.items.join("+")).collect();
        let stands = row.stands_in_for.as_ref().map_or(String::new(), |of| format!(" for {of}"));
        write!(out, " {}{stands}[{}]", row.name, siblings.join("|")).unwrap();
    }
    writeln!(out).unwrap();
    write!(out, "versions:").unwrap();
    for version in &depiction.versions.versions {
        let live = if version.live { "*" } else { "" };
        write!(out, " {}:{}{live}", version.author, version.text).unwrap();
    }
    writeln!(out).unwrap();
    out
}

#[test]
fn a_replica_dies_and_two_carts_meet() {
    let mut model = Model::new();
    update(&mut model, ViewMsg::ShowBackground(true));
    update(&mut model, Msg::Client(0, ClientMsg::ChooseCoordinator(Some(1))));
    update(&mut model, Msg::Client(1, ClientMsg::ChooseCoordinator(Some(2))));
    let chapters: [(&str, &[Msg]); 7] = [
        ("Alice puts", &[Msg::Client(0, ClientMsg::Put)]),
        (
            "D dies, Alice gets",
            &[Msg::Cluster(ClusterMsg::Crash(3)), Msg::Client(0, ClientMsg::Get)],
        ),
        (
            "Alice adds eggs, a stand-in keeps D's copy",
            &[Msg::Client(0, ClientMsg::AddItem("eggs".into())), Msg::Client(0, ClientMsg::Put)],
        ),
        ("D comes back and gets its copy", &[Msg::Cluster(ClusterMsg::restart(3))]),
        ("Bob puts without having read", &[Msg::Client(1, ClientMsg::Put)]),
        ("Alice reads siblings", &[Msg::Client(0, ClientMsg::Get)]),
        ("Alice merges", &[Msg::Client(0, ClientMsg::Merge(MergeChoice::Union))]),
    ];
    let (mut found, mut told) = (String::new(), 0);
    for (title, msgs) in chapters {
        msgs.iter().for_each(|msg| run(&mut model, msg.clone()));
        let depiction = model.depiction();
        writeln!(found, "== {title}\n{}", text(&depiction, told)).unwrap();
        let log: Vec<&str> = depiction.account[told..].iter().map(|line| &*line.text).collect();
        snapshot::sentence(&format!("story: {title}"), &log.join("\n"), &[]);
        told = depiction.account.len();
    }
    snapshot::file(snapshot::Kind::Data, "it/story.txt", &found);
    walk_both_ways(&mut model);
}
