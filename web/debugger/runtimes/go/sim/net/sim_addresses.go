package net

// Listening and dialing, in memory. Every socket of package net is opened here, so none reaches the real network.

import (
	"context"
	"os"
	"runtime"
	"slices"
	"sync"
	"syscall"
	"time"
)

var simNetwork struct {
	// Only one goroutine runs at a time, but the race detector needs to see a lock.
	mu        sync.Mutex
	listeners []*simSocket
	// byProcess has the open sockets of each server process, which close when it is killed.
	byProcess map[int32][]*simSocket
	lastPort  int
}

const (
	simFirstPort, simPorts = 32768, 28000
	// A real dial takes long enough for a `go listen()` just before it.
	simDialTime = 100 * time.Microsecond
)

func init() {
	simNetwork.byProcess = map[int32][]*simSocket{}
	runtime.SimSystem.CloseSockets = simCloseSockets
}

func simCannot(reason string) { runtime.SimCannot(reason) }

// simOpen replaces the function socket. It listens if there is no remote address.
func simOpen(ctx context.Context, network string, family, kind int, local, remote sockaddr) (*netFD, error) {
	if kind != syscall.SOCK_STREAM {
		simCannot("opens a socket of type " + network + ", and only TCP and Unix streams are simulated")
	}
	if remote == nil {
		return simListen(network, family, local)
	}
	simRequireLoopback(remote)
	simRequireLoopback(local)
	time.Sleep(simDialTime)
	if err := ctx.Err(); err != nil {
		return nil, mapErr(err)
	}
	return simDial(network, family, local, remote)
}

func simRequireLoopback(address Addr) {
	if tcp, isTCP := address.(*TCPAddr); isTCP && !tcp.isWildcard() && !tcp.IP.IsLoopback() {
		simCannot("uses the address " + tcp.String() + ", and only loopback addresses are simulated")
	}
}

// simLookUp resolves a host name.
func simLookUp(host string) []IPAddr {
	if !stringsEqualFold(host, "localhost") {
		simCannot("looks up the host " + host + ", and only localhost is simulated")
	}
	return []IPAddr{{IP: IPv4(127, 0, 0, 1)}, {IP: IPv6loopback}}
}

func simLookUpHost(host string) []string {
	if ParseIP(host) != nil {
		return []string{host}
	}
	var addresses []string
	for _, address := range simLookUp(host) {
		addresses = append(addresses, address.String())
	}
	return addresses
}

// simOverlap reports whether two addresses can mean the same socket.
func simOverlap(one, other Addr) bool {
	switch one := one.(type) {
	case *TCPAddr:
		other, isTCP := other.(*TCPAddr)
		return isTCP && one.Port == other.Port && (one.isWildcard() || other.isWildcard() || one.IP.Equal(other.IP))
	case *UnixAddr:
		other, isUnix := other.(*UnixAddr)
		return isUnix && one.Name == other.Name
	}
	return false
}

func simListenerAt(address Addr) *simSocket {
	if len(simNetwork.listeners) > 0 {
		address = simResolved(address)
	}
	for _, listener := range simNetwork.listeners {
		if simOverlap(listener.resolved, address) {
			return listener
		}
	}
	return nil
}

func simFreePort() int {
	for range simPorts {
		simNetwork.lastPort = (simNetwork.lastPort + 1) % simPorts
		port := simFirstPort + simNetwork.lastPort
		if simListenerAt(&TCPAddr{Port: port}) == nil {
			return port
		}
	}
	simCannot("listens on more ports than are simulated")
	return 0
}

func simNewSocket(network string, family int, local, remote Addr, process int32) *simSocket {
	fd := &netFD{net: network, family: family, sotype: syscall.SOCK_STREAM, laddr: local, raddr: remote}
	fd.sim = &simSocket{fd: fd, process: process}
	if process != 0 {
		simNetwork.byProcess[process] = append(simNetwork.byProcess[process], fd.sim)
	}
	return fd.sim
}

func simListen(network string, family int, requested Addr) (*netFD, error) {
	simRequireLoopback(requested)
	if err := simCheckSocketFile(requested); err != nil {
		return nil, os.NewSyscallError("bind", err)
	}
	simNetwork.mu.Lock()
	defer simNetwork.mu.Unlock()
	address := requested
	if tcp, isTCP := requested.(*TCPAddr); isTCP {
		address = simBoundAddress(tcp, family)
	}
	if simListenerAt(address) != nil {
		return nil, os.NewSyscallError("bind", syscall.EADDRINUSE)
	}
	listener := simNewSocket(network, family, address, nil, runtime.SimProcess())
	listener.resolved = simResolved(address)
	simNetwork.listeners = append(simNetwork.listeners, listener)
	return listener.fd, nil
}

// simBoundAddress fills in what the caller has left to the system.
func simBoundAddress(requested *TCPAddr, family int) *TCPAddr {
	var address TCPAddr
	if requested != nil {
		address = *requested
	}
	if address.isWildcard() {
		address.IP = IPv6unspecified
		if family == syscall.AF_INET {
			address.IP = IPv4zero
		}
	}
	if address.Port == 0 {
		address.Port = simFreePort()
	}
	return &address
}

func simDial(network string, family int, requested, remote Addr) (*netFD, error) {
	simNetwork.mu.Lock()
	defer simNetwork.mu.Unlock()
	listener := simListenerAt(remote)
	if listener == nil {
		// Closing a Unix listener removes its file. An abstract socket never had one.
		if simSocketFile(remote) != "" && runtime.GOOS != "windows" {
			return nil, os.NewSyscallError("connect", syscall.ENOENT)
		}
		return nil, os.NewSyscallError("connect", syscall.ECONNREFUSED)
	}
	var local Addr = &UnixAddr{Name: "@", Net: network}
	if tcp, isTCP := remote.(*TCPAddr); isTCP {
		loopback := IPv4(127, 0, 0, 1)
		if family == syscall.AF_INET6 {
			loopback = IPv6loopback
		}
		local = simSourceAddress(requested, loopback)
		if tcp.isWildcard() {
			remote = &TCPAddr{IP: loopback, Port: tcp.Port}
		}
	}
	client := simNewSocket(network, family, local, remote, runtime.SimProcess())
	server := simNewSocket(listener.fd.net, family, remote, local, listener.process)
	client.peer, server.peer = server, client
	listener.backlog = append(listener.backlog, server)
	listener.notify()
	return client.fd, nil
}

// simSourceAddress fills in what a Dialer's LocalAddr has left to the system.
func simSourceAddress(requested Addr, loopback IP) *TCPAddr {
	address := TCPAddr{IP: loopback}
	if tcp, _ := requested.(*TCPAddr); tcp != nil {
		address.Port = tcp.Port
		if !tcp.isWildcard() {
			address.IP = tcp.IP
		}
	}
	if address.Port == 0 {
		address.Port = simFreePort()
	}
	return &address
}

func simStopListening(listener *simSocket) {
	if index := slices.Index(simNetwork.listeners, listener); index >= 0 {
		simNetwork.listeners = slices.Delete(simNetwork.listeners, index, index+1)
	}
}

func simCloseSockets(process int32) {
	simNetwork.mu.Lock()
	defer simNetwork.mu.Unlock()
	for _, socket := range simNetwork.byProcess[process] {
		socket.closeLocked()
	}
	delete(simNetwork.byProcess, process)
}
