//go:build go1.21

package tester

import (
	"strconv"
	"strings"

	"playground/lab/playground"
)

// What a key-value service of 2025 or later imports from the lab's tester.
type (
	IService   interface{ Kill() }
	TesterClnt struct{}
	Clnt       struct{ Clerk int }
)

func (client *Clnt) Call(server, method string, args any, reply any) bool {
	to, err := strconv.Atoi(server[strings.LastIndexByte(server, '-')+1:])
	if err != nil {
		to = -1
	}
	return playground.ClerkEnd(client.Clerk, to).Call(method, args, reply)
}
