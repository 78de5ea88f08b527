//! The limits on what a scenario, a lesson or a link may contain, and on the size of a run. Relationships
//! between them are checked at compile time.
//!
//! A bound that only shapes one view, search or algorithm stays next to the code that uses it.

/// Nodes per cluster.
pub const NODES_MAX: u16 = 1_024;
/// Clients per run.
pub const CLIENTS_MAX: u16 = 64;
/// Tokens per node.
pub const VIRTUAL_NODES_MAX: u16 = 512;
/// The fewest partitions per ring. The range is the one that Riak accepts (riak_core `priv/riak_core.schema`).
pub(crate) const PARTITIONS_MIN: u16 = 8;
pub(crate) const PARTITIONS_MAX: u16 = 1_024;
/// Replicas per key.
pub const REPLICAS_MAX: u8 = 16;
/// Data centers per cluster.
pub(crate) const DATA_CENTERS_MAX: usize = 8;
pub const SCRIPT_STEPS_MAX: u32 = 4_096;
pub const SCENARIO_BYTES_MAX: u32 = 1_048_576;
/// The size of a scenario file before decoding: two bytes per character for UTF-16, plus three for a byte order mark.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) const FILE_BYTES_MAX: u32 = 2 * SCENARIO_BYTES_MAX + 3;
/// The characters of a link's compressed run. Incompressible data grows by just over a third in base64.
pub(crate) const LINK_PACKED_MAX: usize = 2 * SCENARIO_BYTES_MAX as usize;
/// The most settings in a hand-written link. Applying each setting costs one parse of a scenario.
pub(crate) const LINK_SETTINGS_MAX: usize = 64;
/// Decimal places in an expectation's number, which is stored in millionths.
pub(crate) const DECIMAL_PLACES_MAX: usize = 6;
/// The length of the name of a node, a client, a key or an operation.
pub const NAME_BYTES_MAX: u32 = 64;
/// The size of one value, including all its items.
pub const VALUE_BYTES_MAX: u32 = 4_096;
/// Items per cart, or cells per row.
pub const ITEMS_MAX: u32 = 256;
/// The most that one increment adds or subtracts. No run has enough of them to overflow a total.
pub(crate) const INCREMENT_MAX: i64 = 1_000_000_000_000;
/// Fields per object in a scenario file.
pub const FIELDS_MAX: u32 = 4_096;
/// Vector clock actors that are neither nodes nor clients.
pub const ACTORS_MAX: u16 = 1_024;
/// The largest clock counter a scenario may set. It leaves enough headroom that no run can overflow it.
pub const COUNTER_MAX: u64 = 1 << 48;
/// Groups per network partition.
pub const GROUPS_MAX: u32 = 16;
/// Keys per run.
pub const KEYS_MAX: u32 = 4_096;
/// The most keys that the page names one by one. It counts them if there are more.
pub(crate) const KEYS_NAMED_MAX: usize = 8;
/// Visits to the shop per run: over an hour at 50 a second.
pub(crate) const VISITS_MAX: u32 = 200_000;
pub(crate) const VISITS_PER_SECOND_MAX: u16 = 1_000;
/// Jobs a second per node: one in each microsecond.
pub(crate) const CAPACITY_MAX: u32 = 1_000_000;
/// The most shop visits under way at once.
pub(crate) const SHOPPERS_MAX: u16 = 2_000;
/// The most seconds of a run in which shop visits may begin: four hours. The shop keeps totals for each second.
pub(crate) const SHOP_SECONDS_MAX: usize = 14_400;
/// The siblings that a shopper may read. Riak refuses writes beyond the same number (`max_siblings`).
pub(crate) const CART_SIBLINGS_MAX: usize = 100;
/// The entries in a clock that a shopper may read.
pub(crate) const CART_CLOCK_MAX: usize = 250;
/// The hints, messages and unfinished requests that may pile up while the shop is open.
pub(crate) const BACKLOG_MAX: usize = 60_000;
/// The longest a run may last, in simulated microseconds: a thousand years.
pub const RUN_US_MAX: u64 = 31_557_600_000 * 1_000_000;
/// The shortest period for recurring work such as anti-entropy, in simulated microseconds.
pub const PERIOD_US_MIN: u64 = 1_000;
/// Trace events per run. Event numbers must fit in a `u32`.
pub const RUN_EVENTS_MAX: u32 = 4_000_000_000;
/// Steps (events plus commands) per run: about ten idle days for 25 nodes that gossip every second.
pub const RUN_STEPS_MAX: u64 = 100_000_000;
/// Simulator steps per lesson. A lesson's run is replayed whenever a learner starts one of its parts.
pub const LESSON_STEPS_MAX: u64 = 200_000;
/// The duration that a lesson may state.
pub(crate) const LESSON_MINUTES_MAX: u8 = 60;
/// Highlights per step of a lesson.
pub(crate) const LESSON_HIGHLIGHTS_MAX: usize = 3;
/// Characters per text of a lesson. This and the limit on sentences keep each text quick to read.
pub(crate) const LESSON_LETTERS_MAX: usize = 240;
pub(crate) const LESSON_SENTENCES_MAX: usize = 2;
/// Rows, and also columns, of a lesson's table, headings included. `LESSON_CELL_LETTERS_MAX` limits a cell's
/// characters.
pub(crate) const LESSON_TABLE_MAX: usize = 6;
pub(crate) const LESSON_CELL_LETTERS_MAX: usize = 80;
/// The options of a multiple-choice question.
pub(crate) const OPTIONS_MAX: usize = 5;

/// Scenes, lessons and runs per lecture.
pub(crate) const LECTURE_PARTS_MAX: usize = 64;

/// Lessons per assignment. `PRACTICE_QUESTIONS_MAX` limits its practice questions of one kind.
pub(crate) const ASSIGNED_LESSONS_MAX: usize = 128;
pub(crate) const PRACTICE_QUESTIONS_MAX: u8 = 20;
/// Characters of a student's name.
pub(crate) const STUDENT_LETTERS_MAX: usize = 100;
/// The size of one file that a student hands in. It may be a document with pictures.
pub(crate) const HAND_IN_BYTES_MAX: u64 = 10_000_000;
/// Links per file that a teacher opens. One file may hold a whole class's links.
pub(crate) const LINKS_PER_FILE_MAX: usize = 50_000;
/// The total size of the spreadsheet cells in one file that the teacher gives, without empty rows. A text that many
/// cells share counts once for each.
pub(crate) const CELL_BYTES_MAX: usize = 50_000_000;
/// The total size of the documents' XML and the emails' bodies in one file that the teacher gives. A million formatted
/// empty rows can take 300 MB.
pub(crate) const DECODED_BYTES_MAX: u64 = 500_000_000;
/// The emails and their parts in one file that the teacher gives.
pub(crate) const MAIL_PARTS_MAX: usize = 100_000;
/// How deeply an email's parts may be nested. Forwarding as an attachment adds two levels.
pub(crate) const MAIL_DEPTH_MAX: u8 = 32;

/// The size of a zip of hand-ins, including the pictures, which are never unpacked.
pub(crate) const PACKED_BYTES_MAX: u64 = 500_000_000;

/// The total size unpacked from one zip of hand-ins, including the zips inside it, or from one file's links.
pub(crate) const ARCHIVE_BYTES_MAX: u64 = 100_000_000;
pub(crate) const ARCHIVE_FILES_MAX: usize = 10_000;
/// How deeply zips may be nested: a learning system's zip, a student's zip in it, and one more. Word files and
/// workbooks don't count.
pub(crate) const ARCHIVE_DEPTH_MAX: u8 = 3;
/// The approximate memory budget for a run's traces and checkpoints, enough for several hundred thousand
/// active steps. Idle steps are eventually pruned.
pub const RUN_BYTES_MAX: u64 = 256 << 20;
/// The memory budget for playing a scenario file to the end non-interactively.
pub const PLAYED_BYTES_MAX: u64 = 48 << 20;
/// Old and recent checkpoints may each use `1 / CHECKPOINTS_SHARE` of a run's memory.
pub const CHECKPOINTS_SHARE: u64 = 4;
/// The minimum number of steps between checkpoints.
pub const CHECKPOINT_STEPS: u64 = 64;
/// Branches per run.
pub const BRANCHES_MAX: u32 = 64;
/// Expectations that a scenario may check after every event.
pub const WATCHES_MAX: u32 = 64;
/// Operations per run, if an expectation runs the checkers or selects operations after every event.
pub const JUDGED_OPERATIONS_MAX: usize = 256;
/// Total steps across one expectation's trial runs.
pub const TRIAL_STEPS_MAX: u64 = 50_000;
/// The most candidate operations that are tried when binding an expectation's `as` names to operations.
pub const CHOICES_MAX: u32 = 100_000;
/// The most operations that expectations checked after every event may examine or try as candidates, summed over all events
/// and all such expectations.
pub const WATCHED_OPERATIONS_MAX: u64 = 2_000_000;

const _: () = assert!(WATCHED_OPERATIONS_MAX > CHOICES_MAX as u64);
const _: () = assert!(REPLICAS_MAX as u16 <= NODES_MAX);
const _: () = assert!(RUN_STEPS_MAX < RUN_EVENTS_MAX as u64);
// Leave room to number the events of the final step.
const _: () = assert!(RUN_EVENTS_MAX < u32::MAX - (1 << 24));
const _: () = assert!(CHECKPOINTS_SHARE > 2);
const _: () = assert!(COUNTER_MAX < u64::MAX - RUN_STEPS_MAX);
const _: () = assert!(CHECKPOINT_STEPS.is_power_of_two());
