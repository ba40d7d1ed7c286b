//go:build ignore

// Package kvtest replaces what a clerk of 2025 or later imports from the lab's tests. It only compiles inside a lab.
package kvtest

import (
	"math/rand"
	"time"

	"playground/lab/kvsrv1/rpc"
)

const ElectionTimeout = time.Second

func RandValue(length int) string {
	const letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
	text := make([]byte, length)
	for at := range text {
		text[at] = letters[rand.Intn(len(letters))]
	}
	return string(text)
}

type IKVClerk interface {
	Get(key string) (string, rpc.Tversion, rpc.Err)
	Put(key, value string, version rpc.Tversion) rpc.Err
}
