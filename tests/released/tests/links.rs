//! `quorumscope link` still takes its flags, and the program still opens what it prints.

use crate::fixtures::{read, read_json};
use crate::held::hold;
use crate::packed::run_of;
use crate::program::quorumscope;
use serde_json::Value;

#[test]
fn a_printed_link_holds_the_file_and_the_moment() {
    let name = "scenarios/two-carts-at-a-fixed-pace.json";
    let file = read_json(name);
    let page = "https://example.org/page/";
    let commands: [(&[&str], _, _); 3] = [
        (&["link", name], "", None),
        (&["link", "--at", "230ms", name], "", Some("230000")),
        (&["link", name, "--base", page, "--at=1s"], page, Some("1000000")),
    ];
    for (words, page, at) in commands {
        let printed = quorumscope(words, "").output;
        let printed = printed.trim_end();
        assert!(printed.bytes().all(|byte| byte.is_ascii_graphic()), "{printed}");
        let fragment = printed.strip_prefix(page).expect("the address of the page");
        let run: Value = serde_json::from_str(&run_of(fragment)).expect("JSON");
        assert_eq!(run, file, "{words:?}");
        let mut fields = fragment.trim_start_matches('#').split('&');
        assert_eq!(fields.clone().find_map(|it| it.strip_prefix("at=")), at, "{words:?}");
        let fingerprint = fields.find_map(|it| it.strip_prefix("fp=")).expect("a fingerprint");
        assert!(u64::from_str_radix(fingerprint, 16).is_ok(), "{words:?}");
        // The CLI accepts a link wherever it accepts a file.
        let ended = quorumscope(&["run", "--json", printed], "");
        assert_eq!((ended.code, &*ended.complaints), (0, ""), "{words:?}");
        let result = read("results/two-carts-at-a-fixed-pace.json");
        hold(printed, &serde_json::from_str(&result).expect("JSON"), &ended.json());
    }
}
