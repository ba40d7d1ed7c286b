//! `cargo xtask release TAG`: publishes the files of `cargo xtask package` as a release on GitHub.

use std::path::{Path, PathBuf};

use crate::build::Build;
use crate::process::{command, finish, output};
use crate::{Outcome, package, project};

pub fn publish(tag: &str) -> Outcome {
    let files = files_of(tag, &package::folder(Build::Full))?;
    let mut gh = command("gh", &project::root());
    // A tag that is made on GitHub's site comes with its release.
    if output("gh", &["release", "view", tag]).is_some() {
        gh.args(["release", "upload", tag]);
    } else {
        gh.args(["release", "create", tag, "--verify-tag", "--generate-notes"]);
    }
    finish(gh.args(files))
}

/// The zip is named after the version, so a tag with another version does not find it.
fn files_of(tag: &str, folder: &Path) -> Outcome<[PathBuf; 3]> {
    let version = tag.strip_prefix('v').ok_or(format!("the tag {tag:?} must look like v1.2.3"))?;
    let files = [
        folder.join(format!("raft-playground-site-{version}.zip")),
        folder.join("raft-playground.tgz"),
        folder.join("SHA256SUMS"),
    ];
    match files.iter().find(|file| !file.is_file()) {
        Some(missing) => Err(format!(
            "{} is missing. Check that web/package.json has version {version}, and run cargo xtask package.",
            missing.display()
        )),
        None => Ok(files),
    }
}

#[cfg(test)]
mod tests {
    use super::files_of;
    use crate::project;

    #[test]
    fn only_the_tag_of_the_packaged_version_is_released() {
        let folder = std::env::temp_dir().join(format!("xtask-release-{}", std::process::id()));
        let names = ["raft-playground-site-1.2.3.zip", "raft-playground.tgz", "SHA256SUMS"];
        for name in names {
            project::write(&folder.join(name), "").unwrap();
        }
        assert_eq!(files_of("v1.2.3", &folder), Ok(names.map(|name| folder.join(name))));
        assert!(files_of("v1.2.4", &folder).unwrap_err().contains("has version 1.2.4"));
        assert!(files_of("1.2.3", &folder).unwrap_err().contains("must look like"));
        project::remove_folder(&folder).unwrap();
    }
}
