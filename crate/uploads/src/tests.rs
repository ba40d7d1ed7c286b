//! Builds names by the rules in Moodle's and Canvas's source, and reads them back.

use crate::{Upload, UploadPlatform, is_number, read_folder};

const STUDENTS: [&str; 6] =
    ["Lee, Ann", "O'Neil, Bo-Jo", "Brandão, Tomás", "林 小雨", "Late, Al", "van_Dam, Cy"];

const TEAMS: [&str; 9] =
    ["Red", "Team_1", "Team_2", "Project 6 1", "Group_101", "Ann & Bo", "R&D: a_b", "Lab_3_a", "Owls_7"];

const FILES: [&str; 6] =
    ["raft.zip", "lib.rs", "my_raft.zip", "2026_raft.zip", "1_2_a.json", "Bo_9_assignsubmission_file_a.json"];

fn read(names: &[String]) -> Vec<Upload> {
    let names = Vec::from_iter(names.iter().map(String::as_str));
    let uploads = read_folder("download", &names).into_iter().zip(&names);
    uploads.map(|(upload, name)| upload.unwrap_or_else(|| panic!("{name} was not read"))).collect()
}

fn read_one(name: &str) -> Option<Upload> {
    read_folder("download", &[name]).remove(0)
}

fn letters(name: &str) -> String {
    name.to_lowercase().chars().filter(|sign| sign.is_alphanumeric()).collect()
}

/// Moodle escapes a team's name for HTML, turns underscores into spaces, and removes what a file's name must not have.
fn on_moodle(name: &str, is_team: bool, number: usize) -> String {
    let name = if is_team { name.replace('&', "&amp;") } else { name.into() };
    let prefix = format!("{}_{number}_assignsubmission_file", name.replace('_', " "));
    prefix.replace(['&', '<', '>', '"', '`', '|', '\'', ':', '\\', '/'], "")
}

/// Canvas removes the underscores around a number within a name, and then all but letters, digits and underscores.
fn on_canvas(name: &str, is_late: bool, user: usize) -> String {
    let parts = Vec::from_iter(name.split('_'));
    let is_inner_number = |nth: usize| nth > 0 && nth + 1 < parts.len() && is_number(parts[nth]);

    let mut joined = String::from(parts[0]);
    for (nth, part) in parts.iter().enumerate().skip(1) {
        joined += if is_inner_number(nth) || is_inner_number(nth - 1) { "" } else { "_" };
        joined += part;
    }
    joined.retain(|sign| sign.is_alphanumeric() || sign == '_');
    format!("{}{}_{user}", joined.to_lowercase(), if is_late { "_LATE" } else { "" })
}

#[test]
fn moodle_names_give_back_the_student_or_the_team() {
    for (owners, is_team) in [(&STUDENTS[..], false), (&TEAMS[..], true)] {
        let prefixes =
            Vec::from_iter(owners.iter().zip(5..).map(|(name, nth)| on_moodle(name, is_team, nth)));
        let endings = ["".into(), "_".into()].into_iter().chain(FILES.map(|file| format!("_{file}")));

        for ending in endings {
            let names = Vec::from_iter(prefixes.iter().map(|prefix| format!("{prefix}{ending}")));
            for (nth, upload) in read(&names).into_iter().enumerate() {
                let number = (5 + nth).to_string();
                assert_eq!(
                    (upload.platform, &upload.id, &upload.key),
                    (UploadPlatform::Moodle, &number, &number)
                );
                assert_eq!(letters(&upload.name), letters(owners[nth]), "{}", names[nth]);
                assert_eq!(upload.own_name, ending.trim_start_matches('_'));
                assert!(upload.feedback_path.unwrap().starts_with(&prefixes[nth]));
            }
        }
    }
}

#[test]
fn canvas_names_give_back_the_student_or_the_team() {
    for owners in [&STUDENTS[..], &TEAMS[..]] {
        for (file, is_late) in FILES.into_iter().flat_map(|file| [(file, false), (file, true)]) {
            let prefix =
                |nth: usize| format!("{}_{}_", on_canvas(owners[nth], is_late, 4101 + nth), 90001 + nth);
            let names = Vec::from_iter((0..owners.len()).map(|nth| prefix(nth) + file));

            for (nth, upload) in read(&names).into_iter().enumerate() {
                let found =
                    (upload.platform, upload.id, letters(&upload.name), upload.is_late, &upload.own_name[..]);
                let user = (4101 + nth).to_string();
                assert_eq!(found, (UploadPlatform::Canvas, user, letters(owners[nth]), is_late, file));
                assert!(upload.fits_folder && upload.feedback_path.unwrap().starts_with(&prefix(nth)));
            }
        }
    }
}

#[test]
fn anonymous_marking_gives_no_name() {
    let on_moodle = read(&[on_moodle("Participant", false, 7)]);
    let on_canvas = read(&["anon_x7Kq2_9001_a.zip".into(), "LATE_anon_12345_9002_a.zip".into()]);

    let found =
        on_moodle.iter().chain(&on_canvas).map(|upload| (&upload.name[..], &upload.id[..], upload.is_late));
    assert_eq!(
        Vec::from_iter(found),
        [("", "7", false), ("", "anon_x7Kq2", false), ("", "anon_12345", true)]
    );
}

#[test]
fn a_team_that_canvas_grades_individually_shares_its_attachments() {
    let names = ["leeann_4101_90001_lib.rs", "leeann_4101_90002_log.rs", "ngbo_4102_90001_lib.rs"];
    assert!(read(&names.map(String::from)).iter().all(|upload| upload.fits_folder));
}

#[test]
fn a_small_user_number_is_no_team_among_other_small_ones() {
    let uploads = read(&["leeann_5_300_2026_raft.zip".into(), "ngbo_6_301_raft.zip".into()]);
    assert_eq!((&uploads[0].id[..], &uploads[0].own_name[..]), ("5", "2026_raft.zip"));
}

#[test]
fn keys_are_those_of_stored_marks() {
    for (name, key) in [
        ("Ann Lee_48_assignsubmission_file", "48"),
        ("Default group_assignsubmission_file", "Default group"),
        ("z7000001_Ann Lee_assignsubmission_file_", "z7000001_Ann Lee"),
        ("LeeAnn_LATE_101_9001_a.zip", "101 leeann"),
        ("team_1_4101_90001_raft.zip", "1 team"),
        ("LATE_anon_x7Kq2_9001_a.zip", "anon_x7Kq2"),
        ("Week  5_ALee_attempt_2026-12-04-10-00-00_a.zip", "week 5_alee"),
        ("101-9001 - Ann Lee - Dec 4, 2026 1005 PM", "101"),
        ("submission_12345", "submission_12345"),
    ] {
        assert_eq!(read_one(name).unwrap().key, key);
    }
}

#[test]
fn brightspace_and_blackboard_give_the_time_and_the_file() {
    for (name, order, file) in [
        ("1-7 - Ann Lee - Dec 4, 2026 1205 AM - a.zip", 2026_1204_0005_u64, "a.zip"),
        ("1-7 - Ann Lee- 30 November 2026 2305", 2026_1130_2305, ""),
        ("712-654 - A007_Bo_Ng_Dec 4, 2026 905 PM_a.json", 2026_1204_2105, "a.json"),
        ("W_alee_attempt_2026-12-04-10-00-00.txt", 20_261_204_100_000, ".txt"),
    ] {
        let upload = read_one(name).unwrap();
        assert_eq!((upload.order, &upload.own_name[..]), (Some(order as f64), file));
    }
}

#[test]
fn names_that_people_choose_are_no_uploads() {
    for name in
        ["hw_5_1_ann.zip", "ann_2026_12_04_a.zip", "chapter_1_text.html", "submission_1", "_", "é_1_", ""]
    {
        assert_eq!(read_one(name), None, "{name}");
    }
}
