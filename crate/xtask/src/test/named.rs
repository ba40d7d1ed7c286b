//! Finds the paths that a source file names: its imports, and the files that it may read.
//!
//! Any quoted text that is a path of the project counts. A path that is only partly written out, such as
//! `docs/${name}.md`, stands for its whole folder. So this finds too much rather than too little.

use std::collections::BTreeSet;

const QUOTES: [char; 3] = ['\'', '"', '`'];

const SCRIPT_ENDINGS: [&str; 5] = [".ts", ".tsx", ".mts", ".mjs", ".js"];

/// Tells tests where the built site is.
const BUILT_FILES: &str = "web/tests/built-files.ts";

/// What tests use of the built site, apart from the page and the manual.
const BUILT_PROGRAMS: [&str; 3] = ["web/cli/start.ts", "web/cli/main.ts", "web/src/library/index.ts"];

/// Imports all that writes the site's HTML files.
const SITE_BUILD: &str = "web/vite.config.ts";

pub fn is_script(file: &str) -> bool {
    SCRIPT_ENDINGS.iter().any(|ending| file.ends_with(ending))
}

/// The paths from the project's root that this file may mean. Not all of them exist.
pub fn paths_in(file: &str, text: &str) -> BTreeSet<String> {
    if file == BUILT_FILES {
        return BUILT_PROGRAMS.map(str::to_owned).into();
    }

    let folder = file.rsplit_once('/').map_or("", |(folder, _)| folder);
    let is_test = file.contains("/tests/");
    let mut paths = BTreeSet::new();

    // The suites that run the page have all of its code as inputs anyway.
    let is_of_modules = file.contains("/tests/unit/") || file.contains("/tests/cli/");
    let reads_built_files = is_of_modules && text.contains("/built-files");

    for name in quoted_names(text) {
        if file.ends_with(".rs") {
            // Everything outside `web` is an input of Rust anyway.
            let from_root = resolve("", name.trim_start_matches(['.', '/']));
            paths.extend(from_root.filter(|path| path.starts_with("web")));
            continue;
        }

        if let Some(path) = resolve(folder, &name).filter(|_| name.starts_with('.') || is_test) {
            paths.extend([format!("{path}.ts"), format!("{path}.tsx"), format!("{path}/index.ts"), path]);
        }

        // A test may start from another folder than its own. `src` alone is a field of every message.
        let rest = name.trim_start_matches("../");
        if is_test && !["", "./", "./*", "src"].contains(&rest) {
            paths.extend(resolve("web", rest).into_iter().chain(resolve("", rest)));
        }
        if is_test && name.contains("manual/") {
            paths.insert("web/docs".to_owned());
        }
        if reads_built_files && name.ends_with(".html") {
            paths.insert(SITE_BUILD.to_owned());
        }
    }

    if !is_test && is_script(file) {
        // The build starts from these folders to read the texts in `web/src`, which are inputs anyway.
        paths.retain(|path| path != "web" && path != "web/src");
    }
    paths
}

/// The quoted texts that look like paths, outside comments.
fn quoted_names(text: &str) -> impl Iterator<Item = String> {
    let is_comment = |line: &str| ["//", "/*", "* "].iter().any(|start| line.trim_start().starts_with(start));
    let lines = text.lines().filter(move |line| !is_comment(line));
    lines.flat_map(|line| line.split(QUOTES).skip(1)).filter_map(path_at_start)
}

/// A path that goes on as a pattern or a template becomes `folder/*`.
fn path_at_start(quoted: &str) -> Option<String> {
    let is_of_path = |letter: char| letter.is_ascii_alphanumeric() || matches!(letter, '.' | '/' | '-' | '_');
    let end = quoted.find(|letter| !is_of_path(letter)).unwrap_or(quoted.len());
    let (name, rest) = quoted.split_at(end);

    // These are far more often text or an address than a path.
    if ["", ".", "..", "/", "//"].contains(&name) {
        return None;
    }
    match rest.chars().next() {
        None | Some('?' | '#') => Some(name.to_owned()),
        Some('*' | '$' | '{') => {
            Some(format!("{}/*", name.rsplit_once('/').filter(|(folder, _)| !folder.is_empty())?.0))
        }
        Some(_) => None,
    }
}

/// None if the path leaves the project.
fn resolve(folder: &str, name: &str) -> Option<String> {
    let mut parts = Vec::new();
    for part in folder.split('/').chain(name.split('/')) {
        match part {
            "" | "." | "*" => {}
            ".." => drop(parts.pop()?),
            _ => parts.push(part),
        }
    }
    Some(parts.join("/"))
}

/// The environment variables that a test reads.
pub fn variables_in(text: &str) -> impl Iterator<Item = &str> {
    let starts = ["process.env['", "process.env.", "var(\"", "var_os(\""];
    let rests = starts.into_iter().flat_map(|start| text.split(start).skip(1));
    rests.filter_map(|rest| rest.split(|letter: char| !letter.is_ascii_uppercase() && letter != '_').next())
}
