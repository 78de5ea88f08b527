//! Typed text stays as typed: through edits, a reload, a link and a file.

use super::{BOB, edit, request, rows, set_up, workbench};
use crate::app::story::{RowEdit, TextMsg};
use crate::app::{BranchMsg, ClientMsg, ClusterMsg, FileMsg, Model, Request, ShopMsg, update};
use crate::notation::{self, Ending};
use crate::sim::story::Direction;
use crate::sim::story::PlayedRun;
use crate::sim::traffic::Traffic;

const DEMO: &str = "Title: Week 3 demo
3 nodes, W = 2, R = 1, strict
# first the good write, 100%25 & at=1
Alice writes 1 via A.
C goes down   # ask the class
Alice putts 2 via A
C comes back
Bob reads via C
";

fn mended() -> String {
    DEMO.replace("putts", "puts")
}

/// Types `text` and goes back to the list. Returns what the browser stores.
fn type_into(model: &mut Model, text: &str) -> String {
    update(model, TextMsg::Open);
    update(model, TextMsg::Type(text.into()));
    let stored = update(model, TextMsg::Close).into_iter().find_map(|it| match it {
        Request::Remember(text) => Some(text),
        _ => None,
    });
    stored.expect("typing is stored")
}

fn typed(text: &str) -> Model {
    let mut model = workbench("workbench");
    type_into(&mut model, text);
    model
}

fn text_of(model: &mut Model) -> String {
    update(model, TextMsg::Open);
    let text = model.run().outline().text_panel().expect("an open text").text.to_string();
    update(model, TextMsg::Close);
    text
}

/// Returns each waiting line, and whether it's marked with an error.
fn waiting(model: &Model) -> Vec<(String, bool)> {
    let lines = model.run().outline().step_list().waiting.unwrap_or_default();
    lines.iter().map(|it| (it.text.clone(), it.error.is_some())).collect()
}

#[track_caller]
fn assert_text_everywhere(model: &mut Model, text: &str) {
    assert_eq!(text_of(model), text);
    let (stored, link) = (model.snapshot().text(), model.link());
    let file = FileMsg::OpenFile(model.saved_run().into_bytes());
    for open in [FileMsg::OpenText(stored), FileMsg::OpenText(link), file] {
        let mut opened = Model::new();
        update(&mut opened, open);
        assert_eq!(opened.notices(), []);
        assert_eq!((rows(&opened).len(), waiting(&opened)), (rows(model).len(), waiting(model)));
        assert_eq!(text_of(&mut opened), text);
    }
}

#[test]
fn a_bad_line_and_those_below_it_wait_in_the_list_and_are_stored() {
    let mut model = workbench("workbench");
    let stored = type_into(&mut model, DEMO);
    let lines =
        [("Alice putts 2 via A", true), ("C comes back", false), ("Bob reads via C", false)];
    assert_eq!(waiting(&workbench(&stored)), lines.map(|it| (it.0.to_owned(), it.1)));
    assert_text_everywhere(&mut model, DEMO);
}

#[test]
fn a_valid_text_keeps_its_words_and_comments() {
    let mut model = typed(DEMO);
    type_into(&mut model, &mended());
    assert_eq!((rows(&model).len(), waiting(&model)), (5, vec![]));
    assert_text_everywhere(&mut model, &mended());
}

#[test]
fn sharing_points_out_a_bad_line() {
    for (text, is_bad) in [(DEMO.to_owned(), true), (mended(), false)] {
        let mut model = typed(&text);
        update(&mut model, FileMsg::Share);
        assert_eq!(model.notices().iter().any(|it| it.text.contains("Alice putts 2")), is_bad);
    }
}

#[test]
fn a_very_long_text_is_kept() {
    let text = format!("{}Alice puts 1", format!("# {}\n", "word ".repeat(100)).repeat(600));
    assert!(text.len() > 300_000);
    assert_text_everywhere(&mut typed(&text), &text);
}

#[test]
fn a_link_with_traffic_lacks_a_line_that_was_removed() {
    let mut model = typed("Alice puts milk  # stays\nBob puts figs");
    edit(&mut model, 1, RowEdit::Remove);
    update(&mut model, ShopMsg::Open(Traffic::default()));
    let file = model.saved_run();
    assert!(file.contains("# stays") && !file.contains("figs"), "{file}");
}

#[test]
fn a_text_without_a_good_step_is_kept() {
    assert_text_everywhere(&mut typed("Kill Z\nAlice gets"), "Kill Z\nAlice gets");
    assert_text_everywhere(&mut workbench("story=Kill Z; Alice gets"), "Kill Z\nAlice gets");
}

#[test]
fn pressed_steps_go_above_the_bad_line() {
    let mut model = typed(DEMO);
    for _ in 0..4 {
        request(&mut model, BOB, ClientMsg::Get);
    }
    let text = text_of(&mut model);
    let (above, below) = DEMO.split_at(DEMO.find("Alice putts").unwrap());
    assert!(text.starts_with(above) && text.ends_with(below), "{text}");
    assert_eq!((rows(&model).len(), text.matches("Bob gets").count()), (6, 4));
    assert_text_everywhere(&mut model, &text);
}

#[test]
fn a_changed_row_rewrites_only_its_line() {
    let mut model = typed(DEMO);
    edit(&mut model, 1, RowEdit::ChooseNode("B".into()));
    assert_text_everywhere(&mut model, &DEMO.replace("C goes down", "Kill B"));
    update(&mut model, BranchMsg::Undo);
    assert_text_everywhere(&mut model, DEMO);
}

#[test]
fn a_changed_setup_rewrites_only_the_setup() {
    let setup = "Dynamo, 3 nodes, N = 3, W = 2, R = 2, strict";
    for text in [mended(), DEMO.to_owned()] {
        let mut model = typed(&text);
        set_up(&mut model, ClusterMsg::SetQuorum { n: 3, r: 2, w: 2 });
        assert_text_everywhere(&mut model, &text.replace("3 nodes, W = 2, R = 1, strict", setup));
    }
}

#[test]
fn a_step_takes_its_comment_along_when_it_moves_or_goes() {
    let (kill, put) = ("C goes down   # ask the class\n", "Alice puts 2 via A\n");
    let mut model = typed(&mended());
    edit(&mut model, 1, RowEdit::Move(Direction::Later));
    let moved = mended().replace(&[kill, put].concat(), &[put, kill].concat());
    assert_text_everywhere(&mut model, &moved);
    edit(&mut model, 2, RowEdit::Remove);
    assert_text_everywhere(&mut model, &mended().replace(kill, ""));
    assert!(!model.saved_run().contains("ask the class"));
}

#[test]
fn a_line_with_two_steps_is_split_when_one_changes() {
    let mut model = typed("alice writes 1; b goes down # both\nalice reads\n");
    edit(&mut model, 0, RowEdit::TypeValue("7".into()));
    assert_text_everywhere(&mut model, "alice puts 7 # both\nKill B\nalice reads\n");
}

#[test]
fn printed_results_are_not_kept_as_comments() {
    let mut reading = notation::read(&mended());
    let PlayedRun { history: run, played, .. } = reading.play();
    let print = |ending| notation::print(&reading.scenario, &run, &played, ending).text;
    let (with_results, plain) = (print(Ending::AsPlayed), print(Ending::ForEditing));
    assert!(with_results.contains('#'));
    let mut model = workbench("workbench");
    update(&mut model, TextMsg::Open);
    for text in [with_results.clone(), with_results.replace("W = 2", "W = 3")] {
        update(&mut model, TextMsg::Type(text.into()));
        update(&mut model, TextMsg::Pause);
    }
    update(&mut model, TextMsg::Close);
    assert_text_everywhere(&mut model, &plain.replace("W = 2", "W = 3"));
    update(&mut model, FileMsg::OpenFile(with_results.into_bytes()));
    assert_text_everywhere(&mut model, &plain);
}

#[test]
fn a_text_that_was_played_follows_its_run_like_one_that_was_not() {
    let text = "3 nodes\nAlice writes 1 via A\nBob reads via B # ask\n";
    let known = crate::load::story(text).typed_text();
    let unknown = known.reworded(text.into());
    let changes = [
        ("Bob", "Bob"),
        ("Bob", "Meanwhile: Bob"),
        ("writes 1", "writes 2"),
        ("3 nodes", "4 nodes"),
    ];
    for (old, new) in changes {
        let mut reading = notation::read(&text.replace(old, new));
        let PlayedRun { history: run, played, .. } = reading.play();
        let [fast, slow] =
            [&known, &unknown].map(|it| it.for_run(&reading.scenario, &run, &played).text);
        assert_eq!(fast, slow);
        assert_eq!(fast == text, old == new, "{fast}");
    }
}

#[test]
fn waiting_lines_play_once_the_setup_has_their_node() {
    let mut model = typed("3 nodes\nAlice puts 1\nKill D\nAlice gets\n");
    set_up(&mut model, super::with_nodes("4"));
    assert!(text_of(&mut model).ends_with("Kill D\nAlice gets\n"));
    assert_eq!((rows(&model).len(), waiting(&model)), (3, vec![]));
}

#[test]
fn an_audience_gets_the_run_without_its_comments() {
    let model = typed(&mended());
    for link in [model.shortest_link(), model.embed_link()] {
        let opened = workbench(&link);
        assert_eq!(rows(&opened).len(), 5);
        assert!(!opened.saved_run().contains("ask the class"));
    }
}

#[test]
fn a_text_that_was_stored_beside_its_run_joins_it() {
    let fixture = include_str!("../../../../tests/released/0.8.0/an-earlier-run-and-a-text.json");
    let fixture: serde_json::Value = serde_json::from_str(fixture).unwrap();
    let stored = |key: &str| fixture["session"][key].as_str().unwrap();
    let mut model = workbench(stored("quorumscope.run"));
    let before = model.history().fingerprint();
    update(&mut model, TextMsg::Recall(stored("quorumscope.text").into()));
    // The stored run has no anti-entropy, which a story has to say.
    let setup = "\nDynamo, 3 nodes, N = 3, W = 2, R = 2, anti-entropy off\n";
    assert_text_everywhere(
        &mut model,
        &(stored("quorumscope.text").replacen('\n', setup, 1) + "\n"),
    );
    assert_eq!(model.history().fingerprint(), before);
}

#[test]
fn lines_that_an_earlier_release_could_not_read_outlast_the_steps_pressed_after_them() {
    let played = "3 nodes\nAlice puts 1 via A\n";
    let unread = "Repair C\nAsk: What now?\nBob gets via B\nKill A\n";
    // Pressed steps that differ from the waiting lines, or repeat one of them.
    for pressed in ["", "Kill B\n", "Bob gets via B\n", "Kill C\nKill A\n"] {
        let saved = typed(&[played, pressed].concat());
        let mut file: serde_json::Value = serde_json::from_str(&saved.saved_run()).unwrap();
        let story = &mut file["script"].as_array_mut().unwrap().last_mut().unwrap()["story"];
        story["text"] = [played, unread].concat().into();
        story.as_object_mut().unwrap().remove("edition").expect("an edition");
        let mut model = Model::new();
        update(&mut model, FileMsg::OpenFile(file.to_string().into_bytes()));
        let text = text_of(&mut model);
        assert!(text.starts_with(played), "{text}");
        assert!(unread.lines().all(|line| text.contains(line)), "{text}");
        assert_eq!(model.history().fingerprint(), saved.history().fingerprint());
        assert_eq!(typed(&text).history().fingerprint(), saved.history().fingerprint(), "{text}");
    }
}

#[test]
fn a_typed_view_is_shown_and_survives_an_edit_with_its_caption() {
    let text = "View: versions\nAlice puts 1\nCaption: One version # of x";
    let mut model = typed(text);
    assert_eq!(model.depiction().stage.view, crate::depiction::StageView::Versions);
    request(&mut model, 0, ClientMsg::Get);
    let kept = text_of(&mut model);
    assert!(text.lines().all(|line| kept.matches(line).count() == 1), "{kept}");
    let saved = crate::scenario::parse(&model.saved_run()).unwrap();
    assert_eq!(saved.caption(), Some("One version # of x"));
}
