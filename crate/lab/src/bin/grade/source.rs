//! Chooses the code to grade among one student's files. Where that is unclear, it refuses, and does not guess.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

use crate::starter;
use crate::table::Problem;
use crate::uploads::{has_extension, is_archive, without_extension};

/// Where a student works who submits a whole clone of the playground.
const STARTER_IN_CLONE: &str = "crate/lab/starter";

/// The folders with a clone's other Rust files, which include our solution.
const OUR_FOLDERS: [&str; 2] = ["crate", "wasm-tests"];

pub struct File {
    pub path: PathBuf,
    /// That path from the class's folder.
    pub shown: String,
    /// The path that the student gave it, without what a platform has added.
    pub own_path: PathBuf,
}

pub struct Source {
    /// The crate's root, as a path from the class's folder.
    pub shown: String,
    /// That root as `lib.rs`, and the Rust files beside and below it. It has nothing else of the student's project.
    pub files: BTreeMap<PathBuf, Vec<u8>>,
}

struct RustFile<'a> {
    file: &'a File,
    code: Vec<u8>,
}

impl Source {
    pub fn among(files: &[File]) -> Result<Self, Problem> {
        let all = own_rust_files(files)?;
        let mut sources =
            Vec::from_iter(roots_among(&all).into_iter().map(|root| Self::with_root(root, &all)));

        // The same project may have been submitted both packed and unpacked.
        sources.dedup_by(|one, other| one.files == other.files);

        if sources.len() > 1 {
            let names = Vec::from_iter(sources.iter().map(|source| &source.shown[..])).join(", ");
            let details = format!("Several files could be the solution, so keep only one: {names}.");
            return Err(Problem::new("No source", details));
        }
        sources.pop().ok_or_else(|| why_none(files, &all))
    }

    fn with_root(root: &RustFile<'_>, all: &[RustFile<'_>]) -> Self {
        let folder = root.file.own_path.parent().expect("a file is in a folder");

        let mut files = BTreeMap::new();
        for RustFile { file, code } in all {
            if let Ok(path) = file.own_path.strip_prefix(folder) {
                files.insert(path.into(), code.clone());
            }
        }
        files.insert("lib.rs".into(), root.code.clone());
        Self { shown: root.file.shown.clone(), files }
    }

    pub fn copy_to(&self, src: &Path) -> io::Result<()> {
        for (path, code) in &self.files {
            let copy = src.join(path);
            fs::create_dir_all(copy.parent().expect("the copy is in a folder"))?;
            fs::write(copy, code)?;
        }
        Ok(())
    }
}

fn own_rust_files(files: &[File]) -> io::Result<Vec<RustFile<'_>>> {
    let starter =
        files.iter().flat_map(|file| file.own_path.ancestors()).find(|path| path.ends_with(STARTER_IN_CLONE));
    let is_ours = |path: &Path| {
        let Some(starter) = starter else { return false };
        let clone = starter.ancestors().nth(Path::new(STARTER_IN_CLONE).iter().count());
        let clone = clone.expect("the path ends with these folders");

        !path.starts_with(starter) && OUR_FOLDERS.iter().any(|folder| path.starts_with(clone.join(folder)))
    };

    let own = files.iter().filter(|file| has_extension(&file.own_path, "rs") && !is_ours(&file.own_path));
    own.map(|file| Ok(RustFile { file, code: fs::read(&file.path)? })).collect()
}

/// Each `lib.rs` that the student has changed, and its other versions. Without one, the files that are neither tests
/// nor modules.
fn roots_among<'a>(all: &'a [RustFile<'a>]) -> Vec<&'a RustFile<'a>> {
    let changed = all.iter().filter(|rust| !rust.is_starter());
    let (mut libs, mut others): (Vec<_>, Vec<_>) =
        changed.partition(|rust| rust.file.own_path.ends_with("lib.rs"));
    if libs.iter().any(|rust| rust.file.own_path.ends_with("src/lib.rs")) {
        return libs;
    }

    others.retain(|rust| !rust.is_test() && !all.iter().any(|other| other.declares(rust)));
    if libs.is_empty() {
        return others;
    }

    // Outside a Cargo project, a second upload such as `lib (1).rs` may be the one that the student means.
    others.retain(|rust| rust.has_replica() && libs.iter().all(|lib| lib.code != rust.code));
    libs.extend(others);
    libs
}

impl RustFile<'_> {
    /// An editor or Git may have changed the line ends, or added a byte order mark.
    fn is_starter(&self) -> bool {
        let code = String::from_utf8_lossy(&self.code);
        let words = code.trim_start_matches('\u{feff}').split_whitespace();
        [starter::SOURCE, starter::SOURCE_OF_SIX_STEPS]
            .iter()
            .any(|source| words.clone().eq(source.split_whitespace()))
    }

    fn has_replica(&self) -> bool {
        String::from_utf8_lossy(&self.code).contains("Replica for ")
    }

    fn is_test(&self) -> bool {
        let path = &self.file.own_path;
        path.ends_with("steps.rs") || path.parent().is_some_and(|folder| folder.ends_with("tests"))
    }

    fn declares(&self, module: &Self) -> bool {
        let path = &module.file.own_path;
        let name =
            if path.ends_with("mod.rs") { path.parent().and_then(Path::file_name) } else { path.file_stem() };

        let declaration = format!("mod {};", name.unwrap_or_default().to_string_lossy());
        self.file.path != module.file.path && String::from_utf8_lossy(&self.code).contains(&declaration)
    }
}

fn why_none(files: &[File], rust_files: &[RustFile<'_>]) -> Problem {
    let packed = files.iter().filter(|file| is_archive(&file.path) && !is_unpacked(&file.path));
    let packed = Vec::from_iter(packed.map(|file| &file.shown[..]));
    if !packed.is_empty() {
        return Problem::new("No source", format!("Unpack {}, and grade again.", packed.join(" and ")));
    }

    match rust_files.iter().find(|rust| rust.is_starter()) {
        Some(starter) => {
            Problem::new("No source", format!("{} is the untouched starter.", starter.file.shown))
        }
        None => Problem::new("No source", "This submission has no .rs file with a solution."),
    }
}

fn is_unpacked(archive: &Path) -> bool {
    let name = archive.file_name().unwrap_or_default().to_string_lossy();
    let folder = archive.with_file_name(without_extension(&name));
    fs::read_dir(folder).is_ok_and(|mut entries| entries.next().is_some())
}
