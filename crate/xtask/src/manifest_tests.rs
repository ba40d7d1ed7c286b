//! What our manifests mean for other people's projects and commands. No test here asks a registry.

use tinyjson::JsonValue;

use crate::process::output;
use crate::project;

fn text(value: &JsonValue) -> &str {
    value.get::<String>().unwrap()
}

fn list(value: &JsonValue) -> &[JsonValue] {
    value.get::<Vec<JsonValue>>().unwrap()
}

/// A library's pin conflicts with its users' lock files. The build tool's pin holds only our own build to one version.
#[test]
fn only_the_build_tool_pins_a_version() {
    let printed = output("cargo", &["metadata", "--no-deps", "--format-version", "1"]).unwrap();
    let metadata: JsonValue = printed.parse().unwrap();

    let mut pins = Vec::new();
    for package in list(&metadata["packages"]) {
        for dependency in list(&package["dependencies"]) {
            let mut bounds = text(&dependency["req"]).split(", ");
            if bounds.any(|bound| bound.starts_with(['=', '~', '<'])) {
                pins.push((text(&package["name"]), text(&dependency["name"])));
            }
        }
    }
    assert_eq!(pins, [("xtask-wasm", "wasm-bindgen-cli-support")]);
}

#[test]
fn the_line_that_wasm_pack_quotes_in_the_top_folder_says_what_to_type() {
    let manifest = project::read(&project::root().join("Cargo.toml")).unwrap();
    assert!(manifest.lines().next().unwrap().ends_with("wasm-pack test --node wasm-tests"));
}

#[test]
fn npm_run_build_also_compiles_the_cores() {
    let package: JsonValue = project::read(&project::web().join("package.json")).unwrap().parse().unwrap();
    assert_eq!(text(&package["scripts"]["build"]), "cargo xtask build");
}
