//! Plays the README's story, and compares the picture below it. `UPDATE_EXPECTED=1` redraws that.

use crate::commands::quorumscope;
use crate::pages::{Page, ROOT, read};
use std::{env, fs};

const PICTURE: &str = "docs/pictures/story.svg";

#[test]
fn the_story_gives_its_picture() {
    let readme = Page::parse("README.md", read("README.md"));
    assert!(readme.links.iter().any(|link| link == PICTURE));
    let story = readme.blocks.iter().find(|block| block.language == "text").expect("a story");
    let file = concat!(env!("CARGO_TARGET_TMPDIR"), "/readme-story.txt");
    let drawn = concat!(env!("CARGO_TARGET_TMPDIR"), "/readme-story.svg");
    fs::write(file, &story.code).unwrap();
    let options = ["--to", "figure.svg", "--width", "720px", "--output", drawn];
    quorumscope(&[&["export", file], &options[..]].concat()).unwrap();
    let drawn = fs::read_to_string(drawn).unwrap();
    if env::var_os("UPDATE_EXPECTED").is_some() {
        fs::write(format!("{ROOT}/{PICTURE}"), &drawn).unwrap();
    }
    assert!(drawn == read(PICTURE), "run `UPDATE_EXPECTED=1 cargo test --test docs readme`");
}
