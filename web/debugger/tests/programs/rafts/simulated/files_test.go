package simulated

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
)

// Each test starts with a fresh copy of this folder.
const state, term = "testdata/state", "testdata/state/term"

func textOf(path string) string { return strings.TrimSpace(string(must(os.ReadFile(path)))) }

func namesIn(folder string) (names []string) {
	for _, entry := range must(os.ReadDir(folder)) {
		names = append(names, entry.Name())
	}
	return names
}

func expectMissing(t *testing.T, path string) {
	t.Helper()
	expectError(t, errorOf(os.Lstat(path)), fs.ErrNotExist)
}

func needUnix(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("needs Unix")
	}
}

func TestLikeGoFilesRead(t *testing.T) {
	expect(t, textOf(term), "7")
}

func TestLikeGoFilesReadMissing(t *testing.T) {
	expectError(t, errorOf(os.ReadFile("missing")), fs.ErrNotExist)
}

func TestLikeGoFilesReadThroughParent(t *testing.T) {
	expect(t, textOf("testdata/state/old/../term"), "7")
}

func TestLikeGoFilesReadAbsolute(t *testing.T) {
	expect(t, textOf(must(filepath.Abs(term))), "7")
}

func TestLikeGoFilesNameAsGiven(t *testing.T) {
	expect(t, must(os.Open(term)).Name(), term)
}

func TestLikeGoFilesListPackage(t *testing.T) {
	expect(t, slices.Contains(namesIn("."), "go.mod"), true)
}

func TestLikeGoFilesListOldAndNew(t *testing.T) {
	check(os.WriteFile(state+"/vote", nil, 0o666))
	expect(t, namesIn(state), []string{"old", "term", "vote"})
}

func TestLikeGoFilesListOpenFolder(t *testing.T) {
	expect(t, len(must(must(os.Open(state)).Readdir(0))), 2)
}

func TestLikeGoFilesGlob(t *testing.T) {
	expect(t, len(must(filepath.Glob("*/*/*/log"))), 1)
}

func TestLikeGoFilesWalk(t *testing.T) {
	var names []string
	check(filepath.WalkDir(state, func(_ string, entry fs.DirEntry, err error) error {
		names = append(names, entry.Name())
		return err
	}))
	expect(t, names, []string{"state", "old", "log", "term"})
}

func TestLikeGoFilesDirFS(t *testing.T) {
	expect(t, must(fs.Glob(os.DirFS(state), "*/*")), []string{"old/log"})
}

func TestLikeGoFilesCopyFS(t *testing.T) {
	check(os.CopyFS("backup", os.DirFS(state)))
	expect(t, textOf("backup/old/log"), "entry")
}

func TestLikeGoFilesRoot(t *testing.T) {
	expect(t, must(must(os.OpenRoot(state)).Stat("old/log")).Name(), "log")
}

func TestLikeGoFilesRemove(t *testing.T) {
	check(os.Remove(term))
	expectMissing(t, term)
	expect(t, namesIn(state), []string{"old"})
}

func TestLikeGoFilesRemoveFullFolder(t *testing.T) {
	expect(t, os.Remove(state) != nil, true)
}

func TestLikeGoFilesRemoveAll(t *testing.T) {
	check(os.RemoveAll(state))
	check(os.MkdirAll(state+"/old", 0o777))
	expectMissing(t, state+"/old/log")
}

func TestLikeGoFilesRename(t *testing.T) {
	check(os.Rename(term, "moved"))
	expectMissing(t, term)
	expect(t, textOf("moved"), "7")
}

func TestLikeGoFilesRenameFolder(t *testing.T) {
	check(os.Rename(state, "moved"))
	expectMissing(t, term)
	expect(t, textOf("moved/old/log"), "entry")
}

func TestLikeGoFilesReplaceAtomically(t *testing.T) {
	file := must(os.CreateTemp(state, ""))
	must(file.WriteString("8"))
	check(errors.Join(file.Sync(), file.Close(), os.Rename(file.Name(), term)))
	expect(t, textOf(term), "8")
}

func TestLikeGoFilesOverwrite(t *testing.T) {
	check(os.WriteFile(term, nil, 0o666))
	expect(t, textOf(term), "")
}

func TestLikeGoFilesAppend(t *testing.T) {
	must(must(os.OpenFile(term, os.O_WRONLY|os.O_APPEND, 0)).WriteString("8"))
	expect(t, strings.Fields(textOf(term)), []string{"7", "8"})
}

func TestLikeGoFilesReaderSeesWrite(t *testing.T) {
	reader := must(os.Open(term))
	check(os.WriteFile(term, []byte("8"), 0o666))
	expect(t, string(must(io.ReadAll(reader))), "8")
}

func TestLikeGoFilesCreateExclusively(t *testing.T) {
	expectError(t, errorOf(os.OpenFile(term, os.O_CREATE|os.O_EXCL, 0o666)), fs.ErrExist)
}

func TestLikeGoFilesCreateInMissingFolder(t *testing.T) {
	expectError(t, os.WriteFile("missing/file", nil, 0o666), fs.ErrNotExist)
}

func TestLikeGoFilesMkdirExisting(t *testing.T) {
	expectError(t, os.Mkdir(state, 0o777), fs.ErrExist)
}

func TestLikeGoFilesTruncate(t *testing.T) {
	check(os.Truncate(state+"/old/log", 2))
	expect(t, textOf(state+"/old/log"), "en")
}

func TestLikeGoFilesChmod(t *testing.T) {
	check(os.Chmod(term, 0o444))
	expect(t, must(os.Stat(term)).Mode(), 0o444)
}

func TestLikeGoFilesChtimes(t *testing.T) {
	check(os.Chtimes(term, time.Time{}, time.Unix(1e9, 0)))
	expect(t, must(os.Stat(term)).ModTime().Unix(), 1e9)
}

func TestLikeGoFilesChdir(t *testing.T) {
	t.Chdir(state)
	expect(t, textOf("old/log"), "entry")
}

func TestLikeGoFilesHardLink(t *testing.T) {
	check(os.Link(term, "link"))
	expect(t, os.SameFile(must(os.Stat(term)), must(os.Stat("link"))), true)
}

func TestLikeGoFilesSymlink(t *testing.T) {
	needUnix(t)
	check(os.Symlink(state, "link"))
	expect(t, textOf("link/old/log"), "entry")
}

func TestLikeGoFilesSymlinkFromOutside(t *testing.T) {
	needUnix(t)
	link := filepath.Join(t.TempDir(), "link")
	check(os.Symlink(must(filepath.Abs(state)), link))
	expect(t, namesIn(link), []string{"old", "term"})
}

func TestLikeGoFilesSymlinkLoop(t *testing.T) {
	needUnix(t)
	check(os.Symlink("link", "link"))
	expectError(t, errorOf(os.Stat("link")), syscall.ELOOP)
}
