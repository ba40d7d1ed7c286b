//! Copies of the starter's files. The starter is a package of its own, so Cargo leaves it out of this crate's package.

pub const MANIFEST: &str = include_str!("manifest.txt");
pub const SOURCE: &str = include_str!("lib.txt");
/// A class that began with six steps may submit that starter untouched.
pub const SOURCE_OF_SIX_STEPS: &str = include_str!("lib-of-six-steps.txt");
pub const TESTS: &str = include_str!("steps.txt");

#[cfg(test)]
mod tests {
    use std::fs;
    use std::path::Path;

    use super::*;

    fn original(file: &str) -> String {
        fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("starter").join(file)).unwrap()
    }

    #[test]
    fn the_copies_equal_the_starters_files() {
        assert_eq!(MANIFEST, original("Cargo.toml"), "copy it to manifest.txt");
        assert_eq!(TESTS, original("tests/steps.rs"), "copy it to steps.txt");

        // Somebody may be writing their own Raft in the starter.
        let source = original("src/lib.rs");
        let has_begun = source.matches("// TODO").count() < SOURCE.matches("// TODO").count();
        assert!(has_begun || SOURCE == source, "copy src/lib.rs to lib.txt");
    }
}
