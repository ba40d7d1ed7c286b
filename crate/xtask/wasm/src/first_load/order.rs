//! Finds an order in which similar functions are neighbors.
//!
//! gzip only sees repetitions within 32 kB, and a near one takes fewer bits than a far one. The constants were chosen by
//! measuring the core's first file.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use wasm_encoder::{NameMap, NameSection, Section};

use super::module::bodies;
use xtask::{Outcome, project};

/// Two functions are similar if they share many sequences of this many bytes.
const SEQUENCE: usize = 5;

/// Similarity to a function counts half after this many further bytes.
const HALF_DISTANCE: f64 = 6000.0;

/// A long function shares more by chance, so its similarity is divided by this power of its length.
const LENGTH_POWER: f64 = 0.7;

/// Names each function of a module without names after its place in the order. wasm-opt can then sort them by name.
pub fn name_functions(wasm: &Path) -> Outcome {
    let failure = |error: &dyn std::fmt::Display| format!("cannot read {}: {error}", wasm.display());
    let mut module = fs::read(wasm).map_err(|error| failure(&error))?;
    let functions = bodies(&module).map_err(|error| failure(&error))?;
    let code: Vec<&[u8]> = functions.iter().map(|(_, body)| body.as_bytes()).collect();

    let mut names = NameMap::new();
    for ((number, _), place) in functions.iter().zip(places(&code)) {
        names.append(*number, &format!("place{place:06}"));
    }

    let mut section = NameSection::new();
    section.functions(&names);
    section.append_to(&mut module);
    project::write(wasm, module)
}

/// Each function's place. The next function is always the one that is most similar to the latest ones.
fn places(code: &[&[u8]]) -> Vec<usize> {
    let sequences: Vec<BTreeSet<&[u8]>> =
        code.iter().map(|bytes| bytes.windows(SEQUENCE).collect()).collect();
    let mut functions_with: BTreeMap<&[u8], Vec<usize>> = BTreeMap::new();
    for (function, own) in sequences.iter().enumerate() {
        for sequence in own {
            functions_with.entry(sequence).or_default().push(function);
        }
    }

    let weights: Vec<f64> = code.iter().map(|bytes| (bytes.len() as f64).powf(-LENGTH_POWER)).collect();
    let mut similarity = vec![0.0_f64; code.len()];
    let mut unplaced: BTreeSet<usize> = (0..code.len()).collect();
    let mut places = vec![0; code.len()];

    while let Some(&next) = unplaced.iter().max_by(|&&a, &&b| similarity[a].total_cmp(&similarity[b])) {
        places[next] = code.len() - unplaced.len();
        unplaced.remove(&next);

        let decay = 0.5_f64.powf(code[next].len() as f64 / HALF_DISTANCE);
        similarity.iter_mut().for_each(|value| *value *= decay);

        // A common sequence is near in any order, so it counts less.
        for sequence in &sequences[next] {
            let sharing = &functions_with[sequence];
            for &function in sharing {
                similarity[function] += weights[function] / sharing.len() as f64;
            }
        }
    }
    places
}

#[cfg(test)]
mod tests {
    use super::places;

    #[test]
    fn similar_functions_become_neighbors_and_each_gets_its_own_place() {
        let code = ["request a vote", "append entries", "", "grant a vote", "remove entries"];
        let mut places = places(&code.map(str::as_bytes));
        assert_eq!([places[0].abs_diff(places[3]), places[1].abs_diff(places[4])], [1, 1]);

        places.sort_unstable();
        assert_eq!(places, [0, 1, 2, 3, 4]);
    }
}
