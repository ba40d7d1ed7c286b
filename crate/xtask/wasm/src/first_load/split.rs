//! Splits the core into two files: the functions that a first visit runs, and all others.
//!
//! In the first file, a stub stands in for each function that moved:
//!
//! ```text
//! if table[n] is empty { load the second file }
//! table[n](arguments)
//! ```
//!
//! The second file fills this table when it is loaded. It imports everything that it needs of the first file:
//! memory, tables, global variables and functions. Its constants come with it (`constants.rs`).

use std::collections::BTreeSet;
use std::path::Path;

use walrus::ir::{Const, GlobalSet, Value};
use walrus::{
    ConstExpr, ElementItems, ElementKind, ExportItem, FunctionBuilder, FunctionId, FunctionKind, GlobalKind,
    ImportKind, ImportedFunction, LocalId, Module, RefType, TableId, TypeId, passes,
};

use super::module::{functions, read, write};
use super::{constants, profile};
use xtask::Outcome;

/// The name under which the second file imports from the first (`web/src/engine/core/wasm.ts`).
const CORE: &str = "core";

/// The export that is the table of moved functions.
const TABLE: &str = "rest";

/// wasm-bindgen's name for the JavaScript function that loads the second file, without the hash at its end.
const LOAD: &str = "__wbg_loadRestOfCore_";

/// Returns the positions of the core's functions that run when `profile` uses it.
pub fn functions_that_run(
    core: &Path,
    profile: impl FnOnce(&Path) -> Outcome<profile::Counts>,
) -> Outcome<BTreeSet<usize>> {
    let mut module = read(core)?;
    let all = functions(&module);
    let counters = profile::add_counters(&mut module, 0..all.len());

    for (id, counter) in all.into_iter().zip(counters.into_values()) {
        let function = module.funcs.get_mut(id).kind.unwrap_local_mut();
        let entry = function.entry_block();
        let mut body = function.builder_mut().instr_seq(entry);
        // This sets the counter to 1: it only matters whether the function ran.
        body.instr_at(0, Const { value: Value::I64(1) });
        body.instr_at(1, GlobalSet { global: counter });
    }
    Ok(profile::counts(&mut module, core, profile)?.into_keys().collect())
}

/// Moves all functions but the `used` ones from the file `core` to the file `rest`. `pointers` are the addresses of
/// all pointers in constants.
pub fn in_two(core: &Path, used: &BTreeSet<usize>, pointers: &BTreeSet<u32>, rest: &Path) -> Outcome {
    // Both begin as the whole core, so a function has the same position in both.
    let (mut first, mut second) = (read(core)?, read(core)?);
    let all = functions(&first);
    let moved: Vec<usize> = (0..all.len()).filter(|position| !used.contains(position)).collect();
    let staying = used.iter().map(|&position| all[position]);
    constants::divide(&mut first, &mut second, staying, pointers);
    replace_by_stubs(&mut first, &moved)?;
    keep_only_functions(&mut second, &moved);
    import_from_first(&mut first, &mut second, used);
    passes::gc::run(&mut first);
    write(&mut first, core)?;
    write(&mut second, rest)
}

fn replace_by_stubs(first: &mut Module, moved: &[usize]) -> Outcome {
    let load = first.imports.iter().find_map(|import| match import.kind {
        ImportKind::Function(id) if import.name.starts_with(LOAD) => Some(id),
        _ => None,
    });
    let load = load.ok_or("the core does not import the function that loads its second file")?;
    let count = moved.len() as u64;
    let table = first.tables.add_local(false, count, Some(count), RefType::FUNCREF);
    first.exports.add(TABLE, table);
    let functions = functions(first);
    for (index, &position) in moved.iter().enumerate() {
        let id = functions[position];
        let stub = stub(first, first.funcs.get(id).ty(), load, table, index as i32);
        first.funcs.get_mut(id).kind = stub;
    }
    Ok(())
}

/// A function that calls the one at `index` of the table, after loading the second file if it is not there yet.
fn stub(first: &mut Module, ty: TypeId, load: FunctionId, table: TableId, index: i32) -> FunctionKind {
    let (parameters, results) = (first.types.params(ty).to_vec(), first.types.results(ty).to_vec());
    let arguments: Vec<LocalId> = parameters.iter().map(|&of| first.locals.add(of)).collect();
    let mut function = FunctionBuilder::new(&mut first.types, &parameters, &results);
    let mut body = function.func_body();
    body.i32_const(index).table_get(table).ref_is_null().if_else(
        None,
        |missing| {
            missing.call(load);
        },
        |_| {},
    );
    for &argument in &arguments {
        body.local_get(argument);
    }
    body.i32_const(index).call_indirect(ty, table);
    FunctionKind::Local(function.local_func(arguments))
}

/// Removes what only the first file does at its start, and has the second one fill the table with the moved
/// functions.
fn keep_only_functions(second: &mut Module, moved: &[usize]) {
    second.start = None;
    for export in second.exports.iter().map(walrus::Export::id).collect::<Vec<_>>() {
        second.exports.delete(export);
    }
    second.tables.iter_mut().for_each(|table| table.elem_segments.clear());
    for segment in second.elements.iter().map(walrus::Element::id).collect::<Vec<_>>() {
        second.elements.delete(segment);
    }
    let functions = functions(second);
    let count = moved.len() as u64;
    let (table, _) = second.add_import_table(CORE, TABLE, false, count, Some(count), RefType::FUNCREF);
    let filled = ElementItems::Functions(moved.iter().map(|&position| functions[position]).collect());
    let offset = ConstExpr::Value(Value::I32(0));
    let segment = second.elements.add(ElementKind::Active { table, offset }, filled);
    second.tables.get_mut(table).elem_segments.insert(segment);
}

/// What the second file may import: a temporary name, and the item of the first file.
type Shared = Vec<(String, ExportItem)>;

/// Turns everything that the second file uses of the first into imports, and has the first file export it.
fn import_from_first(first: &mut Module, second: &mut Module, used: &BTreeSet<usize>) {
    let mut shared = share_state(first, second);
    shared.extend(share_functions(first, second, used));
    shared.extend(share_javascript(first, second));
    // Removes the imports that nothing uses.
    passes::gc::run(second);
    // wasm-opt will sort the functions by name. With export names in the same order, gzip compresses better.
    shared.sort_by_key(|(_, item)| match item {
        ExportItem::Function(id) => first.funcs.get(*id).name.clone(),
        _ => None,
    });
    let mut names = (0..).map(|number: usize| format!("f{number}"));
    for (temporary, item) in shared {
        let same =
            second.imports.iter_mut().filter(|import| import.module == CORE && import.name == temporary);
        let mut imports = same.peekable();
        let Some(name) = imports.peek().and_then(|_| names.next()) else { continue };
        imports.for_each(|import| import.name.clone_from(&name));
        first.exports.add(&name, item);
    }
}

/// Shares memory, tables and global variables.
fn share_state(first: &Module, second: &mut Module) -> Shared {
    let mut shared = Shared::new();
    let memories: Vec<_> = second.memories.iter().map(walrus::Memory::id).collect();
    for (number, (id, original)) in memories.into_iter().zip(first.memories.iter()).enumerate() {
        let name = format!("m{number}");
        second.memories.get_mut(id).import = Some(second.imports.add(CORE, &name, id));
        shared.push((name, original.id().into()));
    }
    // The table of moved functions is imported already.
    let tables = second.tables.iter().filter(|table| table.import.is_none());
    let tables: Vec<_> = tables.map(walrus::Table::id).collect();
    for (number, (id, original)) in tables.into_iter().zip(first.tables.iter()).enumerate() {
        let name = format!("t{number}");
        second.tables.get_mut(id).import = Some(second.imports.add(CORE, &name, id));
        shared.push((name, original.id().into()));
    }
    let globals: Vec<_> = second.globals.iter().map(walrus::Global::id).collect();
    for (number, (id, original)) in globals.into_iter().zip(first.globals.iter()).enumerate() {
        let name = format!("g{number}");
        second.globals.get_mut(id).kind = GlobalKind::Import(second.imports.add(CORE, &name, id));
        shared.push((name, original.id().into()));
    }
    shared
}

/// Shares the functions that stay in the first file.
fn share_functions(first: &Module, second: &mut Module, used: &BTreeSet<usize>) -> Shared {
    let (originals, copies) = (functions(first), functions(second));
    let mut shared = Shared::new();
    for &position in used {
        let (name, id) = (format!("own{position}"), copies[position]);
        let ty = second.funcs.get(id).ty();
        let import = second.imports.add(CORE, &name, id);
        second.funcs.get_mut(id).kind = FunctionKind::Import(ImportedFunction { import, ty });
        shared.push((name, originals[position].into()));
    }
    shared
}

/// Passes on the JavaScript functions that the first file imports.
fn share_javascript(first: &Module, second: &mut Module) -> Shared {
    let mut shared = Shared::new();
    for (number, import) in first.imports.iter().enumerate() {
        let ImportKind::Function(id) = import.kind else { continue };
        let temporary = format!("i{number}");
        let same =
            second.imports.iter_mut().filter(|other| other.module != CORE && other.name == import.name);
        for other in same {
            (other.module, other.name) = (CORE.to_owned(), temporary.clone());
        }
        shared.push((temporary, id.into()));
    }
    shared
}
