//! Tests of the layers together. Most are data: a scenario file or a text, and what it must say.

mod app_lessons;
mod app_open;
mod app_story;
mod clusters;
#[path = "../shared/composed.rs"]
mod composed;
mod crowds;
mod digests;
mod exchanges;
mod expectations;
mod facts;
mod faults_by_hand;
mod file_forms;
mod file_tokens;
mod fingerprints;
mod first_minute;
mod history;
mod inspectors;
mod knobs;
mod labels;
mod layers;
mod lecture;
mod lesson_editor;
mod lesson_focus;
mod lesson_pace;
mod lesson_pictures;
mod lesson_rules;
mod lesson_texts;
mod lessons;
mod long_runs;
mod malformed;
mod members_seen;
mod mistakes;
mod mistakes_anywhere;
mod mistakes_of_expectations;
mod mistakes_of_habit;
mod mistakes_of_lessons;
mod network;
mod one_of_each;
mod page_truths;
mod paths;
mod picture_and_engine;
#[path = "../shared/pinned.rs"]
mod pinned;
mod playing;
mod puzzles_by_hand;
mod receipts;
mod remarks_of_runs;
mod replaced;
mod replay;
mod rows;
#[path = "../shared/scenarios.rs"]
mod scenarios;
mod scene_pictures;
mod schema;
mod seeds;
#[path = "../shared/sentences.rs"]
mod sentences;
#[path = "../shared/stale.rs"]
mod shared_stale;
mod siblings;
mod stage_boxes;
mod stage_cards;
mod stale;
mod system;
mod timeline;
mod tolerance;
mod tree_inspector;
mod versions_seen;
mod waiting;
mod wording;
