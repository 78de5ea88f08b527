//! Labels for the QR code dialog.

pub const THIS_MOMENT: &str = "This run, at this moment";
pub const SCAN: &str = "Scan the code with your phone, or open the link.";
pub const ONLY_HERE: &str = "This page is served locally, so phones can't open the link. Open the page at its public address first.";
pub const TOO_LONG: &str =
    "This run is too long for a readable QR code. Share the link or a saved file instead.";
pub const PICTURE: &str = "QR code of the link";
pub const COPY: &str = "Copy the link";
pub const COPIED: &str = "Copied.";
pub const NOT_COPIED: &str = "Couldn't copy the link. Select it and copy it yourself.";
pub const SHOW: &str = "Show a QR code (Q)";
