//! Fails `wasm-pack test` if a test lacks the import of `test`.
//!
//! Such a test is a plain `#[test]`, which wasm-pack skips without a word. So this crate adds a test of its own to every
//! file that uses it. That test starts Rust's own test runner, to see whether a plain test makes a cluster.

use std::cell::RefCell;
use std::panic::{self, Location};
use std::sync::Arc;
use std::thread;

use wasm_bindgen::prelude::*;

use crate::panics::{self, place_of};

thread_local! {
    /// While the plain tests run, the lines at which they have made a cluster.
    static SKIPPED: RefCell<Option<Vec<String>>> = const { RefCell::new(None) };
}

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = Reflect)]
    fn get(object: &JsValue, key: &str) -> JsValue;

    type Error;

    #[wasm_bindgen(constructor)]
    fn new() -> Error;

    #[wasm_bindgen(method, getter)]
    fn stack(this: &Error) -> Option<String>;

    #[wasm_bindgen(catch, js_namespace = Reflect, js_name = apply)]
    fn call(function: &JsValue, this: JsValue, arguments: Vec<JsValue>) -> Result<(), JsValue>;
}

#[wasm_bindgen_test::wasm_bindgen_test]
fn no_test_is_skipped() {
    // Rust's runner sets a panic hook, which wasm32 does not allow after any panic. A dependency's test runs first.
    if thread::panicking() {
        return;
    }

    // An example in a doc comment is a program of its own, and needs no import. Rustdoc always gives it this name.
    if Error::new().stack().is_some_and(|stack| stack.contains("rust_out.wasm")) {
        return;
    }

    SKIPPED.set(Some(Vec::new()));
    let has_passed = run_plain_tests();
    let lines = SKIPPED.take().unwrap_or_default().join(", ");

    assert!(
        lines.is_empty(),
        "wasm-pack skips the test at {lines}. Add `use playground_cluster::test;` to its file or module"
    );

    let place = panics::last().and_then(|panic| panic.place).unwrap_or_default();
    assert!(
        has_passed,
        "a plain #[test] panics in WebAssembly ({place}), so wasm-pack may skip further tests. Add \
         `use playground_cluster::test;` to its module, or mark it with #[cfg(not(target_family = \"wasm\"))]"
    );
}

/// Whether the caller is a plain test, which must then return at once.
#[track_caller]
pub(crate) fn is_plain_test() -> bool {
    let line = Location::caller();

    SKIPPED.with_borrow_mut(|skipped| {
        let Some(lines) = skipped else { return false };
        lines.push(place_of(line));
        true
    })
}

/// Returns false if one of them panics.
fn run_plain_tests() -> bool {
    panics::watch();

    // Rust's runner removes the panic hook at its end, and wasm-pack's runner needs it.
    let hook: Arc<dyn Fn(&panic::PanicHookInfo<'_>) + Send + Sync> = panic::take_hook().into();
    let set_hook = || {
        let hook = Arc::clone(&hook);
        panic::set_hook(Box::new(move |panic| hook(panic)));
    };
    set_hook();

    // A build that is no test may have no `main`, so we must not link to it.
    let main = get(&wasm_bindgen::exports(), "main");
    let has_passed = panics::silently(|| call(&main, JsValue::UNDEFINED, Vec::new()).is_ok());

    if !thread::panicking() {
        set_hook();
    }
    has_passed
}
