use super::*;

fn run_of(text: &str) -> Result<String, LinkFault> {
    read(text).map(|link| match link.opens {
        Opens::Run(run) => run,
        other => panic!("expected a run, found {other:?}"),
    })
}

#[test]
fn a_short_run_stays_readable_and_a_long_one_is_packed() {
    let short = write("{\"version\":1}", Some(SimTime(7)), Some(10));
    assert_eq!(short, "at=7&fp=000000000000000a&run={\"version\":1}");
    let long = format!("{{{}}}", "\"a\": \"b & c\", ".repeat(400));
    let link = write(&long, None, None);
    assert!(link.starts_with("z=") && link.len() < 200, "{link}");
    assert_eq!(run_of(&link), Ok(long));
}

#[test]
fn incompressible_runs_stay_readable() {
    // Random characters, so base64 adds more than compression saves.
    let mut state = 1_u64;
    let letters = (0..3_000).map(|_| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        char::from(
            b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
                [(state >> 58) as usize],
        )
    });
    let link = write(&letters.collect::<String>(), None, None);
    assert!(link.starts_with("run="));
}

#[test]
fn parses_options_and_reports_ignored_parts() {
    let link =
        read("#theme=dark&present=1&at=5&present=1&fp=ff&at=6&speed=9&&example=x&z=AA&run={}")
            .expect("a link");
    assert_eq!(link.opens, Opens::Example("x".to_owned()));
    assert_eq!((link.at, link.theme), (Some(SimTime(5)), Some(Theme::Dark)));
    assert_eq!(link.fingerprint, Some(255));
    assert_eq!(link.left_out, ["at=6", "speed=9", "z=AA", "run={}"]);
    let bad = read("at=-1&theme=pink&fp=xyz&present&run={\"a\":\"b&c=d\"}").expect("a link");
    assert_eq!(bad.opens, Opens::Run("{\"a\":\"b&c=d\"}".to_owned()));
    assert_eq!(bad.left_out, ["at=-1", "theme=pink", "fp=xyz", "present"]);
    let many = read(&format!("{}run={{}}", "x&".repeat(100_000))).expect("a link");
    assert_eq!(many.left_out.len(), LEFT_OUT_MAX + 1);
}

#[test]
fn a_lesson_is_opened_at_its_step_and_no_other_link_has_one() {
    let opens = |text: &str| read(text).map(|link| (link.opens, link.left_out));
    let siblings = |step| Opens::Lesson { name: "siblings".to_owned(), step };
    assert_eq!(opens("#step=4&lesson=siblings"), Ok((siblings(4), vec![])));
    assert_eq!(opens(&to_lesson("siblings", 1)), Ok((siblings(1), vec![])));
    assert_eq!(opens(&to_lesson("siblings", 12)), Ok((siblings(12), vec![])));
    assert_eq!(opens("lesson=siblings&step=0"), Ok((siblings(1), vec!["step=0".to_owned()])));
    assert_eq!(opens("lessons&step=2"), Ok((Opens::Lessons, vec!["step=2".to_owned()])));
    assert_eq!(opens("receipt=AB"), Ok((Opens::Receipt("AB".to_owned()), vec![])));
    assert_eq!(opens("lesson="), Err(LinkFault::NoRun));
    assert_eq!(opens("present=1"), Ok((Opens::Nothing, vec![])));
}

#[test]
fn a_damaged_packed_run_is_a_fault_wherever_it_was_cut_or_changed() {
    let run = "{\"version\": 1, \"clients\": [\"Alice\"]}".repeat(60);
    let packed = pack(&run);
    assert_eq!(unpack(&packed).as_deref(), Ok(run.as_str()));
    for length in 0..packed.len() {
        assert_eq!(unpack(&packed[..length]), Err(LinkFault::Damaged), "{length}");
    }
    for at in 0..packed.len() {
        let changed = format!("{}%{}", &packed[..at], &packed[at + 1..]);
        assert_eq!(unpack(&changed), Err(LinkFault::Damaged), "{at}");
    }
    assert_eq!(unpack(&BASE64.encode(compress_to_vec(&[0xFF; 9], 9))), Err(LinkFault::Damaged));
    let zlib = BASE64.encode(miniz_oxide::deflate::compress_to_vec_zlib(b"{}", 9));
    assert_eq!(unpack(&zlib), Err(LinkFault::Damaged));
}

#[test]
fn rejects_decompression_bombs() {
    let most = SCENARIO_BYTES_MAX as usize;
    let bomb = BASE64.encode(compress_to_vec(&vec![b' '; 200 * most], 9));
    assert!(bomb.len() < most);
    assert_eq!(unpack(&bomb), Err(LinkFault::TooLarge));
    assert_eq!(unpack(&"A".repeat(LINK_PACKED_MAX + 1)), Err(LinkFault::TooLarge));
    assert_eq!(unpack(&pack(&" ".repeat(most))).map(|run| run.len()), Ok(most));
}

#[test]
fn a_packed_run_never_ends_in_punctuation() {
    let file = include_str!("../../runs/two-carts.json");
    let runs = (0..file.len()).filter_map(|end| file.get(..end));
    let mut lengthened = 0;
    for run in runs {
        let packed = pack(run);
        assert!(packed.ends_with(|letter: char| letter.is_ascii_alphanumeric()), "{packed}");
        assert_eq!(unpack(&packed).as_deref(), Ok(run));
        lengthened += usize::from(packed != BASE64.encode(compress_to_vec(run.as_bytes(), EFFORT)));
    }
    assert!(lengthened > 0, "no run needed the empty block");
}
