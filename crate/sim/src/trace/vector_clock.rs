//! Vector clocks: for each host, how many of its events another one knows of.

use std::collections::BTreeMap;
use std::fmt;

use crate::scenario::Address;

/// The clock of one host. An event happened before another exactly if no count in its clock is greater, and the clocks
/// differ.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VectorClock(BTreeMap<Address, u64>);

impl VectorClock {
    /// Counts an event of its own host.
    pub fn tick(&mut self, host: Address) {
        *self.0.entry(host).or_default() += 1;
    }

    /// Learns everything that another clock knows.
    pub fn learn(&mut self, other: &Self) {
        for (&host, &count) in &other.0 {
            let known = self.0.entry(host).or_default();
            *known = count.max(*known);
        }
    }
}

/// As JSON: `{"S1":3,"C1":1}`.
impl fmt::Display for VectorClock {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("{")?;
        for (index, (host, count)) in self.0.iter().enumerate() {
            let comma = if index == 0 { "" } else { "," };
            write!(out, "{comma}\"{host}\":{count}")?;
        }
        out.write_str("}")
    }
}
