//! QR codes for sharing a link from a projector.

use qrcodegen::{QrCode, QrCodeEcc, QrSegment, Version};
use std::fmt::Write;

use crate::checked::narrow;

/// The largest version we generate: 145 modules per side including the margin, or four pixels each on the
/// smallest projector. Phones in the back row can't scan anything finer.
const VERSION_MAX: u8 = 30;
/// The quiet zone required by the standard, in modules.
const MARGIN: i32 = 4;

/// A QR code, drawn dark on light. One unit is one module (square).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QrPicture {
    /// Width and height, including the margin.
    pub side: i32,
    /// An SVG path covering the dark modules.
    pub dark: String,
}

/// Encodes a link. Returns `None` if the code would be too dense to scan from a distance.
pub fn qr(link: &str) -> Option<QrPicture> {
    let segments = QrSegment::make_segments(link);
    // Raise the error correction level if that doesn't enlarge the code.
    let code = QrCode::encode_segments_advanced(
        &segments,
        QrCodeEcc::Low,
        Version::MIN,
        Version::new(VERSION_MAX),
        None,
        true,
    );
    let code = code.ok()?;
    Some(QrPicture { side: code.size() + 2 * MARGIN, dark: dark_squares(&code) })
}

/// Builds a path with one rectangle per horizontal run of dark modules.
fn dark_squares(code: &QrCode) -> String {
    let mut path = String::new();
    for y in 0..code.size() {
        let mut x = 0;
        while x < code.size() {
            let width = (x..code.size()).take_while(|x| code.get_module(*x, y)).count();
            if width > 0 {
                // Writing to a string cannot fail.
                let _ = write!(path, "M{} {}h{width}v1h-{width}z", x + MARGIN, y + MARGIN);
            }
            x += narrow::<i32>(width) + 1;
        }
    }
    path
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Counts the dark modules.
    fn area(picture: &QrPicture) -> i32 {
        let widths = picture.dark.split('h').skip(1).step_by(2);
        widths.map(|rest| rest.split('v').next().unwrap_or("").parse::<i32>().unwrap_or(0)).sum()
    }

    #[test]
    fn path_matches_the_encoded_modules() {
        let link = "https://example.org/#at=7&run={}";
        let picture = qr(link).expect("a short link fits");
        let code = QrCode::encode_text(link, QrCodeEcc::Low).expect("a short link fits");
        let dark = |y| (0..code.size()).map(|x| i32::from(code.get_module(x, y))).sum::<i32>();
        assert_eq!(area(&picture), (0..code.size()).map(dark).sum::<i32>());
        assert!(picture.dark.starts_with("M4 4h7v1h-7z"), "the first corner: {}", picture.dark);
        assert_eq!(picture.side, code.size() + 8);
    }

    #[test]
    fn rejects_links_too_long_to_scan() {
        assert_eq!(qr(&"a".repeat(1_732)).map(|picture| picture.side), Some(145));
        assert_eq!(qr(&"a".repeat(1_733)), None);
    }
}
