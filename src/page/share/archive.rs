//! Packs files into a ZIP archive without compression.

use bivalent_wire::{ExportedFile, FileContent};

pub const MEDIA: &str = "application/zip";

const VERSION: u16 = 10;
/// 1 January 1980, so that equal files give equal archives.
const DATE: u16 = 0x21;

/// Returns the archive `name` of `files`, whose names are ASCII.
pub fn zip(name: String, files: &[&ExportedFile]) -> ExportedFile {
    let (mut body, mut directory) = (Vec::new(), Vec::new());
    let size = |bytes: &[u8]| (bytes.len() as u32).to_le_bytes();
    for file in files {
        let (name, content) = (file.name.as_bytes(), file.content.bytes());
        let mut header = [VERSION, 0, 0, 0, DATE].map(u16::to_le_bytes).concat();
        let checksum = crc32fast::hash(content).to_le_bytes();
        header.extend([checksum, size(content), size(content), size(name)].concat());
        let version = VERSION.to_le_bytes();
        directory
            .extend([b"PK\x01\x02", &version[..], &header, &[0; 10], &size(&body), name].concat());
        body.extend([b"PK\x03\x04", &header[..], name, content].concat());
    }
    let counts = [0, 0, files.len() as u16, files.len() as u16].map(u16::to_le_bytes).concat();
    let end = [b"PK\x05\x06", &counts[..], &size(&directory), &size(&body), &[0; 2]].concat();
    ExportedFile::new(name, MEDIA, FileContent::Bytes([body, directory, end].concat()))
}
