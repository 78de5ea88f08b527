//! Integration tests. Most are data-driven, pairing a scenario file or string with its expected output.

mod app_lessons;
mod app_open;
mod app_story;
mod carts;
mod clusters;
#[path = "../shared/composed.rs"]
mod composed;
mod crowds;
mod data_centers;
mod data_centers_seen;
mod digests;
#[path = "../shared/effort.rs"]
mod effort;
mod exchanges;
mod expectations;
mod faults_by_hand;
mod file_forms;
mod file_tokens;
mod filled_carts;
mod fingerprints;
mod first_minute;
mod front_door;
mod given_ring;
mod gossip_view;
mod hand_written_links;
mod headlines;
mod history;
mod history_view;
mod inspectors;
mod keys_view;
mod kills;
mod knobs;
mod labels;
mod layers;
mod leader_cards;
mod lecture;
mod lesson_editor;
mod lesson_focus;
mod lesson_keys;
mod lesson_pace;
mod lesson_pictures;
mod lesson_rules;
mod lesson_staging;
mod lesson_texts;
mod lesson_traffic;
mod lessons;
mod long_runs;
mod malformed;
mod many_keys_seen;
mod members_seen;
mod mistakes;
mod mistakes_anywhere;
mod mistakes_of_expectations;
mod mistakes_of_habit;
mod mistakes_of_lessons;
mod network;
mod omissions;
mod one_of_each;
mod own_ring;
mod page_truths;
mod paths;
mod picture_and_engine;
mod places;
mod playing;
mod practice;
mod practice_kinds;
mod put_choice;
mod quorum_view;
mod receipts;
mod remarks_of_runs;
mod repair_view;
mod replaced;
mod replay;
mod ring_view;
mod rows;
#[path = "../shared/scenarios.rs"]
mod scenarios;
mod scene_pictures;
mod schema;
mod seeds;
mod siblings;
#[path = "../shared/snapshot.rs"]
mod snapshot;
mod stage_boxes;
mod stage_cards;
mod stage_data;
mod stage_room;
mod stale;
mod styles;
mod system;
mod timeline;
mod tolerance;
mod tree_inspector;
mod verdicts;
mod versions_seen;
mod versions_view;
mod waiting;
mod why_cases;
mod wording;

/// Returns the scenario files without shop traffic. Only for these files do the trace and the stage hold every message and
/// version.
fn traced_files() -> impl Iterator<Item = std::path::PathBuf> {
    scenarios::files().filter(|path| !scenarios::read(path).contains(r#""traffic":"#))
}
