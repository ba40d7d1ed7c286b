//! The exports for `web/tests/bench/speed.ts`, which calls them in this order.
//!
//! Both sides manage their memory as our module's `Replica` does: with its allocator and its `Room`.

use std::cell::{Cell, RefCell};

use talc::wasm::{WasmDynamicTalc, new_wasm_dynamic_allocator};

use crate::room::Room;
use crate::{NewCluster, Run};

#[global_allocator]
static ALLOCATOR: WasmDynamicTalc = new_wasm_dynamic_allocator();

thread_local! {
    static NEW_CLUSTER: Cell<Option<NewCluster>> = const { Cell::new(None) };
    static RUN: RefCell<Option<Run>> = const { RefCell::new(None) };
}

pub fn main(new_cluster: NewCluster) {
    NEW_CLUSTER.set(Some(new_cluster));
}

#[unsafe(no_mangle)]
extern "C" fn prepare(kind: u32, keys: u32, batch_len: u32, value_len: u32, command_count: u32) {
    let new_cluster = NEW_CLUSTER.get().expect("`main` has run");
    RUN.set(Some(Run::new(new_cluster, [kind, keys, batch_len, value_len, command_count])));
}

#[unsafe(no_mangle)]
extern "C" fn apply_all() {
    let mut room = Room::default();
    RUN.with_borrow_mut(|run| run.as_mut().expect("`prepare` has run").apply_all(|| room.keep_ahead()));
}

#[unsafe(no_mangle)]
extern "C" fn hash_of_pairs() -> u32 {
    RUN.with_borrow(|run| run.as_ref().expect("`prepare` has run").hash_of_pairs())
}
