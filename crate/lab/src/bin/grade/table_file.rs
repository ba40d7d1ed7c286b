//! Writes the table, and keeps whatever else the file held as a numbered backup. It may have a teacher's edits.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

pub struct TableFile {
    path: PathBuf,
    /// What this run has saved last.
    saved: String,
    /// The backup that this run has made last.
    backup: Option<PathBuf>,
}

impl TableFile {
    pub fn new(path: &Path) -> Self {
        Self { path: path.into(), saved: String::new(), backup: None }
    }

    /// Looks at the file every time, because the teacher may edit it while the command runs.
    pub fn save(&mut self, table: String) -> io::Result<()> {
        let earlier = match fs::read(&self.path) {
            Err(error) if error.kind() == ErrorKind::NotFound => Vec::new(),
            read => read?,
        };

        if !earlier.is_empty() && !has_same_lines(&earlier, &self.saved) {
            let backup = next_backup(&self.path)?;
            write_like(&self.path, File::create_new(&backup)?, &earlier)?;
            eprintln!("The earlier {} is now in {}.", self.path.display(), backup.display());
            self.backup = Some(backup);
        }

        replace(&self.path, &table)?;
        self.saved = table;
        Ok(())
    }

    /// Only the complete table shows whether the backup was needed.
    pub fn finish(self) -> io::Result<()> {
        if let Some(backup) = self.backup
            && has_same_lines(&fs::read(&backup)?, &self.saved)
        {
            fs::remove_file(&backup)?;
            eprintln!("The table has not changed, so {} is not kept.", backup.display());
        }
        Ok(())
    }
}

/// Git may have changed the line ends.
fn has_same_lines(earlier: &[u8], table: &str) -> bool {
    str::from_utf8(earlier).is_ok_and(|earlier| earlier.lines().eq(table.lines()))
}

/// Such as `grades.3.csv`, if the highest number so far is 2.
fn next_backup(path: &Path) -> io::Result<PathBuf> {
    let mut highest = 0_u64;
    for entry in fs::read_dir(path.with_file_name("."))? {
        let name = PathBuf::from(entry?.file_name());
        let numbered = name.with_extension("");

        if name.extension() == path.extension() && numbered.file_stem() == path.file_stem() {
            let number = numbered.extension().and_then(|number| number.to_str()?.parse::<u32>().ok());
            highest = highest.max(number.unwrap_or(0).into());
        }
    }

    let extension = path.extension().unwrap_or_default().display();
    Ok(path.with_extension(format!("{}.{extension}", highest + 1)))
}

/// An interruption leaves either the earlier table or the new one. A symbolic link stays a link.
fn replace(path: &Path, table: &str) -> io::Result<()> {
    let target = fs::canonicalize(path).unwrap_or_else(|_| path.into());
    let temporary = target.with_added_extension(format!("{}.tmp", std::process::id()));

    let replaced = write_like(path, File::create(&temporary)?, table.as_bytes())
        .and_then(|()| fs::rename(&temporary, &target));
    let Err(error) = replaced else { return Ok(()) };
    fs::remove_file(&temporary)?;

    // A file that is mounted into a container can only be written in place.
    if error.kind() == ErrorKind::ResourceBusy { fs::write(target, table) } else { Err(error) }
}

/// Gives the file the permissions of `original`, if that exists, because grades are private.
fn write_like(original: &Path, mut file: File, bytes: &[u8]) -> io::Result<()> {
    if let Ok(metadata) = fs::metadata(original) {
        file.set_permissions(metadata.permissions())?;
    }
    file.write_all(bytes)?;
    file.sync_all()
}

#[cfg(test)]
mod tests {
    use super::{TableFile, fs};

    #[test]
    fn a_table_that_differs_is_kept_and_no_backup_is_replaced() {
        let folder = std::env::temp_dir().join(format!("lab-table-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        let path = folder.join("week.2.csv");
        let read = |name: &str| fs::read_to_string(folder.join(name)).ok();

        let grade = |table: &str| {
            let mut file = TableFile::new(&path);
            file.save("not graded\r\n".into()).unwrap();
            file.save(table.into()).unwrap();
            file.finish().unwrap();
        };

        grade("Ann,6\r\n");
        fs::write(&path, "Ann,6\n").unwrap();
        grade("Ann,6\r\n");
        assert_eq!(read("week.2.1.csv"), None);

        fs::write(&path, "Ann Lee,6\r\n").unwrap();
        grade("Ann,6\r\n");
        grade("Ann,7\r\n");
        assert_eq!(read("week.2.1.csv").unwrap(), "Ann Lee,6\r\n");
        assert_eq!(read("week.2.2.csv").unwrap(), "Ann,6\r\n");
        assert_eq!(read("week.2.csv").unwrap(), "Ann,7\r\n");

        fs::remove_dir_all(folder).unwrap();
    }
}
