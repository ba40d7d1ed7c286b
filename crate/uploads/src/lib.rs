//! Reads the names that learning platforms give to the files and folders in a download of submissions.
//!
//! The page, the command line and the Rust lab's grader all read names here. Everything is public only for them, and
//! is unstable.

#![doc(hidden)]

mod blackboard;
mod brightspace;
mod canvas;
mod moodle;
#[cfg(test)]
mod tests;

use std::cmp::Reverse;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(target_arch = "wasm32", derive(serde::Serialize, tsify::Tsify))]
pub enum UploadPlatform {
    Gradescope,
    Brightspace,
    Blackboard,
    Canvas,
    Moodle,
}

/// What the name of one file or folder says.
#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(target_arch = "wasm32", derive(serde::Serialize, tsify::Tsify), serde(rename_all = "camelCase"))]
pub struct Upload {
    pub platform: UploadPlatform,
    /// The same for all uploads of one student or team. Stored marks have it, so it must never change.
    pub key: String,
    /// The platform's number or username for the student.
    pub id: String,
    /// The IDs that the school gave the student, in lower case. A username may have several readings.
    pub school_ids: Vec<String>,
    /// The student's or the team's name. Empty if the download leaves it out.
    pub name: String,
    /// The name that the student gave the file. Empty for a folder that the platform made.
    pub own_name: String,
    /// Higher for a later upload, if the download tells.
    pub order: Option<f64>,
    pub is_late: bool,
    /// False for a pattern that people also use for their own files, such as `ds_3700_5_all.zip`.
    pub is_certain: bool,
    /// False if the platform would hardly have written this name together with the others in the folder.
    pub fits_folder: bool,
    /// The path under which the platform imports this student's feedback from a zip, if it can.
    pub feedback_path: Option<String>,
}

impl Upload {
    fn new(platform: UploadPlatform, id: &str) -> Self {
        Self {
            platform,
            key: id.into(),
            id: id.into(),
            school_ids: Vec::new(),
            name: String::new(),
            own_name: String::new(),
            order: None,
            is_late: false,
            is_certain: true,
            fits_folder: true,
            feedback_path: None,
        }
    }
}

/// Reads all names in one folder, because they explain each other. Gives none for a name that is no upload.
pub fn read_folder(folder: &str, names: &[&str]) -> Vec<Option<Upload>> {
    let mut readings: [Vec<Option<Upload>>; 5] = [
        names.iter().map(|name| gradescope_upload(folder, name)).collect(),
        names.iter().map(|name| brightspace::read(name)).collect(),
        blackboard::read_all(names),
        canvas::read_all(names),
        names.iter().map(|name| moodle::read(name)).collect(),
    ];

    // A student can make one name fit a second platform, but not the names beside it.
    readings.sort_by_cached_key(|uploads| Reverse(uploads.iter().flatten().count()));
    (0..names.len()).map(|nth| readings.iter_mut().find_map(|uploads| uploads[nth].take())).collect()
}

/// Only the export's metadata says who is behind a submission's number.
fn gradescope_upload(folder: &str, name: &str) -> Option<Upload> {
    let number = name.strip_prefix("submission_").filter(|number| is_number(number))?;

    let assignment = folder.strip_suffix("_export").and_then(|start| start.rsplit_once("assignment_"));
    let is_in_export = assignment.is_some_and(|(_, number)| is_number(number));

    let upload = Upload { is_certain: is_in_export, ..Upload::new(UploadPlatform::Gradescope, name) };
    (is_in_export || number.len() >= 5).then_some(upload)
}

/// Some schools put a student's ID before the name, as in `z7000001_Ann Lee` or `A007_Bo_Ng`.
fn school_id_and_name(text: &str) -> (Option<String>, String) {
    let is_id = |id: &str| {
        let has_number = id.as_bytes().windows(3).any(|three| three.iter().all(u8::is_ascii_digit));
        has_number && !id.contains(char::is_whitespace)
    };

    match text.split_once('_') {
        Some((id, name)) if is_id(id) && name.starts_with(char::is_alphabetic) => {
            (Some(id.to_lowercase()), name.replace('_', " "))
        }
        _ => (None, text.into()),
    }
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Declares a regular expression that is compiled on first use.
macro_rules! pattern {
    ($(#[$about:meta])* $name:ident = $text:expr) => {
        $(#[$about])*
        static $name: std::sync::LazyLock<regex_lite::Regex> =
            std::sync::LazyLock::new(|| regex_lite::Regex::new($text).expect("the pattern is valid"));
    };
}
use pattern;
