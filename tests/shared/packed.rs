//! Writes and reads the compressed text in a link, without the library.

#![allow(dead_code, reason = "each test program uses a part")]

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec;
use percent_encoding::percent_decode_str;

/// A deflate block that holds nothing.
const EMPTY_BLOCK: [u8; 5] = [0, 0, 0, 0xFF, 0xFF];

/// Compresses `text`. As in the page's links, the result never ends in punctuation.
pub fn pack(text: &str) -> String {
    let bytes = compress_to_vec(text.as_bytes(), 9);
    let packed = URL_SAFE_NO_PAD.encode(&bytes);
    if packed.ends_with(['_', '-']) {
        URL_SAFE_NO_PAD.encode([&EMPTY_BLOCK[..], &bytes].concat())
    } else {
        packed
    }
}

pub fn unpack(packed: &str) -> String {
    let bytes = URL_SAFE_NO_PAD.decode(packed).expect("base64");
    String::from_utf8(decompress_to_vec(&bytes).expect("deflated data")).expect("a text")
}

/// Returns the scenario in a link that `quorumscope link` printed.
pub fn run_of(link: &str) -> String {
    let plain = percent_decode_str(link.trim_end()).decode_utf8().expect("a text");
    match plain.split_once("&run=") {
        Some((_, run)) => run.to_owned(),
        None => unpack(plain.split_once("&z=").expect("a run").1),
    }
}
