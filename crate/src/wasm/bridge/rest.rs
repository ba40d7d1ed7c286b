//! Loads the second part of the core on demand.
//!
//! The build splits the module into two files (`crate/xtask/wasm/src/first_load`). The first has what runs when the page
//! opens and in its first use; everything else, such as reading a CS 3700 test file, is in the second. So
//! rarely used code can grow without slowing down the first visit. Calling a function that is not there yet calls
//! [`load`] first. In an unsplit module, as in tests, nothing calls it.

use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// Loads the second file and returns once its functions are callable. `web/src/engine/core/wasm.ts` defines it.
    #[wasm_bindgen(js_name = loadRestOfCore)]
    fn load();
}

/// Loads the second file now. This export also keeps `load` among the module's imports, where the stubs
/// that `split.rs` generates need it.
#[wasm_bindgen]
pub fn load_rest() {
    load();
}
