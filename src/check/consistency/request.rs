//! A request to a register, as its client saw it. Clients, keys and values are numbered.

/// The value of a key before its first write.
pub(crate) const INITIAL: usize = 0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Request {
    pub client: usize,
    pub key: usize,
    pub access: Access,
    /// The times of the call and the reply. Either all requests of a history have them, or none has.
    pub span: Option<Span>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Span {
    pub call: u64,
    /// The reply's time, or `None` if there was none. A write without a reply takes effect at any later time, or never.
    pub reply: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Access {
    Write(usize),
    Read(usize),
    /// A read whose value is left open, as a question for the checker.
    OpenRead,
    /// A compare-and-set that succeeded or got no reply.
    Swap {
        from: usize,
        to: usize,
    },
    FailedSwap {
        from: usize,
        to: usize,
    },
}

impl Access {
    pub fn written(self) -> Option<usize> {
        match self {
            Self::Write(value) | Self::Swap { to: value, .. } => Some(value),
            Self::Read(_) | Self::OpenRead | Self::FailedSwap { .. } => None,
        }
    }

    /// Returns the value that the request wrote, or else the one that it read.
    pub fn value(self) -> Option<usize> {
        if let Self::Read(value) = self { Some(value) } else { self.written() }
    }

    /// Returns true if the request is legal while its key has this value.
    pub(super) fn fits(self, value: usize) -> bool {
        match self {
            Self::Write(_) | Self::OpenRead => true,
            Self::Read(from) | Self::Swap { from, .. } => from == value,
            Self::FailedSwap { from, .. } => from != value,
        }
    }

    pub(super) fn reads(self) -> bool {
        !matches!(self, Self::Write(_))
    }
}

impl Request {
    pub fn is_answered(&self) -> bool {
        self.span.is_none_or(|it| it.reply.is_some())
    }

    pub(super) fn counts(&self) -> bool {
        self.access.written().is_some() || self.is_answered() && self.access != Access::OpenRead
    }

    /// Returns true if `write` would explain the value that this request found.
    pub(super) fn could_see(&self, write: &Self) -> bool {
        self.key == write.key
            && self.access.reads()
            && write.access.written().is_some_and(|it| self.access.fits(it))
    }
}
