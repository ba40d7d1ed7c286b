//! Addresses in the CS 3700 protocol.

use std::fmt;

use crate::json::{BadInput, JsonCursor};
use crate::raft::NodeId;
use crate::scenario::{Address, ClientId};

/// An address on the wire: four upper-case hex digits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct WireAddress(pub u16);

impl WireAddress {
    /// `FFFF`: as a leader it means nobody, as a receiver all other replicas.
    pub const NOBODY: Self = Self(0xFFFF);

    /// Reads an address other than `FFFF`.
    ///
    /// # Errors
    /// If it is not one.
    pub fn read(cursor: JsonCursor<'_>) -> Result<Self, BadInput> {
        let address = cursor.word().and_then(Self::parse).filter(|&address| address != Self::NOBODY);
        address.ok_or_else(|| cursor.refused("four uppercase hex digits, but not FFFF"))
    }

    /// Parses an address.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let plain = text.len() == 4 && text.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'A'..=b'F'));
        if plain { u16::from_str_radix(text, 16).ok().map(Self) } else { None }
    }
}

impl fmt::Display for WireAddress {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{:04X}", self.0)
    }
}

/// The addresses in a test: replicas count from `0000`, and clients follow after a gap of 16 addresses.
#[derive(Clone, Copy, Debug)]
pub struct Participants {
    /// The number of replicas.
    pub replicas: u8,
    /// The number of clients.
    pub clients: u8,
}

impl Participants {
    /// The address of a replica or a client.
    #[must_use]
    pub fn address(self, of: Address) -> WireAddress {
        match of {
            Address::Replica(NodeId(number)) => WireAddress(number.into()),
            Address::Client(ClientId(number)) => WireAddress(self.first_client() + u16::from(number)),
        }
    }

    /// The replica or client with this address, if there is one.
    #[must_use]
    pub fn whose(self, WireAddress(address): WireAddress) -> Option<Address> {
        let client = address.checked_sub(self.first_client()).filter(|&nth| nth < self.clients.into());
        match client {
            Some(nth) => Some(Address::Client(ClientId(nth as u8))),
            None if address < self.replicas.into() => Some(Address::Replica(NodeId(address as u8))),
            None => None,
        }
    }

    fn first_client(self) -> u16 {
        u16::from(self.replicas) + 16
    }

    /// Describes the addresses of the replicas.
    #[must_use]
    pub fn replicas_in_words(self) -> String {
        format!("a replica (0000 to {})", WireAddress(u16::from(self.replicas) - 1))
    }

    /// Describes the addresses of the clients.
    #[must_use]
    pub fn clients_in_words(self) -> String {
        let first = self.first_client();
        format!("a client ({} to {})", WireAddress(first), WireAddress(first + u16::from(self.clients) - 1))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clients_follow_the_replicas_after_a_gap_of_16_addresses() {
        let five = Participants { replicas: 5, clients: 8 };
        let ends = [
            ("0000", Some(Address::Replica(NodeId(0)))),
            ("0004", Some(Address::Replica(NodeId(4)))),
            ("0005", None),
            ("0014", None),
            ("0015", Some(Address::Client(ClientId(0)))),
            ("001C", Some(Address::Client(ClientId(7)))),
            ("001D", None),
            ("FFFF", None),
        ];
        for (text, whose) in ends {
            let address = WireAddress::parse(text).expect("it is an address");
            assert_eq!(five.whose(address), whose, "{text}");
            assert_eq!(whose.map_or(text.into(), |end| five.address(end).to_string()), text);
        }
    }

    #[test]
    fn an_address_is_four_upper_case_hex_digits() {
        for text in ["", "1", "00001", "001c", "000G", "+001", " 001"] {
            assert_eq!(WireAddress::parse(text), None, "{text:?}");
        }
    }
}
