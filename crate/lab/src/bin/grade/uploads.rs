//! Reads whose an entry of the class's folder is, from the name that Moodle, Canvas or the teacher gave it.
//! `web/src/grading/class/upload-names.ts` reads the platforms' names for the page.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// Smaller numbers in a name such as `lab_1_2_ann.rs` count parts or attempts.
const MIN_ATTACHMENT: u64 = 100;

const ARCHIVES: [&str; 9] = ["zip", "tar", "gz", "tgz", "bz2", "xz", "zst", "7z", "rar"];

const UUID_LENGTH: usize = 36;

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Owner {
    pub name: String,
    /// Moodle's participant number or Canvas's user ID. Empty outside a platform's download.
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
    let on_canvas = Vec::from_iter(names.iter().filter_map(|name| CanvasName::read(name)));
    let is_canvas = is_canvas_download(&on_canvas);

    let upload = |(path, name): (&PathBuf, &str)| {
        let (owner, own_name) = on_moodle(name)
            .or_else(|| CanvasName::read(name).filter(|_| is_canvas).map(CanvasName::into_parts))
            .unwrap_or_else(|| named_by_teacher(path, name));
        Upload { path: path.clone(), owner, own_name }
    };
    entries.iter().zip(names.iter().map(AsRef::as_ref)).map(upload).collect()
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

/// The folder `Ann Lee_101_assignsubmission_file`, or the file `Ann Lee_101_assignsubmission_file_lib.rs`.
/// Moodle's default group has no number (mod/assign/classes/downloader.php).
fn on_moodle(entry: &str) -> Option<(Owner, String)> {
    let (student, rest) = entry.split_once("_assignsubmission_")?;
    let (name, id) = student.rsplit_once('_').filter(|(_, id)| is_number(id)).unwrap_or((student, ""));
    let (_plugin, own_name) = rest.split_once('_').unwrap_or((rest, ""));

    Some((Owner { name: name.into(), platform_id: id.into() }, own_name.into()))
}

/// `leeann_LATE_101_9001_lib.rs` has the name, the user and the attachment (Canvas's lib/content_zipper.rb).
struct CanvasName {
    owner: Owner,
    /// None for a text or a link that the student typed, as in `leeann_101_text.html`.
    attachment: Option<u64>,
    file: String,
}

impl CanvasName {
    fn read(entry: &str) -> Option<Self> {
        let parts = Vec::from_iter(entry.split('_'));

        // With anonymous grading, `anon_x7Kq2` stands for both the name and the user.
        let start = usize::from(parts[0] == "LATE");
        if let ["anon", code, rest @ ..] = &parts[start..] {
            return Self::with_file(format!("anon_{code}"), format!("anon_{code}"), rest);
        }

        (1..parts.len()).filter(|&user| is_number(parts[user])).find_map(|user| {
            let name = parts[..user].iter().copied().filter(|part| !part.eq_ignore_ascii_case("late"));
            Self::with_file(Vec::from_iter(name).join("_"), parts[user].into(), &parts[user + 1..])
        })
    }

    fn with_file(name: String, platform_id: String, rest: &[&str]) -> Option<Self> {
        let (attachment, file) = match rest {
            [file @ ("text.html" | "link.html")] => (None, (*file).into()),
            [attachment, file @ ..] if !file.is_empty() => (Some(attachment.parse().ok()?), file.join("_")),
            _ => return None,
        };
        Some(Self { owner: Owner { name, platform_id }, attachment, file })
    }

    /// Canvas turns a student's second `lib.rs` into `lib-1.rs`, and appends a UUID to much later ones.
    fn into_parts(self) -> (Owner, String) {
        let is_copy_mark = |mark: &str| {
            let is_uuid =
                mark.len() == UUID_LENGTH && mark.chars().all(|sign| sign == '-' || sign.is_ascii_hexdigit());
            is_number(mark) || is_uuid
        };

        let own_name = match self.file.strip_suffix(".rs").and_then(|stem| stem.split_once('-')) {
            Some((module, mark)) if is_copy_mark(mark) => format!("{module}.rs"),
            _ => self.file,
        };
        (self.owner, own_name)
    }
}

/// People's own names, such as `lab_2026_12_ann.rs` and `lab_2026_12_bo.rs`, can fit Canvas's pattern too. But Canvas
/// has one name for each user, and one number for each file.
fn is_canvas_download(names: &[CanvasName]) -> bool {
    let mut users = BTreeMap::<&str, BTreeSet<&str>>::new();
    let mut attachments = BTreeMap::<u64, Vec<&str>>::new();
    for CanvasName { owner, attachment, file } in names {
        users.entry(&owner.platform_id).or_default().insert(&owner.name);
        if let Some(attachment) = attachment {
            attachments.entry(*attachment).or_default().push(file);
        }
    }

    // An archive shares its number with the folders into which it was unpacked, such as `raft` and `raft 2`.
    let is_one_file = |files: &Vec<&str>| {
        let archive = files.iter().find(|file| is_archive(Path::new(file)));
        let is_from_archive =
            |file: &&str| archive.is_some_and(|archive| file.starts_with(without_extension(archive)));
        files.len() == 1 || files.iter().all(is_from_archive)
    };
    let is_consistent = users.values().all(|names| names.len() == 1) && attachments.values().all(is_one_file);

    is_consistent && (users.len() > 1 || attachments.keys().all(|&number| number >= MIN_ATTACHMENT))
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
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
