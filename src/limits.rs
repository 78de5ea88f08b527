//! The limits on what a scenario, a lesson or a link may contain, and on the size of a run. Relationships
//! between them are checked at compile time.
//!
//! A bound that only shapes one view, search or algorithm stays next to the code that uses it.

/// The maximum number of nodes in a cluster.
pub const NODES_MAX: u16 = 1_024;
/// The maximum number of clients in a run.
pub const CLIENTS_MAX: u16 = 64;
/// The maximum number of tokens per node.
pub const VIRTUAL_NODES_MAX: u16 = 512;
/// The minimum number of partitions in a ring. It matches the range that Riak accepts (riak_core `priv/riak_core.schema`).
pub(crate) const PARTITIONS_MIN: u16 = 8;
pub(crate) const PARTITIONS_MAX: u16 = 1_024;
/// The maximum number of replicas per key.
pub const REPLICAS_MAX: u8 = 16;
/// The maximum number of data centers in a cluster.
pub(crate) const DATA_CENTERS_MAX: usize = 8;
pub const SCRIPT_STEPS_MAX: u32 = 4_096;
pub const SCENARIO_BYTES_MAX: u32 = 1_048_576;
/// The maximum size of a scenario file before decoding. It allows two bytes per character for UTF-16, plus three for a byte
/// order mark.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) const FILE_BYTES_MAX: u32 = 2 * SCENARIO_BYTES_MAX + 3;
/// The maximum length of the compressed run in a URL, in characters. Incompressible data grows by just over a third in
/// base64.
pub(crate) const LINK_PACKED_MAX: usize = 2 * SCENARIO_BYTES_MAX as usize;
/// The maximum number of settings in a hand-written URL. Applying each setting costs one parse of a scenario.
pub(crate) const LINK_SETTINGS_MAX: usize = 64;

/// The most `Say:`, `Ask:`, `Answer:`, `Note:` and `View:` lines in a story.
pub(crate) const TEACHER_LINES_MAX: u32 = 200;
/// The maximum number of decimal places in an expectation's number, which is stored in millionths.
pub(crate) const DECIMAL_PLACES_MAX: usize = 6;
/// The maximum length of the name of a node, a client, a key or an operation, in bytes.
pub const NAME_BYTES_MAX: u32 = 64;
/// The maximum size of one value, including all its items, in bytes.
pub const VALUE_BYTES_MAX: u32 = 4_096;
/// The maximum number of items in a cart, or of cells in a row.
pub const ITEMS_MAX: u32 = 256;
/// The most that one counter update adds or subtracts. No run has enough updates to overflow a total.
pub(crate) const INCREMENT_MAX: i64 = 1_000_000_000_000;
/// The maximum number of fields in one object of a scenario file.
pub const FIELDS_MAX: u32 = 4_096;
/// The maximum number of vector clock actors that are neither nodes nor clients.
pub const ACTORS_MAX: u16 = 1_024;
/// The largest clock counter a scenario may set. It leaves enough headroom that no run can overflow it.
pub const COUNTER_MAX: u64 = 1 << 48;
/// The maximum number of groups in a network partition.
pub const GROUPS_MAX: u32 = 16;
/// The maximum number of keys in a run.
pub const KEYS_MAX: u32 = 4_096;
/// The most keys that the page lists by name. If there are more, it shows their number instead.
pub(crate) const KEYS_NAMED_MAX: usize = 8;
/// The maximum number of shoppers' visits in a run: over an hour at 50 a second.
pub(crate) const VISITS_MAX: u32 = 200_000;
pub(crate) const VISITS_PER_SECOND_MAX: u16 = 1_000;
/// The maximum capacity of a node, in jobs a second: one job per microsecond.
pub(crate) const CAPACITY_MAX: u32 = 1_000_000;
/// The maximum number of shoppers whose visits are under way at once.
pub(crate) const SHOPPERS_MAX: u16 = 2_000;
/// The limit on the seconds of a run in which shoppers may begin visits: four hours. The shop keeps totals for each second.
pub(crate) const SHOP_SECONDS_MAX: usize = 14_400;
/// The maximum number of siblings that a shopper may read. Riak refuses writes beyond the same number (`max_siblings`).
pub(crate) const CART_SIBLINGS_MAX: usize = 100;
/// The maximum number of entries in a vector clock that a shopper may read.
pub(crate) const CART_CLOCK_MAX: usize = 250;
/// The maximum number of hints, messages and unfinished requests that may pile up during simulated shopper traffic.
pub(crate) const BACKLOG_MAX: usize = 60_000;
/// The longest a run may last, in simulated microseconds: a thousand years.
pub const RUN_US_MAX: u64 = 31_557_600_000 * 1_000_000;
/// The shortest period for recurring work such as anti-entropy, in simulated microseconds.
pub const PERIOD_US_MIN: u64 = 1_000;
/// The maximum number of trace events in a run. Event numbers must fit in a `u32`.
pub const RUN_EVENTS_MAX: u32 = 4_000_000_000;
/// The maximum number of steps (events plus commands) in a run. That's about ten idle days for 25 nodes that gossip every
/// second.
pub const RUN_STEPS_MAX: u64 = 100_000_000;
/// The maximum number of simulator steps in a lesson. A lesson's run is replayed whenever a learner starts one of its
/// parts.
pub const LESSON_STEPS_MAX: u64 = 200_000;
/// The longest duration that a lesson may state, in minutes.
pub(crate) const LESSON_MINUTES_MAX: u8 = 60;
/// The maximum number of highlights in one step of a lesson.
pub(crate) const LESSON_HIGHLIGHTS_MAX: usize = 3;
/// The maximum number of characters in each text of a lesson. This and the limit on sentences keep each text quick to read.
pub(crate) const LESSON_LETTERS_MAX: usize = 240;
pub(crate) const LESSON_SENTENCES_MAX: usize = 2;
/// The maximum number of rows, and of columns, in a lesson's table, headings included.
pub(crate) const LESSON_TABLE_MAX: usize = 6;
pub(crate) const LESSON_CELL_LETTERS_MAX: usize = 80;
/// The maximum number of options in a multiple-choice question.
pub(crate) const OPTIONS_MAX: usize = 5;

/// The maximum size of course notes, in bytes.
pub(crate) const NOTES_BYTES_MAX: u32 = SCENARIO_BYTES_MAX;
pub(crate) const NOTES_STORIES_MAX: usize = 250;

/// The maximum number of parts (scenes, lessons and runs) in a lecture.
pub(crate) const LECTURE_PARTS_MAX: usize = 64;

/// The maximum number of lessons in an assignment.
pub(crate) const ASSIGNED_LESSONS_MAX: usize = 128;
pub(crate) const PRACTICE_QUESTIONS_MAX: u8 = 20;
/// The maximum number of characters in a student's name.
pub(crate) const STUDENT_LETTERS_MAX: usize = 100;
/// The maximum size of one file that a student hands in. It may be a document with pictures.
pub(crate) const HAND_IN_BYTES_MAX: u64 = 10_000_000;
/// The maximum number of links in a file that a teacher opens. One file may hold a whole class's links.
pub(crate) const LINKS_PER_FILE_MAX: usize = 50_000;
/// The maximum total size of the spreadsheet cells in one of the teacher's files. Empty rows don't count. A text that many
/// cells share counts once for each.
pub(crate) const CELL_BYTES_MAX: usize = 50_000_000;
/// The maximum total size of document XML and email bodies in one of the teacher's files. A million formatted empty rows
/// can take 300 MB.
pub(crate) const DECODED_BYTES_MAX: u64 = 500_000_000;
/// The maximum number of emails and email parts in one of the teacher's files.
pub(crate) const MAIL_PARTS_MAX: usize = 100_000;
/// How deeply an email's parts may be nested. Forwarding as an attachment adds two levels.
pub(crate) const MAIL_DEPTH_MAX: u8 = 32;

/// The maximum size of a zip of students' submissions. It includes the pictures, which are never unpacked.
pub(crate) const PACKED_BYTES_MAX: u64 = 500_000_000;

/// The maximum total size unpacked from one zip of students' submissions, including the zips inside it. The same limit
/// applies to the data in one file's links.
pub(crate) const ARCHIVE_BYTES_MAX: u64 = 100_000_000;
pub(crate) const ARCHIVE_FILES_MAX: usize = 10_000;
/// How deeply zips may be nested: a learning platform's zip, a student's zip in it, and one more. Word files and workbooks
/// don't count.
pub(crate) const ARCHIVE_DEPTH_MAX: u8 = 3;
/// The approximate memory budget for a run's traces and checkpoints, enough for several hundred thousand
/// active steps. Idle steps are eventually pruned.
pub const RUN_BYTES_MAX: u64 = 256 << 20;
/// The memory budget for playing a scenario file to its end without the UI.
pub const PLAYED_BYTES_MAX: u64 = 48 << 20;
/// The divisor that limits checkpoint memory. Old checkpoints may use `1 / CHECKPOINTS_SHARE` of a run's memory, and so may
/// recent ones.
pub const CHECKPOINTS_SHARE: u64 = 4;
/// The minimum number of steps between checkpoints.
pub const CHECKPOINT_STEPS: u64 = 64;
/// The maximum number of branches in a run.
pub const BRANCHES_MAX: u32 = 64;
/// The maximum number of expectations that a scenario may check after every event.
pub const WATCHES_MAX: u32 = 64;
/// The maximum number of operations in a run with a costly expectation: one that runs the checkers or selects operations
/// after every event.
pub const JUDGED_OPERATIONS_MAX: usize = 256;
/// The maximum total number of steps in one expectation's trials (extra steps played on a copy of the run).
pub const TRIAL_STEPS_MAX: u64 = 50_000;
/// The most candidate operations that are tried when binding an expectation's `as` names to operations.
pub const CHOICES_MAX: u32 = 100_000;
/// The work limit for expectations that are checked after every event. It counts the operations that they examine or try as
/// candidates, summed over all events and all such expectations.
pub const WATCHED_OPERATIONS_MAX: u64 = 2_000_000;

const _: () = assert!(WATCHED_OPERATIONS_MAX > CHOICES_MAX as u64);
const _: () = assert!(REPLICAS_MAX as u16 <= NODES_MAX);
const _: () = assert!(RUN_STEPS_MAX < RUN_EVENTS_MAX as u64);
// Leave room to number the events of the final step.
const _: () = assert!(RUN_EVENTS_MAX < u32::MAX - (1 << 24));
const _: () = assert!(CHECKPOINTS_SHARE > 2);
const _: () = assert!(COUNTER_MAX < u64::MAX - RUN_STEPS_MAX);
const _: () = assert!(CHECKPOINT_STEPS.is_power_of_two());
