//! Counts how often the program, the library and the page play one story.

use crate::Run;
use crate::app::story::{LineEdit, StoryMsg, TextMsg};
use crate::app::{self, FileMsg, Model, Msg, update};
use crate::cli;
use crate::load::{self, TypedWords};
use crate::sim::history::RUNS_BEGUN;
use std::fs;

const STORY: &str = "Title: A stale read
3 nodes, W = 1, R = 1, strict
Kill C # on purpose
Say: C misses this.
Alice puts 1 via A
Restart C
Bob gets via C
";

fn plays(action: impl FnOnce()) -> usize {
    let before = RUNS_BEGUN.get();
    action();
    RUNS_BEGUN.get() - before
}

/// Runs the program in a new folder, where `IN` holds `input` and `OUT` is free. Returns its plays and its output.
fn program(input: &str, arguments: &str) -> (usize, String) {
    let folder = tempfile::tempdir().expect("a folder");
    let path = |name: &str| folder.path().join(name).display().to_string();
    fs::write(path("IN"), input).expect("a file");
    let words = arguments.split(' ').map(|it| match it {
        "IN" | "OUT" => path(it),
        _ => it.to_owned(),
    });
    let mut output = String::new();
    let count =
        plays(|| output = cli::output_of(["quorumscope".to_owned()].into_iter().chain(words)));
    (count, output)
}

/// Sends `messages` without storing the run, which the page does later.
fn page(model: &mut Model, messages: impl IntoIterator<Item = Msg>) -> usize {
    plays(|| {
        for msg in messages {
            app::update_lazily(model, msg);
            model.depiction();
        }
    })
}

#[test]
fn a_command_plays_a_story_once() {
    for arguments in
        ["run IN", "run IN --json", "export IN --to stage.svg", "link IN", "why IN", "check IN"]
    {
        assert_eq!(program(STORY, arguments).0, 1, "{arguments}");
    }
    let link = program(STORY, "link IN").1;
    for link in [link.trim(), "story=Kill+C;Alice+puts+1"] {
        assert_eq!(program("", &format!("run {link}")).0, 1, "{link}");
    }
    assert_eq!(plays(|| _ = Run::from_story(STORY).expect("a story")), 1);
}

#[test]
fn printing_a_story_checks_the_print_once() {
    assert_eq!(program(STORY, "story IN").0, 2);
}

#[test]
fn notes_play_each_story_once() {
    let notes = format!("# Week 4\n\n```story\n{STORY}```\n\n```story\nAlice puts 2\n```\n");
    assert_eq!(program(&notes, "notes IN -o OUT --base https://example.org/").0, 2);
}

#[test]
fn opening_a_link_or_a_file_plays_it_once() {
    let stored = format!("run={}", load::story(STORY).json(TypedWords::Kept));
    for link in [format!("story={STORY}"), format!("embed=1&story={STORY}"), stored] {
        let mut model = Model::new();
        let looks = plays(|| _ = (app::opens_figure(&link), app::opens_lessons(&link)));
        assert_eq!(looks + page(&mut model, [FileMsg::OpenText(link.clone()).into()]), 1, "{link}");
        assert_eq!(model.run().outline().step_list().rows.len(), 4);
    }
    assert_eq!(page(&mut Model::new(), [FileMsg::OpenFile(STORY.into()).into()]), 1);
}

#[test]
fn new_words_play_nothing_and_new_steps_play_once() {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(format!("story={STORY}")));
    let reworded = StoryMsg::EditLine(0, LineEdit::Type("C is away.".to_owned()));
    assert_eq!(page(&mut model, [reworded.into()]), 0);
    assert!(model.saved_run().contains("C is away."));
    update(&mut model, TextMsg::Open);
    let mut text = STORY.replace("C misses this.", "C is away.");
    for (old, new, count) in [
        ("on purpose", "for a while", 0),
        ("A stale read", "An old value", 0),
        ("puts 1", "puts 2", 1),
        ("C is away.", "Only A has it.", 0),
    ] {
        text = text.replace(old, new);
        let typing = [TextMsg::Type(text.as_str().into()).into(), TextMsg::Pause.into()];
        assert_eq!(page(&mut model, typing), count, "{new}");
        assert!(model.saved_run().contains(new), "{new}");
    }
}
