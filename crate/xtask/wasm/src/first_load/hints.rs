//! Adds branch hints: which way a branch nearly always goes.
//!
//! An engine that reads them, as Chromium's does, puts the rare code aside. What runs for each message then fits
//! into the processor's cache, and a put takes an eighth less time. Other engines skip the custom section with the
//! hints.

use std::fs;
use std::path::Path;

use walrus::ir::{
    BinaryOp, Binop, Const, GlobalGet, GlobalSet, Instr, InstrSeq, LocalGet, LocalSet, Select, Value,
    VisitorMut,
};
use walrus::{GlobalId, LocalId, Module, ValType};
use wasm_encoder::{BranchHint, BranchHints, Section};
use wasmparser::{Operator, Parser, Payload};

use super::module;
use super::profile::{self, Counts};
use xtask::Outcome;

/// Branches that the profile reached less often get no hint, since each hint adds to the first load.
const OFTEN: u64 = 1000;

/// A direction is rare if the branch takes it at most once in this many times.
const SELDOM: u64 = 20;

/// One counter holds both numbers of a branch: how often it was reached in its lower half, and how often it was
/// taken in its upper half. These are the steps by which it grows.
const REACHED: u64 = 1;
const TAKEN: u64 = 1 << 32 | REACHED;

/// Adds hints to a module from the counts of `profile`, which uses it.
pub fn add(wasm: &Path, profile: impl FnOnce(&Path) -> Outcome<Counts>) -> Outcome {
    let failure =
        |error: &dyn std::fmt::Display| format!("cannot add branch hints to {}: {error}", wasm.display());
    let module = fs::read(wasm).map_err(|error| failure(&error))?;
    let functions = functions(&module).map_err(|error| failure(&error))?;
    let counts = profile::counts(&mut with_counters(wasm, &functions)?, wasm, profile)?;
    let hinted = with_hints(&module, &functions, &counts).map_err(|error| failure(&error))?;
    fs::write(wasm, hinted).map_err(|error| failure(&error))
}

/// A function that is not imported. Positions are bytes in the file.
struct Function {
    /// Its number among all functions, including imported ones.
    number: u32,
    start: usize,
    branches: Vec<usize>,
}

fn functions(module: &[u8]) -> wasmparser::Result<Vec<Function>> {
    let mut functions = Vec::new();
    for (number, body) in module::bodies(module)? {
        let mut branches = Vec::new();
        for operator in body.get_operators_reader()?.into_iter_with_offsets() {
            if let (Operator::If { .. } | Operator::BrIf { .. }, position) = operator? {
                branches.push(position);
            }
        }
        functions.push(Function { number, start: body.range().start, branches });
    }
    Ok(functions)
}

/// The module with a counter for each branch, numbered by the branch's position.
fn with_counters(wasm: &Path, functions: &[Function]) -> Outcome<Module> {
    let mut module = module::read(wasm)?;
    let branches = functions.iter().flat_map(|function| &function.branches);
    let counters = profile::add_counters(&mut module, branches.copied());
    let condition = module.locals.add(ValType::I32);
    let mut counting = Counting { counters, condition };
    let own = module::functions(&module);
    module::visit(&mut module, &own, &mut counting);
    Ok(module)
}

/// Inserts the counting before each branch.
struct Counting {
    counters: profile::Counters,
    /// A variable that keeps the branch's condition meanwhile.
    condition: LocalId,
}

impl VisitorMut for Counting {
    fn start_instr_seq_mut(&mut self, sequence: &mut InstrSeq) {
        for at in (0..sequence.instrs.len()).rev() {
            let &(Instr::IfElse(_) | Instr::BrIf(_), position) = &sequence.instrs[at] else { continue };
            if let Some(&counter) = self.counters.get(&(position.data() as usize)) {
                let count = count(self.condition, counter).map(|instruction| (instruction, position));
                sequence.instrs.splice(at..at, count);
            }
        }
    }
}

/// `counter += if condition { TAKEN } else { REACHED }`, with the condition taken from the stack and put back.
fn count(condition: LocalId, counter: GlobalId) -> [Instr; 9] {
    let number = |value: u64| Const { value: Value::I64(value.cast_signed()) };
    [
        LocalSet { local: condition }.into(),
        GlobalGet { global: counter }.into(),
        number(TAKEN).into(),
        number(REACHED).into(),
        LocalGet { local: condition }.into(),
        Select { ty: None }.into(),
        Binop { op: BinaryOp::I64Add }.into(),
        GlobalSet { global: counter }.into(),
        LocalGet { local: condition }.into(),
    ]
}

/// The module with its hints, which must come before the code.
fn with_hints(module: &[u8], functions: &[Function], counts: &Counts) -> wasmparser::Result<Vec<u8>> {
    let mut hints = BranchHints::new();
    for function in functions {
        let of_function = function.branches.iter().filter_map(|&position| {
            let branch_hint_value = u32::from(mostly_taken(*counts.get(&position)?)?);
            Some(BranchHint { branch_func_offset: (position - function.start) as u32, branch_hint_value })
        });
        let of_function: Vec<BranchHint> = of_function.collect();
        if !of_function.is_empty() {
            hints.function_hints(function.number, of_function);
        }
    }
    let mut before_code = 0;
    for payload in Parser::new(0).parse_all(module) {
        let payload = payload?;
        if matches!(payload, Payload::CodeSectionStart { .. }) {
            break;
        }
        before_code = payload.as_section().map_or(before_code, |(_, section)| section.end);
    }
    let mut hinted = module[..before_code].to_vec();
    hints.append_to(&mut hinted);
    hinted.extend_from_slice(&module[before_code..]);
    Ok(hinted)
}

/// Whether a branch is nearly always taken or nearly never; nothing if it goes both ways or seldom runs.
fn mostly_taken(count: u64) -> Option<bool> {
    let (taken, reached) = (count >> 32, count & u64::from(u32::MAX));
    let seldom = |times: u64| times * SELDOM <= reached;
    (reached >= OFTEN && (seldom(taken) || seldom(reached - taken))).then(|| !seldom(taken))
}

#[cfg(test)]
mod tests {
    use wasm_encoder::{CodeSection, Function as Body, FunctionSection, TypeSection};
    use wasmparser::KnownCustom;

    use super::*;

    /// A module with one function that has this many branches.
    fn module(branches: usize) -> Vec<u8> {
        let (mut types, mut functions, mut code) =
            (TypeSection::new(), FunctionSection::new(), CodeSection::new());
        types.ty().function([wasm_encoder::ValType::I32], []);
        functions.function(0);
        let mut body = Body::new([]);
        for _ in 0..branches {
            body.instructions().local_get(0).br_if(0);
        }
        body.instructions().end();
        code.function(&body);
        wasm_encoder::Module::new().section(&types).section(&functions).section(&code).clone().finish()
    }

    #[test]
    fn branches_that_run_often_and_mostly_one_way_get_hints_before_the_code() {
        let module = module(4);
        let functions = functions(&module).expect("the module is valid");
        let branches = &functions[0].branches;
        let counts = [TAKEN * OFTEN, REACHED * OFTEN, TAKEN * OFTEN + REACHED * OFTEN, TAKEN * (OFTEN - 1)];
        let counts = branches.iter().copied().zip(counts).collect();
        let hinted = with_hints(&module, &functions, &counts).expect("the module is valid");
        let (mut found, mut has_code) = (Vec::new(), false);
        for payload in Parser::new(0).parse_all(&hinted) {
            match payload.expect("the module is still valid") {
                Payload::CodeSectionEntry(_) => has_code = true,
                Payload::CustomSection(section) => {
                    let KnownCustom::BranchHints(section) = section.as_known() else {
                        panic!("another section")
                    };
                    assert!(!has_code, "hints come before the code");
                    for function in section {
                        let function = function.expect("a function with hints");
                        let hints = function.hints.into_iter().map(|hint| hint.expect("a hint"));
                        found.extend(hints.map(|hint| (function.func, hint.func_offset, hint.taken)));
                    }
                }
                _ => {}
            }
        }
        let at = |nth: usize| (branches[nth] - functions[0].start) as u32;
        assert_eq!(found, [(0, at(0), true), (0, at(1), false)]);
        assert!(has_code);
    }
}
