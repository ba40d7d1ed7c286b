//go:build go1.21

// Package names has every guess that our Go code makes about a service from its author's names. The instrumenter and the
// recorder need these guesses to choose what is recorded, before the core sees anything.
//
// crate/programs/src/service/names.rs has the core's guesses, and says what a name may decide. The stage's are in
// web/src/engine/playback/service-names.ts.
package names

import (
	"slices"
	"strings"
)

// has ignores capitals and underscores.
func has(name string, parts ...string) bool {
	plain := strings.ToLower(strings.ReplaceAll(name, "_", ""))
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(plain, part) })
}

// IsError is asked about constants and string literals. It accepts ErrWrongGroup and ERR_TIMEOUT, but not Error.
func IsError(name string) bool {
	const capitals = "ABCDEFGHIJKLMNOPQRSTUVWXYZ_"
	const wordLetters = capitals + "abcdefghijklmnopqrstuvwxyz0123456789"
	if len(name) < len("ErrXy") || strings.Trim(name, wordLetters) != "" {
		return false
	}
	return strings.HasPrefix(name, "ERR_") || strings.HasPrefix(name, "Err") && strings.Contains(capitals, name[3:4])
}

// MayChangeArguments is asked about a function whose results are not used.
func MayChangeArguments(function string) bool {
	return slices.Contains([]string{"delete", "clear", "Copy", "DeleteFunc", "Decode", "Unmarshal"}, function)
}

// MayHoldErrorCode is asked about a reply's field that has the value of an error constant, which a number may by chance.
func MayHoldErrorCode(field string) bool { return has(field, "err", "status", "code") }

// MayHoldSnapshotIndex is asked about the fields of a message on applyCh.
func MayHoldSnapshotIndex(field string) bool { return has(field, "index") }

// MayMarkSnapshot is asked about the flags of such a message.
func MayMarkSnapshot(field string) bool { return has(field, "issnapshot", "usesnapshot") }

// IsOnlyUsed is asked about the type of a struct in a service. Such a struct holds none of the service's own state.
func IsOnlyUsed(typeName string) bool {
	return slices.Contains([]string{"Raft", "RSM", "Clerk", "Clnt", "ClientEnd", "Persister", "Logger"}, typeName)
}

// IsAboutShards takes a path such as ".config.Num".
func IsAboutShards(path string) bool {
	field := path[strings.LastIndexByte(path, '.')+1:]
	return has(field, "num", "stat", "shard", "own") && !has(field, "raft", "seq")
}
