package net

// A Unix socket has no real file, because runs at the same time would compete for its path. Its name
// still behaves like that of a file.

import (
	"internal/filepathlite"
	"internal/stringslite"
	"os"
	"runtime"
	"slices"
	"syscall"
)

func init() {
	runtime.SimSystem.HasSocketFile = simHasSocketFile
	runtime.SimSystem.RemoveSocketFiles = simRemoveSocketFiles
}

// simSocketFile returns "" for TCP and for an abstract socket.
func simSocketFile(address Addr) string {
	if unix, isUnix := address.(*UnixAddr); isUnix && !stringslite.HasPrefix(unix.Name, "@") {
		return unix.Name
	}
	return ""
}

func simAbsolute(path string) string {
	if !filepathlite.IsAbs(path) {
		// os.Getwd calls Stat, which would come back here.
		folder, _ := syscall.Getwd()
		path = folder + "/" + path
	}
	return filepathlite.Clean(path)
}

// simResolved gives all spellings of a socket's path the same address.
func simResolved(address Addr) Addr {
	if path := simSocketFile(address); path != "" {
		return &UnixAddr{Name: simAbsolute(path)}
	}
	return address
}

// simCheckSocketFile returns why the system could not create a listener's file.
func simCheckSocketFile(address Addr) error {
	path := simSocketFile(address)
	// MIT's tester listens in /tmp, which Windows and our WebAssembly host lack.
	if path == "" || runtime.GOOS == "windows" || runtime.GOOS == "wasip1" {
		return nil
	}
	if simHasSocketFile(path, false) {
		return syscall.EADDRINUSE
	}
	if _, err := os.Lstat(path); err == nil {
		return syscall.EADDRINUSE
	}
	if _, err := os.Stat(filepathlite.Dir(path)); os.IsNotExist(err) {
		return syscall.ENOENT
	}
	return nil
}

func simHasSocketFile(path string, removes bool) bool {
	simNetwork.mu.Lock()
	defer simNetwork.mu.Unlock()
	listener := simListenerAt(&UnixAddr{Name: path})
	if listener != nil && removes {
		simStopListening(listener)
	}
	return listener != nil
}

func simRemoveSocketFiles(path string) {
	simNetwork.mu.Lock()
	defer simNetwork.mu.Unlock()
	separator := string(os.PathSeparator)
	top := simAbsolute(path) + separator
	simNetwork.listeners = slices.DeleteFunc(simNetwork.listeners, func(listener *simSocket) bool {
		return stringslite.HasPrefix(simSocketFile(listener.resolved)+separator, top)
	})
}
