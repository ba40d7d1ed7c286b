//go:build unix

package simulated

import (
	"os"
	"os/signal"
	"syscall"
	"testing"
)

func TestSignalsItself(t *testing.T) {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGUSR1)
	check(syscall.Kill(os.Getpid(), syscall.SIGUSR1))
	<-signals
}
