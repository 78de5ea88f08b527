//! Writes a zip in memory.

use super::Encoded;
use crc::{CRC_32_ISO_HDLC, Crc};
use miniz_oxide::deflate::compress_to_vec;
use rawzip::time::UtcDateTime;
use rawzip::{CompressionMethod, DataDescriptorOutput, ZipArchiveWriter};
use std::io::Write;

pub(crate) static CRC: Crc<u32> = Crc::<u32>::new(&CRC_32_ISO_HDLC);
/// The modification time of every file: 1 January 2000. A fixed date keeps exports reproducible, and the default date
/// has the invalid month 0.
const MODIFIED: i64 = 946_684_800;

pub(crate) fn pack(files: &[(String, Vec<u8>)]) -> Encoded {
    let mut zip = ZipArchiveWriter::new(Vec::new());
    for (name, bytes) in files {
        // rawzip writes a file's size after its data, which streaming readers accept only if that is deflated.
        let file = zip.new_file(name.as_str()).compression_method(CompressionMethod::DEFLATE);
        let (mut entry, _) = file.last_modified(UtcDateTime::from_unix(MODIFIED)).start()?;
        entry.write_all(&compress_to_vec(bytes, 1))?;
        entry.finish(DataDescriptorOutput::new(CRC.checksum(bytes), bytes.len() as u64))?;
    }
    Ok(zip.finish()?)
}
