//! Records with checksums, in files and between nodes.
//!
//! A record is three little-endian numbers of 32 bits and the content: the length of the content, its CRC-32, and a
//! CRC-32 of these two and the record's position. So a value that looks like a record cannot pass for one.

use serde::Serialize;

/// The size of the three numbers in front of the content.
pub(crate) const HEADER_BYTES: usize = 12;

fn header(position: u64, length: u32, content_checksum: u32) -> [u8; HEADER_BYTES] {
    // The header's own checksum covers the position, although the position isn't stored.
    let mut covered = [0; 16];
    covered[..4].copy_from_slice(&length.to_le_bytes());
    covered[4..8].copy_from_slice(&content_checksum.to_le_bytes());
    covered[8..].copy_from_slice(&position.to_le_bytes());

    let mut header = [0; HEADER_BYTES];
    header[..8].copy_from_slice(&covered[..8]);
    header[8..].copy_from_slice(&crc32fast::hash(&covered).to_le_bytes());
    header
}

/// The header for a record with this content. `position` is the record's offset in its file, or 0 on the wire.
pub(crate) fn header_of(position: u64, content: &[u8]) -> [u8; HEADER_BYTES] {
    header(position, content.len().try_into().expect("a record is far below 4 GB"), crc32fast::hash(content))
}

/// Adds the record of a value to `bytes`.
pub(crate) fn push(bytes: &mut Vec<u8>, position: u64, value: &impl Serialize) {
    let start = bytes.len();
    // The header depends on the content, so leave room for it and fill it in afterward.
    bytes.extend_from_slice(&[0; HEADER_BYTES]);
    postcard::to_extend(value, bytes).expect("all lengths are known");
    let (header, content) = bytes[start..].split_at_mut(HEADER_BYTES);
    header.copy_from_slice(&header_of(position, content));
}

/// The length of the content, if the bytes begin with an intact header.
pub(crate) fn length(bytes: &[u8], position: u64) -> Option<usize> {
    let found: &[u8; HEADER_BYTES] = bytes.first_chunk()?;
    let length = u32::from_le_bytes(*found.first_chunk()?);
    let checksum = u32::from_le_bytes(*found[4..].first_chunk()?);
    (header(position, length, checksum) == *found).then_some(length as usize)
}

/// The content, if the bytes begin with an intact record.
pub(crate) fn content(bytes: &[u8], position: u64) -> Option<&[u8]> {
    let length = length(bytes, position)?;
    let content = bytes[HEADER_BYTES..].get(..length)?;
    bytes.starts_with(&header_of(position, content)).then_some(content)
}
