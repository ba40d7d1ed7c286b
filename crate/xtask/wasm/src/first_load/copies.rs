//! Replaces short copies of memory by generated functions.
//!
//! The compiler moves a message or an effect with the instruction `memory.copy`, for which engines leave
//! WebAssembly. That is slow for a few bytes. A function that loads and stores word by word takes a few
//! nanoseconds. There is one for each length, and a call of it is shorter than the instruction that it replaces.
//!
//! Not copying is better still: a processor stalls when it reads as one word what was just written in parts.
//! So `Transport` in `crate/sim/src/sim` builds and reads each envelope in place.

use std::collections::BTreeMap;
use std::path::Path;

use walrus::ir::{
    Call, Const, ExtendedLoad, Instr, InstrSeq, LoadKind, MemArg, StoreKind, Value, VisitorMut,
};
use walrus::{FunctionBuilder, FunctionId, LocalId, MemoryId, Module, ValType};

use super::module;
use xtask::Outcome;

/// In bytes. Longer copies are rare, and worth leaving WebAssembly for.
const LONGEST: i32 = 128;

/// Replaces each copy of a known length, up to [`LONGEST`].
pub fn replace(wasm: &Path) -> Outcome {
    let mut module = module::read(wasm)?;
    replace_in(&mut module);
    module::write(&mut module, wasm)
}

/// Like [`replace`], for a module that is already in memory.
pub fn replace_in(module: &mut Module) {
    let Some(memory) = module.memories.iter().map(walrus::Memory::id).next() else { return };
    let own = module::functions(module);
    let mut copiers = Copiers::default();
    // The first visit only finds the lengths, the second replaces the copies.
    module::visit(module, &own, &mut copiers);
    for (&length, function) in &mut copiers.0 {
        *function = Some(copier(module, memory, length));
    }
    module::visit(module, &own, &mut copiers);
}

/// The function for each length, once it is generated.
#[derive(Default)]
struct Copiers(BTreeMap<i32, Option<FunctionId>>);

impl VisitorMut for Copiers {
    fn start_instr_seq_mut(&mut self, sequence: &mut InstrSeq) {
        for index in (1..sequence.instrs.len()).rev() {
            let [(length, _), (copy, _)] = &sequence.instrs[index - 1..=index] else { continue };
            if let (Instr::Const(Const { value: Value::I32(length @ 1..=LONGEST) }), Instr::MemoryCopy(_)) =
                (length, copy)
                && let Some(func) = *self.0.entry(*length).or_default()
            {
                sequence.instrs[index].0 = Call { func }.into();
                sequence.instrs.remove(index - 1);
            }
        }
    }
}

/// Generates a function that copies `length` bytes to its first argument from its second. It loads everything
/// before it stores anything, since the two may overlap.
fn copier(module: &mut Module, memory: MemoryId, length: i32) -> FunctionId {
    let (to, from) = (module.locals.add(ValType::I32), module.locals.add(ValType::I32));
    let parts: Vec<(Part, u64, LocalId)> =
        parts(length as u64).map(|(part, offset)| (part, offset, module.locals.add(part.ty))).collect();
    let mut function = FunctionBuilder::new(&mut module.types, &[ValType::I32, ValType::I32], &[]);
    function.name(format!("copy_{length}"));
    let mut body = function.func_body();
    let place = |offset| MemArg { align: 1, offset };
    for &(part, offset, word) in &parts {
        body.local_get(from).load(memory, part.load, place(offset)).local_set(word);
    }
    for &(part, offset, word) in &parts {
        body.local_get(to).local_get(word).store(memory, part.store, place(offset));
    }
    function.finish(vec![to, from], &mut module.funcs)
}

/// A number of bytes that one load and one store can move.
#[derive(Clone, Copy)]
struct Part {
    bytes: u64,
    ty: ValType,
    load: LoadKind,
    store: StoreKind,
}

const PARTS: [Part; 4] = [
    Part {
        bytes: 8,
        ty: ValType::I64,
        load: LoadKind::I64 { atomic: false },
        store: StoreKind::I64 { atomic: false },
    },
    Part {
        bytes: 4,
        ty: ValType::I32,
        load: LoadKind::I32 { atomic: false },
        store: StoreKind::I32 { atomic: false },
    },
    Part {
        bytes: 2,
        ty: ValType::I32,
        load: LoadKind::I32_16 { kind: ExtendedLoad::ZeroExtend },
        store: StoreKind::I32_16 { atomic: false },
    },
    Part {
        bytes: 1,
        ty: ValType::I32,
        load: LoadKind::I32_8 { kind: ExtendedLoad::ZeroExtend },
        store: StoreKind::I32_8 { atomic: false },
    },
];

/// The largest parts that add up to `length`, each with its offset.
fn parts(length: u64) -> impl Iterator<Item = (Part, u64)> {
    let mut offset = 0;
    std::iter::from_fn(move || {
        let part = *PARTS.iter().find(|part| offset + part.bytes <= length)?;
        offset += part.bytes;
        Some((part, offset - part.bytes))
    })
}

#[cfg(test)]
mod tests {
    use super::parts;

    #[test]
    fn the_parts_of_a_copy_lie_end_to_end_and_make_up_its_length() {
        for length in 0..=300 {
            let mut end = 0;
            for (part, offset) in parts(length) {
                assert_eq!(offset, end, "a part of a copy of {length} bytes");
                end += part.bytes;
            }
            assert_eq!(end, length);
        }
    }
}
