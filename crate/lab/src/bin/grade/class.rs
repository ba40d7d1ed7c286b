//! Finds the students in the class's folder, and each one's files.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

use crate::source::{File, Source};
use crate::table::Problem;
use crate::uploads::{self, Owner, Upload, has_extension};

pub struct Student {
    pub owner: Owner,
    /// Or why there is none.
    pub source: Result<Source, Problem>,
}

/// In the order of their names.
pub fn read(class: &Path) -> Result<Vec<Student>, String> {
    let shown = class.display();
    if class.is_file() {
        return Err(format!(
            "{shown} is a file. If it is your platform's zip, unpack it, and name that folder."
        ));
    }
    if class.join("src/lib.rs").is_file() {
        return Err(format!("{shown} is one student's project. Name the folder that has all students."));
    }

    let uploads = uploads_in(class).map_err(|error| format!("Cannot read the folder {shown}: {error}"))?;
    if uploads.is_empty() {
        return Err(format!("{shown} is empty. It needs one subfolder or one .rs file for each student."));
    }

    let mut by_owner = BTreeMap::<Owner, Vec<Upload>>::new();
    for upload in uploads {
        by_owner.entry(upload.owner.clone()).or_default().push(upload);
    }

    let student =
        |(owner, uploads): (Owner, Vec<Upload>)| Student { owner, source: source_in(class, &uploads) };
    Ok(by_owner.into_iter().map(student).collect())
}

fn uploads_in(class: &Path) -> io::Result<Vec<Upload>> {
    let mut entries = entries_of(class)?;
    entries.retain(|entry| !has_extension(entry, "csv"));
    let uploads = uploads::of(&entries);

    // Unpacking may have put one more folder around a platform's download.
    let is_from_platform = |upload: &Upload| !upload.owner.platform_id.is_empty();
    if let Some(folder) = uploads.iter().find(|upload| upload.path.is_dir() && !is_from_platform(upload))
        && uploads.iter().all(|upload| upload.owner == folder.owner)
    {
        let inner = uploads::of(&entries_of(&folder.path)?);
        if inner.iter().any(is_from_platform) {
            return uploads_in(&folder.path);
        }
    }
    Ok(uploads)
}

fn source_in(class: &Path, uploads: &[Upload]) -> Result<Source, Problem> {
    let mut files = Vec::new();
    for upload in uploads {
        add_files(class, &upload.path, Path::new(&upload.own_name), &mut files)?;
    }
    Source::among(&files)
}

fn add_files(class: &Path, path: &Path, own_path: &Path, files: &mut Vec<File>) -> io::Result<()> {
    if !path.is_dir() {
        let shown = path.strip_prefix(class).unwrap_or(path).display().to_string();
        files.push(File { path: path.into(), shown, own_path: own_path.into() });
        return Ok(());
    }

    for entry in entries_of(path)? {
        // A link to a folder could lead in a circle.
        let is_own_folder = entry.is_dir() && !entry.is_symlink() && !entry.ends_with("target");
        if is_own_folder || entry.is_file() {
            add_files(class, &entry, &own_path.join(entry.file_name().unwrap_or_default()), files)?;
        }
    }
    Ok(())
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

#[cfg(test)]
mod tests {
    use std::{env, fs, process};

    use crate::starter;

    /// A line for each student of a class with these files. A file's text is its path, unless `=` and a text follow.
    fn students_of(label: &str, files: &[&str]) -> Vec<String> {
        let class = env::temp_dir().join(format!("playground-lab-{label}-{}", process::id()));
        for file in files {
            let (path, text) = file.split_once('=').unwrap_or((file, file));
            fs::create_dir_all(class.join(path).parent().unwrap()).unwrap();
            fs::write(class.join(path), text.replace("STARTER", &starter::SOURCE.replace('\n', "\r\n")))
                .unwrap();
        }

        let students = super::read(&class).unwrap();
        fs::remove_dir_all(class).unwrap();

        let line = |super::Student { owner, source }| {
            let found = match source {
                Ok(source) => {
                    let paths = Vec::from_iter(source.files.keys().map(|path| path.display().to_string()));
                    format!("{} as {}", source.shown, paths.join(" "))
                }
                Err(problem) => problem.details,
            };
            format!("{} [{}] {found}", owner.name, owner.platform_id).replace('\\', "/")
        };
        students.into_iter().map(line).collect()
    }

    #[test]
    fn each_student_has_a_source_or_a_reason() {
        let files = [
            ".DS_Store",
            "ann/src/lib.rs",
            "ann/src/log/mod.rs",
            "ann/tests/steps.rs",
            "bo.pdf",
            "bo.rs",
            "cy.zip",
            "cy/raft/src/lib.rs",
            "cy/raft/target/debug/lib.rs",
            "cy/__MACOSX/raft/src/lib.rs",
            "di/clone/crate/lab/src/lib.rs",
            "di/clone/crate/lab/starter/src/lib.rs",
            "ed/old/lib.rs",
            "ed/src/lib.rs",
            "flo/notes.txt",
            "grades.csv",
            "gus.tar.gz",
            "hal/a/lib.rs=same",
            "hal/b/lib.rs=same",
        ];
        let expected = [
            "ann [] ann/src/lib.rs as lib.rs log/mod.rs",
            "bo [] bo.rs as lib.rs",
            "cy [] cy/raft/src/lib.rs as lib.rs",
            "di [] di/clone/crate/lab/starter/src/lib.rs as lib.rs",
            "ed [] Several files could be the solution, so keep only one: ed/old/lib.rs, ed/src/lib.rs.",
            "flo [] This submission has no .rs file with a solution.",
            "gus [] Unpack gus.tar.gz, and grade again.",
            "hal [] hal/a/lib.rs as lib.rs",
        ];
        assert_eq!(students_of("plain", &files), expected);
    }

    #[test]
    fn neither_the_starter_nor_our_solution_is_graded() {
        let files = [
            "ann/lib.rs",
            "ann/src/lib.rs=STARTER",
            "bo/src/lib.rs=STARTER",
            "bo/tests/steps.rs",
            "cy/crate/lab/src/tests/solution.rs",
            "cy/crate/lab/starter/src/lib.rs=STARTER",
            "cy/wasm-tests/src/lib.rs",
            "di/lib.rs=STARTER",
            "di/work.zip",
        ];
        let expected = [
            "ann [] ann/lib.rs as lib.rs src/lib.rs",
            "bo [] bo/src/lib.rs is the untouched starter.",
            "cy [] cy/crate/lab/starter/src/lib.rs is the untouched starter.",
            "di [] Unpack di/work.zip, and grade again.",
        ];
        assert_eq!(students_of("starter", &files), expected);
    }

    #[test]
    fn a_second_version_under_another_name_is_not_passed_over() {
        let files = [
            "ann/lib.rs=impl Replica for First",
            "ann/lib (1).rs=impl Replica for Second",
            "bo/lib.rs=impl Replica for Same",
            "bo/copy.rs=impl Replica for Same",
            "cy/lib.rs=mod raft;",
            "cy/raft.rs=impl Replica for Raft",
            "di/src/lib.rs=impl Replica for Raft",
            "di/src/old.rs=impl Replica for Old",
        ];
        let expected = [
            "ann [] Several files could be the solution, so keep only one: ann/lib.rs, ann/lib (1).rs.",
            "bo [] bo/lib.rs as copy.rs lib.rs",
            "cy [] cy/lib.rs as lib.rs raft.rs",
            "di [] di/src/lib.rs as lib.rs old.rs",
        ];
        assert_eq!(students_of("versions", &files), expected);
    }

    #[test]
    fn moodle_gives_one_row_for_each_participant() {
        let files = [
            "lab/Ann Lee_1_assignsubmission_file/raft.zip",
            "lab/Ann Lee_2_assignsubmission_file_/quorum.rs",
            "lab/Ann Lee_2_assignsubmission_file_/raft.rs=mod quorum;",
            "lab/Ann Lee_2_assignsubmission_onlinetext_/onlinetext.html",
            "lab/Bo_3_assignsubmission_file_lib.rs",
            "lab/Bo_3_assignsubmission_file_my_log.rs",
        ];
        let expected = [
            "Ann Lee [1] Unpack lab/Ann Lee_1_assignsubmission_file/raft.zip, and grade again.",
            "Ann Lee [2] lab/Ann Lee_2_assignsubmission_file_/raft.rs as lib.rs quorum.rs raft.rs",
            "Bo [3] lab/Bo_3_assignsubmission_file_lib.rs as lib.rs my_log.rs",
        ];
        assert_eq!(students_of("moodle", &files), expected);
    }

    #[test]
    fn canvas_gives_one_row_for_each_user() {
        let files = [
            "LATE_anon_x7Kq2_9000_lib.rs",
            "leeann_201_9001_lib-1.rs",
            "leeann_201_9002_my_log-0f8fad5b-d9cb-469f-a165-70867728950e.rs",
            "leeann_201_9003_report.pdf",
            "ngbo_LATE_202_9004_raft.zip",
            "ngbo_LATE_202_9004_raft/src/lib.rs",
            "wucy_203_link.html",
        ];
        let expected = [
            "anon_x7Kq2 [anon_x7Kq2] LATE_anon_x7Kq2_9000_lib.rs as lib.rs",
            "leeann [201] leeann_201_9001_lib-1.rs as lib.rs my_log.rs",
            "ngbo [202] ngbo_LATE_202_9004_raft/src/lib.rs as lib.rs",
            "wucy [203] This submission has no .rs file with a solution.",
        ];
        assert_eq!(students_of("canvas", &files), expected);
    }

    #[test]
    fn canvas_teams_keep_their_names_and_their_modules() {
        let individually = [
            "leeann_4101_90001_lib.rs",
            "leeann_4101_90002_log.rs",
            "ngbo_4102_90001_lib.rs",
            "ngbo_4102_90002_log.rs",
        ];
        let expected = [
            "leeann [4101] leeann_4101_90001_lib.rs as lib.rs log.rs",
            "ngbo [4102] ngbo_4102_90001_lib.rs as lib.rs log.rs",
        ];
        assert_eq!(students_of("members", &individually), expected);

        let expected = ["team_1 [4101] team_1_4101_90001_lib.rs as lib.rs"];
        assert_eq!(students_of("team", &["team_1_4101_90001_lib.rs"]), expected);
    }

    #[test]
    fn names_that_only_look_like_those_of_canvas_keep_their_rows() {
        for files in [
            ["lab_2026_1204_ann.rs", "lab_2026_1204_bo.rs"],
            ["lab_2026_1204_ann.rs", "lab_2026_1204_anna.rs"],
            ["ann_2026_1204_raft.rs", "bo_2026_1205_raft.rs"],
            ["lab_5_1_ann.rs", "lab_5_2_bo.rs"],
        ] {
            let expected = files.map(|file| format!("{} [] {file} as lib.rs", file.trim_end_matches(".rs")));
            assert_eq!(students_of("similar", &files), expected);
        }
    }
}
