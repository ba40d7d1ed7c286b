//! Our standalone replica, with a host that only passes JSON: the CS 3700 protocol, the wire form of every
//! message, durability, and hostile input.

mod arbitrary_messages;
mod durability;
mod figure_2;
mod host;
mod protocol;
mod refusals;
mod round_trips;
mod words;
