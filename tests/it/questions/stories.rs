//! Seeded problems, which can be written as a lecture, as an exam, or in both styles.

use crate::sim::random::{Stream, StreamPurpose};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Style {
    Lecture,
    Exam,
}

/// Some steps, and a question about the moment after them.
pub(super) struct Part {
    pub steps: Vec<String>,
    pub form: String,
}

pub(super) struct SeededProblem {
    pub setup: String,
    pub parts: Vec<Part>,
}

fn pick<'a>(dice: &mut Stream, all: &[&'a str]) -> &'a str {
    all[dice.below(all.len() as u64) as usize]
}

const RING: &str = "ring from 0 to 99\nA at 10, B at 30, C at 50, D at 70, E at 90";

impl SeededProblem {
    pub fn of(seed: u64) -> Self {
        let dice = &mut Stream::new(seed, StreamPurpose::Practice);
        if seed.is_multiple_of(3) { Self::of_setup(dice) } else { Self::of_requests(dice) }
    }

    /// Returns a problem about joins, leaves and new quorums.
    fn of_setup(dice: &mut Stream) -> Self {
        let (r, w, key) = (1 + dice.below(3), 1 + dice.below(3), dice.below(100));
        let setup = format!("5 nodes, N = 3, W = {w}, R = {r}, strict\n{RING}\nx at {key}");
        let part = |(joiner, leaver): (&str, &str)| {
            let (step, forms): (_, &[&str]) = match dice.below(4) {
                0 => (
                    format!("Remove {leaver}"),
                    &["the replicas of x", "who gains x", "who loses x"],
                ),
                1 => {
                    (format!("Add {joiner}"), &["the replicas of x", "who gains x", "who loses x"])
                }
                _ => (
                    format!("From now on: {} = {}", pick(dice, &["R", "W"]), 1 + dice.below(3)),
                    &[
                        "whether the quorums overlap",
                        "the smallest R",
                        "the smallest W",
                        "how many may be down for puts",
                        "how many may be down for gets",
                    ],
                ),
            };
            Part { steps: vec![step], form: pick(dice, forms).to_owned() }
        };
        let changes = [("F at 37", "A"), ("G at 81", "C")];
        Self { setup, parts: changes.into_iter().map(part).collect() }
    }

    /// Returns a problem about puts, gets and nodes that die. A, B and C are the replicas.
    fn of_requests(dice: &mut Stream) -> Self {
        let (r, w, mode) =
            (1 + dice.below(3), 1 + dice.below(3), pick(dice, &["strict", "sloppy"]));
        let mut setup = format!("5 nodes, N = 3, W = {w}, R = {r}, {mode}");
        if dice.below(2) == 0 {
            setup += &format!("\n{RING}\nx at 5");
        }
        let (mut parts, mut up) = (Vec::new(), vec!["A", "B", "C"]);
        for number in 1..=4 {
            let mut steps = Vec::new();
            // A stand-in that comes late lacks the earlier puts, so a get would race.
            if (number == 1 || mode == "strict") && up.len() > 1 && dice.below(2) == 0 {
                steps.push(format!("Kill {}", up.pop().expect("a replica")));
            }
            let (client, via) = (pick(dice, &["Alice", "Bob"]), pick(dice, &up));
            let mut forms = vec!["what B holds".to_owned(), "the number of siblings".to_owned()];
            if number > 1 && dice.below(2) == 0 {
                steps.push(format!("{client} gets via {via}"));
                forms.extend([
                    format!("what {client} reads"),
                    format!("what {client} reads"),
                    format!("whether {client}'s get succeeds"),
                    format!("who answers {client}'s get"),
                ]);
            } else {
                steps.push(format!("{client} puts v{number} via {via}"));
                forms.extend([
                    format!("whether {client}'s put is saved"),
                    format!("who holds v{number}"),
                    format!("the clock of v{number}"),
                    "who holds a hint for C".to_owned(),
                ]);
                forms.extend((number > 1).then(|| format!("how v1 and v{number} compare")));
            }
            parts.push(Part {
                steps,
                form: forms.swap_remove(dice.below(forms.len() as u64) as usize),
            });
        }
        Self { setup, parts }
    }

    /// Writes the first parts as a story, one for each of `styles`. A question's words are those of its `Answer:`.
    pub fn written(&self, styles: &[Style]) -> String {
        let mut lines = vec![self.setup.clone()];
        for (at, (Part { steps, form }, style)) in self.parts.iter().zip(styles).enumerate() {
            let (question, steps) = (format!("Ask: {form}\nAnswer: {form}"), steps.join("\n"));
            match style {
                Style::Lecture => lines.extend([question, steps]),
                Style::Exam => {
                    // Nothing else could tell where the lecture's steps end.
                    let follows_lecture = at > 0 && styles[at - 1] == Style::Lecture;
                    lines.extend(follows_lecture.then(|| "Say: Moving on.".to_owned()));
                    lines.extend([steps, question]);
                }
            }
        }
        lines.join("\n")
    }

    /// Returns the styles of a lecture, of an exam, and of a mix that `seed` picks.
    pub fn styles(&self, seed: u64) -> [Vec<Style>; 3] {
        let mut dice = Stream::new(!seed, StreamPurpose::Practice);
        let mixed =
            self.parts.iter().map(|_| [Style::Lecture, Style::Exam][dice.below(2) as usize]);
        [
            vec![Style::Lecture; self.parts.len()],
            vec![Style::Exam; self.parts.len()],
            mixed.collect(),
        ]
    }
}
