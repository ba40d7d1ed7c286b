//! Tests of the facade. They belong in `tests/facade/`, which `tests/node.rs` runs in Node and `tests/chromium.rs` in
//! Chromium; `cargo xtask test` runs only these two files. This library is empty; wasm-pack requires one.
