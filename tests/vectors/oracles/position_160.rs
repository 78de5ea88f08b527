//! A position on Riak's ring: a 160-bit integer of up to 49 decimal digits (riak_core `chash.erl`). The
//! engine's ring keeps the upper 128 bits.

use std::fmt;
use std::str::FromStr;

/// An unsigned 160-bit integer. The most significant limb comes first, so the derived order is numeric.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Position160 {
    limbs: [u32; 5],
}

/// The input isn't a decimal integer below 2^160.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotAPosition;

impl Position160 {
    /// Reads a big-endian number.
    pub fn from_bytes(bytes: [u8; 20]) -> Self {
        let mut limbs = [0; 5];
        for (limb, four) in limbs.iter_mut().zip(bytes.chunks_exact(4)) {
            *limb = u32::from_be_bytes([four[0], four[1], four[2], four[3]]);
        }
        Self { limbs }
    }

    /// Shifts the lowest `bits` bits of `value` to the top. `bits` is at most 32, and 0 gives zero.
    pub const fn from_top_bits(value: u32, bits: u32) -> Self {
        let top = match bits {
            0 => 0,
            1..=32 => value << (32 - bits),
            _ => value,
        };
        Self { limbs: [top, 0, 0, 0, 0] }
    }

    /// Returns the highest `bits` bits. `bits` is at most 32.
    pub const fn top_bits(self, bits: u32) -> u32 {
        match bits {
            0 => 0,
            1..=32 => self.limbs[0] >> (32 - bits),
            _ => self.limbs[0],
        }
    }

    /// Returns the position on the engine's 128-bit ring.
    pub fn top_128(self) -> u128 {
        let [high @ .., _] = self.limbs;
        high.iter().fold(0, |number, limb| (number << 32) | u128::from(*limb))
    }
}

/// Divides `limbs` by `divisor`, and returns the quotient and remainder.
fn long_division(limbs: [u32; 5], divisor: u32) -> ([u32; 5], u32) {
    let mut quotient = [0; 5];
    let mut remainder = 0;
    for (digit, limb) in quotient.iter_mut().zip(limbs) {
        let dividend = (remainder << 32) | u64::from(limb);
        // Below 2^32, because the remainder so far is below the divisor.
        *digit = (dividend / u64::from(divisor)) as u32;
        remainder = dividend % u64::from(divisor);
    }
    (quotient, remainder as u32)
}

impl fmt::Display for Position160 {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut digits = Vec::new();
        let mut rest = self.limbs;
        while rest != [0; 5] {
            let (quotient, digit) = long_division(rest, 10);
            digits.push(char::from(b'0' + digit as u8));
            rest = quotient;
        }
        let text: String = digits.iter().rev().collect();
        formatter.pad_integral(true, "", if text.is_empty() { "0" } else { &text })
    }
}

impl FromStr for Position160 {
    type Err = NotAPosition;

    fn from_str(text: &str) -> Result<Self, NotAPosition> {
        if text.is_empty() {
            return Err(NotAPosition);
        }
        let mut limbs = [0u32; 5];
        for character in text.chars() {
            let mut carry = u64::from(character.to_digit(10).ok_or(NotAPosition)?);
            for limb in limbs.iter_mut().rev() {
                let product = u64::from(*limb) * 10 + carry;
                *limb = (product & u64::from(u32::MAX)) as u32;
                carry = product >> 32;
            }
            if carry != 0 {
                return Err(NotAPosition);
            }
        }
        Ok(Self { limbs })
    }
}
