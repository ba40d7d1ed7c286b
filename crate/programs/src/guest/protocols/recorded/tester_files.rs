//! Which files come with the course's tests, and so which data races are the student's. This goes by paths alone.

use serde::Deserialize;

/// In 2025, the tester has packages of its own.
const TESTER_PACKAGES: [&str; 6] =
    ["tester1", "kvtest1", "models", "models1", "porcupine", "linearizability"];

const TESTER_FILES: [&str; 4] = ["config.go", "test.go", "kvtest.go", "persister.go"];

/// In these packages, the tester also brings the server that uses the student's code.
const PACKAGES_WITH_TESTERS_SERVER: [&str; 2] = ["raft1", "rsm"];

/// These packages read and write what their caller has passed in.
const LIBRARIES: [&str; 2] = ["labrpc", "labgob"];

fn package_and_name(path: &str) -> (&str, &str) {
    let mut parts = path.rsplit(['/', '\\']);
    let name = parts.next().unwrap_or_default();
    (parts.next().unwrap_or_default(), name)
}

pub fn is_tester_file(path: &str) -> bool {
    let (package, name) = package_and_name(path);
    if TESTER_PACKAGES.contains(&package) || TESTER_FILES.contains(&name) || name.ends_with("_test.go") {
        return true;
    }

    PACKAGES_WITH_TESTERS_SERVER.contains(&package) && matches!(name, "server.go" | "proxy.go")
}

/// A report of Go's race detector.
#[derive(Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct DataRace {
    /// For each access, the files of its stack that belong to the lab, innermost first.
    accesses: Vec<Vec<String>>,
}

impl DataRace {
    /// A race within the tester's files is not the student's bug.
    pub fn is_in_students_code(&self) -> bool {
        self.accesses.iter().any(|stack| {
            let caller = stack.iter().find(|path| !LIBRARIES.contains(&package_and_name(path).0));
            caller.is_some_and(|path| !is_tester_file(path))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::DataRace;

    #[test]
    fn a_race_counts_if_the_students_code_makes_one_of_its_accesses() {
        let cases: [(&[&str], bool); 7] = [
            (&["/src/raft/raft.go"], true),
            (&["/src/kvraft1/server.go"], true),
            (&["/src/labgob/labgob.go", "/src/raft/raft.go"], true),
            (&["/src/labgob/labgob.go", "/src/raft/config.go"], false),
            (&["/src/raft1/server.go", "/src/raft1/raft.go"], false),
            (&["C:\\src\\tester1\\group.go"], false),
            (&[], false),
        ];

        for (stack, counts) in cases {
            let other = vec!["/src/raft/test_test.go".to_owned()];
            let race = DataRace { accesses: vec![other, stack.iter().map(ToString::to_string).collect()] };
            assert_eq!(race.is_in_students_code(), counts, "{stack:?}");
        }
    }
}
