//! Makes the core quick to load and fast to run.
//!
//! This text is for readers who know Rust and web pages, but not the format of WebAssembly.
//!
//! A visitor waits for the *first load*: the page, its scripts, its font and the core. A first visit runs only a small
//! part of the core's functions. So the build writes the core as two files:
//!
//! - `raft_playground_bg.wasm` has the functions that a first visit runs.
//! - `raft_playground_rest.wasm` has all others. The page fetches it when one of them is first
//!   called, for example to read a CS 3700 test file.
//!
//! Rarely used code can therefore grow freely. What every visitor loads is held to a budget.
//!
//! # What a WebAssembly module consists of
//!
//! - **Functions** have numbers instead of addresses. A call names the number, or an index in a *table* of
//!   functions, which is how Rust's function pointers and trait objects work.
//! - **Memory** is one array of bytes, and a pointer is an index into it.
//! - **Data segments** hold the constants, such as texts and vtables. Each is copied to its address in memory when
//!   the module starts.
//! - **Imports and exports** let JavaScript and other modules use the module's functions, tables and memory. Two
//!   modules that share these work as one program.
//! - **Custom sections** are notes that do not change what the code does, such as the names of functions.
//!
//! # The steps
//!
//! `cargo xtask build` compiles the core, has wasm-bindgen generate the JavaScript around it, and calls
//! [`split_core`].
//!
//! 1. **Compile** with the options in xtask's `build.rs`. rustc inlines only small functions, which shrinks the
//!    first load and costs hardly any speed. The linker keeps the constants apart and notes where pointers are,
//!    which step 5 needs.
//! 2. **Replace short copies** ([`copies`]). Engines leave WebAssembly to copy memory, which is slow for a few
//!    bytes. Generated functions copy word by word instead.
//! 3. **Optimise** with wasm-opt ([`optimise`]). It keeps functions small, since gzip then finds more repetition.
//! 4. **Profile a first visit** ([`profile`]). A script in Node uses the core as a first visitor would, and
//!    counters in the core tell which functions ran.
//! 5. **Split** the functions ([`split`]) and the constants that they read ([`constants`], [`pointers`]). In the
//!    first file, a stub replaces each function that moved. It loads the second file if necessary and calls the
//!    function there. So a function that the profile missed costs a request, but the result is the same.
//! 6. **Optimise the first file** again, and sort both files' functions by name. Similar ones are then neighbors,
//!    which helps gzip.
//! 7. **Add branch hints** ([`hints`]). The same script shows which way each branch usually goes. Engines that read
//!    hints run the core faster.
//!
//! `web/tests/e2e/loads.test.ts` checks the size of the first load. Steps 2 to 7 take longer than compiling,
//! so the build skips them if their input has not changed. [`module`] has what several steps share.
//!
//! # Why not an existing tool
//!
//! - The crate `wasm_split_cli_support` splits at marked functions, and keeps everything that the others *could*
//!   call. With 20 rarely used exports marked (exercises, grading, "Why?" and so on), version 0.2.4 leaves more
//!   in the first file than the whole budget allows.
//! - Binaryen's `wasm-split` uses a profile too, but leaves all constants in the first file, and the npm package
//!   that provides our wasm-opt does not include it.

mod constants;
pub mod copies;
pub mod hints;
mod module;
pub mod optimise;
mod pointers;
pub mod profile;
mod split;

use std::path::Path;

use xtask::Outcome;

/// Leaves in the file `core` what a first visit runs, and moves everything else to the file `rest`. `linked` is the
/// core before wasm-bindgen changed it, with the linker's notes.
pub fn split_core(linked: &Path, core: &Path, rest: &Path) -> Outcome {
    let pointers = pointers::in_constants(linked)?;
    optimise::before_split(core)?;
    let used = split::functions_that_run(core, |file| profile::first_use(file, &[]))?;
    split::in_two(core, &used, &pointers, rest)?;
    optimise::first_file(core)?;
    optimise::second_file(rest)?;
    // Everything that runs for each message is in the first file. Code that runs only once a frame is not worth the
    // bytes of its hints.
    hints::add(core, |file| profile::first_use(file, &["--few-frames"]))
}

/// Optimises a module that stays in one file, as the benches measure it.
pub fn optimise_unsplit(wasm: &Path) -> Outcome {
    copies::replace(wasm)?;
    optimise::without_split(wasm)
}
