//! Reads and writes a WebAssembly module, and walks through its code.

use std::path::Path;

use walrus::ir::{VisitorMut, dfs_pre_order_mut};
use walrus::{FunctionId, Module, ModuleConfig};
use wasmparser::{FunctionBody, Parser, Payload, TypeRef};

use xtask::Outcome;

/// All functions that are not imported, in their order.
pub fn functions(module: &Module) -> Vec<FunctionId> {
    module.funcs.iter_local().map(|(id, _)| id).collect()
}

/// The code of those functions as the file has it. Each has its number among all functions, including imported ones.
pub fn bodies(module: &[u8]) -> wasmparser::Result<Vec<(u32, FunctionBody<'_>)>> {
    let (mut bodies, mut number) = (Vec::new(), 0);
    for payload in Parser::new(0).parse_all(module) {
        match payload? {
            Payload::ImportSection(section) => {
                for import in section.into_imports() {
                    number += u32::from(matches!(import?.ty, TypeRef::Func(_)));
                }
            }
            Payload::CodeSectionEntry(body) => {
                bodies.push((number, body));
                number += 1;
            }
            _ => {}
        }
    }
    Ok(bodies)
}

pub fn read(file: &Path) -> Outcome<Module> {
    let mut config = ModuleConfig::new();
    config.generate_producers_section(false);
    config.parse_file(file).map_err(|error| format!("cannot read {}: {error:#}", file.display()))
}

pub fn write(module: &mut Module, file: &Path) -> Outcome {
    module.emit_wasm_file(file).map_err(|error| format!("cannot write {}: {error:#}", file.display()))
}

/// Walks through the code of these functions with a visitor that may change it.
pub fn visit(module: &mut Module, functions: &[FunctionId], visitor: &mut impl VisitorMut) {
    for &id in functions {
        let function = module.funcs.get_mut(id).kind.unwrap_local_mut();
        let entry = function.entry_block();
        dfs_pre_order_mut(visitor, function, entry);
    }
}
