//! `Ann Lee_101_assignsubmission_file` is a folder, or the start of a file's name (Moodle's
//! mod/assign/classes/downloader.php). A team has its own name and number there, and the default group has no number.

use crate::{Upload, UploadPlatform, is_number, school_id_and_name};

pub const MARKER: &str = "_assignsubmission_";

/// Moodle escapes a team's name for HTML, and then removes the `&`, which a file's name must not have.
const ESCAPES: [(&str, &str); 4] = [("amp;", "&"), ("lt;", "<"), ("gt;", ">"), ("quot;", "\"")];

pub fn read(entry: &str) -> Option<Upload> {
    let (owner, rest) = entry.split_once(MARKER)?;
    let (person, number) = match owner.rsplit_once('_') {
        Some((person, number)) if is_number(number) => (person, Some(number)),
        _ => (owner, None),
    };
    let own_name = rest.split_once('_').map_or("", |(_plugin, own_name)| own_name);

    // Moodle itself removes the underscores from a student's or a team's name.
    let (school_id, name) = school_id_and_name(person);
    let name = ESCAPES.iter().fold(name, |name, (escape, sign)| name.replace(escape, sign));

    // The importer reads the download's own prefix. Before Moodle 4.1, it also needs the underscore that ended a
    // folder's name then (mod/assign/feedback/file/importziplib.php).
    let prefix = &entry[..entry.len() - own_name.len()];
    let separator = if own_name.is_empty() { "/" } else { "" };

    Some(Upload {
        key: number.unwrap_or(person).into(),
        name: if name == "Participant" { String::new() } else { name },
        school_ids: school_id.into_iter().collect(),
        own_name: own_name.into(),
        feedback_path: Some(format!("{prefix}{separator}feedback.html")),
        ..Upload::new(UploadPlatform::Moodle, number.unwrap_or_default())
    })
}
