//! Exports to external formats, one module per format.

mod qr;
mod svg;

pub use qr::{QrPicture, qr};
pub use svg::svg;
