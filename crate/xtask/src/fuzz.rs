//! `cargo xtask fuzz`: runs the fuzz targets of `crate/fuzz` with cargo-fuzz.

use crate::process::{command, finish, output};
use crate::{Outcome, project, setup};

/// Every target, some with a folder of good inputs to start from.
const TARGETS: [(&str, Option<&str>); 6] = [
    ("facade", Some("../scenarios")),
    ("cluster", None),
    ("program", None),
    ("puzzle", None),
    ("what-if", Some("examples/what-if")),
    ("codec", None),
];

/// How long a target runs by default.
const SECONDS: u32 = 60;

const USAGE: &str = "cargo xtask fuzz [facade | cluster | program | puzzle | what-if | codec] [--seconds N]";

/// Runs the named target, or all of them in turn.
pub fn named_target(arguments: &[&str]) -> Outcome {
    let (wanted, seconds) = match arguments {
        [] => (None, SECONDS),
        ["--seconds", count] => (None, number(count)?),
        [name] => (Some(*name), SECONDS),
        [name, "--seconds", count] => (Some(*name), number(count)?),
        _ => return Err(USAGE.to_owned()),
    };
    if wanted.is_some_and(|wanted| TARGETS.iter().all(|(name, _)| *name != wanted)) {
        return Err(USAGE.to_owned());
    }
    setup::cargo_fuzz()?;
    let mut targets = TARGETS.iter().filter(|(name, _)| wanted.is_none_or(|wanted| wanted == *name));
    targets.try_for_each(|&(name, examples)| fuzz(name, examples, seconds))
}

fn number(count: &str) -> Outcome<u32> {
    count.parse().map_err(|_| USAGE.to_owned())
}

fn fuzz(target: &str, examples: Option<&str>, seconds: u32) -> Outcome {
    let folder = project::root().join("crate/fuzz");
    // cargo-fuzz writes interesting inputs to the first folder and only reads the others.
    let corpus = folder.join("corpus").join(target);
    std::fs::create_dir_all(&corpus).map_err(|error| format!("cannot make {}: {error}", corpus.display()))?;
    let build = project::target().join("fuzz");
    let mut run = command("cargo-fuzz", &folder);
    // Sanitizers halve the speed and find nothing, since no unsafe code runs here.
    run.args(["run", "--sanitizer", "none", "--fuzz-dir", ".", "--target-dir"]).arg(build);
    run.arg(target).arg(corpus).args(examples);
    // A generous timeout, since the machine may be busy: it should only find inputs that never end.
    run.args([
        "--",
        &format!("-max_total_time={seconds}"),
        "-max_len=8192",
        "-len_control=0",
        "-timeout=300",
    ]);
    // The instrumentation needs flags of nightly Rust. With this variable a stable compiler takes them too, so
    // nobody has to install a second toolchain.
    let nightly = output("rustc", &["--version"]).is_some_and(|version| version.contains("nightly"));
    if !nightly {
        run.env("RUSTC_BOOTSTRAP", "1");
    }
    finish(&mut run)
}
