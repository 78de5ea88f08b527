//! Checks that every scenario and lesson referenced in `docs/facts.md` exists.

use std::path::Path;

#[test]
fn files_cited_by_facts_exist() {
    let page = include_str!("../../docs/facts.md");
    let parts: Vec<&str> = page.split('`').collect();
    let mut count = 0;
    for (place, name) in parts.iter().enumerate().skip(1).step_by(2) {
        let path = match name.strip_suffix(".json") {
            Some(_) => format!("tests/scenarios/{name}"),
            None if parts[place - 1].ends_with("lesson ") => format!("lessons/{name}.json"),
            None if name.contains('/') => (*name).to_owned(),
            None => continue,
        };
        assert!(Path::new(env!("CARGO_MANIFEST_DIR")).join(&path).exists(), "{path}");
        count += 1;
    }
    assert!(count > 10, "{count}");
}
