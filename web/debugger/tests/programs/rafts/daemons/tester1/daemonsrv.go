package tester

import (
	"flag"
	"net"
	"os"
	"time"
)

// InitDaemon connects to the socket that the last argument names, and then runs the server.
func InitDaemon(serve func()) {
	time.AfterFunc(10*time.Minute, func() {
		mep, _ := os.FindProcess(os.Getpid())
		mep.Kill()
	})
	flag.Parse()
	conn, err := net.Dial("unix", os.Args[len(os.Args)-1])
	if err != nil {
		os.Exit(1)
	}
	rpcc = &client{conn}
	serve()
}
