package runtime

// Whose code a file holds. ../library.ts adds simTesterFiles, from the core's list in tester_files.txt.

import "internal/stringslite"

// The list explains its roles. The last two are our own.
const (
	simTestFile    = "test"
	simSupportFile = "support"
	simStudentFile = "student"
	simOurFile     = "ours"
)

type simTesterFile struct{ role, text string }

func simRoleOf(file string) string {
	name := simFolderAndName(file)
	if simIsInLibrary(file) || stringslite.Index(name, "/playground_") >= 0 {
		return simOurFile
	}
	for _, known := range &simTesterFiles {
		if stringslite.Index(name, known.text) >= 0 {
			return known.role
		}
	}
	return simStudentFile
}

// SimIsTesterFile reports whether the file is one of those from which MIT's tests call a service.
func SimIsTesterFile(path string) bool { return simRoleOf(path) == simTestFile }

// simFolderAndName returns "/raft/raft.go" for "/lab/src/raft/raft.go".
func simFolderAndName(file string) string {
	slashes := 0
	for at := len(file) - 1; at >= 0; at-- {
		if file[at] == '/' {
			slashes++
		}
		if slashes == 2 {
			return file[at:]
		}
	}
	return file
}
