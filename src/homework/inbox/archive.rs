//! Lists and unpacks the files in a zip, within limits.

use super::markup::{Visitor, scan_xml};
use super::{Cause, is_picture};
use crate::checked::saturate;
use crate::export::CRC;
use crate::homework::sheet::cell_bytes;
use crate::limits::{
    ARCHIVE_BYTES_MAX, ARCHIVE_FILES_MAX, CELL_BYTES_MAX, DECODED_BYTES_MAX, MAIL_PARTS_MAX,
};
use crc::Digest;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use miniz_oxide::inflate::stream::{InflateState, inflate};
use miniz_oxide::{DataFormat, MZFlush};
use rawzip::extra_fields::ExtraFieldId;
use rawzip::{CompressionMethod, ZipArchive, ZipFileHeaderRecord};
use std::borrow::Cow;
use std::io::{self, BufReader, Read};

/// The characters from byte 128 on in code page 437, the encoding of a zip's names unless they're UTF-8. The later
/// bytes are symbols, except for `SHARP_S`.
const CP437: &str = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥\u{20a7}\u{192}áíóúñÑ";
const SHARP_S: u8 = 225;
/// The offset of the name in Info-ZIP's Unicode field, after a version byte and a checksum.
const UNICODE_NAME_AT: usize = 5;
/// How much XML is unpacked at a time.
const CHUNK_BYTES: usize = 32_768;

/// How much of each unpacking limit has been used by one hand-in file and its contents. The limits include bytes and number
/// of files. Parts that were refused don't count.
#[derive(Default)]
pub(super) struct Budget {
    bytes: u64,
    files: usize,
    decoded_bytes: u64,
    cell_bytes: usize,
    mail_parts: usize,
}

impl Budget {
    /// Charges a zip's entries to the budget by their stated sizes, before anything is unpacked. Fails if they don't
    /// fit.
    pub fn unpack(&mut self, entries: &[Entry<'_>]) -> Result<(), Cause> {
        let sizes = entries.iter().filter(|it| !is_picture(&it.name)).map(Entry::cost);
        let bytes = sizes.fold(self.bytes, u64::saturating_add);
        if bytes > ARCHIVE_BYTES_MAX || self.files + entries.len() > ARCHIVE_FILES_MAX {
            return Err(Cause::ZipTooLarge);
        }
        self.bytes = bytes;
        self.files += entries.len();
        Ok(())
    }

    pub fn decode(&mut self, bytes: u64) -> Result<(), Cause> {
        if bytes > DECODED_BYTES_MAX - self.decoded_bytes {
            return Err(Cause::TooMuchToDecode);
        }
        self.decoded_bytes += bytes;
        Ok(())
    }

    pub fn split_mail(&mut self, parts: usize) -> Result<(), Cause> {
        if self.mail_parts + parts > MAIL_PARTS_MAX {
            return Err(Cause::TooManyMailParts);
        }
        self.mail_parts += parts;
        Ok(())
    }

    /// Fails if `copies` cells with this `text` would exceed the limit on the total size of cells.
    pub fn check_copies(&self, text: &str, copies: usize) -> Result<(), Cause> {
        let fits = cell_bytes(text).saturating_mul(copies) <= CELL_BYTES_MAX - self.cell_bytes;
        if fits { Ok(()) } else { Err(Cause::TooManyCells) }
    }

    pub fn keep_cell(&mut self, text: &str) -> Result<(), Cause> {
        self.check_copies(text, 1)?;
        self.cell_bytes += cell_bytes(text);
        Ok(())
    }
}

pub(super) struct Entry<'a> {
    pub name: String,
    /// The file's compressed data. `None` if it's missing or encrypted.
    packed: Option<&'a [u8]>,
    method: CompressionMethod,
    /// The unpacked size that the zip states.
    size: u64,
    checksum: u32,
}

pub(super) fn is_zip(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"PK\x05\x06")
}

pub(super) fn entries(zip: &[u8]) -> Result<Vec<Entry<'_>>, Cause> {
    let archive = ZipArchive::from_slice(zip).map_err(|_| Cause::DamagedZip)?;
    let mut entries = Vec::new();
    for record in archive.entries() {
        let record = record.map_err(|_| Cause::DamagedZip)?;
        if record.is_dir() {
            continue;
        }
        if entries.len() == ARCHIVE_FILES_MAX {
            return Err(Cause::ZipTooLarge);
        }
        let packed = match archive.get_entry(record.wayfinder()) {
            Ok(entry) if !record.flags().is_encrypted() => {
                let (from, to) = entry.compressed_data_range();
                zip.get(saturate::<usize>(from)..saturate(to))
            }
            _ => None,
        };
        entries.push(Entry {
            name: name(&record),
            packed,
            method: record.compression_method(),
            size: record.uncompressed_size_hint(),
            checksum: record.crc32(),
        });
    }
    Ok(entries)
}

impl Entry<'_> {
    /// Returns the work of unpacking the file, in bytes: the larger of its packed and its stated unpacked size.
    pub fn cost(&self) -> u64 {
        self.size.max(self.packed.unwrap_or_default().len() as u64)
    }

    /// Unpacks the file, but never beyond its stated size. An image file isn't unpacked, and yields no bytes.
    pub fn bytes(&self) -> Result<Cow<'_, [u8]>, Cause> {
        if is_picture(&self.name) {
            return Ok(Cow::default());
        }
        let bytes = self.packed.and_then(|packed| match self.method {
            CompressionMethod::STORE => Some(Cow::Borrowed(packed)),
            CompressionMethod::DEFLATE => {
                decompress_to_vec_with_limit(packed, saturate(self.size + 1)).ok().map(Cow::Owned)
            }
            _ => None,
        });
        bytes
            .filter(|it| it.len() as u64 == self.size && CRC.checksum(it) == self.checksum)
            .ok_or(Cause::NotUnpacked)
    }

    /// Visits the XML in the file, without ever holding all of it.
    pub fn scan(&self, visit: &mut Visitor<'_>) -> Result<(), Cause> {
        let (CompressionMethod::DEFLATE, Some(packed)) = (self.method, self.packed) else {
            return scan_xml(&mut &*self.bytes()?, visit);
        };
        let state = InflateState::new_boxed(DataFormat::Raw);
        let mut inflating = Inflating { packed, state, crc: CRC.digest() };
        scan_xml(
            &mut BufReader::with_capacity(CHUNK_BYTES, inflating.by_ref().take(self.size)),
            visit,
        )?;
        if inflating.crc.finalize() == self.checksum { Ok(()) } else { Err(Cause::DamagedDocument) }
    }
}

struct Inflating<'a> {
    packed: &'a [u8],
    state: Box<InflateState>,
    crc: Digest<'static, u32>,
}

impl Read for Inflating<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let step = inflate(&mut self.state, self.packed, buffer, MZFlush::None);
        step.status.map_err(|_| io::ErrorKind::InvalidData)?;
        self.packed = &self.packed[step.bytes_consumed..];
        self.crc.update(&buffer[..step.bytes_written]);
        Ok(step.bytes_written)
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
