// One of three members on HashiCorp's raft, for make-logs.ts: member NUMBER BASE_PORT FOLDER.
// A file in FOLDER switches a fault on: cut-PORT, slow-PORT, full-PORT or transfer-PORT.
package main

import (
	"fmt"
	"io"
	"net"
	"os"
	"strconv"
	"syscall"
	"time"

	"github.com/hashicorp/raft"
)

var self string

func has(fault, address string) bool {
	_, port, _ := net.SplitHostPort(address)
	_, err := os.Stat(os.Args[3] + "/" + fault + "-" + port)
	return err == nil
}

type link struct{ net.Conn }

// A cut loses what is sent, as a firewall does that drops packets.
func (l link) Write(data []byte) (int, error) {
	if has("cut", self) || has("cut", l.RemoteAddr().String()) {
		return len(data), nil
	}
	return l.Conn.Write(data)
}

type network struct{ net.Listener }

func (network) Dial(to raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	conn, err := net.DialTimeout("tcp", string(to), timeout)
	return link{conn}, err
}

type disk struct{ *raft.InmemStore }

func (d disk) StoreLogs(logs []*raft.Log) error {
	if has("full", self) {
		return syscall.ENOSPC
	}
	if has("slow", self) {
		time.Sleep(3 * time.Second)
	}
	return d.InmemStore.StoreLogs(logs)
}

type machine struct{}

func (machine) Apply(*raft.Log) interface{}         { return nil }
func (machine) Snapshot() (raft.FSMSnapshot, error) { return nil, raft.ErrNothingNewToSnapshot }
func (machine) Restore(io.ReadCloser) error         { return nil }

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func main() {
	number, _ := strconv.Atoi(os.Args[1])
	base, _ := strconv.Atoi(os.Args[2])
	var servers []raft.Server
	for i := 1; i <= 3; i++ {
		servers = append(servers, raft.Server{
			ID:      raft.ServerID(fmt.Sprintf("m%d", i)),
			Address: raft.ServerAddress(fmt.Sprintf("127.0.0.1:%d", base+i)),
		})
	}
	self = string(servers[number-1].Address)
	config := raft.DefaultConfig()
	config.LocalID = servers[number-1].ID
	config.LogLevel = "INFO"
	listener, err := net.Listen("tcp", self)
	check(err)
	transport := raft.NewNetworkTransport(network{listener}, 3, 2*time.Second, os.Stderr)
	store, snapshots := disk{raft.NewInmemStore()}, raft.NewInmemSnapshotStore()
	check(raft.BootstrapCluster(config, store, store, snapshots, transport, raft.Configuration{Servers: servers}))
	node, err := raft.NewRaft(config, machine{}, store, store, snapshots, transport)
	check(err)
	for range time.Tick(300 * time.Millisecond) {
		if node.State() == raft.Leader && has("transfer", self) {
			node.LeadershipTransfer()
		}
		node.Apply([]byte("x"), time.Second)
	}
}
