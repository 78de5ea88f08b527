//! Clocks that drift, checked against plain arithmetic.

use crate::dynamo::note::Note;
use crate::effort;
use crate::scenario::{self, Played};
use crate::sim::history::Cursor;
use crate::sim::random::{Stream, StreamPurpose};
use crate::sim::trace::TraceKind;
use crate::sim::world::World;
use serde_json::{Value, json};

const DAY_US: i64 = 86_400_000_000;
/// The time from a client to its coordinator.
const HOP_US: i64 = 5_000;
const ENDS: [&str; 5] = ["A", "B", "C", "Alice", "Bob"];

fn played(script: &[Value]) -> Played {
    let text = json!({
        "version": 1,
        "cluster": {"preset": "cassandra", "nodes": ENDS[..3], "gossip": null, "detector": "lazy"},
        "network": {"latency": {"fixed": "5ms"}, "client_latency": {"fixed": "5ms"}},
        "clients": ENDS[3..],
        "script": script,
    });
    let scenario =
        scenario::parse(&text.to_string()).unwrap_or_else(|it| panic!("{it:?} in {text}"));
    let played = scenario::play(&scenario);
    let again = scenario::parse(&scenario::save(&scenario, &played.history)).unwrap();
    assert_eq!(scenario::play(&again).history.fingerprint(), played.history.fingerprint());
    played
}

fn put(client: &str, via: &str, value: &str) -> Value {
    json!({"client": client, "key": "x", "value": value, "via": via, "w": "all"})
}

/// Returns the value that A stores, and its timestamp.
fn stored(world: &World) -> Option<(String, i64)> {
    let (_, copy) = world.hosts()[0].node.store().own().next()?;
    let version = copy.siblings.first()?;
    Some((crate::text::log::value(&version.value), version.timestamp_us))
}

#[test]
fn ten_days_give_the_same_offset_however_they_pass() {
    for (rate, offset_us) in
        [("50ppm", 43_200_000), ("4s/day", 40_000_000), ("-4s/day", -40_000_000)]
    {
        for pass in ["wait", "advance"] {
            let drift = json!({"drift": {"client": "Alice", "rate": rate}});
            let mut run = played(&[
                drift,
                json!({pass: "10d"}),
                json!({"put": put("Alice", "A", "1")}),
                json!({"advance": "1s"}),
            ]);
            let expected = Some(("1".to_owned(), 10 * DAY_US + offset_us));
            assert_eq!(stored(run.history.world()), expected, "{rate} by {pass}");
            let end = run.history.edge();
            run.history.seek(Cursor(0));
            assert_eq!(run.history.world().clients()[0].stamp_us(run.ended_at), None);
            run.history.seek(end);
            assert_eq!(stored(run.history.world()), expected, "{rate} by {pass}, replayed");
        }
    }
}

#[test]
fn a_ttl_ends_when_each_clock_reaches_it() {
    let mut write = put("Alice", "C", "1");
    write["ttl"] = "1h".into();
    let run = played(&[
        json!({"drift": {"node": "A", "rate": "6h/day"}}),
        json!({"drift": {"node": "B", "rate": "-12h/day"}}),
        json!({"put": write}),
        json!({"wait": "3h"}),
    ]);
    let expiries = Vec::from_iter(run.history.trace().iter().filter_map(|it| match it.kind {
        TraceKind::Noted(node, Note::Expired { .. }) => Some((node.0, it.at.as_us())),
        _ => None,
    }));
    // C's clock is right. B's offset is rounded toward zero, so it gets there a microsecond sooner.
    let end = 3_600_005_000;
    assert_eq!(expiries, [(0, end * 4 / 5), (2, end), (1, 2 * end - 1)]);
}

#[derive(Clone, Copy, Default)]
struct Clock {
    offset_us: i64,
    since_us: i64,
    seconds_a_day: i64,
    /// The timestamp that the node's or the client's next one must exceed.
    last_us: Option<i64>,
}

impl Clock {
    fn offset_us(self, now_us: i64) -> i64 {
        self.offset_us + (now_us - self.since_us) * self.seconds_a_day / 86_400
    }
}

/// Returns a random script of puts, clock drifts and clock jumps. Also returns each put's (timestamp, value).
fn random_script(seed: u64) -> (Vec<Value>, Vec<(i64, String)>) {
    let mut stream = Stream::new(seed, StreamPurpose::Tokens);
    let mut below = |limit: u64| stream.below(limit).cast_signed();
    let (mut script, mut puts, mut clocks, mut now_us) =
        (Vec::new(), Vec::new(), [Clock::default(); 5], 0);
    for step in 0..24 {
        now_us += if step < 16 && below(3) == 0 { DAY_US * below(5) } else { 0 } + 1_000_000;
        let (at, end) = (format!("{now_us}us"), below(5) as usize);
        let (owner, clock) = (if end < 3 { "node" } else { "client" }, &mut clocks[end]);
        match below(5) {
            0 | 1 => {
                let seconds_a_day = below(21) - 10;
                *clock = Clock {
                    offset_us: clock.offset_us(now_us),
                    since_us: now_us,
                    seconds_a_day,
                    ..*clock
                };
                script.push(json!({"at": at, "drift": {owner: ENDS[end], "rate": format!("{seconds_a_day}s/day")}}));
            }
            2 => {
                *clock =
                    Clock { offset_us: (below(5) - 2) * 3_000_007, since_us: now_us, ..*clock };
                script.push(json!({"at": at, "skew": {owner: ENDS[end], "offset": format!("{}us", clock.offset_us)}}));
            }
            _ => {
                let (client, node) = (3 + end % 2, below(3) as usize);
                let own = clocks[client];
                let is_wrong = own.offset_us != 0 || own.seconds_a_day != 0;
                let stamp_us = if is_wrong || own.last_us > Some(now_us) {
                    let least_us = own.last_us.map_or(i64::MIN, |it| it + 1);
                    *clocks[client].last_us.insert(least_us.max(now_us + own.offset_us(now_us)))
                } else {
                    // The client's later timestamps exceed the time of this put's reply.
                    clocks[client].last_us = Some(now_us + 4 * HOP_US);
                    let (clock, arrival_us) = (&mut clocks[node], now_us + HOP_US);
                    let least_us = clock.last_us.map_or(i64::MIN, |it| it + 1);
                    *clock.last_us.insert(least_us.max(arrival_us + clock.offset_us(arrival_us)))
                };
                puts.push((stamp_us, format!("v{step:02}")));
                script.push(
                    json!({"at": at, "put": put(ENDS[client], ENDS[node], &format!("v{step:02}"))}),
                );
            }
        }
    }
    script.push(json!({"advance": "1s"}));
    (script, puts)
}

#[test]
fn the_winner_is_the_one_that_arithmetic_predicts() {
    let seeds = if effort::is_thorough() { 2_000 } else { effort::small_or(40, 200) };
    let mut reversed = 0;
    for seed in 0..seeds {
        let (script, puts) = random_script(seed);
        let winner = puts.iter().max();
        reversed += u64::from(winner != puts.last());
        let expected = winner.map(|(stamp_us, value)| (value.clone(), *stamp_us));
        assert_eq!(stored(played(&script).history.world()), expected, "seed {seed}: {script:?}");
    }
    assert!(reversed > seeds / 10, "only {reversed} later puts lost");
}
