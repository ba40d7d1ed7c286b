//! Writes and checks the generated tables of the manual. The tests of `playground-programs` include this file too.

use std::fs;
use std::path::Path;

/// Compares a file with its expected content, or records it. With its whole path from the project's root,
/// `cargo xtask test --changed` sees which page is read.
pub fn hold(file: &str, expected: &str) {
    let path = Path::new("../..").join(file);
    if std::env::var_os("RECORD").is_some() {
        fs::write(&path, expected).expect("the file can be written");
    }
    let found = fs::read_to_string(&path).unwrap_or_default();
    let differs = found.lines().zip(expected.lines()).find(|(found, expected)| found != expected);
    assert!(
        found == expected,
        "{file} is not as it is declared: run `RECORD=1 cargo test --lib reference` and review what it writes. \
         The first difference: {differs:#?}"
    );
}

/// A table as oxfmt lays it out.
pub fn table<const COLUMNS: usize>(rows: &[[String; COLUMNS]]) -> String {
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or_default();
    let widths: [usize; COLUMNS] = std::array::from_fn(width);
    let line = |cells: Vec<String>| format!("| {} |\n", cells.join(" | "));
    let mut lines: Vec<_> = rows
        .iter()
        .map(|row| line(row.iter().zip(widths).map(|(cell, width)| format!("{cell:width$}")).collect()))
        .collect();
    lines.insert(1, line(widths.map(|width| "-".repeat(width)).into()));
    lines.concat()
}

/// Replaces the table that begins with this column.
pub fn with_table(text: &str, column: &str, table: &str) -> String {
    let begins = text.find(&format!("\n| {column} ")).expect("the table is there") + 1;
    let ends = text[begins..].find("\n\n").map_or(text.len(), |length| begins + length + 1);
    format!("{}{table}{}", &text[..begins], &text[ends..])
}
