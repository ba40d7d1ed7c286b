//! Grades a class: runs our seven tests on each student's source, and writes a CSV file.

mod class;
mod project;
mod source;
mod starter;
mod table;
mod table_file;
mod uploads;

use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::{Mutex, mpsc};
use std::time::Duration;
use std::{env, thread};

use class::Student;
use project::Grader;
use table::Row;
use table_file::TableFile;

const USAGE: &str = "\
Usage: cargo run -p playground-lab --bin grade -- FOLDER GRADES.csv --unsandboxed [--time-limit SECONDS]

FOLDER is the unpacked download from Moodle or Canvas, or has one subfolder or one .rs file for each student.
Each step may take 120 seconds, unless you set another limit.";

const NO_SANDBOX: &str = "There is no sandbox: each student's code runs with your rights, and can read or change your \
    files. Grade in a container or a virtual machine, and add --unsandboxed there.";

/// The longest step of a correct Raft takes under ten seconds. The rest is for a slow or busy machine.
const TIME_LIMIT: Duration = Duration::from_secs(120);

struct Options {
    folder: PathBuf,
    csv: PathBuf,
    time_limit: Duration,
}

fn main() -> ExitCode {
    let arguments = Vec::from_iter(env::args_os().skip(1).map(PathBuf::from));
    match read_options(&arguments).and_then(|options| grade_class(&options)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("{message}");
            ExitCode::FAILURE
        }
    }
}

fn read_options(arguments: &[PathBuf]) -> Result<Options, String> {
    let (mut paths, mut time_limit) = (Vec::new(), TIME_LIMIT);
    let mut is_unsandboxed = false;

    let mut arguments = arguments.iter();
    while let Some(argument) = arguments.next() {
        if argument == Path::new("--time-limit") {
            let seconds = arguments.next().and_then(|text| text.to_str()?.parse().ok());
            let seconds = seconds.filter(|&seconds| seconds > 0);
            time_limit = Duration::from_secs(
                seconds.ok_or("--time-limit needs a whole number of seconds, 1 or more.")?,
            );
        } else if argument == Path::new("--unsandboxed") {
            is_unsandboxed = true;
        } else {
            paths.push(argument.clone());
        }
    }

    // The shell may have put students' sources there for a `*`.
    match <[PathBuf; 2]>::try_from(paths) {
        Ok([_, csv]) if !uploads::has_extension(&csv, "csv") => Err(USAGE.into()),
        Ok(_) if !is_unsandboxed => Err(NO_SANDBOX.into()),
        Ok([folder, csv]) => Ok(Options { folder, csv, time_limit }),
        Err(_) => Err(format!("{USAGE}\n\n{NO_SANDBOX}")),
    }
}

fn grade_class(Options { folder, csv, time_limit }: &Options) -> Result<(), String> {
    let students = class::read(folder)?;
    let count = students.len();
    eprintln!("Students in {}: {count}. Compiling the checks first.", folder.display());

    let grader = Grader::prepare(*time_limit)?;
    let mut rows = Vec::from_iter(students.iter().map(Row::not_graded));

    // The file is written after each student, so that an interruption loses little.
    let cannot_write = |error| format!("Cannot write {}: {error}", csv.display());
    let mut file = TableFile::new(csv);
    let mut save = |rows: &[Row]| file.save(table::csv(rows)).map_err(cannot_write);
    save(&rows)?;

    let mut saved = Ok(());
    let mut done = 0;
    grade_in_parallel(&grader, &students, |nth, row| {
        done += 1;
        eprintln!("[{done}/{count}] {}", row.summary());
        rows[nth] = row;
        saved = save(&rows);
    });
    saved?;
    file.finish().map_err(cannot_write)?;

    eprintln!("The results are in {}.", csv.display());
    Ok(())
}

/// Calls `take` with each student's number and row, in the order in which they finish.
fn grade_in_parallel(grader: &Grader, students: &[Student], mut take: impl FnMut(usize, Row)) {
    let waiting = Mutex::new(students.iter().enumerate());
    let next = || waiting.lock().expect("nothing panics under the lock").next();
    let (sender, finished) = mpsc::channel();

    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            let sender = sender.clone();
            scope.spawn(move || {
                while let Some((nth, student)) = next() {
                    sender
                        .send((nth, grader.grade(nth, student)))
                        .expect("the receiver outlasts the threads");
                }
            });
        }
        drop(sender);

        for (nth, row) in finished {
            take(nth, row);
        }
    });
}
