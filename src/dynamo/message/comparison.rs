//! The messages of an anti-entropy exchange (section 4.7).

use super::MessageKind;
use crate::dynamo::ids::Key;
use crate::dynamo::merkle::{Answer, TreeQuestion};
use crate::dynamo::version::Record;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExchangeStep {
    /// The initiator asks for a hash or for the keys in a leaf.
    Ask(TreeQuestion),
    /// The peer answers from its tree.
    Answer(TreeQuestion, Answer),
    /// The initiator sends its copy of a differing key, if it has one, for the peer to merge.
    Copy(Key, Option<Rc<Record>>),
    /// The peer has merged the copy. It returns the result if that differs from what it received.
    CopyDone(Key, Option<Rc<Record>>),
}

impl ExchangeStep {
    pub const fn kind(&self) -> MessageKind {
        match self {
            Self::Ask(TreeQuestion::Hash { .. }) => MessageKind::TreeHash,
            Self::Ask(TreeQuestion::Keys { .. }) => MessageKind::TreeKeys,
            Self::Answer(TreeQuestion::Hash { .. }, _) => MessageKind::TreeHashReply,
            Self::Answer(TreeQuestion::Keys { .. }, _) => MessageKind::TreeKeysReply,
            Self::Copy(..) => MessageKind::AntiEntropy,
            Self::CopyDone(..) => MessageKind::AntiEntropyReply,
        }
    }

    pub const fn key(&self) -> Option<Key> {
        match self {
            Self::Ask(_) | Self::Answer(..) => None,
            Self::Copy(key, _) | Self::CopyDone(key, _) => Some(*key),
        }
    }

    pub const fn record(&self) -> Option<&Rc<Record>> {
        match self {
            Self::Ask(_) | Self::Answer(..) => None,
            Self::Copy(_, record) | Self::CopyDone(_, record) => record.as_ref(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::ids::KeyId;

    #[test]
    fn a_copy_names_its_key() {
        let key = Key { id: KeyId(3), ..Key::default() };
        let record = Rc::new(Record::default());
        let sent = ExchangeStep::Copy(key, Some(Rc::clone(&record)));
        let back = ExchangeStep::CopyDone(key, None);
        assert_eq!((sent.key(), back.key()), (Some(key), Some(key)));
        assert_eq!((sent.record(), back.record()), (Some(&record), None));
    }
}
