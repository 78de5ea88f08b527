//! Computes a key's 160-bit SHA-1 position on Riak's ring (riak_core `chash.erl`).
//!
//! The Dynamo paper hashes the bare key with MD5 (section 4.2). Riak hashes `{Bucket, Key}` in Erlang's
//! external term format, so equal keys in different buckets are placed independently. It prints positions as
//! integers of up to 49 digits. Hashing any other bytes would select the wrong vnodes.

use crate::dynamo::hash::sha1;

/// Computes `SHA1(term_to_binary({Bucket, Key}))`, the position of a key in an untyped bucket.
///
/// Returns `None` if the bucket or key is longer than the format's limit of 2^32 - 1 bytes.
pub fn position(bucket: &[u8], key: &[u8]) -> Option<[u8; 20]> {
    let mut term = vec![VERSION];
    push_pair(&mut term);
    push_binary(&mut term, bucket)?;
    push_binary(&mut term, key)?;
    Some(sha1(&term))
}

/// Returns the first 128 bits of a position.
///
/// With Q = 2^k partitions, each starts at a multiple of 2^(160 - k), so this preserves the partition for k
/// up to 128.
pub fn top_128(position: [u8; 20]) -> u128 {
    position.iter().take(16).fold(0, |number, byte| (number << 8) | u128::from(*byte))
}

/// The first byte of every Erlang external term.
const VERSION: u8 = 131;
const SMALL_TUPLE: u8 = 104;
const BINARY: u8 = 109;

fn push_pair(term: &mut Vec<u8>) {
    term.extend_from_slice(&[SMALL_TUPLE, 2]);
}

fn push_binary(term: &mut Vec<u8>, bytes: &[u8]) -> Option<()> {
    let length = u32::try_from(bytes.len()).ok()?;
    term.push(BINARY);
    term.extend_from_slice(&length.to_be_bytes());
    term.extend_from_slice(bytes);
    Some(())
}
