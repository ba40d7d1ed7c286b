//! `Week 5_alee_attempt_2026-12-04-10-00-00_week-5.zip` has the assignment's title, the username and the time.

use crate::{Upload, UploadPlatform, pattern};

pattern!(
    NAME = r"(?is)^(.{3,}?)_(?:attempt|intento|poging|tentativ[aeo]|versuch)_(\d{4}(?:-\d\d){5})(\D.*)?$"
);

struct Attempt {
    /// The title and the username, split at underscores.
    words: Vec<String>,
    time: Option<f64>,
    own_name: String,
}

/// Both the title and a username may contain underscores. The title is what all uploads start with.
pub fn read_all(names: &[&str]) -> Vec<Option<Upload>> {
    let attempts = Vec::from_iter(names.iter().map(|name| Attempt::read(name)));
    let all = Vec::from_iter(attempts.iter().flatten());

    let is_in_title = |nth: &usize| {
        all.iter().all(|attempt| nth + 1 < attempt.words.len() && attempt.words[*nth] == all[0].words[*nth])
    };
    let max_words = all.first().map_or(0, |attempt| attempt.words.len());
    let title_length = 1 + (1..max_words).take_while(is_in_title).count();

    attempts.into_iter().map(|attempt| Some(attempt?.into_upload(title_length))).collect()
}

impl Attempt {
    fn read(entry: &str) -> Option<Self> {
        if !entry.contains('_') {
            return None;
        }

        let parts = NAME.captures(entry)?;
        let prefix = Vec::from_iter(parts[1].split_whitespace()).join(" ").to_lowercase();
        let words = Vec::from_iter(prefix.split('_').map(String::from));
        let rest = parts.get(3).map_or("", |rest| rest.as_str());

        (words.len() > 1).then(|| Self {
            words,
            time: parts[2].replace('-', "").parse().ok(),
            own_name: rest.strip_prefix('_').unwrap_or(rest).into(),
        })
    }

    fn into_upload(self, title_length: usize) -> Upload {
        Upload {
            key: self.words.join("_"),
            // All usernames may start alike too, so the class list decides among the longer readings.
            school_ids: (1..=title_length).map(|start| self.words[start..].join("_")).collect(),
            order: self.time,
            own_name: self.own_name,
            ..Upload::new(UploadPlatform::Blackboard, &self.words[title_length..].join("_"))
        }
    }
}
