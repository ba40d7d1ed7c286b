//go:build go1.21

package tester

import (
	"math/rand"
	"strconv"
)

// The small helpers that the lab's tester exports. The parts that start servers and networks are left out.

type Tgid int

const GRP0 = 0

var (
	MaxRaftState        int
	UseRaftStateMachine bool
)

func ServerName(gid Tgid, server int) string {
	return "server-" + strconv.Itoa(int(gid)) + "-" + strconv.Itoa(server)
}

func Randstring(length int) string {
	const letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
	text := make([]byte, length)
	for at := range text {
		text[at] = letters[rand.Intn(len(letters))]
	}
	return string(text)
}
