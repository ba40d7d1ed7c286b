//! Generates the JavaScript and the types around a WebAssembly module.
//!
//! wasm-bindgen's own command comes with a test runner and a web server, so we compile only its library.

use std::collections::BTreeMap;
use std::path::Path;

use walrus::Module;
use wasm_bindgen_cli_support::Bindgen;
use xtask::{Outcome, project};

use crate::first_load::copies;

const HASH_DIGITS: usize = 16;

/// The split and a developer's stack traces need the functions' names. They take megabytes.
#[derive(Clone, Copy, PartialEq)]
pub enum Names {
    Keep,
    Drop,
}

/// Writes the module to a folder, with an ES module for the web around it.
pub fn generate(linked: &Path, folder: &Path, names: Names) -> Outcome {
    let renamed = Bindgen::new()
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
            let renamed = shorten_imports(output.wasm_mut());
            output.emit(folder).map(|()| renamed)
        })
        .map_err(|error| format!("cannot generate the bindings of {}: {error:#}", linked.display()))?;

    let file = folder.join(linked.file_name().unwrap_or_default()).with_extension("js");
    let mut script = project::read(&file)?;
    for (long, short) in renamed {
        script = script.replace(&long, &short);
    }
    project::write(&file, script)
}

/// wasm-bindgen ends an import's name with a hash, which gzip cannot compress. A number is just as unique. Returns the new
/// names by the old ones.
fn shorten_imports(module: &mut Module) -> BTreeMap<String, String> {
    let mut renamed = BTreeMap::new();
    for import in module.imports.iter_mut() {
        let Some((start, hash)) = import.name.rsplit_once('_') else { continue };
        if hash.len() != HASH_DIGITS || !hash.bytes().all(|digit| digit.is_ascii_hexdigit()) {
            continue;
        }

        let short = format!("{start}_{}", renamed.len());
        import.name = renamed.entry(import.name.clone()).or_insert(short).clone();
    }
    renamed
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
