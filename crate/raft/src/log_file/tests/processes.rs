//! A replica that is started twice. The other process is this test program again.

use std::env;
use std::io::{self, BufRead, BufReader};
use std::process::{Child, Command, Stdio};

use super::{INVITATION, Scratch, options, write};
use crate::log_file::LogFile;
use crate::log_file::LogFileError::{Locked, Missing};
use crate::raft::Micros;

const PATH_VARIABLE: &str = "RAFT_TEST_LOG_FILE";

#[test]
#[ignore = "the other tests start this as their second process"]
fn other_process() {
    let Some(path) = env::var_os(PATH_VARIABLE) else { return };
    let opened = LogFile::open(path, &options(0), Micros::ZERO);
    eprintln!("{:?}", opened.as_ref().map(|_| ()));

    // Keep the file open for as long as the test wants.
    io::stdin().read_line(&mut String::new()).unwrap();
}

/// Starts a process that opens the file, and returns it with the result.
fn start(scratch: &Scratch) -> (Child, String) {
    let mut child = Command::new(env::current_exe().unwrap())
        .args(["processes::other_process", "--ignored", "--nocapture"])
        .env(PATH_VARIABLE, &scratch.0)
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();

    let result = BufReader::new(child.stderr.take().unwrap()).lines().next().unwrap().unwrap();
    (child, result)
}

fn open_elsewhere(scratch: &Scratch) -> String {
    let (mut child, result) = start(scratch);
    child.wait().unwrap();
    result
}

#[test]
fn a_second_process_is_refused_and_the_first_goes_on_also_after_compacting() {
    let scratch = Scratch::new("started-twice");
    let mut file = scratch.create();

    for id in 1..=2 {
        assert_eq!(open_elsewhere(&scratch), "Err(Locked)");
        file.append(&[write(id, 1)]).unwrap();
        file.compact().unwrap();
    }

    drop(file);
    assert_eq!(open_elsewhere(&scratch), "Ok(())");
    assert_eq!(scratch.last_index(), 2);
}

#[test]
fn every_way_to_start_is_refused_until_the_owner_is_killed() {
    let scratch = Scratch::new("killed");
    scratch.create().append(&[write(1, 1)]).unwrap();
    let (mut owner, result) = start(&scratch);
    assert_eq!(result, "Ok(())");

    assert!(matches!(scratch.open(&options(0)), Err(Locked)));
    assert!(matches!(LogFile::convert(&scratch.0, &options(0)), Err(Locked)));
    assert!(matches!(LogFile::create(&scratch.0, &options(0), Micros::ZERO), Err(Locked)));
    assert!(matches!(LogFile::join(&scratch.0, &options(0), INVITATION, Micros::ZERO), Err(Locked)));

    owner.kill().unwrap();
    owner.wait().unwrap();
    assert_eq!(scratch.last_index(), 1);
}

#[cfg(unix)]
#[test]
fn the_lock_lasts_until_the_last_handle_is_dropped_under_any_name() {
    let scratch = Scratch::new("handles");
    let link = Scratch::new("handles-link");
    let first = scratch.create();
    std::os::unix::fs::symlink(&scratch.0, &link.0).unwrap();

    let second = LogFile::open(&link.0, &options(0), Micros::ZERO).unwrap();
    assert!(scratch.open(&options(1)).is_err());
    drop(first);
    assert_eq!([open_elsewhere(&scratch), open_elsewhere(&link)], ["Err(Locked)"; 2]);

    let lock_file = scratch.0.with_extension("in-use");
    assert!(lock_file.exists());
    drop(second);
    assert!(!lock_file.exists());
}

#[test]
fn a_file_is_missing_also_if_there_is_no_folder_for_its_lock() {
    assert!(matches!(Scratch::new("no-folder/log").open(&options(0)), Err(Missing)));
}
