//! Finds each student's source in the class's folder.

use std::path::{Path, PathBuf};
use std::{fs, io};

/// Where a student's folder usually has its `lib.rs`. The first is for a whole clone, which has many others.
const USUAL_PLACES: [&str; 3] = ["crate/lab/starter/src/lib.rs", "src/lib.rs", "lib.rs"];

pub struct Student {
    /// The folder's name, or the file's name without `.rs`.
    pub name: String,
    /// Or why there is none.
    pub source: Result<Source, String>,
}

pub struct Source {
    pub lib: PathBuf,
    /// That path from the class's folder.
    pub shown: String,
    /// Whether the files beside it are the same student's.
    has_modules: bool,
}

/// In the order of their names.
pub fn read(class: &Path) -> Result<Vec<Student>, String> {
    let mut entries =
        entries_of(class).map_err(|error| format!("Cannot read the folder {}: {error}", class.display()))?;
    entries.retain(|entry| !has_extension(entry, "csv"));

    if class.join("src/lib.rs").is_file() {
        return Err(format!(
            "{} is one student's project. Name the folder that has all students.",
            class.display()
        ));
    }
    if entries.is_empty() {
        return Err(format!(
            "{} is empty. It needs one subfolder or one .rs file for each student.",
            class.display()
        ));
    }
    Ok(entries.iter().map(|entry| student(class, entry)).collect())
}

fn student(class: &Path, entry: &Path) -> Student {
    let (name, lib) = if entry.is_dir() {
        (entry.file_name(), find_lib(entry))
    } else if has_extension(entry, "rs") {
        (entry.file_stem(), Ok(entry.into()))
    } else {
        (
            entry.file_name(),
            Err("This is neither a folder nor a .rs file. If it is an archive, unpack it.".into()),
        )
    };

    let source = lib.map(|lib| {
        let shown = lib.strip_prefix(class).unwrap_or(&lib).display().to_string();
        Source { lib, shown, has_modules: entry.is_dir() }
    });
    Student { name: name.unwrap_or_default().to_string_lossy().into(), source }
}

fn find_lib(folder: &Path) -> Result<PathBuf, String> {
    let usual =
        |folder: &Path| USUAL_PLACES.map(|place| folder.join(place)).into_iter().find(|path| path.is_file());
    if let Some(lib) = usual(folder) {
        return Ok(lib);
    }

    // An unpacked archive often has one more folder around the project.
    let mut found = rust_files(folder).map_err(|error| format!("Cannot read this folder: {error}"))?;
    found.retain(|file| file.ends_with("lib.rs"));
    if found.iter().any(|file| file.ends_with(USUAL_PLACES[0])) {
        found.retain(|file| file.ends_with(USUAL_PLACES[0]));
    }

    match &found[..] {
        [lib] => Ok(lib.clone()),
        [] => Err("This folder has no lib.rs.".into()),
        _ => Err(format!("This folder has {} files named lib.rs. Keep only one.", found.len())),
    }
}

impl Source {
    /// Copies `lib.rs` and the Rust files beside and below it, and nothing else of the student's project.
    pub fn copy_to(&self, src: &Path) -> io::Result<()> {
        if let Some(folder) = self.lib.parent().filter(|_| self.has_modules) {
            for file in rust_files(folder)? {
                let copy = src.join(file.strip_prefix(folder).expect("the file is from that folder"));
                fs::create_dir_all(copy.parent().expect("the copy is in a folder"))?;
                fs::write(copy, fs::read(&file)?)?;
            }
        }
        fs::write(src.join("lib.rs"), fs::read(&self.lib)?)
    }
}

fn rust_files(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in entries_of(folder)? {
        // A link to a folder could lead in a circle.
        if entry.is_dir() && !entry.is_symlink() && !entry.ends_with("target") {
            files.extend(rust_files(&entry)?);
        } else if entry.is_file() && has_extension(&entry, "rs") {
            files.push(entry);
        }
    }
    Ok(files)
}

/// Sorted, and without what Git and the system leave in a folder.
fn entries_of(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut entries = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        if !name.starts_with('.') && !["__MACOSX", "Thumbs.db", "desktop.ini"].contains(&&name[..]) {
            entries.push(entry.path());
        }
    }
    entries.sort();
    Ok(entries)
}

pub fn has_extension(path: &Path, wanted: &str) -> bool {
    path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case(wanted))
}

#[cfg(test)]
mod tests {
    use std::path::Path;
    use std::{env, fs, process};

    #[test]
    fn each_entry_is_a_student_with_a_source_or_a_reason() {
        let class = env::temp_dir().join(format!("playground-lab-class-{}", process::id()));
        let files = [
            ".DS_Store",
            "ann/src/lib.rs",
            "ann/src/log/mod.rs",
            "ann/tests/steps.rs",
            "bo.rs",
            "cy/raft/src/lib.rs",
            "cy/raft/target/debug/lib.rs",
            "cy/__MACOSX/raft/src/lib.rs",
            "di/clone/crate/lab/src/lib.rs",
            "di/clone/crate/lab/starter/src/lib.rs",
            "ed/new/lib.rs",
            "ed/old/lib.rs",
            "flo/notes.txt",
            "grades.csv",
            "gus.zip",
        ];
        for file in files {
            fs::create_dir_all(class.join(file).parent().unwrap()).unwrap();
            fs::write(class.join(file), file).unwrap();
        }

        let students = super::read(&class).unwrap();
        let found = Vec::from_iter(students.iter().map(|student| match &student.source {
            Ok(source) => format!("{}: {}", student.name, source.shown.replace('\\', "/")),
            Err(reason) => format!("{}: {reason}", student.name),
        }));
        let expected = [
            "ann: ann/src/lib.rs",
            "bo: bo.rs",
            "cy: cy/raft/src/lib.rs",
            "di: di/clone/crate/lab/starter/src/lib.rs",
            "ed: This folder has 2 files named lib.rs. Keep only one.",
            "flo: This folder has no lib.rs.",
            "gus.zip: This is neither a folder nor a .rs file. If it is an archive, unpack it.",
        ];
        assert_eq!(found, expected);

        for (student, expected) in students.iter().zip([&["lib.rs", "log/mod.rs"][..], &["lib.rs"]]) {
            let copy = class.join(".copies").join(&student.name);
            fs::create_dir_all(&copy).unwrap();
            student.source.as_ref().unwrap().copy_to(&copy).unwrap();

            let expected = Vec::from_iter(expected.iter().map(|file| copy.join(Path::new(file))));
            assert_eq!(super::rust_files(&copy).unwrap(), expected);
        }
        fs::remove_dir_all(class).unwrap();
    }
}
