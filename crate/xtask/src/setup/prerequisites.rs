//! Checks Rust and Node, before a long build starts.
//!
//! Cargo has already checked Rust's version, and the linker has linked this program.

use super::{WASM_TARGET, has_wasm_target, node_version, wasm_target};
use crate::Outcome;
use crate::process::find;

const OLDEST_NODE: u32 = 26;

struct Machine {
    /// Node's version, or why it does not run. None if it is not on the PATH.
    node: Option<Outcome<u32>>,
    has_npm: bool,
    can_compile_wasm: bool,
}

/// Names everything that is missing, so that one round of installing is enough.
pub fn check() -> Outcome {
    let problems = problems(&Machine {
        node: find("node").map(|_| node_version()),
        has_npm: find("npm").is_some(),
        can_compile_wasm: has_wasm_target() || find("rustup").is_some(),
    });
    if !problems.is_empty() {
        return Err(problems.join("\n"));
    }
    wasm_target()
}

fn problems(machine: &Machine) -> Vec<String> {
    let mut problems = Vec::new();
    let remedy = format!("Install Node {OLDEST_NODE}: https://nodejs.org/en/download");
    match &machine.node {
        None => problems.push(format!("Node is missing. {remedy}")),
        Some(Err(reason)) => problems.push(format!("Node is installed, but does not run: {reason}")),
        Some(Ok(major)) if *major < OLDEST_NODE => {
            problems.push(format!("Node {major} cannot build the page. {remedy}"));
        }
        Some(Ok(_)) => {}
    }
    if !machine.has_npm {
        problems.push("npm is missing. It comes with Node, or as your system's package npm.".to_owned());
    }
    if !machine.can_compile_wasm {
        problems.push(format!(
            "The Rust target {WASM_TARGET} is missing, and so is rustup, which would add it: https://rustup.rs"
        ));
    }
    problems
}

#[cfg(test)]
mod tests {
    use super::{Machine, problems};

    #[test]
    fn everything_that_is_missing_is_named_at_once() {
        let found = problems(&Machine { node: None, has_npm: false, can_compile_wasm: false });
        let starts: Vec<&str> = found.iter().filter_map(|problem| problem.split(" is ").next()).collect();
        assert_eq!(starts, ["Node", "npm", "The Rust target wasm32-unknown-unknown"]);
    }

    #[test]
    fn a_node_that_cannot_be_started_is_not_called_missing() {
        let node = Some(Err("Exec format error".to_owned()));
        let found = problems(&Machine { node, has_npm: true, can_compile_wasm: true });
        assert_eq!(found, ["Node is installed, but does not run: Exec format error"]);
    }

    #[test]
    fn an_old_node_is_refused() {
        let accepts = |node| {
            problems(&Machine { node: Some(Ok(node)), has_npm: true, can_compile_wasm: true }).is_empty()
        };
        assert_eq!([20, 25, 26, 27].map(accepts), [false, false, true, true]);
    }
}
