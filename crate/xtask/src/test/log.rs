//! The slowest test files, and the tests that needed their retry. `web/build/config/test-log.ts` writes the rows.

use std::cmp::Reverse;
use std::path::PathBuf;

use crate::project;

const SLOWEST_SHOWN: usize = 10;

/// Each row has a time in ms or the word "retry", a tab, and a name.
pub fn file() -> PathBuf {
    project::target().join("test-log.tsv")
}

/// Whether a test in this file passed only on its retry.
pub fn has_retry(log: &str, file: &str) -> bool {
    log.lines().any(|line| line.starts_with(&format!("retry\t{file} > ")))
}

pub fn summary(log: &str) -> String {
    let rows: Vec<(&str, &str)> = log.lines().filter_map(|line| line.split_once('\t')).collect();
    let mut times: Vec<(u64, &str)> =
        rows.iter().filter_map(|&(ms, name)| Some((ms.parse().ok()?, name))).collect();
    times.sort_by_key(|&(ms, _)| Reverse(ms));

    let mut text = String::new();
    if !times.is_empty() {
        text += "── slowest files\n";
    }
    for (ms, name) in times.iter().take(SLOWEST_SHOWN) {
        text += &format!("{:>4} s  {name}\n", ms / 1000);
    }

    for (_, name) in rows.iter().filter(|(word, _)| *word == "retry") {
        text += &format!("── passed only on its retry: {name}\n");
    }
    text
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_summary_sorts_the_files_and_names_each_retry() {
        assert_eq!(
            super::summary("9000\ta.test.ts\nretry\ta.test.ts > drags\n12000\tb.test.ts\n"),
            "── slowest files\n  12 s  b.test.ts\n   9 s  a.test.ts\n── passed only on its retry: a.test.ts > drags\n"
        );
    }
}
