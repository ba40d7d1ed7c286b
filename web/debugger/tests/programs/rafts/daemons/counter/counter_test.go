package counter

import (
	"bufio"
	"net"
	"path/filepath"
	"testing"

	tester "6.5840/tester1"
)

func start(t *testing.T, name string) (*tester.Daemon, *bufio.Scanner) {
	socket := filepath.Join(t.TempDir(), name)
	listener, _ := net.Listen("unix", socket)
	daemon, err := tester.StartDaemon("counter1d", name, socket)
	if err != nil {
		t.Fatal(err)
	}
	conn, _ := listener.Accept()
	return daemon, bufio.NewScanner(conn)
}

func TestKillEndsOneServer(t *testing.T) {
	_, survivor := start(t, "survivor")
	daemon, victim := start(t, "victim")
	victim.Scan()
	victim.Scan()
	daemon.Kill()
	if victim.Scan() {
		t.Fatalf("the killed server has reported %q", victim.Text())
	}
	for range 5 {
		if !survivor.Scan() || survivor.Text() != "survivor" {
			t.Fatalf("the other server has reported %q", survivor.Text())
		}
	}
}

// This holds for real processes, which do not share their variables.
func TestServerHasOwnVariables(t *testing.T) {
	_, reports := start(t, "server")
	if reports.Scan(); lastName != "" {
		t.Fatal("the server has changed a variable of the test")
	}
}
