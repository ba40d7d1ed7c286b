//! The hash FNV-1a, with 64 bits. Submissions store one to name their engine, so it must not change.

/// The hash of no bytes.
const OFFSET_BASIS: u64 = 0xcbf2_9ce4_8422_2325;

const PRIME: u64 = 0x0000_0100_0000_01b3;

#[must_use]
pub const fn hash(bytes: &[u8]) -> u64 {
    extend(OFFSET_BASIS, bytes)
}

/// Continues the hash of some bytes with those that follow them.
#[must_use]
pub const fn extend(mut hash: u64, mut bytes: &[u8]) -> u64 {
    while let [byte, rest @ ..] = bytes {
        hash = (hash ^ *byte as u64).wrapping_mul(PRIME);
        bytes = rest;
    }
    hash
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_has_its_standard_hash_whole_or_in_pieces() {
        assert_eq!(hash(b"foobar"), 0x8594_4171_f739_67e8);
        assert_eq!(extend(hash(b"foo"), b"bar"), hash(b"foobar"));
    }
}
