//! Writes a link's key `machine`, which `web/src/share/machine.ts` reads.

use playground_raft::raft::LogIndex;
use playground_sim::json::Json;

use crate::driver::Driver;
use crate::machine::{Finding, Record, Row, Table};

use super::json::{number, object, text};

pub(super) fn json(driver: &Driver, record: &Record, max_rows: usize) -> Json {
    let indexes: Vec<LogIndex> =
        driver.faults.hits.borrow().iter().map(|hit| record.index_near(hit.request)).collect();
    let Table { rows, before, after } = record.table(max_rows, indexes.first().copied());

    let mut keys = vec![
        ("hash", text(driver.moment().hash)),
        ("entries", Json::List(rows.into_iter().map(row_json).collect())),
        ("before", number(before as u64)),
        ("after", number(after as u64)),
    ];
    if !indexes.is_empty() {
        let fault_json =
            |(index, words): (LogIndex, String)| object([("index", number(index.0)), ("text", text(words))]);
        keys.push((
            "faults",
            Json::List(indexes.into_iter().zip(driver.fault_texts()).map(fault_json).collect()),
        ));
    }
    keys.extend(record.finding().map(|finding| ("finding", finding_json(finding))));
    object(keys)
}

fn row_json(Row { index, request, command, answer, state }: Row) -> Json {
    let mut keys =
        vec![("index", number(index.0)), ("request", number(request as u64)), ("command", text(command))];
    keys.extend(answer.map(|answer| ("answer", text(answer))));
    keys.extend(state.map(|state| ("state", text(state))));
    object(keys)
}

fn finding_json(Finding { title, detail, index, label, replica, answer, state, .. }: Finding) -> Json {
    let mut keys = vec![("title", text(title)), ("detail", text(detail)), ("label", text(label))];
    keys.extend(index.map(|index| ("index", number(index.0))));
    keys.extend(replica.map(|replica| ("replica", text(replica))));
    keys.extend(answer.map(|answer| ("answer", text(answer))));
    keys.extend(state.map(|state| ("state", text(state))));
    object(keys)
}
