//! Lists and unpacks the files in a zip, within limits.

use super::is_picture;
use crate::checked::saturate;
use crate::limits::{ARCHIVE_BYTES_MAX, ARCHIVE_FILES_MAX, HAND_IN_BYTES_MAX};
use crate::text::page::marks::notes;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use rawzip::extra_fields::ExtraFieldId;
use rawzip::{CompressionMethod, ZipArchive, ZipFileHeaderRecord};
use std::borrow::Cow;

/// The letters from byte 128 on in code page 437, which a zip's names use unless they're UTF-8. Apart from its
/// sharp s, the rest are symbols.
const CP437: &str = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥\u{20a7}\u{192}áíóúñÑ";
const SHARP_S: u8 = 225;
/// Info-ZIP's Unicode name follows a version byte and a checksum.
const UNICODE_NAME_AT: usize = 5;

/// What a zip, with the zips inside it, has used so far.
#[derive(Clone, Copy, Default)]
pub(super) struct Budget {
    bytes: u64,
    files: usize,
}

pub(super) struct Entry<'a> {
    pub name: String,
    /// `None` if the data is missing or encrypted.
    packed: Option<&'a [u8]>,
    method: CompressionMethod,
    /// The unpacked size that the zip states.
    size: u64,
}

pub(super) fn is_zip(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"PK\x05\x06")
}

/// Lists a zip's files. It refuses a zip by the sizes that it states, before anything is unpacked.
pub(super) fn entries<'a>(zip: &'a [u8], budget: &mut Budget) -> Result<Vec<Entry<'a>>, String> {
    let archive = ZipArchive::from_slice(zip).map_err(|_| notes::DAMAGED_ZIP)?;
    let (mut entries, mut used) = (Vec::new(), *budget);
    for record in archive.entries() {
        let record = record.map_err(|_| notes::DAMAGED_ZIP)?;
        if record.is_dir() {
            continue;
        }
        let (name, size) = (name(&record), record.uncompressed_size_hint());
        if !is_picture(&name) {
            used.bytes = used.bytes.saturating_add(size.max(record.compressed_size_hint()));
        }
        used.files += 1;
        if used.bytes > ARCHIVE_BYTES_MAX || used.files > ARCHIVE_FILES_MAX {
            return Err(notes::archive_too_large());
        }
        let entry = archive.get_entry(record.wayfinder()).ok();
        let range =
            entry.filter(|_| !record.flags().is_encrypted()).map(|it| it.compressed_data_range());
        let packed = range.and_then(|(from, to)| zip.get(saturate::<usize>(from)..saturate(to)));
        entries.push(Entry { name, packed, method: record.compression_method(), size });
    }
    *budget = used;
    if entries.is_empty() { Err(notes::EMPTY.to_owned()) } else { Ok(entries) }
}

impl Entry<'_> {
    /// Unpacks the file, but never beyond its stated size. A picture stays packed, and counts as empty.
    pub fn bytes(&self) -> Result<Cow<'_, [u8]>, String> {
        if is_picture(&self.name) {
            return Ok(Cow::default());
        }
        if self.size > HAND_IN_BYTES_MAX && !self.name.to_ascii_lowercase().ends_with(".zip") {
            return Err(notes::file_too_large());
        }
        let bytes = self.packed.and_then(|packed| match self.method {
            CompressionMethod::STORE => Some(Cow::Borrowed(packed)),
            CompressionMethod::DEFLATE => {
                decompress_to_vec_with_limit(packed, saturate(self.size + 1)).ok().map(Cow::Owned)
            }
            _ => None,
        });
        bytes
            .filter(|it| it.len() as u64 == self.size)
            .ok_or_else(|| notes::NOT_UNPACKED.to_owned())
    }
}

/// Decodes a file's path. macOS writes UTF-8 without saying so.
fn name(record: &ZipFileHeaderRecord<'_>) -> String {
    let path = record.file_path();
    let unicode = record.extra_fields().find(|(id, _)| *id == ExtraFieldId::INFO_ZIP_UNICODE_PATH);
    let bytes =
        unicode.and_then(|(_, field)| field.get(UNICODE_NAME_AT..)).unwrap_or(path.as_bytes());
    let letter = |byte: &u8| match byte.checked_sub(128) {
        Some(_) if *byte == SHARP_S => 'ß',
        Some(at) => CP437.chars().nth(at.into()).unwrap_or(char::REPLACEMENT_CHARACTER),
        None => char::from(*byte),
    };
    let name =
        String::from_utf8(bytes.to_vec()).unwrap_or_else(|_| bytes.iter().map(letter).collect());
    name.replace('\\', "/")
}
