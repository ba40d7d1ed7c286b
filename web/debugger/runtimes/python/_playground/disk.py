"""The files of one replica: its working directory, which outlasts a crash."""

import os
import shutil
from pathlib import Path

# Past this many synced files, those that no longer exist are forgotten.
MAX_SYNCED = 16

# Stands for its folder, which may be empty. See cli/project/tree.ts.
FOLDER_MARK = ".raft-playground-folder"


def replace_folder(folder: str, files: dict[str, bytes]) -> None:
    shutil.rmtree(folder, ignore_errors=True)
    os.makedirs(folder, exist_ok=True)
    for name, content in files.items():
        path = Path(folder, name)
        path.parent.mkdir(parents=True, exist_ok=True)
        if path.name != FOLDER_MARK:
            path.write_bytes(content)


def written_in(folder: str, given: dict[str, bytes]) -> list[str]:
    """The paths of the files that are not as they were given to the program."""
    originals = {Path(folder, name): content for name, content in given.items()}
    files = [path for path in Path(folder).rglob("*") if path.is_file()]
    return [str(path) for path in files if path not in originals or path.read_bytes() != originals[path]]


def _inode_of(path: str) -> int | None:
    try:
        return os.stat(path).st_ino
    except OSError:
        return None


class Disk:
    def __init__(self, folder: str, files: dict[str, bytes]) -> None:
        self.folder = folder
        self._files = files
        # By inode, so that a file stays synced when it is renamed.
        self._synced: dict[int, bytes] = {}
        self._last_synced = ""

    def mount(self) -> None:
        """Writes the files anew: buffers of the last life that are flushed late must not reach them."""
        os.chdir("/")
        replace_folder(self.folder, self._files)
        self._synced = {}

    def sync(self, descriptor: int) -> None:
        inode = os.fstat(descriptor).st_ino
        # Most programs sync the same path each time, and walking the folder is slow.
        if len(self._synced) > MAX_SYNCED or _inode_of(self._last_synced) != inode:
            paths = {path.stat().st_ino: str(path) for path in self._paths()}
            self._synced = {known: content for known, content in self._synced.items() if known in paths}
            if inode not in paths:
                return
            self._last_synced = paths[inode]
        # The flag tells reads-back.ts that this is not the program's read.
        with open(os.open(self._last_synced, os.O_RDONLY | os.O_NOATIME), "rb", buffering=0) as file:
            self._synced[inode] = file.read()

    def crash(self, slow: bool) -> None:
        """Keeps what was flushed, as after `kill -9`. A slow disk keeps only what was synced, as after a power cut."""
        before = self._files
        self._files = {name: b"" for name in before if name.endswith(FOLDER_MARK)}
        for path in self._paths():
            name = str(path.relative_to(self.folder))
            content = self._synced.get(path.stat().st_ino, before.get(name)) if slow else path.read_bytes()
            if content is not None:
                self._files[name] = content

    def _paths(self) -> list[Path]:
        return [Path(folder, name) for folder, _, names in os.walk(self.folder) for name in names]
