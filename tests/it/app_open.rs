//! Opening and sharing runs as text. A failed open leaves the current run unchanged.

use crate::app::examples::EXAMPLES;
use crate::app::{
    BranchMsg, BrowserFailure, ClientMsg, ClusterMsg, FileMsg, MessageMsg, Model, Msg, Playback,
    Request, Theme, TimeMsg, Tone, ViewMsg, update,
};
use crate::tests::it::playing::play;
use crate::tests::snapshot;
use crate::time::SimTime;

fn notice(model: &Model) -> (Tone, String) {
    let notice = model.notices().last().expect("a notice");
    (notice.tone, notice.text.to_string())
}

#[test]
fn a_link_opens_the_same_picture_paused_at_its_moment() {
    let mut model = Model::new();
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    play(&mut model);
    update(&mut model, TimeMsg::SeekTo(SimTime(14_000)));
    let Some(Request::CopyLink(link)) = update(&mut model, FileMsg::Share).pop() else {
        panic!("a link")
    };
    let mut other = Model::new();
    update(&mut other, FileMsg::OpenText(format!("#{link}")));
    assert!(other.notices().is_empty(), "{:?}", other.notices());
    let position = other.position();
    assert_eq!((position.now, position.playback), (SimTime(14_000), Playback::Paused));
    assert!(position.in_past);
    assert_eq!(other.depiction().stage, model.depiction().stage);
    assert_eq!(other.depiction().account, model.depiction().account);
}

#[test]
fn an_invalid_run_shows_a_notice_with_the_location() {
    let cases = [
        ("nothing", "", &[][..]),
        ("a link without a run", "at=5", &[]),
        ("a link with broken JSON", "at=5&run={", &[]),
        (
            "a put without a value",
            r#"{"version": 1, "clients": ["Alice"], "script": [{"put": {"client": "Alcie"}}]}"#,
            &["script[0]"],
        ),
        ("an unknown field", r#"{"version": 1, "cluster": {"nodes": 3, "color": 1}}"#, &["color"]),
    ];
    for (what, text, data) in cases {
        let mut model = Model::new();
        update(&mut model, Msg::Client(0, ClientMsg::Put));
        play(&mut model);
        let before = model.depiction();
        update(&mut model, FileMsg::OpenText(text.to_owned()));
        let (tone, said) = notice(&model);
        assert_eq!(tone, Tone::Error, "{text}");
        snapshot::sentence(&format!("notices: opening {what}"), &said, data);
        assert_eq!(*before, *model.depiction(), "{text}");
    }
}

#[test]
fn invalid_link_parameters_are_reported_and_the_run_opens_at_its_start() {
    let mut model = Model::new();
    let link = format!("at=soon&speed=9&run={}", model.saved_run());
    update(&mut model, FileMsg::OpenText(link));
    assert_eq!(model.notices().len(), 1);
    assert_eq!(notice(&model).0, Tone::Warning);
    assert!(notice(&model).1.contains("at=soon, speed=9"), "{}", notice(&model).1);
    assert!(model.position().at_start);
}

#[test]
fn every_example_opens_at_its_beginning_and_can_be_played_to_its_end() {
    let mut model = Model::new();
    for example in &EXAMPLES {
        update(&mut model, FileMsg::OpenText(format!("example={}", example.name)));
        assert!(model.notices().is_empty(), "{}: {:?}", example.name, model.notices());
        assert!(model.position().at_start, "{}", example.name);
        assert_eq!(model.document().title(), example.title);
        update(&mut model, TimeMsg::JumpToEnd);
        assert!(!model.depiction().account.is_empty(), "{}", example.name);
    }
    update(&mut model, FileMsg::OpenText("example=nothing".to_owned()));
    assert_eq!(notice(&model).0, Tone::Error);
}

#[test]
fn acting_in_the_past_makes_a_branch_and_says_so() {
    let mut model = Model::new();
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    play(&mut model);
    let first = model.saved_run();
    update(&mut model, TimeMsg::SeekTo(SimTime(5_000)));
    let requests = update(&mut model, ClusterMsg::Crash(3));
    assert!(matches!(requests.as_slice(), [Request::Remember(_)]));
    let (tone, text) = notice(&model);
    assert_eq!(tone, Tone::Information);
    snapshot::sentence("notices: a kill in the past", &text, &["D"]);
    assert_eq!(model.branches().branches.len(), 2);
    assert_eq!(model.position().playback, Playback::Paused);
    update(&mut model, BranchMsg::Switch(0));
    assert_eq!(model.saved_run(), first);
}

#[test]
fn impossible_actions_are_refused() {
    let mut model = Model::new();
    for msg in [
        Msg::Cluster(ClusterMsg::restart(0)),
        Msg::Cluster(ClusterMsg::resume(0)),
        Msg::Cluster(ClusterMsg::Crash(99)),
        Msg::Cluster(ClusterMsg::heal()),
        Msg::Cluster(ClusterMsg::CutOff(Vec::new())),
        Msg::Message(7, MessageMsg::Drop),
        Msg::Cluster(ClusterMsg::SetQuorum { n: 3, r: 2, w: 2 }),
        Msg::Client(9, ClientMsg::Put),
    ] {
        assert!(update(&mut model, msg.clone()).is_empty(), "{msg:?}");
        assert!(model.position().at_start, "{msg:?}");
    }
    update(&mut model, ClusterMsg::SetQuorum { n: 9, r: 0, w: 200 });
    let quorum = model.depiction().quorum.clone();
    assert_eq!((quorum.n, quorum.r, quorum.w, quorum.n_most), (6, 1, 6, 6));
    update(&mut model, Msg::Client(0, ClientMsg::TypeKey(String::new())));
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    assert_eq!(notice(&model).0, Tone::Warning);
    snapshot::sentence("notices: an empty key", &notice(&model).1, &["Alice"]);
    for failure in [BrowserFailure::Storage, BrowserFailure::Clipboard, BrowserFailure::Storage] {
        update(&mut model, FileMsg::BrowserFailed(failure));
    }
    assert_eq!(model.notices().len(), 3);
    let id = model.notices()[0].id;
    update(&mut model, ViewMsg::DismissNotice(id));
    assert_eq!(model.notices().len(), 2);
}

#[test]
fn playback_speeds_up_when_nothing_is_in_flight() {
    let mut model = Model::new();
    update(&mut model, Msg::Client(0, ClientMsg::ChooseCoordinator(Some(3))));
    update(&mut model, ClusterMsg::pause(3));
    update(&mut model, Msg::Client(0, ClientMsg::Get));
    let mut frames = 0;
    while model.is_moving() {
        update(&mut model, TimeMsg::Frame(16_667));
        frames += 1;
    }
    // A client waits one simulated second. That takes 100 s at the default speed, but 5 s here.
    assert!((200..600).contains(&frames), "{frames}");
    assert!(model.position().now >= SimTime(1_000_000));
}

#[test]
fn a_page_in_the_background_does_not_jump() {
    let mut model = Model::new();
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    update(&mut model, TimeMsg::Frame(60_000_000));
    assert_eq!(model.position().now, SimTime(1_000));
}

fn shared(model: &mut Model) -> String {
    match update(model, FileMsg::Share).pop() {
        Some(Request::CopyLink(link)) => link,
        other => panic!("no link: {other:?}"),
    }
}

#[test]
fn a_long_run_is_shared_packed_and_is_the_same_run() {
    let mut model = Model::new();
    for _ in 0..12 {
        update(&mut model, Msg::Client(0, ClientMsg::Put));
        play(&mut model);
        update(&mut model, Msg::Client(0, ClientMsg::Get));
        play(&mut model);
    }
    let link = shared(&mut model);
    assert!(link.contains("&z=") && !link.contains("run="), "{link}");
    let mut other = Model::new();
    update(&mut other, FileMsg::OpenText(link.clone()));
    assert!(other.notices().is_empty(), "{:?}", other.notices());
    assert_eq!(shared(&mut other), link);
    // The stored run isn't compressed, because it is written after every action.
    let [Request::Remember(kept)] = &update(&mut model, Msg::Client(1, ClientMsg::Put))[..] else {
        panic!("kept")
    };
    assert!(kept.contains("&run={"), "{kept}");
}

#[test]
fn a_damaged_packed_run_leaves_the_run_on_screen() {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText("at=5&z=not*base64".to_owned()));
    assert_eq!(notice(&model).0, Tone::Error);
    snapshot::sentence("notices: opening a damaged link", &notice(&model).1, &[]);
    assert!(model.position().at_start);
}

#[test]
fn a_link_made_by_another_version_says_so_once_and_opens() {
    let mut model = Model::new();
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    play(&mut model);
    let link = shared(&mut model);
    let (_, rest) = link.split_once("fp=").expect("a fingerprint");
    let other = format!("fp=0123456789abcdef{}", &rest[16..]);
    update(&mut model, FileMsg::OpenText(other));
    assert_eq!(model.notices().len(), 1);
    assert_eq!(notice(&model).0, Tone::Warning);
    snapshot::sentence("notices: a link from another version", &notice(&model).1, &[]);
    assert!(model.position().at_start);
}

#[test]
fn a_link_sets_the_example_the_moment_and_the_appearance() {
    let mut model = Model::new();
    let link = "theme=dark&at=12000&example=two-carts";
    let requests = update(&mut model, FileMsg::OpenText(link.to_owned()));
    assert_eq!(requests, [Request::ShowTheme(Theme::Dark)]);
    assert!(model.notices().is_empty(), "{:?}", model.notices());
    assert_eq!(model.document().title(), "Two carts, one key");
    assert_eq!(model.position().now, SimTime(12_000));
    update(&mut model, FileMsg::OpenText("example=nothing".to_owned()));
    assert_eq!(notice(&model).0, Tone::Error);
    snapshot::sentence("notices: opening an unknown example", &notice(&model).1, &["nothing"]);
}

/// The fingerprint must match the run that the link opens, even if the cursor is between two simultaneous
/// events or the run has manual actions that aren't saved.
#[test]
fn a_shared_fingerprint_matches_at_any_cursor_position() {
    let manual = r#"{"version": 1, "network": "manual", "clients": ["Alice"], "script": [
        {"put": {"id": "p", "client": "Alice", "value": "v"}}, {"timeout": {"op": "p"}}]}"#;
    let at_once = r#"{"version": 1, "clients": ["Alice", "Bob"],
        "network": {"latency": {"fixed": "5ms"}, "client_latency": {"fixed": "5ms"}}}"#;
    for run in [manual, at_once] {
        let mut model = Model::new();
        update(&mut model, FileMsg::OpenText(run.to_owned()));
        assert!(model.notices().is_empty(), "{:?}", model.notices());
        for msg in [
            Msg::Time(TimeMsg::JumpToEnd),
            Msg::Client(0, ClientMsg::Put),
            Msg::Time(TimeMsg::Pause),
            Msg::Time(TimeMsg::StepForward),
            Msg::Time(TimeMsg::StepForward),
        ] {
            update(&mut model, msg);
            let mut other = Model::new();
            update(&mut other, FileMsg::OpenText(shared(&mut model)));
            assert!(other.notices().is_empty(), "{:?}", other.notices());
        }
    }
}

#[test]
fn a_link_to_a_moment_fills_the_carts_with_what_was_written() {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText("example=two-carts&at=250000".to_owned()));
    let carts: Vec<String> = model.drafts().iter().map(|draft| draft.items.join(" ")).collect();
    assert_eq!(carts, ["milk eggs", "milk jam"]);
}

#[test]
fn a_link_to_a_moment_fills_a_cart_with_what_was_read() {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText("example=sloppy-read&at=100000000".to_owned()));
    assert_eq!(model.drafts()[1].items.join(" "), "milk");
}
