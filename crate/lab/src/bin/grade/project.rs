//! Compiles one student's source with our manifest and our tests, and runs the steps.

use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::process::{self, Child, Command, ExitStatus, Stdio};
use std::sync::Mutex;
use std::time::{Duration, Instant, SystemTime};
use std::{env, fs, thread};

use serde_json::Value;

use crate::class::Student;
use crate::starter;
use crate::table::{Problem, Row, STEPS, StepResult};

const LAB: &str = env!("CARGO_MANIFEST_DIR");

/// Follows our tests, which then call `watched_check`. The grader holds the other end of standard input, so the tests
/// end even if somebody kills only the grader.
const WATCHED_CHECK: &str = "
fn watched_check<R: playground_lab::Replica>(step: Step) {
    std::thread::spawn(|| {
        let _ = std::io::copy(&mut std::io::stdin(), &mut std::io::sink());
        std::process::exit(1);
    });
    check::<R>(step);
}
";

/// How step 7 begins its report for code that was written for six steps.
const NOT_RUN: &str = "Step 7 was not run";

/// SIGHUP, SIGINT and SIGTERM come from a person or from a shutdown, and never from a student's mistake.
const INTERRUPTIONS: [i32; 3] = [1, 2, 15];

/// Linux sends this when the machine or the container has no memory left.
const SIGKILL: i32 = 9;

/// Compiling takes seconds, but a macro or a constant can keep the compiler busy forever.
const COMPILE_LIMIT: Duration = Duration::from_secs(300);

/// How much of the start and of the end of a command's output is kept. An endless loop may print gigabytes.
const KEPT_BYTES: usize = 1 << 20;

pub struct Grader {
    /// Has the compiled checks, which later commands use again.
    target: PathBuf,
    /// Tells this command's packages from all others.
    id: String,
    time_limit: Duration,
    /// Cargo builds one package at a time in a folder. Waiting for that must not count against the limit.
    compiling: Mutex<()>,
}

impl Grader {
    /// Compiles the checks, and shows Cargo's progress.
    pub fn prepare(time_limit: Duration) -> Result<Self, String> {
        let program =
            env::current_exe().map_err(|error| format!("Cannot find this program's folder: {error}"))?;
        let now = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default();
        let grader = Self {
            target: program.with_file_name("lab-grading"),
            id: format!("{}-{}", process::id(), now.as_millis()),
            time_limit,
            compiling: Mutex::default(),
        };

        let status = Project::create(&grader, "checks").and_then(|project| {
            // With an empty file, Cargo would tell the teacher to remove the unused dependency.
            fs::write(project.folder.join("src/lib.rs"), "use playground_lab as _;")?;
            project.cargo("build").status()
        });
        match status {
            Ok(status) if status.success() => Ok(grader),
            Ok(_) => Err("Cargo could not compile the checks, so nobody was graded.".into()),
            Err(error) => Err(format!("Cannot run Cargo in {}: {error}", grader.target.display())),
        }
    }

    pub fn grade(&self, nth: usize, student: &Student) -> Row {
        let mut row = Row::not_graded(student);
        row.problem = None;

        match self.fill(&mut row, nth, student) {
            Ok(()) => row.is_graded = true,
            Err(problem) => row.problem = Some(problem),
        }
        row
    }

    /// Returns the problem that keeps the student from being graded. It takes the place of any report.
    fn fill(&self, row: &mut Row, nth: usize, student: &Student) -> Result<(), Problem> {
        let source = student.source.as_ref().map_err(Problem::clone)?;
        let project = Project::create(self, &nth.to_string())?;
        source.copy_to(&project.folder.join("src"))?;
        let tests = project.compile()?;

        for step in 1..=STEPS {
            // Without `--nocapture`, the test runner would keep all that an endless loop prints.
            let mut command = Command::new(&tests);
            command.args([&format!("step_{step}_"), "--nocapture"]).current_dir(&project.folder);

            let Some(ended) = run(&mut command, self.time_limit)? else {
                // The later steps would run the same loop.
                row.steps[step - 1] = StepResult::TimedOut;
                let seconds = self.time_limit.as_secs();
                let details = format!("Step {step} did not end within {seconds} s.");
                row.problem.get_or_insert(Problem::new("Time limit", details));
                break;
            };

            if ended.signal().is_some_and(|signal| INTERRUPTIONS.contains(&signal)) {
                return Err(Problem::new(
                    "Not graded",
                    format!("Step {step} was interrupted ({}).", ended.status),
                ));
            }

            // Code that calls `process::exit(0)` ends with success too.
            if ended.status.success() && ended.output.contains("test result: ok. 1 passed") {
                row.steps[step - 1] = StepResult::Passed;
            } else if !ended.errors.lines().any(|line| line.starts_with(NOT_RUN)) {
                row.steps[step - 1] = StepResult::Failed;
                row.problem.get_or_insert_with(|| project.report(step, &ended));
            }
        }
        Ok(())
    }
}

/// A fault of this machine, and not of the student's code.
impl From<io::Error> for Problem {
    fn from(error: io::Error) -> Self {
        Self::new("Not graded", error.to_string())
    }
}

/// A package that exists only while one student is graded.
struct Project<'a> {
    grader: &'a Grader,
    /// Cargo decides by the files' dates whether to compile a package again. It has never seen this name, so it must.
    name: String,
    folder: PathBuf,
}

impl<'a> Project<'a> {
    fn create(grader: &'a Grader, label: &str) -> io::Result<Self> {
        let name = format!("student-{}-{label}", grader.id);
        let folder = grader.target.join(&name);
        fs::create_dir_all(folder.join("src"))?;
        fs::create_dir_all(folder.join("tests"))?;

        fs::write(folder.join("Cargo.toml"), manifest(&name))?;
        fs::write(
            folder.join("tests/steps.rs"),
            starter::TESTS.replace("check::<", "watched_check::<") + WATCHED_CHECK,
        )?;

        // A package has its own lock file, and a checkout has the workspace's.
        let mut lock_files = Path::new(LAB).ancestors().map(|above| above.join("Cargo.lock"));
        if let Some(lock_file) = lock_files.find(|file| file.exists()) {
            fs::copy(lock_file, folder.join("Cargo.lock"))?;
        }
        Ok(Self { grader, name, folder })
    }

    fn cargo(&self, subcommand: &str) -> Command {
        let mut command = Command::new(env::var_os("CARGO").unwrap_or("cargo".into()));
        command.arg(subcommand).arg("--target-dir").arg(&self.grader.target).current_dir(&self.folder);
        command
    }

    /// Returns the program with the tests.
    fn compile(&self) -> Result<PathBuf, Problem> {
        let _turn = self.grader.compiling.lock();
        let mut command = self.cargo("test");
        command.args(["--no-run", "--test", &self.name, "--message-format", "json"]);

        let Some(Ended { status, output, .. }) = run(&mut command, COMPILE_LIMIT)? else {
            return Err(Problem::new("Does not compile", "The compiler did not finish."));
        };
        let messages =
            Vec::from_iter(output.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok()));

        if let Some(program) = messages.iter().find_map(|message| message["executable"].as_str()) {
            return Ok(program.into());
        }
        match messages.iter().map(|message| &message["message"]).find(|message| message["level"] == "error") {
            Some(error) => Err(Problem::new("Does not compile", describe_error(error))),
            None => Err(Problem::new(
                "Not graded",
                format!("Cargo failed without an error in the code ({status})."),
            )),
        }
    }

    /// The report is in the header of the failure's file.
    fn report(&self, step: usize, ended: &Ended) -> Problem {
        let file =
            fs::read_to_string(self.folder.join(format!("failed-step-{step}.jsonl"))).unwrap_or_default();
        let header: Value = serde_json::from_str(file.lines().next().unwrap_or_default()).unwrap_or_default();

        match (header["rustLab"]["title"].as_str(), header["rustLab"]["text"].as_str()) {
            (Some(title), Some(text)) => Problem::new(title, text),
            _ => why_no_report(step, ended),
        }
    }
}

/// Rust names the cause on standard error before it aborts.
fn why_no_report(step: usize, ended: &Ended) -> Problem {
    if let Some(line) = ended.errors.lines().rfind(|line| line.starts_with("memory allocation of ")) {
        let details =
            format!("Step {step} ran out of memory: {line}. A loop that keeps adding to a list can do that.");
        return Problem::new("Out of memory", details);
    }

    let cause = if ended.errors.contains("has overflowed its stack") {
        "Its stack overflowed, which an endless recursion can do."
    } else if ended.signal() == Some(SIGKILL) {
        "The system ends a program in this way when it runs out of memory."
    } else {
        "An endless recursion, a lack of memory or a call of process::exit can do that."
    };
    Problem::new("No report", format!("Step {step} ended without a report ({}). {cause}", ended.status))
}

impl Drop for Project<'_> {
    /// Each student would leave some megabytes behind.
    fn drop(&mut self) {
        let _turn = self.grader.compiling.lock();
        let _ = run(self.cargo("clean").args(["--package", &self.name]), COMPILE_LIMIT);
        let _ = fs::remove_dir_all(&self.folder);
    }
}

/// The profiles are the starter's, so that an overflow panics here as it does for the student.
/// The tests have the package's name, because `cargo clean` removes every program of the same name.
fn manifest(name: &str) -> String {
    let profiles = starter::MANIFEST.find("[profile.dev]").expect("the starter has a profile");
    let lab = Value::from(LAB);

    format!(
        "[package]\nname = \"{name}\"\nedition = \"2024\"\nautobins = false\n\n\
         [lib]\nname = \"my_raft\"\n\n\
         [[test]]\nname = \"{name}\"\npath = \"tests/steps.rs\"\n\n\
         [dependencies]\nplayground-lab.path = {lab}\n\n{}",
        &starter::MANIFEST[profiles..]
    )
}

fn describe_error(error: &Value) -> String {
    let text = error["message"].as_str().unwrap_or_default();
    let mut spans = error["spans"].as_array().into_iter().flatten();

    match spans.find(|span| span["is_primary"] == true) {
        Some(span) => {
            format!("{}:{}: {text}", span["file_name"].as_str().unwrap_or_default(), span["line_start"])
        }
        None => text.into(),
    }
}

/// A command that has ended within its limit.
struct Ended {
    status: ExitStatus,
    output: String,
    errors: String,
}

impl Ended {
    #[cfg(unix)]
    fn signal(&self) -> Option<i32> {
        std::os::unix::process::ExitStatusExt::signal(&self.status)
    }

    #[cfg(not(unix))]
    fn signal(&self) -> Option<i32> {
        None
    }
}

/// Returns none if the limit has ended the command.
fn run(command: &mut Command, limit: Duration) -> io::Result<Option<Ended>> {
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
    let stdout = child.stdout.take().expect("the output is piped");
    let stderr = child.stderr.take().expect("the errors are piped");
    let output = thread::spawn(move || start_and_end_of(stdout));
    let errors = thread::spawn(move || start_and_end_of(stderr));

    let Some(status) = wait(&mut child, limit)? else { return Ok(None) };
    let output = output.join().expect("reading does not panic")?;
    let errors = errors.join().expect("reading does not panic")?;
    Ok(Some(Ended { status, output, errors }))
}

fn wait(child: &mut Child, limit: Duration) -> io::Result<Option<ExitStatus>> {
    let began = Instant::now();
    while began.elapsed() < limit {
        if let Some(status) = child.try_wait()? {
            return Ok(Some(status));
        }
        thread::sleep(Duration::from_millis(10));
    }

    child.kill()?;
    child.wait()?;
    Ok(None)
}

fn start_and_end_of(mut output: impl Read) -> io::Result<String> {
    let mut kept = Vec::new();
    while output.by_ref().take(KEPT_BYTES as u64).read_to_end(&mut kept)? > 0 {
        if kept.len() > 2 * KEPT_BYTES {
            kept.drain(KEPT_BYTES..kept.len() - KEPT_BYTES);
        }
    }
    Ok(String::from_utf8_lossy(&kept).into())
}
