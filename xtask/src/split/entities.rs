//! Moves the Markdown library's table of HTML entities into the page's last part.
//!
//! wasm-split moves only functions, so these 16 KB would load first, although only course notes need them.

use anyhow::{Context, Result};
use std::collections::BTreeSet;
use std::ops::Range;

/// The table's first strings, which the compiler stores side by side.
const FIRST_STRINGS: &str = "AEligÆAMP";
const LAST_NAME: &[u8] = b"zwnj";
/// The size of a slice in memory: its address and its length. An entry of the table has two.
const SLICE_BYTES: usize = 8;
const I32_CONST: u8 = 0x41;
const END: u8 = 0x0b;
const DATA_SECTION: u8 = 11;
/// The opcodes from `i32.load` to `i64.load32_u`.
const LOADS: Range<u8> = 0x28..0x36;

/// The table and its strings, as they lie in memory.
pub(super) struct Entities {
    address: usize,
    bytes: Vec<u8>,
}

fn word(bytes: &[u8], at: usize) -> Option<usize> {
    Some(u32::from_le_bytes(*bytes.get(at..)?.first_chunk()?) as usize)
}

/// Reads an LEB128 number from the start of `bytes`.
fn leb(bytes: &[u8]) -> usize {
    let length = bytes.iter().take(4).take_while(|it| **it >= 0x80).count() + 1;
    bytes.iter().take(length).rev().fold(0, |number, byte| number << 7 | usize::from(byte & 0x7f))
}

/// Writes a number below 2^27 as four bytes of LEB128, which are the same signed and unsigned.
fn padded_leb(number: usize) -> [u8; 4] {
    let digit = |at: usize| (number >> (7 * at)).to_le_bytes()[0] & 0x7f;
    [digit(0) | 0x80, digit(1) | 0x80, digit(2) | 0x80, digit(3)]
}

/// Lists every number in `bytes` that could be an address: as a pointer in data, as a constant, or as a load's offset.
fn possible_addresses(bytes: &[u8]) -> impl Iterator<Item = usize> {
    (0..bytes.len()).flat_map(|at| {
        let operand = match bytes[at..] {
            [I32_CONST, ..] => Some(leb(&bytes[at + 1..])),
            [opcode, 0..=3, ..] if LOADS.contains(&opcode) => Some(leb(&bytes[at + 2..])),
            _ => None,
        };
        word(bytes, at).into_iter().chain(operand)
    })
}

impl Entities {
    /// Zeroes the table and its strings in `wasm`, and returns them. The compiler shares equal constants, so a string stays
    /// if anything else might point to it.
    pub(super) fn take(wasm: &mut [u8]) -> Result<Self> {
        Self::find_and_zero(wasm)
            .context("the Markdown library's entities aren't laid out as expected")
    }

    fn find_and_zero(wasm: &mut [u8]) -> Option<Self> {
        let start =
            wasm.windows(FIRST_STRINGS.len()).position(|it| it == FIRST_STRINGS.as_bytes())?;
        let slice = |at: usize| Some(word(wasm, at)?..word(wasm, at)? + word(wasm, at + 4)?);
        let begins_table = |at: &usize| {
            let [name, value] = [*at, at + SLICE_BYTES].map(|it| slice(it).unwrap_or_default());
            name.len() == "AElig".len() && value == (name.end..name.end + "Æ".len())
        };
        let table = (start..wasm.len()).find(begins_table)?;
        let address = word(wasm, table)?;
        let in_file = |string: &Range<usize>| {
            Some(start + string.start.checked_sub(address)?..start + string.end - address)
        };
        let is_last =
            |at: &usize| slice(*at).and_then(|it| wasm.get(in_file(&it)?)) == Some(LAST_NAME);
        let end = (table..wasm.len()).step_by(2 * SLICE_BYTES).find(is_last)? + 2 * SLICE_BYTES;
        let own = address..address + table - start;
        let outside = possible_addresses(&wasm[..table]).chain(possible_addresses(&wasm[end..]));
        let shared = BTreeSet::from_iter(outside.filter(|it| own.contains(it)));
        let strings = (table..end).step_by(SLICE_BYTES).filter_map(slice);
        let private = strings
            .filter(|it| own.contains(&it.start) && shared.range(it.clone()).next().is_none());
        let private = Vec::from_iter(private.filter_map(|it| in_file(&it)));
        let bytes = wasm[start..end].to_vec();
        private.into_iter().chain(std::iter::once(table..end)).for_each(|it| wasm[it].fill(0));
        Some(Self { address, bytes })
    }

    /// Returns `part` with a data section that puts the entities back into memory. It must have none of its own.
    pub(super) fn added_to(&self, part: &[u8]) -> Vec<u8> {
        // One active segment for memory 0.
        let head = [
            &[1, 0, I32_CONST][..],
            &padded_leb(self.address),
            &[END],
            &padded_leb(self.bytes.len()),
        ]
        .concat();
        [part, &[DATA_SECTION], &padded_leb(head.len() + self.bytes.len()), &head, &self.bytes]
            .concat()
    }
}

#[cfg(test)]
mod tests {
    use super::{Entities, I32_CONST, padded_leb};

    #[test]
    fn a_string_that_other_code_shares_stays() {
        const ADDRESS: u32 = 0x12_3400;
        let (mut strings, mut table) = (Vec::new(), Vec::new());
        for string in ["AElig", "Æ", "AMP", "&", "zwnj", "\u{200c}"] {
            let [at, length] = [strings.len(), string.len()].map(|it| u32::try_from(it).unwrap());
            table.extend([ADDRESS + at, length].into_iter().flat_map(u32::to_le_bytes));
            strings.extend(string.bytes());
        }
        let code = [&[I32_CONST][..], &padded_leb(ADDRESS as usize + 7)].concat();
        let mut wasm = [&code[..], &strings, &table, b"rest"].concat();
        let entities = Entities::take(&mut wasm).unwrap();
        wasm.retain(|it| *it != 0);
        assert!(wasm.ends_with(b"AMPrest") && wasm.len() <= code.len() + 7, "{wasm:?}");
        assert_eq!(
            (entities.address, entities.bytes),
            (ADDRESS as usize, [strings, table].concat())
        );
    }
}
