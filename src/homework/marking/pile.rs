//! Holds all submissions, and makes the decisions that require comparing several files.

use crate::homework::inbox::{Cause, Content, Submission, has_several_names};
use crate::homework::roster::{Issuer, Sender, names_agree};
use crate::sort::{Gather, Sorted};
use crate::text::page::marks as words;
use std::collections::{BTreeMap, BTreeSet};

/// The file name that Moodle gives to every student's online text. Each student's file is in its own folder.
const MOODLE_TEXT: &str = "onlinetext";
const BRIGHTSPACE_INDEX: &str = "index.html";

/// All homework submissions, divided into those that get a row in the table of marks and those that are skipped.
#[derive(Debug, Default)]
pub(super) struct Pile {
    /// The submissions that get a row in the marks. Sorted by path, so it doesn't matter in which order the files were
    /// added.
    pub listed: Vec<Submission>,
    pub skipped: Vec<Submission>,
    /// The file names, without extensions, that occur in more than one folder with differing contents.
    shared_stems: BTreeSet<String>,
}

impl Pile {
    pub fn new(mut all: Vec<Submission>) -> Self {
        all.order_by(|one, other| (&one.file, one.line).cmp(&(&other.file, other.line)));
        name_attempts(&mut all);
        forget_false_ids(&mut all);
        let mut pile = Self::default();
        for (is_side_file, submission) in side_files(&all).into_iter().zip(all) {
            if is_side_file { pile.skipped.push(submission) } else { pile.listed.push(submission) }
        }
        let listed = &pile.listed;
        for (stem, group) in groups(listed, &|it| Some(it.stem().to_owned())) {
            let first = &listed[group[0]];
            if group.iter().any(|at| folder(&listed[*at]) != folder(first))
                && group.iter().any(|at| listed[*at].content != first.content)
            {
                pile.shared_stems.insert(stem);
            }
        }
        pile
    }

    /// Returns all of the pile's submissions, plus those in `more` that it doesn't have yet.
    pub fn with(self, mut more: Vec<Submission>) -> Vec<Submission> {
        let mut all = self.listed;
        all.extend(self.skipped);
        let place = |it: &Submission| words::place(&it.file, it.line);
        let known = groups(&all, &|it| Some(place(it)));
        more.retain(|new| {
            // A learning system's sender follows from the path, and may have been corrected since.
            let is_same = |old: &Submission| {
                old.content == new.content
                    && (old.sender == new.sender || new.sender.issuer.is_learning_system())
            };
            !known.get(&place(new)).is_some_and(|group| group.iter().any(|at| is_same(&all[*at])))
        });
        more.extend(all);
        more
    }

    /// Returns a name for a submission's student: the sender's name or id, or else its line or file name. If files in
    /// different folders share that name, the folder is added.
    pub fn student(&self, submission: &Submission) -> String {
        let Submission { sender, line, .. } = submission;
        let known = [&sender.name, sender.id()].into_iter().find(|it| !it.is_empty());
        if let Some(name) = known.map(str::to_owned).or(line.map(words::line)) {
            return name;
        }
        let stem = submission.stem();
        match folder(submission) {
            Some(folder) if stem == MOODLE_TEXT || self.shared_stems.contains(stem) => {
                format!("{folder}/{stem}")
            }
            _ => stem.to_owned(),
        }
    }
}

fn folder(submission: &Submission) -> Option<&str> {
    submission.file.rsplit('/').nth(1)
}

/// Groups the submissions' indexes by `key`, leaving out those without one.
fn groups(
    all: &[Submission],
    key: &dyn Fn(&Submission) -> Option<String>,
) -> BTreeMap<String, Vec<usize>> {
    let mut groups: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for (at, submission) in all.iter().enumerate() {
        if let Some(key) = key(submission) {
            groups.entry(key).or_default().push(at);
        }
    }
    groups
}

/// Returns the id and name that identify a student's account in a learning system, or `None` for any other sender.
fn account(Submission { sender, .. }: &Submission) -> Option<String> {
    sender.issuer.is_learning_system().then(|| format!("{} {}", sender.id(), sender.name))
}

/// Names the sender of each file in a Blackboard attempt. The student's name comes from that attempt's record file.
fn name_attempts(all: &mut [Submission]) {
    for group in groups(all, &|it| Sender::attempt(&it.file).map(str::to_owned)).into_values() {
        if let Some(record) = group.iter().find(|at| Sender::is_record(&all[**at].file)) {
            let sender = all[*record].sender.clone();
            group.iter().for_each(|at| all[*at].sender.clone_from(&sender));
        }
    }
}

/// Clears senders that were wrongly guessed from Canvas-style file names. A guess is wrong if the files belong to several
/// other students. For example, `cs_101_2026_ada.txt` and `cs_101_2026_bo.txt` only look like the files of Canvas's student
/// 101.
fn forget_false_ids(all: &mut [Submission]) {
    for group in groups(all, &account).into_values() {
        let sender = &all[group[0]].sender;
        let contents = group.iter().map(|at| &all[*at].content);
        if sender.issuer == Issuer::Canvas
            && has_several_names(contents.clone())
            && !contents.filter_map(Content::student).any(|it| names_agree(&sender.name, it))
        {
            group.iter().for_each(|at| all[*at].sender = Sender::default());
        }
    }
}

/// Flags each submission that only accompanies a student's work, such as a picture next to a text file. Those get no row in
/// the results. A student who sent nothing else keeps a row.
fn side_files(all: &[Submission]) -> Vec<bool> {
    let is_record = |it: &Submission| it.content.is_blank() && Sender::is_record(&it.file);
    let is_picture = |it: &Submission| it.content == Content::Unread(Cause::Picture);
    let files = all.iter().filter(|it| it.content != Content::SideFile && !is_record(it));
    let with_file: BTreeSet<String> = files.clone().filter_map(account).gather();
    let with_text: BTreeSet<String> =
        files.filter(|it| !is_picture(it)).filter_map(account).gather();
    let has_brightspace = all.iter().any(|it| it.sender.issuer == Issuer::Brightspace);
    let is_side_file = |it: &Submission| match account(it) {
        _ if it.content == Content::SideFile => true,
        Some(account) if is_record(it) => with_file.contains(&account),
        Some(account) => is_picture(it) && with_text.contains(&account),
        None => {
            has_brightspace
                && it.content.is_blank()
                && it.file.rsplit('/').next() == Some(BRIGHTSPACE_INDEX)
        }
    };
    all.iter().map(is_side_file).collect()
}
