//! `leeann_LATE_101_9001_week-5.zip` has the name, the user and the attachment (Canvas's lib/content_zipper.rb).
//! A team's upload has the team's name, and the user of one member.

use std::collections::{BTreeMap, BTreeSet};

use crate::{Upload, UploadPlatform, is_number, moodle, pattern};

pattern!(
    /// With anonymous grading, `anon_x7Kq2` stands for both the name and the user.
    ANONYMOUS = r"(?s)^(LATE_)?(anon_[A-Za-z\d]{5})_(.+)$"
);

pattern!(DATED = r"^\D*_(20\d\d_[01]?\d_[0-3]?\d|[0-3]?\d_[0-3]?\d_20\d\d)(\D|$)");

pattern!(
    /// `hw_5_1_ann.zip` fits Canvas's pattern, but nobody is called "hw".
    COURSEWORK = r"(?i)^(assignment|cs|exercise|export|homework|hw|lab|project|raft|submission|week)s?[\d_-]"
);

pattern!(
    /// Canvas turns a second `raft.py` into `raft-1.py`. After `-7`, it appends a UUID (app/models/attachment.rb).
    COPY = r"(?i)-(?:\d+|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})((?:\.[a-z]\w*)*)$"
);

/// Smaller numbers in a name such as `lab1_2_3_` count parts, attempts or teams.
const MIN_REAL_NUMBER: f64 = 100.0;

const TEAM_WORDS: [&str; 2] = ["team", "group"];

/// One way to read a name.
#[derive(Clone, Copy)]
struct Reading<'a> {
    entry: &'a str,
    name: &'a str,
    user: &'a str,
    is_late: bool,
    /// Canvas numbers attachments as they arrive. A text or a link that the student typed has none.
    attachment: Option<f64>,
    file: &'a str,
}

pub fn read_all(names: &[&str]) -> Vec<Option<Upload>> {
    let readings = Vec::from_iter(names.iter().map(|name| readings_of(name)));
    let has_small_users = readings.iter().any(|all| matches!(all[..], [only] if is_small(only.user)));
    let chosen = Vec::from_iter(readings.iter().map(|all| likeliest(all, has_small_users)));

    let all = Vec::from_iter(chosen.iter().flatten().copied());
    let numbered = Vec::from_iter(all.iter().filter(|reading| reading.has_real_attachment()));
    let fits_folder = is_consistent(&all);

    // In a download, each team has its own name, user and attachments.
    let has_several_teams = numbered.iter().any(|one| {
        let first = numbered[0];
        one.name != first.name && one.user != first.user && one.attachment != first.attachment
    });

    let is_upload = |reading: &Reading<'_>| {
        // By itself, a name such as `chapter_1_text.html` is no sign of Canvas.
        if reading.attachment.is_none() && numbered.is_empty() {
            return false;
        }

        // A team's name often begins like coursework: Canvas suggests "Project 6 1".
        let has_team_word = TEAM_WORDS.iter().any(|word| reading.name.to_lowercase().contains(word));
        let is_of_team = has_several_teams || reading.is_late || has_team_word;
        !COURSEWORK.is_match(reading.entry) || (is_of_team && reading.has_real_attachment())
    };

    let upload = |(reading, all): (Option<Reading<'_>>, &Vec<Reading<'_>>)| {
        let reading = reading.filter(is_upload)?;
        Some(Upload { key: all[0].key(), fits_folder, ..reading.into_upload() })
    };
    chosen.into_iter().zip(&readings).map(upload).collect()
}

/// The first has the shortest name. There is a second if three numbers follow that name.
fn readings_of(entry: &str) -> Vec<Reading<'_>> {
    if !entry.contains('_') {
        return Vec::new();
    }

    if let Some(parts) = ANONYMOUS.captures(entry)
        && let (Some(user), Some(rest)) = (parts.get(2), parts.get(3))
        && let Some((attachment, file)) = attachment_and_file(rest.as_str())
    {
        let is_late = parts.get(1).is_some();
        return vec![Reading { entry, name: "", user: user.as_str(), is_late, attachment, file }];
    }

    let Some(first) = entry.match_indices('_').find_map(|(end, _)| Reading::with_name_until(entry, end))
    else {
        return Vec::new();
    };

    // Moodle also appends the student's own file name, so the pattern that ends first is the platform's.
    let is_from_moodle = entry.find(moodle::MARKER).is_some_and(|marker| marker < first.prefix().len());
    if is_from_moodle || DATED.is_match(entry) {
        return Vec::new();
    }

    let second = Reading::with_name_until(entry, first.name.len() + 1 + first.user.len());
    [Some(first), second.filter(|_| !first.is_late)].into_iter().flatten().collect()
}

/// Canvas keeps a number at the end of a name, so `team_1_4101_90001_raft.zip` is from "Team_1". But in
/// `leeann_4101_90001_2026_raft.zip`, the third number is part of the student's file name.
fn likeliest<'a>(readings: &[Reading<'a>], has_small_users: bool) -> Option<Reading<'a>> {
    let &[short, long] = readings else { return readings.first().copied() };

    let names_team = TEAM_WORDS.iter().any(|word| short.name.to_lowercase().ends_with(word));
    let counts_teams = names_team || (is_small(short.user) && !has_small_users);
    let is_possible = long.attachment.is_none() || long.has_real_attachment();
    Some(if counts_teams && is_possible { long } else { short })
}

fn is_small(number: &str) -> bool {
    number.parse().is_ok_and(|number: f64| number < MIN_REAL_NUMBER)
}

fn attachment_and_file(rest: &str) -> Option<(Option<f64>, &str)> {
    if ["text.html", "link.html"].iter().any(|typed| rest.eq_ignore_ascii_case(typed)) {
        return Some((None, rest));
    }

    let (attachment, file) = rest.split_once('_').filter(|(attachment, _)| is_number(attachment))?;
    Some((attachment.parse().ok(), file))
}

/// People's own names, such as `ds_2026_12_ann.rs` and `ds_2026_12_bo.rs`, can fit the pattern too. But Canvas has
/// one name for each user, and one number for each of a user's files. The members of a team share those numbers.
fn is_consistent(readings: &[Reading<'_>]) -> bool {
    let mut names = BTreeMap::<&str, BTreeSet<&str>>::new();
    let mut files = BTreeMap::<&str, Vec<&str>>::new();
    for reading in readings {
        names.entry(reading.user).or_default().insert(reading.name);
        if reading.attachment.is_some() {
            files.entry(reading.prefix()).or_default().push(reading.file);
        }
    }

    // An archive shares its number with the folders into which it was unpacked, such as `raft` and `raft 2`.
    let is_one_file = |files: &Vec<&str>| {
        let stem = files.iter().find_map(|file| Some(file.split_once('.')?.0));
        files.len() == 1 || stem.is_some_and(|stem| files.iter().all(|file| is_unpacked_from(file, stem)))
    };
    let has_real_numbers = readings.iter().all(|one| one.attachment.is_none() || one.has_real_attachment());

    names.values().all(|names| names.len() == 1)
        && files.values().all(is_one_file)
        && (names.len() > 1 || has_real_numbers)
}

fn is_unpacked_from(file: &str, stem: &str) -> bool {
    file.strip_prefix(stem).is_some_and(|rest| !rest.starts_with(char::is_alphanumeric))
}

impl<'a> Reading<'a> {
    fn with_name_until(entry: &'a str, end: usize) -> Option<Self> {
        let (name, rest) = (entry.get(..end)?, entry.get(end..)?.strip_prefix('_')?);

        // Canvas removes spaces and punctuation from a name.
        let is_in_word = |sign: char| !sign.is_ascii() || sign.is_ascii_alphanumeric() || "_-".contains(sign);
        if !name.chars().all(is_in_word) {
            return None;
        }

        let after_late = rest.split_once('_').filter(|(word, _)| word.eq_ignore_ascii_case("late"));
        let (user, rest) = after_late.map_or(rest, |(_, rest)| rest).split_once('_')?;
        let (attachment, file) = attachment_and_file(rest)?;
        is_number(user).then_some(Self { entry, name, user, is_late: after_late.is_some(), attachment, file })
    }

    fn prefix(&self) -> &'a str {
        &self.entry[..self.entry.len() - self.file.len()]
    }

    fn has_real_attachment(&self) -> bool {
        self.attachment.is_some_and(|number| number >= MIN_REAL_NUMBER)
    }

    fn is_anonymous(&self) -> bool {
        !is_number(self.user)
    }

    /// `ann_5_1_x.zip` and `bob_5_1_x.zip` are not from Canvas, and not from one student.
    fn key(&self) -> String {
        if self.is_anonymous() {
            self.user.into()
        } else {
            format!("{} {}", self.user, self.name.to_lowercase())
        }
    }

    fn into_upload(self) -> Upload {
        // The importer reads the user and the attachment from the prefix. It hands the feedback out under that
        // attachment's name, so the feedback on a zip opens only if it is a zip too
        // (`infer_comment_context_from_filename` in app/models/abstract_assignment.rb).
        let extension = if self.file.to_lowercase().ends_with(".zip") { "zip" } else { "html" };

        Upload {
            name: self.name.into(),
            own_name: COPY.replace(self.file, "$1").into(),
            order: self.attachment,
            is_late: self.is_late,
            is_certain: self.is_anonymous(),
            feedback_path: self.attachment.map(|_| format!("{}feedback.{extension}", self.prefix())),
            ..Upload::new(UploadPlatform::Canvas, self.user)
        }
    }
}
