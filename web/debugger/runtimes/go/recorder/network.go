//go:build go1.21

package recorder

import (
	"reflect"
	"slices"

	"playground/host"
	"playground/observe"
)

// This file follows what the tester does to labrpc's Network. That is the same in all years, unlike the testers.

type network struct {
	// By the names that the tester has given them, which are random and so differ between networks.
	ends    map[any]*end
	servers map[serverKey]*server
	groups  []*group

	isUnreliable, hasLongDelays, hasLongReordering bool
}

func newNetwork() network { return network{ends: map[any]*end{}, servers: map[serverKey]*server{}} }

// An end is a ClientEnd.
type end struct {
	server    *server
	isEnabled bool
	// The life that has it among its peers, or nil.
	owner *life
}

type serverKey struct{ network, name any }

type server struct {
	name string
	// group is nil until a Raft has this server among its peers.
	group *group
	peer  int
	// From DeleteServer until AddServer.
	isDeleted bool
}

// A group is the servers of one Raft cluster.
type group struct {
	commandNames
	id      int
	servers []*server
	// The latest life of each peer.
	lives []*life
	// Whether the end of each peer to each peer was last reported as enabled.
	links map[[2]int]bool
	// How many slots the log has before its first entry.
	dummies int
	// The indexes with which Snapshot was called, by the checksum of the bytes.
	snapshots map[checksum][]int
}

func endOf(name any) *end {
	if rec.ends[name] == nil {
		rec.ends[name] = &end{}
	}
	return rec.ends[name]
}

func serverOf(network, name any) *server {
	key := serverKey{network, name}
	if rec.servers[key] == nil {
		rec.networks[network] = true
		rec.servers[key] = &server{name: observe.TextOf(reflect.ValueOf(name))}
	}
	return rec.servers[key]
}

func groupOf(servers []*server) *group {
	if known := servers[0].group; known != nil && slices.Equal(known.servers, servers) {
		return known
	}
	g := &group{
		commandNames: newCommandNames(),
		id:           len(rec.groups),
		servers:      servers,
		lives:        make([]*life, len(servers)),
		links:        map[[2]int]bool{},
		snapshots:    map[checksum][]int{},
	}
	rec.groups = append(rec.groups, g)
	var texts []string
	for peer, one := range servers {
		one.group, one.peer = g, peer
		texts = append(texts, string(host.AppendText(nil, one.name)))
	}
	define("group", "id", g.id, "servers", list(texts))
	return g
}

func (Calls) Connected(network, endName, serverName any) {
	record(func() { endOf(endName).server = serverOf(network, serverName) })
}

func (Calls) Enabled(endName any, isEnabled bool) {
	record(func() {
		changed := endOf(endName)
		changed.isEnabled = isEnabled
		changed.emitLink()
	})
}

func (e *end) emitLink() {
	l := e.owner
	if l == nil || l.group.lives[l.peer] != l || e.server.peer == l.peer {
		return
	}
	if link := [2]int{l.peer, e.server.peer}; l.group.links[link] != e.isEnabled {
		l.group.links[link] = e.isEnabled
		emit(nil, "link", "group", l.group.id, "from", link[0], "to", link[1], "up", e.isEnabled)
	}
}

// AddingServer ends the start of a server, so the tester's goroutine no longer works for its Raft.
func (Calls) AddingServer(network, serverName any) {
	record(func() {
		serverOf(network, serverName).isDeleted = false
		*tag() = 0
	})
}

func (Calls) DeletedServer(network, serverName any) {
	record(func() {
		deleted := serverOf(network, serverName)
		deleted.isDeleted = true
		if deleted.group != nil && deleted.group.lives[deleted.peer] != nil {
			deleted.group.lives[deleted.peer].isOffNetwork = true
		}
	})
}

// MakingService notes which Raft is below the receiver of RPCs. The tester makes the service right after the Raft.
func (Calls) MakingService(receiver any) {
	record(func() {
		if address, l := addressOf(reflect.ValueOf(receiver)), ownLife(); address != nil && l != nil {
			rec.byReceiver[address] = l
			l.watchService(reflect.ValueOf(receiver))
		}
	})
}

func (Calls) SetReliable(yes bool)       { record(func() { setMode(&rec.isUnreliable, !yes) }) }
func (Calls) SetLongDelays(yes bool)     { record(func() { setMode(&rec.hasLongDelays, yes) }) }
func (Calls) SetLongReordering(yes bool) { record(func() { setMode(&rec.hasLongReordering, yes) }) }

func setMode(mode *bool, isOn bool) {
	if *mode != isOn {
		*mode = isOn
		emit(nil, "network", "reliable", !rec.isUnreliable, "longDelays", rec.hasLongDelays, "longReordering", rec.hasLongReordering)
	}
}
