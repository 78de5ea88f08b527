//! Writes compressed zips, as office programs do.

use rawzip::{CompressionMethod, ZipArchiveWriter};
use std::io::{Write, sink};

pub fn deflated(files: &[(&str, Vec<u8>)]) -> Vec<u8> {
    let mut bytes = Vec::new();
    let mut archive = ZipArchiveWriter::new(&mut bytes);
    for (name, content) in files {
        let file = archive.new_file(*name).compression_method(CompressionMethod::DEFLATE);
        let (mut entry, config) = file.start().expect("an entry");
        entry.write_all(&miniz_oxide::deflate::compress_to_vec(content, 1)).expect("memory");
        // This only takes the checksum and the size.
        let mut counter = config.wrap(sink());
        counter.write_all(content).expect("memory");
        let (_, descriptor) = counter.finish().expect("memory");
        entry.finish(descriptor).expect("memory");
    }
    archive.finish().expect("memory");
    bytes
}
