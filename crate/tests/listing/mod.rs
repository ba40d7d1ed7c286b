//! Lists a folder of the project.

use std::fs;
use std::path::Path;

/// The sorted names in a folder, without hidden files such as the one that Finder leaves.
pub fn names_in(folder: impl AsRef<Path>) -> Vec<String> {
    let entries = fs::read_dir(folder).expect("the folder is there");
    let mut names: Vec<String> = entries
        .map(|entry| entry.expect("the folder lists").file_name().into_string().expect("the name is UTF-8"))
        .collect();

    names.retain(|name| !name.starts_with('.'));
    names.sort();
    names
}
