//! Opens a bundled scenario as the page does for a visitor.

use raft_playground::scenario::{Revision, Scenario};

/// The scenario in this file of `scenarios`. It has the newest revision, unless the index says that its story needs another.
pub fn open(file: &str) -> Scenario {
    let read = |name: &str| std::fs::read_to_string(format!("scenarios/{name}")).expect("the file is there");
    let scenario = Scenario::read(&read(file)).unwrap_or_else(|bad| panic!("{file}: {bad}"));

    let index: Vec<serde_json::Value> =
        serde_json::from_str(&read("index.json")).expect("the index is a list");
    let needed =
        index.iter().find(|entry| entry["file"] == file).and_then(|entry| entry["revision"].as_u64());
    let revision = needed.map_or(Revision::NEWEST, |number| Revision::numbered(number as u8));
    Scenario { revision, ..scenario }
}
