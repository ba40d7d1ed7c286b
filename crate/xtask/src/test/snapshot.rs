//! The project's files as they were when a run of the tests began.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;
use std::time::SystemTime;
use std::{fs, io};

use super::inputs::{Inputs, is_in};
use super::named;
use crate::build::Build;
use crate::half::BOTH;
use crate::{project, stamp};

/// This program decides how every suite runs. It names most folders, but only to pass them on.
const XTASK: &str = "crate/xtask";

/// Paths from the project's root.
pub type Files<'a> = BTreeSet<&'a str>;

struct File {
    hash: u64,
    modified: SystemTime,
    /// The files and folders of the project that its code names.
    named: Vec<String>,
}

#[derive(Default)]
pub struct Snapshot {
    /// By their paths from the project's root, with `/` on every system.
    files: BTreeMap<String, File>,
    /// The names of the environment variables that tests read.
    pub variables: BTreeSet<String>,
}

impl Snapshot {
    pub fn take() -> io::Result<Self> {
        let root = project::root();
        let mut generated = vec![project::target()];
        generated.extend(BOTH.iter().flat_map(|&half| [Build::Full.core(half), Build::Quick.core(half)]));

        let mut snapshot = Self::default();
        for file in stamp::files_in(&root, &generated)? {
            let path = file.strip_prefix(&root).unwrap_or(&file).to_string_lossy().replace('\\', "/");

            match modified(&file).and_then(|modified| Ok((modified, fs::read(&file)?))) {
                Ok((modified, content)) => snapshot.insert(&path, modified, &content),
                // An editor or a bundler has removed its temporary file since it was listed.
                Err(error) if error.kind() == io::ErrorKind::NotFound => {}
                Err(error) => return Err(error),
            }
        }

        snapshot.forget_missing_paths();
        Ok(snapshot)
    }

    pub fn insert(&mut self, path: &str, modified: SystemTime, content: &[u8]) {
        let mut hasher = DefaultHasher::new();
        (path, content).hash(&mut hasher);
        let mut file = File { hash: hasher.finish(), modified, named: Vec::new() };

        if named::is_script(path) || (path.ends_with(".rs") && !is_in(path, XTASK)) {
            let text = String::from_utf8_lossy(content);
            file.named = named::paths_in(path, &text).into_iter().collect();
            if path.contains("test") {
                self.variables.extend(named::variables_in(&text).map(str::to_owned));
            }
        }
        self.files.insert(path.to_owned(), file);
    }

    /// Most quoted texts are not paths. Without them, following the names is many times quicker.
    fn forget_missing_paths(&mut self) {
        let mut existing = BTreeSet::from([String::new()]);
        for file in self.files.keys() {
            existing.extend(file.match_indices('/').map(|(end, _)| file[..end].to_owned()));
            existing.insert(file.clone());
        }
        for file in self.files.values_mut() {
            file.named.retain(|path| existing.contains(path));
        }
    }

    /// The inputs that all tests of a suite have.
    pub fn inputs_of_suite(&self, inputs: &Inputs) -> Files<'_> {
        let mut found = self.named_from(inputs.shared.iter().flat_map(|path| self.files_in(path)).collect());
        found.extend(self.files_in("").filter(|file| !inputs.is_unread(file) || is_in(file, XTASK)));
        found
    }

    /// The further inputs of one test file, given by its path from `web`.
    pub fn inputs_of_test(&self, file: &str) -> Files<'_> {
        self.named_from(self.files_in(&format!("web/{file}")).collect())
    }

    /// These files and all that they name, directly or through the scripts that they import.
    fn named_from<'a>(&'a self, mut waiting: Vec<&'a str>) -> Files<'a> {
        let mut followed = BTreeSet::new();
        let mut folders = BTreeSet::new();
        while let Some(file) = waiting.pop() {
            if !followed.insert(file) {
                continue;
            }
            for path in &self.files[file].named {
                if self.files.contains_key(path) {
                    waiting.push(path);
                } else {
                    folders.insert(path);
                }
            }
        }

        followed.extend(folders.into_iter().flat_map(|folder| self.files_in(folder)));
        followed
    }

    fn files_in<'a>(&'a self, path: &str) -> impl Iterator<Item = &'a str> + use<'a> {
        let from_here = self.files.range(path.to_owned()..).map(|(file, _)| file.as_str());
        let (prefix, path) = (path.to_owned(), path.to_owned());
        from_here.take_while(move |file| file.starts_with(&prefix)).filter(move |file| is_in(file, &path))
    }

    pub fn digest(&self, files: &Files<'_>) -> u64 {
        let mut hasher = DefaultHasher::new();
        for file in files {
            self.files[*file].hash.hash(&mut hasher);
        }
        hasher.finish()
    }

    /// The files that were written or removed since the snapshot.
    pub fn edited(&self) -> Files<'_> {
        let root = project::root();
        let is_edited = |file: &&str| modified(&root.join(file)).ok() != Some(self.files[*file].modified);
        self.files_in("").filter(is_edited).collect()
    }
}

fn modified(file: &Path) -> io::Result<SystemTime> {
    fs::metadata(file)?.modified()
}
