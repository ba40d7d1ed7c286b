//! The allocator and the panic hook. The debugger's module includes this file too.

use talc::wasm::{WasmDynamicTalc, new_wasm_dynamic_allocator};
use wasm_bindgen::prelude::*;

/// As fast as the standard library's allocator, and 2 kB less to download.
#[global_allocator]
static ALLOCATOR: WasmDynamicTalc = new_wasm_dynamic_allocator();

/// Turns panics into JavaScript errors that carry the message. After a panic the instance is unusable.
#[wasm_bindgen(start)]
pub fn start() {
    std::panic::set_hook(Box::new(|panic| {
        let place = panic.location().map_or_default(|at| format!(" ({}:{})", at.file(), at.line()));
        let what = panic.payload();
        let text = what
            .downcast_ref::<&str>()
            .copied()
            .or_else(|| what.downcast_ref::<String>().map(String::as_str));
        let text = format!("{}{place}", text.unwrap_or("a panic"));
        // The page shows the message; the console also has the stack.
        web_sys::console::error_1(&text.as_str().into());
        wasm_bindgen::throw_str(&text);
    }));
}
