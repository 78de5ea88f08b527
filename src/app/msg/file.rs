//! Messages that open, save or share a run.

use crate::app::{ClusterDraft, ExportMsg};

/// An action that opens, saves or shares a run, or the browser's reply to one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileMsg {
    /// Opens a URL fragment or a saved run. Shows a notice on failure.
    OpenText(String),
    /// Opens the bytes of a file that was chosen or dropped.
    OpenFile(Vec<u8>),
    /// Starts a new run with this preset and the same nodes, clients and network.
    ChoosePreset(&'static str),
    /// Starts a new run of Cassandra with these racks and data centers.
    ChoosePlaces(crate::depiction::Places),
    /// Starts a new run with this cluster.
    BuildCluster(ClusterDraft),
    /// Starts an empty run with the current policy.
    StartOver,
    /// Resets the run to the state it was opened in.
    Replay,
    /// Restores the playhead and drafts saved by `Model::place`.
    ReturnTo(String),
    /// Copies a link to this run at the current playhead position.
    Share,
    /// Copies a link without the teacher's speaker notes and comments.
    ShareWithStudents,
    /// Shows the share link as a QR code.
    ShowCode,
    Exports(ExportMsg),
    /// Shows the HTML that embeds the share link.
    Embed,
    /// Downloads the run as a file.
    Save,
    /// Downloads the run that a QR code holds.
    SaveForStudents,
    LinkCopied,
    /// A link was copied, but it only works on this computer.
    LocalLinkCopied,
    /// Only a link's fragment was copied, because the page is a local file.
    FragmentCopied,
    BrowserFailed(BrowserFailure),
    /// Sets the text in the form where users describe a ring of their own.
    TypeRing(String),
    /// Starts a new run with the ring that was typed in the form.
    UseRing,
    /// An action in the form where users type vector clocks to compare.
    Clocks(ClocksMsg),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BrowserFailure {
    /// Storage is full or blocked. The run can still be saved as a file.
    Storage,
    /// Clipboard access is blocked. The link is still in the address bar.
    Clipboard,
    /// Clipboard access is blocked, and no address bar has the link, as in an iframe.
    ClipboardWithoutAddress,
    /// The file could not be read.
    File,
}

/// An action in the form where users type vector clocks to compare.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ClocksMsg {
    Type(String),
    Compare,
    /// Copies a link to the compared clocks.
    Share,
}
