package os

// A test runs in the mirror, a scratch copy of the user's disk, so that it changes none of their
// files. Each file is copied just before the test first uses it, and most tests use none. The
// operation itself is then the system's own.

import (
	"internal/filepathlite"
	"internal/stringslite"
	"io"
	"runtime"
	"sync/atomic"
	"syscall"
)

// A simNeed says how much of a file or folder an operation depends on.
type simNeed int

const (
	// simName is for a file that is about to be emptied.
	simName simNeed = iota
	simEntry
	simChildren
	simTree
)

const (
	simSeparator   = string(PathSeparator)
	simMostLinks   = 40
	simMostCopied  = 1 << 30
	simMostEntries = 100_000
)

var (
	// Both end with a separator. The working directory is below simMirror.
	simMirror, _   = syscall.Getenv("RAFT_PLAYGROUND_MIRROR")
	simOriginal, _ = syscall.Getenv("RAFT_PLAYGROUND_ORIGINAL")

	// simCopied has paths relative to those. Nothing is copied twice, so a removed file stays removed.
	simCopied      = map[string]bool{}
	simCopiedBytes int64
	// simIsCopying keeps the copy's own operations from starting another one.
	simIsCopying atomic.Bool
)

func simOpens(name string, flag int) {
	if flag&O_TRUNC != 0 && flag&O_EXCL == 0 {
		simUses(name, simName)
	} else {
		simUses(name, simChildren)
	}
}

// simUses copies what an operation needs into the mirror.
func simUses(name string, need simNeed) {
	if name == "" || simMirror == "" || !simIsCopying.CompareAndSwap(false, true) {
		return
	}
	defer simIsCopying.Store(false)
	runtime.SimBeginQuiet()
	defer runtime.SimEndQuiet()
	folder, _ := syscall.Getwd()
	if path, isInMirror := stringslite.CutPrefix(simFollow(folder, name, need, 0), simMirror); isInMirror {
		simCopyBelow(path, need)
	}
}

// simFollow resolves a name as the system would, and copies each folder, link and file on the way.
func simFollow(folder, name string, need simNeed, links int) string {
	at, rest := folder, filepathlite.FromSlash(name)
	if filepathlite.IsAbs(rest) {
		volume := filepathlite.VolumeName(rest)
		at, rest = volume+simSeparator, rest[len(volume):]
	}
	for rest != "" {
		var part string
		part, rest, _ = stringslite.Cut(rest, simSeparator)
		parent := at
		at = filepathlite.Clean(stringslite.TrimSuffix(at, simSeparator) + simSeparator + part)
		if path, isInMirror := stringslite.CutPrefix(at, simMirror); isInMirror {
			simCopy(path, need != simName || rest != "")
		}
		// Removing or renaming a link does not touch its target.
		if links == simMostLinks || need == simTree && rest == "" {
			continue
		}
		if target, err := Readlink(at); err == nil {
			if rest != "" {
				target += simSeparator + rest
			}
			return simFollow(parent, target, need, links+1)
		}
	}
	return at
}

func simCopyBelow(path string, need simNeed) {
	// The mirror itself is somewhere on the user's disk.
	if need < simChildren || simOriginal+path+simSeparator == simMirror || !simIsOriginalFolder(path) {
		return
	}
	entries, _ := ReadDir(simOriginal + path)
	for _, entry := range entries {
		child := path + simSeparator + entry.Name()
		simCopy(child, true)
		if need == simTree {
			simCopyBelow(child, need)
		}
	}
}

func simIsOriginalFolder(path string) bool {
	info, err := Lstat(simOriginal + path)
	return err == nil && info.IsDir()
}

// simCopy copies a file, a link, or a folder without its entries.
func simCopy(path string, withContent bool) {
	// The test may have replaced a link by a folder, which must not get the entries of the link's target.
	if simCopied[path] || !simIsOriginalFolder(filepathlite.Dir(path)) {
		return
	}
	from, to := simOriginal+path, simMirror+path
	info, err := Lstat(from)
	if err != nil {
		return
	}
	simCopied[path] = true
	if withContent {
		simCopiedBytes += info.Size()
	}
	if simCopiedBytes > simMostCopied || len(simCopied) > simMostEntries {
		simCannot("uses or lists over 1 GB or 100,000 of your files, which each run would have to copy")
	}
	if target, notLink := Readlink(from); notLink == nil {
		if inside, isAbsolute := stringslite.CutPrefix(target, simOriginal); isAbsolute {
			target = simMirror + inside
		}
		err = Symlink(target, to)
	} else if info.IsDir() {
		err = Mkdir(to, info.Mode().Perm()|0o700)
	} else if info.Mode().IsRegular() {
		err = simCopyFile(from, to, info, withContent)
	}
	if err != nil && !IsExist(err) && !IsNotExist(err) {
		simCannot("uses a file that cannot be copied: " + err.Error())
	}
}

// simCopyFile keeps the modification time, by which cli/go-test/engine/written.ts knows an unchanged copy.
func simCopyFile(from, to string, info FileInfo, withContent bool) error {
	copied, err := OpenFile(to, O_WRONLY|O_CREATE|O_EXCL, 0o600)
	if err != nil {
		return err
	}
	defer Chmod(to, info.Mode().Perm())
	defer Chtimes(to, info.ModTime(), info.ModTime())
	defer copied.Close()
	if !withContent {
		return nil
	}
	source, err := Open(from)
	if err != nil {
		return err
	}
	defer source.Close()
	_, err = io.Copy(copied, source)
	return err
}
