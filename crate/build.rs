//! Lists the scenarios that an exercise can name, for `src/exercise/named.rs` to include.

use std::path::Path;
use std::{env, fs, io};

/// If two folders have the same name, the earlier one counts.
const FOLDERS: [&str; 4] = ["scenarios", "scenarios/experiments", "scenarios/real", "scenarios/rules"];

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=scenarios");

    let mut rows = String::new();
    for folder in FOLDERS {
        for name in scenarios_in(folder)? {
            // No absolute path is stored, because Cargo does not run this again after the checkout has moved.
            let path = format!(r#"concat!(env!("CARGO_MANIFEST_DIR"), "/{folder}/{name}.json")"#);
            rows += &format!("({name:?}, include_str!({path})),\n");
        }
    }

    let out = env::var_os("OUT_DIR").expect("Cargo gives a folder");
    fs::write(Path::new(&out).join("scenarios.rs"), format!("&[\n{rows}]"))
}

/// Hidden files, such as the one that Finder leaves, must not get into the page.
fn scenarios_in(folder: &str) -> io::Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(folder)? {
        let file = entry?.file_name();
        names.extend(file.to_string_lossy().strip_suffix(".json").map(str::to_owned));
    }

    names.retain(|name| !name.starts_with('.') && name != "index");
    names.sort();
    Ok(names)
}
