//! Runs other programs.

use std::ffi::{OsStr, OsString};
use std::io::{self, BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::{Mutex, PoisonError, mpsc};
use std::time::Duration;
use std::{iter, thread};

use crate::{Outcome, project};

/// Folders with tools that the set-up has chosen.
static PREFERRED: Mutex<Vec<PathBuf>> = Mutex::new(Vec::new());

/// A command that prefers the project's own copies of tools to the machine's, and gets no input, so that it cannot
/// wait for an answer.
pub fn command(program: impl AsRef<OsStr>, folder: &Path) -> Command {
    // By itself, Rust only looks for `.exe` on Windows, where npm and its packages' programs are `.cmd`.
    let mut command = Command::new(find(&program).unwrap_or_else(|| PathBuf::from(&program)));
    command.current_dir(folder).env("PATH", search_path()).stdin(Stdio::null());
    // The user's GOROOT may belong to another Go than the one that the set-up has chosen.
    command.env_remove("GOROOT");
    // A relative folder would be another one for a program that starts elsewhere.
    if std::env::var_os("CARGO_TARGET_DIR").is_some() {
        command.env("CARGO_TARGET_DIR", project::target());
    }
    // On macOS the temporary folder is behind a link, so a test would know it by another path than its child process.
    if cfg!(target_os = "macos")
        && let Ok(temporary) = std::env::temp_dir().canonicalize()
    {
        command.env("TMPDIR", temporary);
    }
    command
}

/// Finds a program by its name or its path, as the system's shell would.
pub fn find(program: impl AsRef<OsStr>) -> Option<PathBuf> {
    which::which_in(program, Some(search_path()), project::root()).ok()
}

/// Puts a folder first on the PATH of all later commands.
pub fn prefer_programs_in(folder: &Path) {
    PREFERRED.lock().unwrap_or_else(PoisonError::into_inner).push(folder.to_owned());
}

fn search_path() -> OsString {
    let mut folders = PREFERRED.lock().unwrap_or_else(PoisonError::into_inner).clone();
    folders.push(project::tools().join("bin"));
    folders.push(project::web().join("node_modules").join(".bin"));
    let inherited = std::env::var_os("PATH").unwrap_or_default();
    folders.extend(std::env::split_paths(&inherited));
    std::env::join_paths(folders).unwrap_or(inherited)
}

/// Bundles a TypeScript file of `web`, with all that it imports, and returns the script.
pub fn bundled_script(source: &str) -> Outcome<PathBuf> {
    let script = project::web().join("node_modules/.scripts").join(source).with_extension("mjs");
    let mut bundle = command("rolldown", &project::web());
    bundle.args([source, "--platform", "node", "--file"]).arg(&script);
    quietly(&mut bundle)?;
    Ok(script)
}

/// Runs a program with its output on the terminal.
pub fn run(program: &str, arguments: &[&str], folder: &Path) -> Outcome {
    finish(command(program, folder).args(arguments))
}

/// Runs a command and waits for its end.
pub fn finish(command: &mut Command) -> Outcome {
    let line = describe(command);
    let status = command.status().map_err(|error| format!("cannot run `{line}`: {error}"))?;
    if status.success() { Ok(()) } else { Err(format!("`{line}` failed ({status})")) }
}

/// How many lines of output the error of a failed test runner has.
const QUOTED_LINES: usize = 70;

/// Like [`finish`], but the error goes on with the last lines of the output, where test runners list what failed.
pub fn finish_tests(command: &mut Command) -> Outcome {
    let cannot = |error| format!("cannot connect a pipe: {error}");
    let (reader, writer) = io::pipe().map_err(cannot)?;
    command.stdout(writer.try_clone().map_err(cannot)?).stderr(writer);
    let (sender, lines) = mpsc::channel();
    thread::spawn(move || {
        for line in BufReader::new(reader).split(b'\n').map_while(Result::ok) {
            let line = String::from_utf8_lossy(&line).into_owned();
            println!("{line}");
            // Nobody listens to a process that outlives its runner.
            let _ = sender.send(line);
        }
    });
    let outcome = finish(command);
    // The command holds the pipe open. So may a browser that the runner left behind, hence the timeout.
    command.stdout(Stdio::null()).stderr(Stdio::null());
    let all: Vec<String> = iter::from_fn(|| lines.recv_timeout(Duration::from_secs(10)).ok()).collect();
    let last = &all[all.len().saturating_sub(QUOTED_LINES)..];
    outcome.map_err(|reason| format!("{reason}\n{}", last.join("\n")))
}

/// Returns what a command prints. Nothing reaches the terminal, but an error quotes the output.
pub fn quietly(command: &mut Command) -> Outcome<String> {
    let line = describe(command);
    let output = command.output().map_err(|error| format!("cannot run `{line}`: {error}"))?;
    let printed = String::from_utf8_lossy(&output.stdout);
    if output.status.success() {
        return Ok(printed.trim().to_owned());
    }
    let both = printed + String::from_utf8_lossy(&output.stderr);
    Err(format!("`{line}` failed ({})\n{}", output.status, both.trim()))
}

/// Returns what a program prints, or nothing if it does not exist or fails.
pub fn output(program: impl AsRef<OsStr>, arguments: &[&str]) -> Option<String> {
    quietly(command(program, &project::root()).args(arguments)).ok()
}

/// Does two jobs at the same time, and reports the errors of both.
pub fn side_by_side<T>(
    one: impl FnOnce() -> Outcome<T>,
    other: impl FnOnce() -> Outcome + Send,
) -> Outcome<T> {
    let outcomes = thread::scope(|scope| {
        let other = scope.spawn(other);
        (one(), other.join().expect("jobs return their errors"))
    });
    match outcomes {
        (Err(one), Err(other)) => Err(format!("{one}\n{other}")),
        (one, other) => other.and(one),
    }
}

fn describe(command: &Command) -> String {
    iter::once(Path::new(command.get_program()).file_name().unwrap_or_default())
        .chain(command.get_args())
        .map(|word| word.to_string_lossy())
        .collect::<Vec<_>>()
        .join(" ")
}

#[cfg(test)]
mod tests {
    use super::{QUOTED_LINES, command, finish_tests, output};
    use crate::project;

    #[test]
    fn the_error_of_a_test_runner_ends_with_its_last_lines() {
        let script = "for (let i = 1; i <= 100; i++) fs.writeSync(1, i + '\\n'); \
                      fs.writeSync(2, 'FAIL a test'); process.exitCode = 1";
        let mut runner = command("node", &project::root());
        let error = finish_tests(runner.args(["-e", script])).expect_err("the runner failed");
        let (reason, quoted) = error.split_once('\n').expect("there are several lines");
        assert!(reason.contains("failed (exit") && reason.ends_with(": 1)"), "{reason}");
        assert!(quoted.ends_with("\n99\n100\nFAIL a test"), "{quoted}");
        assert_eq!(quoted.lines().count(), QUOTED_LINES);
    }

    #[test]
    fn npm_starts_although_it_is_a_script() {
        let version = output("npm", &["--version"]).expect("npm runs");
        let last_line = version.lines().last().unwrap_or_default();
        assert_eq!(last_line.split('.').count(), 3, "{version}");
    }
}
