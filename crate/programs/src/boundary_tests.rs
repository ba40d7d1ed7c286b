//! Checks the import rules inside this crate, by reading the sources.

#[path = "../../tests/sources/mod.rs"]
mod sources;

use std::collections::BTreeMap;

use sources::{Source, assert_no_javascript, expand, sources};

/// The folders of `programs`. Each may import those before it.
const LAYERS_OF_PROGRAMS: [&str; 10] =
    ["engine", "observe", "rules", "report", "show", "service", "run", "schedules", "protocols", "search"];

#[test]
fn only_the_facade_knows_of_javascript() {
    assert_no_javascript("src");
}

#[test]
fn the_folders_of_programs_import_only_earlier_ones() {
    let layer = |module: &[String]| {
        LAYERS_OF_PROGRAMS.iter().position(|layer| module.first().is_some_and(|name| name == layer))
    };
    for (module, imports) in &imports_within_programs() {
        assert!(layer(module).is_some(), "{module:?}: give its folder a place in LAYERS_OF_PROGRAMS");
        for imported in imports {
            assert!(layer(imported) <= layer(module), "{module:?} must not use {imported:?}");
            let both_are_protocols =
                [module, imported].iter().all(|path| path.len() > 2 && path[0] == "protocols");
            assert!(
                !both_are_protocols || module[1] == imported[1],
                "{module:?} must not use another protocol"
            );
        }
    }
}

#[test]
fn the_files_of_programs_have_no_import_cycle() {
    let mut left = imports_within_programs();
    // A file may add methods to a type of its folder's `mod.rs`.
    left.iter_mut().for_each(|(module, imports)| imports.retain(|imported| !module.starts_with(imported)));
    while let Some(leaf) = left.iter().find(|(_, imports)| !imports.iter().any(|one| left.contains_key(one)))
    {
        left.remove(&leaf.0.clone());
    }
    assert!(left.is_empty(), "these are in a cycle, or import one: {:?}", left.keys());
}

#[test]
fn the_search_imports_no_single_protocol() {
    for source in sources("src").iter().filter(|source| source.module == "search") {
        for protocol in ["cs3700", "mit", "kv", "rawnode"] {
            let module = format!("protocols::{protocol}");
            let is_imported = source.paths().any(|path| path.starts_with(&module));
            assert!(!is_imported, "{} must not use crate::{module}", source.name());
        }
    }
}

/// For each file of `programs` that is no test, the files of `programs` that it imports. A file goes by its module's path.
fn imports_within_programs() -> BTreeMap<Vec<String>, Vec<Vec<String>>> {
    let sources: Vec<Source> =
        sources("src").into_iter().filter(|source| source.module != "lib" && !source.is_test()).collect();
    let file_of = |path: Vec<String>| {
        let files = sources.iter().map(|source| &source.path).filter(|file| path.starts_with(file));
        files.max_by_key(|file| file.len()).cloned()
    };
    let imports = |source: &Source| {
        let code = source.code.split("mod tests {").next().unwrap_or_default();
        let starts = [
            ("crate::", &[][..]),
            ("super::", &source.path[..source.path.len() - 1]),
            ("\nuse ", &source.path[..]),
        ];
        let paths = starts.into_iter().flat_map(|(start, base)| {
            let tails = code.match_indices(start).flat_map(move |(at, _)| expand(&code[at + start.len()..]));
            tails.map(move |tail| base.iter().cloned().chain(tail.split("::").map(String::from)).collect())
        });
        paths.filter_map(file_of).filter(|file| *file != source.path).collect()
    };
    sources.iter().map(|source| (source.path.clone(), imports(source))).collect()
}
