//! Plays each puzzle through the page's controls, with right and wrong moves, and checks the card in every
//! frame.

mod fairness;
mod on_stage;
mod slow;

use crate::app::{
    ClientMsg, ClusterMsg, FileMsg, LessonFile, LessonMsg, MergeChoice, Model, Msg, PutAnswer,
    TimeMsg, UpdateMsg, update,
};
use crate::depiction::{Activity, End, LessonCard, LessonPart, PuzzleCard};
use crate::dynamo::policy::{Knob, KnobValue, QuorumCount};
use crate::dynamo::quorum::level::Level;
use crate::effort;
use crate::time::SimDuration;
use serde_json::{Value, json};
use std::rc::Rc;

const FRAME_US: u64 = 20_000;

fn read(name: &str) -> String {
    let path = format!("{}/lessons/{name}.json", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(path).expect("a lesson")
}

fn card(model: &Model) -> Rc<LessonCard> {
    Rc::clone(&model.lesson().expect("a lesson on the stage").card)
}

fn puzzle(model: &Model) -> PuzzleCard {
    let LessonPart::Puzzles(puzzle) = card(model).part.clone() else { panic!("a puzzle") };
    puzzle
}

/// The status that the puzzle card shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Verdict {
    Fresh,
    Checking,
    NotYet,
    Solved,
}

/// Reads the card's status. Asserts that there is only one, and that "Not yet" has a reason.
fn verdict(card: &PuzzleCard) -> Verdict {
    assert!(card.still.iter().all(|still| !still.trim().is_empty()), "{card:?}");
    assert!(!card.is_shown, "{card:?}");
    match (card.moves, card.is_solved, card.is_checking, card.still.is_empty()) {
        (0, false, false, true) => Verdict::Fresh,
        (1.., true, false, true) => Verdict::Solved,
        (1.., false, true, true) => Verdict::Checking,
        (1.., false, false, false) => Verdict::NotYet,
        _ => panic!("the card says nothing, or two things: {card:?}"),
    }
}

/// Returns the message that makes the same change as a script's `set` step.
fn setting(set: &Value) -> ClusterMsg {
    if set["quorum_mode"] == "sloppy" {
        return ClusterMsg::SetSloppy(true);
    }
    if let Some(word) = ["async", "blocking"].into_iter().find(|word| set["read_repair"] == *word) {
        return ClusterMsg::SetKnob(Knob::ReadRepair, KnobValue::Word(word));
    }
    if let Some(word) = ["all", "needed"].into_iter().find(|word| set["read_contacts"] == *word) {
        return ClusterMsg::SetKnob(Knob::ReadContacts, KnobValue::Word(word));
    }
    // Levels have one menu each, and both start at LOCAL_QUORUM.
    for (name, count) in [("w", QuorumCount::W), ("r", QuorumCount::R)] {
        if let Some(level) = set["quorum"][name].as_str().filter(|it| *it != "local_quorum") {
            return ClusterMsg::SetCount(count, Level::named(level));
        }
    }
    let [n, r, w] = ["n", "r", "w"].map(|name| {
        u8::try_from(set["quorum"][name].as_u64().expect("a count")).expect("a small count")
    });
    ClusterMsg::SetQuorum { n, r, w }
}

struct Learner {
    model: Model,
    /// The statuses shown since the last move.
    said: Vec<Verdict>,
    place: String,
}

impl Learner {
    fn at(name: &str, step: usize) -> Self {
        let mut model = Model::new();
        update(&mut model, FileMsg::OpenText(format!("lesson={name}&step={step}")));
        update(&mut model, LessonMsg::Fetched(LessonFile::Lesson(name.into()), Some(read(name))));
        Self { model, said: Vec::new(), place: name.to_owned() }
    }

    fn node(&self, name: &Value) -> u16 {
        let names = &self.model.history().world().names().nodes;
        let node = (0..).zip(names.iter()).find(|(_, node)| name == &***node);
        node.unwrap_or_else(|| panic!("{}: no node {name}", self.place)).0
    }

    fn client(&self, name: &Value) -> u16 {
        let depiction = self.model.depiction();
        let client = depiction.clients.iter().find(|client| name == &*client.name);
        client.unwrap_or_else(|| panic!("{}: no client {name}", self.place)).id
    }

    /// Records the puzzle card's status. Asserts that a verdict doesn't change unless the learner has made another move.
    fn look(&mut self) {
        let now = verdict(&puzzle(&self.model));
        let last = self.said.last().copied();
        if last == Some(now) {
            return;
        }
        assert!(
            matches!(last, None | Some(Verdict::Checking)),
            "{}: {now:?} after {:?}, without a move",
            self.place,
            self.said
        );
        self.said.push(now);
    }

    fn act(&mut self, msg: impl Into<Msg>) {
        let before = self.model.history().done().last().map(|it| Rc::clone(&it.command));
        update(&mut self.model, msg);
        if let Some(choice) = self.model.run().forms().put_choice() {
            update(
                &mut self.model,
                Msg::Client(choice.client, ClientMsg::AnswerPut(PutAnswer::KeepMine)),
            );
        }
        let last = self.model.history().done().last().map(|it| &it.command);
        let is_new = last.is_some_and(|last| before.is_none_or(|it| !Rc::ptr_eq(&it, last)));
        assert!(is_new, "{}: {:?}", self.place, self.model.notices());
        self.said.clear();
        self.look();
    }

    /// Plays while `goes_on` is true and the run is moving.
    fn play(&mut self, goes_on: impl Fn(&Model) -> bool) {
        let holds = |model: &Model| card(model).onward == crate::depiction::Onward::PlayOn;
        while (self.model.is_moving() || holds(&self.model)) && goes_on(&self.model) {
            if holds(&self.model) {
                update(&mut self.model, LessonMsg::Onward);
            }
            update(&mut self.model, TimeMsg::Frame(FRAME_US));
            self.look();
        }
    }

    fn request(&mut self, what: &Value, msg: ClientMsg) {
        let client = self.client(&what["client"]);
        if let Some(key) = what["key"].as_str() {
            update(&mut self.model, Msg::Client(client, ClientMsg::TypeKey(key.to_owned())));
        }
        let msg = match &what["via"] {
            Value::Null => msg,
            via => ClientMsg::AskOnce(self.node(via), Box::new(msg)),
        };
        self.act(Msg::Client(client, msg));
    }

    fn put(&mut self, what: &Value) {
        let client = self.client(&what["client"]);
        self.fill(client, &what["value"]);
        if what["context"] == "none" {
            update(&mut self.model, Msg::Client(client, ClientMsg::ForgetContext));
        }
        let switch = ClientMsg::SetConditional(!what["if"].is_null());
        update(&mut self.model, Msg::Client(client, switch));
        self.request(what, ClientMsg::PutOrAsk);
    }

    /// Edits the client's cart to match `cart`.
    fn fill(&mut self, client: u16, cart: &Value) {
        let has = self.model.drafts()[usize::from(client)].items.clone();
        for item in has
            .iter()
            .filter(|item| !cart.as_array().expect("a cart").contains(&Value::from(&***item)))
        {
            update(&mut self.model, Msg::Client(client, ClientMsg::RemoveItem(item.to_string())));
        }
        for item in cart.as_array().expect("a cart") {
            let item = item.as_str().expect("an item").to_owned();
            if !has.iter().any(|one| **one == *item) {
                update(&mut self.model, Msg::Client(client, ClientMsg::AddItem(item)));
            }
        }
    }

    /// Performs a script step through the page's controls.
    fn take(&mut self, step: &Value) {
        let (word, what) = step.as_object().and_then(|step| step.iter().next()).expect("a step");
        match word.as_str() {
            "put" => self.put(what),
            "get" if what["serial"] == true => self.request(what, ClientMsg::SerialGet),
            "get" => self.request(what, ClientMsg::Get),
            "remove" => self.request(
                what,
                UpdateMsg::Remove(what["item"].as_str().expect("an item").into()).into(),
            ),
            "merge" => self.request(what, ClientMsg::Merge(MergeChoice::Union)),
            "crash" => self.act(ClusterMsg::Crash(self.node(&what[0]))),
            "restart" => self.act(ClusterMsg::restart(self.node(&what[0]))),
            "delete" => self.request(what, ClientMsg::Delete),
            "pause" => self.act(ClusterMsg::pause(self.node(&what[0]))),
            "resume" => self.act(ClusterMsg::resume(self.node(&what[0]))),
            "leave" => self.act(ClusterMsg::Leave(self.node(&what[0]))),
            "join" => self.act(ClusterMsg::AddNode),
            "heal" => self.act(ClusterMsg::heal()),
            "skew" => {
                let text = what["offset"].as_str().expect("an offset").to_owned();
                self.act(ClusterMsg::TypeClock { of: End::Node(self.node(&what["node"])), text });
            }
            "follow" => self.act(ClusterMsg::Follow(self.node(&what["node"]))),
            "promote" => {
                self.act(ClusterMsg::promote(self.node(&what["node"]), true));
            }
            "partition" => {
                let group = |group: &Value| {
                    let names = group.as_array().expect("a group").iter();
                    names.map(|name| End::Node(self.node(name))).collect()
                };
                let groups = what.as_array().expect("groups").iter().map(group).collect();
                self.act(ClusterMsg::Partition { groups, one_way: false });
            }
            "anti_entropy" => {
                let [node, peer] = [0, 1].map(|end| self.node(&what["between"][end]));
                self.act(ClusterMsg::Compare { node, peer });
            }
            "set" => self.act(setting(what)),
            "advance" => {
                let ms = what.as_str().and_then(|length| length.strip_suffix("ms"));
                let length = SimDuration::from_ms(ms.expect("ms").parse().expect("a number"));
                let until = self.model.position().now + length;
                self.play(|model| model.position().now < until);
            }
            "run_until" if what == "idle" => self.play(|_| true),
            "run_until" => self.play(|model| {
                let depiction = model.depiction();
                depiction
                    .clients
                    .iter()
                    .any(|client| matches!(client.activity, Activity::Waiting(_)))
            }),
            _ => panic!("{}: a learner cannot do {step}", self.place),
        }
    }

    /// Performs the steps, plays to the end, and returns whether the puzzle is solved.
    fn solves_by(&mut self, steps: &Value) -> bool {
        self.look();
        for step in steps.as_array().expect("steps") {
            self.take(step);
        }
        self.play(|_| true);
        if card(&self.model).onward == crate::depiction::Onward::Play {
            update(&mut self.model, LessonMsg::Onward);
            self.play(|_| true);
        }
        let end = self.said.last().copied();
        assert!(
            matches!(end, Some(Verdict::Solved | Verdict::NotYet)),
            "{}: {:?} at the end, with {:?}",
            self.place,
            self.said,
            card(&self.model)
        );
        end == Some(Verdict::Solved)
    }
}

#[test]
fn a_solved_board_never_says_not_yet_and_a_missed_one_says_why() {
    let mut puzzles = 0;
    let listed: Vec<Value> =
        serde_json::from_str(include_str!("../../../www/lessons.json")).expect("JSON");
    for name in
        effort::thinned(listed.iter().map(|lesson| lesson["name"].as_str().expect("a name")), 15)
    {
        let file: Value = serde_json::from_str(&read(name)).expect("JSON");
        let (lesson, puzzle) = (&file["lesson"], &file["lesson"]["puzzle"]);
        if puzzle.is_null() {
            continue;
        }
        puzzles += 1;
        let at = lesson["steps"].as_array().expect("steps").len() + 1;
        let misses = puzzle["near_misses"].as_array().expect("near misses");
        for (moves, is_right) in
            misses.iter().map(|miss| (miss, false)).chain([(&puzzle["solution"], true)])
        {
            let mut learner = Learner::at(name, at);
            assert_eq!(learner.solves_by(moves), is_right, "{name}: {moves}");
            on_stage::assert_judged_run(&learner.model, name, puzzle);
        }
    }
    assert!(puzzles > 0);
}

/// Checks puzzle solutions other than the one in each lesson's file, which another test plays.
#[test]
fn puzzles_have_more_than_one_solution() {
    let put =
        |client: &str, via: &str| json!({"put": {"client": client, "value": ["tea"], "via": via}});
    let get = |client: &str| json!({"get": {"client": client}});
    let get_via = |via: &str| json!({"get": {"client": "Alice", "via": via}});
    let copies = |n: u8| json!({"set": {"quorum": {"n": n, "r": 2, "w": 2}}});
    let compare = |node: &str, peer: &str| json!({"anti_entropy": {"between": [node, peer]}});
    let get_key = |key: &str| json!({"get": {"client": "Alice", "key": key}});
    let wait = json!({"run_until": "idle"});
    let solutions = [
        ("ring", json!([copies(4), {"leave": ["B"]}])),
        ("ring", json!([copies(4), copies(5), get("Alice")])),
        ("modulo", json!([{"leave": ["E"]}, wait, {"leave": ["A"]}])),
        ("virtual-nodes", json!([{"crash": ["D"]}, {"crash": ["F"]}, {"crash": ["A"]}])),
        ("stale-rate", json!([copies(3)])),
        ("stale-rate", json!([{"set": {"quorum": {"n": 4, "r": 3, "w": 2}}}])),
        ("cap", json!([{"set": {"quorum_mode": "sloppy"}}, put("Bob", "C"), wait, get("Alice")])),
        ("strong-consistency", json!([{"set": {"quorum": {"n": 3, "r": 3, "w": 2}}}])),
        ("repair", json!([compare("A", "B"), wait, compare("B", "C")])),
        ("merkle", json!([get_key("cart:3"), get_key("cart:4"), wait, compare("B", "C")])),
        ("deleted-item", json!([{"restart": ["C"]}, get("Bob")])),
        ("gossip", json!([{"crash": ["B"]}, get_via("A"), wait, {"restart": ["B"]}])),
        ("gossip", json!([{"partition": [["A", "D"], ["B", "C", "E", "F", "G"]]}, get_via("A")])),
        ("regions", json!([{"set": {"quorum": {"w": "all"}}}])),
        ("write-all", json!([{"pause": ["C"]}, put("Alice", "A"), wait, {"resume": ["C"]}])),
        ("clock-skew", json!([{"skew": {"node": "B", "offset": "2h"}}, put("Bob", "B")])),
        (
            "vector-clocks",
            json!([
                put("Bob", "Sz"),
                wait,
                get("Alice"),
                wait,
                put("Alice", "Sx"),
                put("Bob", "Sy")
            ]),
        ),
    ];
    for (name, moves) in effort::thinned(solutions, 8) {
        let steps = card(&Learner::at(name, 1).model).steps as usize;
        assert!(Learner::at(name, steps).solves_by(&moves), "{name}: {moves}");
    }
}

#[test]
fn the_main_button_reaches_a_verdict_while_playback_is_paused() {
    let mut learner = Learner::at("counting-likes", 6);
    learner.act(ClusterMsg::Compare { node: 0, peer: 1 });
    update(&mut learner.model, TimeMsg::Pause);
    assert_eq!(verdict(&puzzle(&learner.model)), Verdict::Checking);
    update(&mut learner.model, LessonMsg::Onward);
    assert!(learner.model.is_moving());
    update(&mut learner.model, LessonMsg::Onward);
    assert_eq!(verdict(&puzzle(&learner.model)), Verdict::NotYet);
}

#[test]
fn a_move_that_would_abandon_a_comparison_is_not_spent() {
    let mut learner = Learner::at("counting-likes", 6);
    learner.act(ClusterMsg::Compare { node: 0, peer: 1 });
    update(&mut learner.model, ClusterMsg::Compare { node: 0, peer: 2 });
    assert_eq!((puzzle(&learner.model).moves, learner.model.notices().len()), (1, 1));
}

#[test]
fn the_picture_credits_what_happened() {
    let said = |learner: &Learner| learner.model.depiction().stage.drawing.description.to_string();
    let mut repairs = Learner::at("strong-consistency", 99);
    update(&mut repairs.model, LessonMsg::Back);
    assert!(repairs.solves_by(&json!([{"set": {"read_repair": "blocking"}}])));
    let story = repairs.model.depiction().stage.sequence.as_ref().unwrap().story.clone();
    assert!(story.iter().any(|(_, sentence)| sentence.contains("repair")), "{story:?}");

    let mut deletes = Learner::at("clock-skew", 99);
    update(&mut deletes.model, LessonMsg::Back);
    let (idle, bob) = (json!({"run_until": "idle"}), json!({"client": "Bob", "value": ["jam"]}));
    assert!(!deletes.solves_by(&json!([{"delete": bob}, idle, {"put": bob}])));
    assert_eq!(said(&deletes).matches("lost").count(), 2, "{}", said(&deletes));
}

#[test]
fn a_put_button_adds_to_the_cart_that_its_client_has_read() {
    let steps = card(&Learner::at("vector-clocks", 1).model).steps as usize;
    let mut learner = Learner::at("vector-clocks", steps);
    for (client, msg) in [(1, ClientMsg::PutOrAsk), (0, ClientMsg::Get), (0, ClientMsg::PutOrAsk)] {
        learner.act(Msg::Client(client, msg));
        learner.play(|_| true);
    }
    let [alice, bob] = [0, 1].map(|client| learner.model.drafts()[client].items.clone());
    assert!(alice != bob && bob.iter().all(|item| alice.contains(item)), "{alice:?} {bob:?}");
}

#[test]
fn presses_with_a_move_between_them_never_show_the_solution() {
    let mut learner = Learner::at("siblings", 8);
    for moves in 1..=2 {
        learner.act(Msg::Client(0, ClientMsg::Get));
        learner.play(|_| true);
        assert!(!card(&learner.model).is_nudged);
        update(&mut learner.model, LessonMsg::Onward);
        assert!(card(&learner.model).is_nudged);
        assert_eq!(puzzle(&learner.model).moves, moves);
    }
}
