package main

import (
	"os"

	"6.5840/counter"
	tester "6.5840/tester1"
)

func main() {
	name := os.Args[1]
	tester.InitDaemon(func() { counter.Serve(name) })
}
