//! Reads the imports of a crate. `playground-programs` includes this file for its own rules.

#![allow(dead_code, reason = "each of the two users needs only a part")]

use std::fs;
use std::path::{Path, PathBuf};

/// Crates that only work with JavaScript.
const JAVASCRIPT: [&str; 6] =
    ["wasm_bindgen", "serde_wasm_bindgen", "js_sys", "web_sys", "getrandom", "tsify"];

pub fn assert_no_javascript(folder: &str) {
    for source in sources(folder).iter().filter(|source| source.module != "wasm") {
        for name in JAVASCRIPT {
            let found = words(&source.code).any(|word| word == name);
            assert!(!found, "{} must not use {name}", source.name());
        }
    }
}

pub struct Source {
    file: PathBuf,
    /// Its module's path from the crate's root.
    pub path: Vec<String>,
    /// The top-level module to which the file belongs.
    pub module: String,
    /// The text without comments and without attributes that hold for wasm only.
    pub code: String,
}

impl Source {
    pub fn name(&self) -> String {
        self.file.display().to_string()
    }

    pub fn is_test(&self) -> bool {
        self.path.last().is_some_and(|name| name.ends_with("tests"))
    }

    /// The paths after each `crate::`, one for each name in a group.
    pub fn paths(&self) -> impl Iterator<Item = String> + '_ {
        let starts = self.code.match_indices("crate::");
        starts.flat_map(|(at, prefix)| expand(&self.code[at + prefix.len()..]))
    }

    /// The paths that begin with `super::`, from the crate's root. The sources must be those of the module `top`.
    pub fn relative_paths(&self, top: &str) -> Vec<String> {
        let mut paths = Vec::new();
        for (at, _) in self.code.match_indices("use super::") {
            for path in expand(&self.code[at + "use ".len()..]) {
                let levels = path.matches("super::").count();
                let parent = &self.path[..self.path.len().saturating_sub(levels)];
                let rest = path.trim_start_matches("super::");
                paths.push([&[top.to_owned()], parent, &[rest.to_owned()]].concat().join("::"));
            }
        }
        paths
    }
}

pub fn sources(folder: &str) -> Vec<Source> {
    let top = Path::new(folder);
    let mut files = Vec::new();
    collect(top, &mut files);
    assert!(files.len() > 1, "the sources are found");
    files
        .into_iter()
        .map(|file| {
            let relative = file.strip_prefix(top).expect("it lies below the top");
            let module = relative.iter().next().expect("it has a name").to_string_lossy();
            let names = relative.iter().map(|name| name.to_string_lossy().trim_end_matches(".rs").to_owned());
            Source {
                path: names.filter(|name| name != "mod").collect(),
                module: module.trim_end_matches(".rs").to_owned(),
                code: without_wasm_attributes(&without_comments(&read(&file))),
                file,
            }
        })
        .collect()
}

fn collect(folder: &Path, files: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).expect("the folder can be read") {
        let path = entry.expect("the entry can be read").path();
        if path.file_name().is_some_and(|name| name.as_encoded_bytes().starts_with(b".")) {
            continue;
        }
        if path.is_dir() {
            collect(&path, files);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            files.push(path);
        }
    }
}

fn read(file: &Path) -> String {
    fs::read_to_string(file).expect("the source can be read")
}

/// Documentation may mention any module.
fn without_comments(text: &str) -> String {
    let code = |line: &str| line.split("//").next().unwrap_or_default().to_owned();
    text.lines().map(code).collect::<Vec<_>>().join("\n")
}

/// A type may declare its TypeScript form, as long as native builds leave that out.
fn without_wasm_attributes(code: &str) -> String {
    const STARTS: [&str; 2] = ["#[cfg_attr(target_arch = \"wasm32\"", "#[cfg_attr(feature = \"typescript\""];
    let mut output = String::new();
    let mut rest = code;
    while let Some(at) = STARTS.iter().filter_map(|start| squeezed_find(rest, start)).min() {
        output.push_str(&rest[..at]);
        let end = closing(&rest[at + 1..], '[', ']');
        rest = &rest[at + 1 + end..];
    }
    output + rest
}

/// Where `pattern` starts, with any white space after its first parenthesis: rustfmt breaks a long
/// attribute there.
fn squeezed_find(text: &str, pattern: &str) -> Option<usize> {
    let (head, tail) = pattern.split_once('(')?;
    let starts = text.match_indices(head);
    starts.map(|(at, _)| at).find(|at| text[at + head.len() + 1..].trim_start().starts_with(tail))
}

/// The length from the first bracket to its match, inclusive.
fn closing(text: &str, open: char, close: char) -> usize {
    let mut depth = 0;
    for (at, letter) in text.char_indices() {
        if letter == open {
            depth += 1;
        } else if letter == close {
            depth -= 1;
            if depth == 0 {
                return at + close.len_utf8();
            }
        }
    }
    text.len()
}

/// The paths that a text begins with: `a::{b, c::d}` is `a::b` and `a::c::d`.
pub fn expand(text: &str) -> Vec<String> {
    let stem_end = text.find(|letter: char| !letter.is_alphanumeric() && letter != '_' && letter != ':');
    let (stem, rest) = text.split_at(stem_end.unwrap_or(text.len()));
    if !rest.starts_with('{') {
        return vec![stem.trim_end_matches(':').to_owned()];
    }
    let group = &rest[1..closing(rest, '{', '}') - 1];
    let mut paths = Vec::new();
    let mut depth = 0;
    let mut start = 0;
    for (at, letter) in group.char_indices().chain([(group.len(), ',')]) {
        match letter {
            '{' => depth += 1,
            '}' => depth -= 1,
            ',' if depth == 0 => {
                let one = group[start..at].trim();
                let inner = if one.is_empty() { Vec::new() } else { expand(one) };
                paths.extend(inner.into_iter().map(|path| format!("{stem}{path}")));
                start = at + 1;
            }
            _ => {}
        }
    }
    paths
}

fn words(code: &str) -> impl Iterator<Item = &str> {
    code.split(|letter: char| !letter.is_alphanumeric() && letter != '_')
}

mod the_reader_of_sources {
    use super::{expand, without_comments, without_wasm_attributes};

    #[test]
    fn reads_groups_of_imports() {
        let text = "{raft::{LogIndex, Term}, kv::Op as O}; more";
        assert_eq!(expand(text), ["raft::LogIndex", "raft::Term", "kv::Op"]);
        assert_eq!(expand("sim::Cluster>()"), ["sim::Cluster"]);
    }

    #[test]
    fn leaves_out_comments_and_attributes_for_wasm() {
        assert_eq!(without_comments("a // [`crate::sim`]\nb"), "a \nb");
        let code = "#[cfg_attr(\n    target_arch = \"wasm32\",\n    derive(tsify::Tsify), tsify(x = [1])\n)]\nstruct A;";
        assert_eq!(without_wasm_attributes(code), "\nstruct A;");
    }
}
