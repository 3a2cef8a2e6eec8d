//! Records with checksums, in files and between nodes.
//!
//! A record is three little-endian numbers of 32 bits and the content: the length of the content, its CRC-32, and a
//! CRC-32 of these two and the record's position. So a value that looks like a record cannot pass for one.

use serde::Serialize;

/// The three numbers.
pub(crate) const HEADER_BYTES: usize = 12;

fn header(position: u64, length: u32, checksum: u32) -> [u8; HEADER_BYTES] {
    let mut bytes = [0; HEADER_BYTES + 4];
    bytes[..4].copy_from_slice(&length.to_le_bytes());
    bytes[4..8].copy_from_slice(&checksum.to_le_bytes());
    bytes[8..].copy_from_slice(&position.to_le_bytes());
    let own = crc32fast::hash(&bytes);
    bytes[8..HEADER_BYTES].copy_from_slice(&own.to_le_bytes());
    *bytes.first_chunk().expect("it is longer")
}

pub(crate) fn header_of(position: u64, content: &[u8]) -> [u8; HEADER_BYTES] {
    header(position, content.len().try_into().expect("a record is far below 4 GB"), crc32fast::hash(content))
}

/// Adds the record of a value to `bytes`.
pub(crate) fn push(bytes: &mut Vec<u8>, position: u64, value: &impl Serialize) {
    let start = bytes.len();
    bytes.extend_from_slice(&[0; HEADER_BYTES]);
    *bytes = postcard::to_extend(value, std::mem::take(bytes)).expect("all lengths are known");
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
    let content = bytes.get(HEADER_BYTES..)?.get(..length(bytes, position)?)?;
    bytes.starts_with(&header_of(position, content)).then_some(content)
}
