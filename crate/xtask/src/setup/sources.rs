//! Where tools come from: Debian's packages, conda-forge, or their publisher.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, OnceLock};

use super::{alone, npm_packages};
use crate::process::{command, find, output, quietly};
use crate::{Outcome, project};

/// A source's name, and what gets the tool from there.
pub type Source<'a, T> = (&'a str, &'a dyn Fn() -> Outcome<T>);

/// Tries the sources in order. The error says why each one failed, and what the user can do.
pub fn first_that_works<T>(tool: &str, remedy: &str, sources: &[Source<'_, T>]) -> Outcome<T> {
    let mut reasons = String::new();
    for (name, get) in sources {
        match get() {
            Ok(found) => return Ok(found),
            Err(reason) => reasons += &format!("  {name}: {}\n", reason.replace('\n', "\n    ")),
        }
    }
    Err(format!("{tool} is not available.\n{reasons}{remedy}"))
}

/// Creates an environment in `folder`, in place of whatever was there.
pub fn conda_forge(folder: &Path, what: &[&str]) -> Outcome {
    let manager = ["micromamba", "mamba", "conda"].into_iter().find_map(find);
    let manager = manager.ok_or("micromamba, mamba and conda are not installed")?;
    println!("Installing {} from conda-forge", what[0]);
    project::remove_folder(folder)?;
    let mut create = command(manager, &project::root());
    create.args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge"]);
    quietly(create.arg("--prefix").arg(folder).args(what)).map(drop)
}

const APT_INSTALL: [&str; 4] = ["install", "-qq", "--yes", "--no-install-recommends"];

/// Installs Debian packages for the whole machine, which only root may do.
pub fn apt(packages: &[&str]) -> Outcome {
    // Two calls of apt-get at once would fail.
    static LOCK: Mutex<()> = Mutex::new(());
    static UPDATED: OnceLock<Outcome> = OnceLock::new();
    let _alone = alone(&LOCK);
    let apt_get = find("apt-get").ok_or("apt-get is not installed")?;
    if output("id", &["-u"]).as_deref() != Some("0") {
        return Err("installing packages needs root".to_owned());
    }
    println!("Installing {} with apt-get", packages.join(", "));
    let run = |arguments: &[&str]| quietly(command(&apt_get, &project::root()).args(arguments)).map(drop);
    UPDATED.get_or_init(|| run(&["update", "-qq"])).clone()?;
    run(&[&APT_INSTALL, packages].concat())
}

/// Unpacks Debian packages into `folder`, with the dependencies that the machine lacks. This needs no root.
pub fn apt_unpacked(folder: &Path, packages: &[&str]) -> Outcome {
    let apt_get = find("apt-get").ok_or("apt-get is not installed")?;
    println!("Unpacking {} into {}", packages.join(", "), folder.display());
    project::remove_folder(folder)?;
    let state = folder.join("apt");
    let (lists, archives) = (state.join("lists"), state.join("archives"));
    for needed in [lists.join("partial"), archives.join("partial")] {
        fs::create_dir_all(&needed)
            .map_err(|error| format!("cannot create {}: {error}", needed.display()))?;
    }
    let options = [
        format!("--option=Dir::State::Lists={}", lists.display()),
        format!("--option=Dir::Cache={}", state.display()),
        // apt's locks guard the system's folders, which this does not write to.
        "--option=Debug::NoLocking=1".to_owned(),
    ];
    let run = |arguments: &[&str]| quietly(command(&apt_get, folder).args(&options).args(arguments));
    run(&["update", "-qq"])?;
    run(&[&APT_INSTALL[..], &["--download-only", "--reinstall"], packages].concat())?;
    for file in project::entries(&archives) {
        if file.extension().is_some_and(|extension| extension == "deb") {
            quietly(command("dpkg-deb", folder).arg("--extract").arg(file).arg(folder))?;
        }
    }
    project::remove_folder(&state)
}

/// Downloads a tool with `web/build/setup/download.ts`, unless it is there already, and returns its program.
/// Without a `version`, a browser has the one that our puppeteer-core was tested with.
pub fn publisher(tool: &str, version: Option<&str>) -> Outcome<PathBuf> {
    static LOCK: Mutex<()> = Mutex::new(());
    let _alone = alone(&LOCK);
    npm_packages()?;
    println!("Getting {tool} from its publisher");
    let mut download = command("node", &project::web());
    download.arg("build/setup/main.ts").arg(downloads()).arg(tool).args(version);
    // Without this, Node's `fetch` ignores HTTPS_PROXY.
    quietly(download.env("NODE_USE_ENV_PROXY", "1")).map(PathBuf::from)
}

/// The folder of everything that came from a publisher.
pub fn downloads() -> PathBuf {
    project::tools().join("downloads")
}

#[cfg(test)]
mod tests {
    use super::first_that_works;

    #[test]
    fn no_source_is_tried_after_one_that_works() {
        let found = first_that_works(
            "Go",
            "",
            &[("a", &|| Err("no".into())), ("b", &|| Ok(2)), ("c", &|| panic!("b has it"))],
        );
        assert_eq!(found, Ok(2));
    }

    #[test]
    fn the_error_has_every_reason_and_the_remedy() {
        let found = first_that_works::<()>(
            "Go",
            "Install it.",
            &[("apt", &|| Err("needs root".into())), ("publisher", &|| Err("offline".into()))],
        );
        let expected = "Go is not available.\n  apt: needs root\n  publisher: offline\nInstall it.";
        assert_eq!(found, Err(expected.to_owned()));
    }
}
