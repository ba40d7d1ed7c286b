package simulated

import (
	"bytes"
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"
)

func connect(t *testing.T, network, address string) (client, server net.Conn) {
	listener := must(net.Listen(network, address))
	defer listener.Close()
	client = must(net.Dial(network, listener.Addr().String()))
	server = must(listener.Accept())
	t.Cleanup(func() {
		client.Close()
		server.Close()
	})
	return client, server
}

func TestLikeGoStreams(t *testing.T) {
	for network, address := range map[string]string{"tcp": "localhost:0", "unix": filepath.Join(t.TempDir(), "s")} {
		client, server := connect(t, network, address)
		// More than any buffer holds, so the writer has to wait for the reader.
		sent := bytes.Repeat([]byte("0123456"), 1<<20)
		go func() {
			client.Write(sent)
			client.(interface{ CloseWrite() error }).CloseWrite()
		}()
		if received := must(io.ReadAll(server)); !bytes.Equal(received, sent) {
			t.Fatalf("%s: %d bytes were sent, and %d others arrived", network, len(sent), len(received))
		}
		must(io.WriteString(server, "thanks"))
		server.Close()
		if answer := string(must(io.ReadAll(client))); answer != "thanks" {
			t.Fatalf("%s: the answer is %q", network, answer)
		}
	}
}

func TestLikeGoAddresses(t *testing.T) {
	listener := must(net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}))
	address := listener.Addr().String()
	_, err := net.Listen("tcp", address)
	expectError(t, err, syscall.EADDRINUSE)

	client := must(net.Dial("tcp", address)).(*net.TCPConn)
	defer client.Close()
	server := must(listener.AcceptTCP())
	defer server.Close()
	if client.LocalAddr().String() != server.RemoteAddr().String() || client.RemoteAddr().String() != address {
		t.Fatalf("%v is not connected to %v", client.LocalAddr(), server.RemoteAddr())
	}
	expectError(t, errors.Join(client.SetNoDelay(false), client.SetKeepAlive(true)), nil)

	go listener.Close()
	_, err = listener.Accept()
	expectError(t, err, net.ErrClosed)
}

func TestLikeGoDeadlines(t *testing.T) {
	client, server := connect(t, "tcp", "127.0.0.1:0")
	buffer := make([]byte, 1)
	// A new deadline reaches a read that is already waiting.
	time.AfterFunc(time.Millisecond, func() { client.SetReadDeadline(time.Now().Add(time.Millisecond)) })
	_, err := client.Read(buffer)
	expectError(t, err, os.ErrDeadlineExceeded)
	if !err.(net.Error).Timeout() {
		t.Fatal("the error is no timeout")
	}

	client.SetReadDeadline(time.Time{})
	must(server.Write(buffer))
	must(client.Read(buffer))

	// Nobody reads, so the buffers fill up.
	client.SetWriteDeadline(time.Now().Add(10 * time.Millisecond))
	for err = nil; err == nil; {
		_, err = client.Write(make([]byte, 1<<20))
	}
	expectError(t, err, os.ErrDeadlineExceeded)

	go client.Close()
	_, err = client.Read(buffer)
	expectError(t, err, net.ErrClosed)
}

func TestDialAfterClose(t *testing.T) {
	listener := must(net.Listen("tcp", ":0"))
	listener.Close()
	_, err := net.Dial("tcp", listener.Addr().String())
	expectError(t, err, syscall.ECONNREFUSED)
}
