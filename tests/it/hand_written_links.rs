//! Links that people write by hand open what they meant, or one notice says what wasn't understood.

use crate::app::{FileMsg, LessonFile, LessonMsg, Model, Request, Tone, update};
use crate::effort;
use crate::scenario;
use crate::tests::snapshot;

/// Test cases. Each has a link, the cluster that the link must open (written as `preset nodes N/R/W`), and the texts that
/// the page's notice must contain.
const LINKS: &[(&str, &str, &[&str])] = &[
    ("preset=cassandra&nodes=5&n=3&r=1&w=1", "cassandra 5 3/1/1", &[]),
    ("W=ALL&R=One&Preset=Riak", "riak 6 3/1/3", &[]),
    ("r=4&w=4&n=7", "dynamo 7 7/4/4", &[]),
    ("n=1", "dynamo 6 1/1/1", &[]),
    ("nodes=2", "dynamo 2 2/2/2", &[]),
    ("nodes=Oslo,Lima,Pune&clients=Zoë", "dynamo 3 3/2/2", &[]),
    ("preset=mysql&nodes=3&r=1&w=2", "mysql 3 3/1/2", &[]),
    ("cassandra&amp;r=quorum&amp;w=one&amp;n=5", "cassandra 6 5/3/1", &[]),
    ("n=3, r=1; w = 3.", "dynamo 6 3/1/3", &[]),
    ("theme=Dark&system=dynamodb&nodes=4", "dynamodb 4 3/1/2", &[]),
    ("preset=Apache Cassandra&rf=5&sloppy=no", "cassandra 6 5/3/3", &[]),
    ("preset=cassandra&n=5&w=2", "cassandra 6 5/3/2", &[]),
    ("preset=riak&n=4&r=1", "riak 6 4/1/3", &[]),
    ("preset=dynamodb&n=5", "dynamodb 6 5/1/3", &[]),
    ("preset=dynamo&n=5", "dynamo 6 5/2/2", &[]),
    ("Scene=1", "dynamo 3 3/2/2", &[]),
    ("preset=casandra&nodes=5", "dynamo 5 3/2/2", &["preset=casandra", "\"cassandra\""]),
    ("preset=riak&noeds=4&r=1", "riak 6 3/1/2", &["noeds=4", "\"nodes\""]),
    ("n=3&r=1&w=4", "dynamo 6 3/1/2", &["w=4", "n = 3"]),
    ("nodes=2&n=3", "dynamo 6 3/2/2", &["nodes=2", "3"]),
    ("nodes=five&r=1&r=2&color=red", "dynamo 6 3/1/2", &["nodes=five", "r=2", "color=red"]),
    ("nodes=4&read_repair=maybe&at=2s", "dynamo 4 3/2/2", &["read_repair=maybe", "at=2s"]),
    ("nodes=4&clients=3&gossip=2", "dynamo 4 3/2/2", &["clients=3", "gossip=2"]),
    ("nodes=4&cl=ONE&down=B", "dynamo 4 3/2/2", &["cl=ONE", "down=B"]),
    ("example=quorum&r=1", "dynamo 3 3/2/2", &["r=1"]),
];

fn opened(link: &str) -> Model {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(format!("#{link}")));
    model
}

fn cluster(model: &Model) -> String {
    let run = scenario::parse(&model.saved_run()).expect("a saved run opens");
    let (nodes, quorum) = (run.setup().names.nodes.len(), run.setup().policy.quorum);
    format!("{} {nodes} {}/{}/{}", run.preset(), quorum.n, quorum.reads(), quorum.writes())
}

#[test]
fn each_link_opens_its_cluster_and_names_what_it_ignored() {
    for (link, expected, named) in LINKS {
        let model = opened(link);
        assert_eq!(cluster(&model), *expected, "{link}: {:?}", model.notices());
        assert_eq!(
            model.notices().len(),
            usize::from(!named.is_empty()),
            "{link}: {:?}",
            model.notices()
        );
        if let Some(notice) = model.notices().first() {
            assert_eq!(notice.tone, Tone::Warning, "{link}");
            snapshot::sentence(&format!("notices: the link {link}"), &notice.text, named);
        }
    }
}

#[test]
fn a_link_keeps_the_even_ring_unless_it_asks_for_other_tokens() {
    let cases = [
        ("nodes=8", 8, true),
        ("preset=dynamo&tokens=1&r=1", 6, true),
        ("nodes=400", 400, false),
        ("tokens=4", 24, false),
        ("placement=random-tokens", 6, false),
        ("placement=equal-partitions&tokens=4", 24, true),
        ("preset=riak&nodes=8", 64, true),
        ("preset=cassandra&nodes=5", 80, false),
    ];
    for (link, tokens, is_even) in cases {
        let model = opened(link);
        assert!(model.notices().is_empty(), "{link}: {:?}", model.notices());
        let (ring, _) = scenario::parse(&model.saved_run()).expect("opens").setup().ring();
        let places: Vec<u128> = ring.tokens().iter().map(|token| token.position.0).collect();
        let even = places.windows(2).all(|two| (two[1] - two[0]).abs_diff(u128::MAX / tokens) <= 1);
        assert_eq!((places.len() as u128, even), (tokens, is_even), "{link}");
    }
}

#[test]
fn a_link_sets_the_same_rules_as_a_file() {
    let link = "quorum-mode=Strict&hinted_handoff=off&gossip=2s&read_repair=off&tokens=2&seed=7";
    let file = r#"{"version": 1, "seed": 7, "cluster": {"quorum_mode": "strict", "hinted_handoff": false,
        "gossip": {"every": "2s"}, "read_repair": "none", "virtual_nodes": 2, "merkle_tree": "binary-8",
        "anti_entropy": {"every": "15s"}}}"#;
    let model = opened(link);
    assert!(model.notices().is_empty(), "{:?}", model.notices());
    let [link, file] = [&model.saved_run(), file].map(|text| scenario::parse(text).expect("opens"));
    assert_eq!((&link.setup().policy, link.setup().seed), (&file.setup().policy, 7));
}

#[test]
fn links_that_open_no_cluster_name_their_mistakes_too() {
    let cases = [
        ("preest=riak", Tone::Error, &["preest=riak", "\"preset\""][..]),
        ("scene=stale-reads", Tone::Error, &["\"stale-reads\"", "\"stale-read\""]),
        ("lessons&them=dark", Tone::Warning, &["them=dark", "\"theme\""]),
        ("lesson=quorum&setp=2", Tone::Warning, &["setp=2", "\"step\""]),
        ("workbench&r=9", Tone::Warning, &["r=9"]),
    ];
    for (link, tone, named) in cases {
        let model = opened(link);
        let [notice] = model.notices() else { panic!("{link}: {:?}", model.notices()) };
        assert_eq!(notice.tone, tone, "{link}");
        snapshot::sentence(&format!("notices: the link {link}"), &notice.text, named);
    }
}

/// Opens a link, and answers its requests as a static host would.
fn opened_on_a_host(link: &str) -> Model {
    let mut model = Model::new();
    let mut requests = update(&mut model, FileMsg::OpenText(link.to_owned()));
    while let Some(request) = requests.pop() {
        let Request::Fetch(file) = request else { continue };
        let path = match &file {
            LessonFile::List => "www/lessons.json".to_owned(),
            LessonFile::Lesson(name) => format!("lessons/{name}.json"),
        };
        let text = std::fs::read_to_string(format!("{}/{path}", env!("CARGO_MANIFEST_DIR"))).ok();
        requests.extend(update(&mut model, LessonMsg::Fetched(file, text)));
    }
    model
}

#[test]
fn a_lesson_opens_by_its_number_or_in_any_case_and_a_wrong_name_shows_the_list() {
    let title = |link| opened_on_a_host(link).lesson().map(|lesson| lesson.card.title.clone());
    for link in ["Lesson=Ring", "lesson=3"] {
        assert!(title(link).is_some() && title(link) == title("lesson=ring"), "{link}");
    }
    for (number, name) in [
        ("lesson=3B", "lesson=virtual-nodes"),
        ("lesson=4", "lesson=any-node"),
        ("lesson=13", "lesson=cap"),
    ] {
        assert!(title(number).is_some() && title(number) == title(name), "{number}");
    }
    for (link, is_open, named) in [
        ("lesson=quorums", false, &["\"quorums\"", "\"quorum\""][..]),
        ("lesson=hinted handoff", false, &["\"hinted-handoff\""]),
        ("lesson=quorum&step=99", true, &["99"]),
    ] {
        let model = opened_on_a_host(link);
        assert_eq!((model.is_in_lesson(), model.shows_list()), (is_open, !is_open), "{link}");
        let [notice] = model.notices() else { panic!("{link}: {:?}", model.notices()) };
        snapshot::sentence(&format!("notices: the link {link}"), &notice.text, named);
    }
}

#[test]
fn any_mix_of_parts_gives_at_most_one_short_notice() {
    let long = "é".repeat(5_000);
    let names = [
        "preset", "n", "nodes", "r", "pw", "clients", "seed", "tokens", "topology", "at", "", &long,
    ];
    let values = [
        "mysql",
        "0",
        "1",
        "255",
        "70000",
        "-1",
        "a,a",
        ",",
        "=",
        "single-leader",
        "{}",
        "",
        &long,
    ];
    // A linear congruential generator with a fixed seed.
    let mut state = 1_usize;
    let mut pick = |count: usize| {
        state = state.wrapping_mul(1_103_515_245).wrapping_add(12_345) % (1 << 31);
        (state >> 8) % count
    };
    for _ in effort::thinned(0..300, 8) {
        let count = 1 + pick(5);
        let parts = (0..count)
            .map(|_| format!("{}={}", names[pick(names.len())], values[pick(values.len())]));
        let link = parts.collect::<Vec<_>>().join("&");
        let model = opened(&link);
        let letters: usize = model.notices().iter().map(|notice| notice.text.chars().count()).sum();
        assert!(model.notices().len() <= 1 && letters < 1_500, "{link:.200}: {letters} letters");
    }
}

#[test]
fn a_link_loses_the_direction_controls_around_it_and_keeps_those_of_its_prose() {
    let title = "\u{202b}A עגלה\u{202c}";
    let link = format!("\u{202a}run={{\"version\":1,\"title\":\"{title}\"}}\u{202c}");
    let model = crate::tests::it::playing::opened(&link);
    assert!(model.saved_run().contains(title), "{}", model.saved_run());
}
