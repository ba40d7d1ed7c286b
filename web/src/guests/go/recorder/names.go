//go:build go1.21

package recorder

import (
	"slices"
	"strings"

	"playground/observe"
)

// This file has the recorder's guesses about a service from its author's names. They choose what is recorded, and
// crate/programs/src/guest/service/names.rs says what a name may decide.

func nameHas(name string, parts ...string) bool {
	plain := observe.PlainName(name)
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(plain, part) })
}

// mayHoldErrorCode is asked about a reply's field that has the value of an error constant, which a number may by chance.
func mayHoldErrorCode(field string) bool { return nameHas(field, "err", "status", "code") }

// mayHoldSnapshotIndex is asked about the fields of a message on applyCh.
func mayHoldSnapshotIndex(field string) bool { return nameHas(field, "index") }

// isAboutShards takes a path such as ".config.Num".
func isAboutShards(path string) bool {
	field := path[strings.LastIndexByte(path, '.')+1:]
	return nameHas(field, "num", "stat", "shard", "own") && !nameHas(field, "raft", "seq")
}
