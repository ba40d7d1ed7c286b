//! Generates the JavaScript and the types around a WebAssembly module.
//!
//! wasm-bindgen's own command comes with a test runner and a web server, so we compile only its library.

use std::path::Path;

use wasm_bindgen_cli_support::Bindgen;
use xtask::{Outcome, project};

use crate::first_load::copies;

/// The split and a developer's stack traces need the functions' names. They take megabytes.
#[derive(Clone, Copy, PartialEq)]
pub enum Names {
    Keep,
    Drop,
}

/// Writes the module to a folder, with an ES module for the web around it.
pub fn generate(linked: &Path, folder: &Path, names: Names) -> Outcome {
    Bindgen::new()
        .input_path(linked)
        .typescript(true)
        // Every caller passes the module, and a user's bundler would look for the default file.
        .omit_default_module_path(true)
        // The page calls this function to replace an instance that failed.
        .reset_state_function(true)
        .demangle(names == Names::Keep)
        .remove_name_section(names == Names::Drop)
        .web(true)
        .and_then(Bindgen::generate_output)
        .and_then(|mut output| {
            // The linker's notes are megabytes, and no longer true once the module changes.
            for notes in ["linking", "reloc.CODE", "reloc.DATA"] {
                output.wasm_mut().customs.remove_raw(notes);
            }
            // Every build gains from this, and here it saves reading and writing the module again.
            copies::replace_in(output.wasm_mut());
            output.emit(folder)
        })
        .map_err(|error| format!("cannot generate the bindings of {}: {error:#}", linked.display()))
}

/// The generated JavaScript calls `loadRestOfCore` as a global. Two copies of the core in one program would overwrite
/// each other's, so it becomes a variable of the module, with a function to set it.
pub fn declare_loader(package: &Path) -> Outcome {
    let script = "let loadRestOfCore;\nexport function setRestLoader(load) { loadRestOfCore = load; }\n";
    let types = "export function setRestLoader(load: () => void): void;\n";
    for (name, added) in [("raft_playground.js", script), ("raft_playground.d.ts", types)] {
        let file = package.join(name);
        project::write(&file, project::read(&file)? + "\n" + added)?;
    }
    Ok(())
}
