//! Hash functions for the ring: MD5 in the Dynamo paper (section 4.2) and SHA-1 in Riak. Similar keys must
//! land far apart, or a few nodes would hold most of them. Both hashes are cryptographically broken, which
//! doesn't matter here.

use md5::Md5;
use sha1::{Digest, Sha1};

pub fn md5(message: &[u8]) -> [u8; 16] {
    Md5::digest(message).into()
}

pub fn sha1(message: &[u8]) -> [u8; 20] {
    Sha1::digest(message).into()
}
