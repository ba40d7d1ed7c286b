//! Says whose an entry of the class's folder is, by the name that a platform or the teacher gave it.

use std::path::{Path, PathBuf};

const ARCHIVES: [&str; 9] = ["zip", "tar", "gz", "tgz", "bz2", "xz", "zst", "7z", "rar"];

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Owner {
    pub name: String,
    /// Such as Moodle's participant number or Canvas's user ID. Empty outside a platform's download.
    pub platform_id: String,
}

/// A file or a folder of one student.
pub struct Upload {
    pub path: PathBuf,
    pub owner: Owner,
    /// The name that the student gave it. Empty for a folder that only holds the student's files.
    pub own_name: String,
}

pub fn of(entries: &[PathBuf]) -> Vec<Upload> {
    let names =
        Vec::from_iter(entries.iter().map(|path| path.file_name().unwrap_or_default().to_string_lossy()));
    let names = Vec::from_iter(names.iter().map(AsRef::as_ref));
    let on_platform = playground_uploads::read_folder("", &names);

    let upload = |((path, name), read): ((&PathBuf, &str), Option<playground_uploads::Upload>)| {
        let (owner, own_name) = match read.filter(|upload| upload.fits_folder) {
            Some(upload) => named_by_platform(path, name, upload),
            None => named_by_teacher(path, name),
        };
        Upload { path: path.clone(), owner, own_name }
    };
    entries.iter().zip(names).zip(on_platform).map(upload).collect()
}

fn named_by_platform(path: &Path, entry: &str, upload: playground_uploads::Upload) -> (Owner, String) {
    let playground_uploads::Upload { name, id, school_ids, own_name, .. } = upload;
    let platform_id = if id.is_empty() { school_ids.concat() } else { id };
    let name = if name.is_empty() { platform_id.clone() } else { name };

    // Two archives may have had the same name, and their files must stay apart.
    let is_unpacked_archive = path.is_dir() && !own_name.is_empty();
    (Owner { name, platform_id }, if is_unpacked_archive { entry.into() } else { own_name })
}

/// `ann.rs`, `ann.pdf`, `ann.zip` and the folder `ann` are all Ann's.
fn named_by_teacher(path: &Path, name: &str) -> (Owner, String) {
    let owner = |name: &str| Owner { name: name.into(), platform_id: String::new() };
    if path.is_dir() {
        return (owner(name), String::new());
    }

    let own_name = if has_extension(path, "rs") { "lib.rs" } else { name };
    (owner(without_extension(name)), own_name.into())
}

/// Also without the `.tar` of `ann.tar.gz`.
pub fn without_extension(name: &str) -> &str {
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
    stem.strip_suffix(".tar").unwrap_or(stem)
}

pub fn is_archive(path: &Path) -> bool {
    ARCHIVES.iter().any(|extension| has_extension(path, extension))
}

pub fn has_extension(path: &Path, wanted: &str) -> bool {
    path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case(wanted))
}
