//! The reasons why a handed-in file or link couldn't be read.

use crate::text::page::marks::notes;
use serde::{Deserialize, Serialize};

/// Links without answers, which students send by mistake.
const WRONG_LINKS: [(&str, Cause); 3] = [
    ("#assignment=", Cause::AssignmentLink),
    ("#lesson=", Cause::LessonLink),
    ("fp=", Cause::RunLink),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::homework) enum Cause {
    Empty,
    NoLink,
    AssignmentLink,
    LessonLink,
    RunLink,
    Picture,
    OtherFormat,
    NotOpened,
    NotUnpacked,
    DamagedLink,
    DamagedZip,
    DamagedMail,
    DamagedDocument,
    TooLargeToOpen,
    TextTooLarge,
    ZipTooLarge,
    TooMuchToDecode,
    TooManyCells,
    TooManyLinks,
    TooManyMailParts,
    ZipTooDeep,
    MailTooDeep,
}

impl Cause {
    /// Returns why `text` has no link to a student's work: it has the wrong kind of link, is empty, or has no link at all.
    pub(super) fn without_link(text: &str) -> Self {
        match WRONG_LINKS.iter().find(|(sign, _)| text.contains(sign)) {
            Some((_, cause)) => *cause,
            None if text.trim().is_empty() => Self::Empty,
            None => Self::NoLink,
        }
    }

    pub(super) fn is_wrong_link(self) -> bool {
        WRONG_LINKS.iter().any(|(_, cause)| *cause == self)
    }

    pub fn note(self) -> String {
        match self {
            Self::Empty => notes::EMPTY.into(),
            Self::NoLink => notes::NO_LINK.into(),
            Self::AssignmentLink => notes::ASSIGNMENT_LINK.into(),
            Self::LessonLink => notes::LESSON_LINK.into(),
            Self::RunLink => notes::RUN_LINK.into(),
            Self::Picture => notes::PICTURE.into(),
            Self::OtherFormat => notes::OTHER_FORMAT.into(),
            Self::NotOpened => notes::NOT_READ.into(),
            Self::NotUnpacked => notes::NOT_UNPACKED.into(),
            Self::DamagedLink => notes::DAMAGED.into(),
            Self::DamagedZip => notes::DAMAGED_ZIP.into(),
            Self::DamagedMail => notes::DAMAGED_MAIL.into(),
            Self::DamagedDocument => notes::DAMAGED_DOCUMENT.into(),
            Self::TooLargeToOpen => notes::too_large_to_open(),
            Self::TextTooLarge => notes::file_too_large(),
            Self::ZipTooLarge => notes::archive_too_large(),
            Self::TooMuchToDecode => notes::too_much_to_decode(),
            Self::TooManyCells => notes::too_many_cells(),
            Self::TooManyLinks => notes::too_many_links(),
            Self::TooManyMailParts => notes::too_many_mail_parts(),
            Self::ZipTooDeep => notes::zip_too_deep(),
            Self::MailTooDeep => notes::mail_too_deep(),
        }
    }
}
