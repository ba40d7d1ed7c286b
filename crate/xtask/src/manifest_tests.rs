//! What our manifests mean for other people's projects and commands.

use tinyjson::JsonValue;

use crate::process::output;
use crate::project;

fn text(value: &JsonValue) -> &str {
    value.get::<String>().unwrap()
}

fn list(value: &JsonValue) -> &[JsonValue] {
    value.get::<Vec<JsonValue>>().unwrap()
}

fn metadata() -> JsonValue {
    output("cargo", &["metadata", "--no-deps", "--format-version", "1"]).unwrap().parse().unwrap()
}

/// A library's pin conflicts with its users' lock files. The build tool's pin holds only our own build to one version.
#[test]
fn only_the_build_tool_pins_a_version() {
    let metadata = metadata();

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
fn cargo_test_in_the_top_folder_tests_every_member() {
    let metadata = metadata();
    assert_eq!(
        list(&metadata["workspace_default_members"]).len(),
        list(&metadata["workspace_members"]).len()
    );
}

#[test]
fn the_first_test_of_a_cluster_does_not_build_the_page() {
    let tree = ["tree", "--package=wasm-tests", "--target=wasm32-unknown-unknown", "--prefix=none"];
    let packages = output("cargo", &tree).unwrap();

    assert!(packages.contains("playground-cluster v"), "{packages}");
    for unused in ["raft-playground v", "playground-what-if v", "tsify v", "proptest v"] {
        assert!(!packages.contains(unused), "{unused}");
    }
}

#[test]
fn the_line_that_wasm_pack_quotes_in_the_top_folder_says_what_to_type() {
    let manifest = project::read(&project::root().join("Cargo.toml")).unwrap();
    assert!(manifest.lines().next().unwrap().ends_with("wasm-pack test --node wasm-tests"));
}

#[test]
fn npm_run_build_and_npm_test_also_compile_the_cores() {
    let package: JsonValue = project::read(&project::web().join("package.json")).unwrap().parse().unwrap();
    assert_eq!(text(&package["scripts"]["build"]), "cargo xtask build");
    assert_eq!(text(&package["scripts"]["test"]), "cargo xtask test --quick");
}
