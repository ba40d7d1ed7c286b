package probe

// In a test, all replicas share one process. A replay of a search has engine_search.go instead.

import (
	"fmt"
	"os"
	"reflect"
	"runtime"
	"slices"
)

func init() {
	runtime.SimQuietly(func() { start([]byte(os.Getenv("RAFT_PLAYGROUND_WATCH"))) })
	if !isWatching {
		return
	}

	runtime.SimHooks.Fail = finish
	if watch.StateAt != nil {
		runtime.SimInspectAfter((*watch.StateAt+1)*1000, readStates)
	}
}

func writeFacts(facts []byte) { runtime.SimRecord(facts) }

// clientEnd is a method that the instrumenter adds to labrpc's ClientEnd.
type clientEnd interface{ PlaygroundName() any }

// Making begins Make. The goroutine works for the new life until the tester adds its server to the network.
func Making[End clientEnd](peers []End, me int) {
	// A student's own unit test may make a Raft without a network.
	isMissing := func(end End) bool { return reflect.ValueOf(end).IsZero() }
	if !isWatching || me < 0 || me >= len(peers) || slices.ContainsFunc(peers, isMissing) {
		return
	}

	first := serverOfEnd[peers[0].PlaygroundName()]
	if !slices.Contains(groups, first) {
		groups = append(groups, first)
	}

	l := ownRoutine().lifeForMake(peerName(slices.Index(groups, first), me))
	byServer[serverOfEnd[peers[me].PlaygroundName()]] = l
	*runtime.SimTag() = l.tag
}

func peerName(group, peer int) string {
	switch {
	case group < len(watch.Groups):
		return fmt.Sprintf("Peer %d of %s", peer, watch.Groups[group])
	case group > 0:
		return fmt.Sprintf("Peer %d of cluster %d", peer, group+1)
	}
	return fmt.Sprint("Peer ", peer)
}
