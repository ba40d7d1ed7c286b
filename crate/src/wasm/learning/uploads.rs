//! The names in a learning platform's download of submissions.

use playground_uploads::{Upload, read_folder};
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use crate::wasm::bridge::convert::shown;

/// One entry for each name. A name that is no upload has none.
#[derive(Serialize, Tsify)]
pub struct FolderUploads(Vec<Option<Upload>>);

/// Reads the names of all files and folders in one folder.
#[wasm_bindgen]
#[allow(clippy::needless_pass_by_value, reason = "wasm-bindgen takes no slice of strings")]
pub fn read_uploads(folder: &str, names: Vec<String>) -> Result<Ts<FolderUploads>, JsValue> {
    let names = Vec::from_iter(names.iter().map(String::as_str));
    shown(&FolderUploads(read_folder(folder, &names)))
}
