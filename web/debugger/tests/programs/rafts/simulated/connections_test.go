package simulated

import (
	"bufio"
	"context"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"
)

const anyPort = "127.0.0.1:0"

func TestLikeGoSocketsCloseTwice(t *testing.T) {
	client, _ := connect(t, "tcp", anyPort)
	check(client.Close())
	expectError(t, client.Close(), net.ErrClosed)
}

func TestLikeGoSocketsWriteAfterClose(t *testing.T) {
	client, _ := connect(t, "tcp", anyPort)
	client.Close()
	expectError(t, errorOf(client.Write([]byte{1})), net.ErrClosed)
}

func TestLikeGoSocketsWriteToClosedPeer(t *testing.T) {
	client, server := connect(t, "tcp", anyPort)
	server.Close()
	var err error
	for err == nil {
		_, err = client.Write([]byte{1})
	}
	expect(t, err.(*net.OpError).Op, "write")
}

func TestLikeGoSocketsEmptyRead(t *testing.T) {
	client, _ := connect(t, "tcp", anyPort)
	expect(t, must(client.Read(nil)), 0)
}

func TestLikeGoSocketsEcho(t *testing.T) {
	client, server := connect(t, "tcp", anyPort)
	go io.Copy(server, server)
	parts := net.Buffers{[]byte("a"), []byte("b\n")}
	must(parts.WriteTo(client))
	expect(t, must(bufio.NewReader(client).ReadString('\n')), "ab\n")
}

func TestLikeGoSocketsSendFile(t *testing.T) {
	client, server := connect(t, "tcp", anyPort)
	must(io.Copy(client, must(os.Open(term))))
	client.Close()
	expect(t, must(io.ReadAll(server)), must(os.ReadFile(term)))
}

func TestLikeGoSocketsAcceptDeadline(t *testing.T) {
	listener := must(net.Listen("tcp", anyPort)).(*net.TCPListener)
	listener.SetDeadline(time.Now().Add(time.Millisecond))
	expectError(t, errorOf(listener.Accept()), os.ErrDeadlineExceeded)
}

func TestLikeGoSocketsCanceledDial(t *testing.T) {
	address := must(net.Listen("tcp", anyPort)).Addr().String()
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	expectError(t, errorOf(new(net.Dialer).DialContext(ctx, "tcp", address)), context.Canceled)
}

func TestLikeGoSocketsClosedUnixListener(t *testing.T) {
	needUnix(t)
	must(net.Listen("unix", "socket")).Close()
	expectError(t, errorOf(net.Dial("unix", "socket")), fs.ErrNotExist)
}

func TestLikeGoSocketsPipe(t *testing.T) {
	one, other := net.Pipe()
	go one.Close()
	expectError(t, errorOf(other.Read([]byte{0})), io.EOF)
}

func TestLikeGoSocketsCloseWithUnreadData(t *testing.T) {
	client, server := connect(t, "tcp", anyPort)
	must(client.Write([]byte("ab")))
	must(server.Read([]byte{0}))
	server.Close()
	expectError(t, errorOf(client.Read([]byte{0})), syscall.ECONNRESET)
}

func TestLikeGoSocketsCloseWithoutLinger(t *testing.T) {
	client, server := connect(t, "tcp", anyPort)
	check(server.(*net.TCPConn).SetLinger(0))
	server.Close()
	expectError(t, errorOf(client.Read([]byte{0})), syscall.ECONNRESET)
}

func TestLikeGoSocketsDialFromAddress(t *testing.T) {
	listener, unused := must(net.Listen("tcp", anyPort)), must(net.Listen("tcp", anyPort))
	unused.Close()
	dialer := net.Dialer{LocalAddr: unused.Addr()}
	defer must(dialer.Dial("tcp", listener.Addr().String())).Close()
	expect(t, must(listener.Accept()).RemoteAddr().String(), unused.Addr().String())
}

func TestLikeGoSocketsUnixPathIsUnusable(t *testing.T) {
	needUnix(t)
	t.Chdir(t.TempDir())
	expectError(t, errorOf(net.Listen("unix", "missing/socket")), fs.ErrNotExist)
	check(os.WriteFile("file", nil, 0o600))
	expectError(t, errorOf(net.Listen("unix", "file")), syscall.EADDRINUSE)
}

func TestLikeGoSocketsUnixPathInOtherSpelling(t *testing.T) {
	needUnix(t)
	t.Chdir(t.TempDir())
	check(os.Mkdir("sockets", 0o700))
	defer must(net.Listen("unix", "sockets/s")).Close()
	t.Chdir("sockets")
	must(net.Dial("unix", "./s"))
}

func TestLikeGoSocketsUnixFolderIsRemoved(t *testing.T) {
	needUnix(t)
	t.Chdir(t.TempDir())
	for _, folder := range []string{"a", "ab"} {
		check(os.Mkdir(folder, 0o700))
		defer must(net.Listen("unix", filepath.Join(folder, "s"))).Close()
	}
	check(os.RemoveAll("a"))
	expectError(t, errorOf(net.Dial("unix", "a/s")), fs.ErrNotExist)
	must(net.Dial("unix", "ab/s"))
}
