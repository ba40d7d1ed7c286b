//! The bench `show`: what a question about a Python or JavaScript run costs, against that run without a question.

use super::Options;
use super::samples::at_most;
use super::search::{bundle, of_kind, script};
use crate::Outcome;
use crate::build::Build;

pub fn run(_: &Options) -> Outcome {
    Build::Full.prepare_site()?;
    bundle("debugger/tests/bench/show.ts")?;
    let lines = script("node_modules/.bench/show.mjs", &[])?;

    for (question, share) in of_kind(&lines, "share-") {
        at_most(&format!("{question}, against twice the plain run plus a second"), share, "×", 1.0);
    }
    Ok(())
}
