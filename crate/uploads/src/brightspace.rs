//! `101-9001 - Ann Lee - Dec 4, 2026 1005 PM` has the user, the assignment, the name, and the time in the teacher's
//! locale. The user's number is internal, and appears in no gradebook.

use regex_lite::Captures;

use crate::{Upload, UploadPlatform, pattern, school_id_and_name};

pattern!(
    NAME = concat!(
        r"(?is)^(?<user>\d+)-\d+ - (?<person>.+?)(?: ?- ?|_)",
        r"(?<date>[a-z\x{80}-\x{10FFFF}]+\.? \d\d?|\d\d?\.? [a-z\x{80}-\x{10FFFF}. ]{3,20}?),? (?<year>\d{4}),? ",
        r"(?<hour>\d\d?)[:_.h]?(?<minute>\d\d)(?:[\s\x{a0}\x{202f}]?(?<half>[AP])\.?M)?(?: ?- ?|_)?(?<file>.*)$",
    )
);

pattern!(WITH_OTHER_DATE = r"^(?<user>\d{3,})-\d{3,} - (?<person>.+?) - .{0,20}20\d\d");

const MONTHS: [&str; 12] =
    ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];

pub fn read(entry: &str) -> Option<Upload> {
    if !entry.contains(" - ") {
        return None;
    }

    let parts = NAME.captures(entry).or_else(|| WITH_OTHER_DATE.captures(entry))?;
    let (school_id, name) = school_id_and_name(&parts["person"]);

    Some(Upload {
        name,
        school_ids: school_id.into_iter().collect(),
        own_name: parts.name("file").map_or(entry, |file| file.as_str()).into(),
        order: time_in(&parts),
        is_certain: parts.name("date").is_some(),
        ..Upload::new(UploadPlatform::Brightspace, &parts["user"])
    })
}

/// Such as 202612042205. None for a month in another language.
fn time_in(parts: &Captures<'_>) -> Option<f64> {
    let date = parts.name("date")?.as_str().to_lowercase();
    let month = 1 + MONTHS.iter().position(|month| date.contains(month))?;
    let day = String::from_iter(date.chars().filter(char::is_ascii_digit));

    let mut hour: u32 = parts["hour"].parse().ok()?;
    if let Some(half) = parts.name("half") {
        hour = hour % 12 + if half.as_str().eq_ignore_ascii_case("p") { 12 } else { 0 };
    }
    format!("{}{month:02}{day:0>2}{hour:02}{}", &parts["year"], &parts["minute"]).parse().ok()
}
