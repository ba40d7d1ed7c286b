//go:build go1.21

package recorder

import (
	"reflect"
	"slices"

	"playground/observe"
)

// A life is one result of Make. The lab cannot stop a Raft, so one that was killed goes on running, and is left out.
type life struct {
	id    int
	group *group
	peer  int
	// The tester has taken its server off the network, which is the first step of a crash.
	isOffNetwork bool
	isKilled     bool
	tracker      *observe.Peer[*command]
	// state is nil until Make has returned, and after the life was killed.
	state *state
	gap   *gap
	storage
	applies
	service service

	// The calls of Start whose entries were not seen yet.
	starts []*start
	// The last answer of GetState that was reported.
	polled polled
}

// clientEnd is a method that the instrumenter adds to labrpc's ClientEnd.
type clientEnd interface{ PlaygroundName() any }

// Making is called at the start of Make, and its result at the end, with a pointer to the new Raft. The persister is nil if
// Make takes none.
func (Calls) Making(peers any, me int, persister, applyCh any) func(made any) {
	var l *life
	record(func() {
		if ends := endsOf(reflect.ValueOf(peers)); me >= 0 && me < len(ends) {
			l = newLife(ends, me)
			l.watchApplyCh(reflect.ValueOf(applyCh))
			l.boot(persister)
			*tag() = uint64(l.id)
		}
	})
	return func(made any) {
		record(func() {
			raft := reflect.ValueOf(made).Elem()
			if raft.Kind() == reflect.Interface {
				raft = raft.Elem()
			}
			// A Make that panics has no result.
			if l != nil && !l.isKilled && raft.Kind() == reflect.Pointer && raft.Elem().Kind() == reflect.Struct {
				l.watch(raft)
			}
		})
	}
}

// endsOf is empty unless each peer is connected to a server. A student's own unit test may make a Raft without a network.
func endsOf(peers reflect.Value) (ends []*end) {
	for nth := 0; nth < peers.Len(); nth++ {
		if peers.Index(nth).IsNil() {
			return nil
		}
		one := endOf(peers.Index(nth).Interface().(clientEnd).PlaygroundName())
		if one.server == nil {
			return nil
		}
		ends = append(ends, one)
	}
	return ends
}

func newLife(ends []*end, me int) *life {
	var servers []*server
	for _, one := range ends {
		servers = append(servers, one.server)
	}
	g := groupOf(servers)
	l := &life{id: len(rec.lives) + 1, group: g, peer: me}
	l.tracker = observe.NewPeer[*command](driver{l})
	if earlier := g.lives[me]; earlier != nil {
		earlier.kill()
		earlier.releaseStorage()
		l.offers, l.isRestart = []snapshot{earlier.saved}, true
	}
	g.lives[me], rec.lives, rec.living = l, append(rec.lives, l), append(rec.living, l)
	emit(l, "made", "group", g.id, "peer", me, "restart", l.isRestart)
	for _, one := range ends {
		one.owner = l
		one.emitLink()
	}
	return l
}

func (l *life) watch(raft reflect.Value) {
	l.state = &state{RecordedPeer: observe.RecordedPeer[*command]{Peer: l.tracker}}
	l.state.Watch(raft, len(l.group.servers), rec.Chosen)
	rec.byRaft[raft.UnsafePointer()] = l
	rec.byReceiver[raft.UnsafePointer()] = l
	for _, found := range l.state.Locks {
		one := &lock{Lock: found, life: l}
		l.state.locks, rec.byLock[found.Address] = append(l.state.locks, one), one
	}
	if !l.isRestart && len(l.state.Entries) <= 1 {
		l.group.dummies = len(l.state.Entries)
	}
	l.reportState(nil)
	l.state.ReportAssignmentsInMake()
	l.reportFields()
}

// lifeOf is nil for a Raft that was killed, or whose Make has not returned.
func lifeOf(raft any) *life { return rec.byRaft[addressOf(reflect.ValueOf(raft))] }

// Killing is called at the start of Kill.
func (Calls) Killing(raft any) {
	record(func() {
		if l := lifeOf(raft); l != nil {
			l.kill()
		}
	})
}

func (l *life) kill() {
	if l.isKilled {
		return
	}
	if l.state != nil {
		if l.state.Refresh() && !l.isBeingChangedByOthers() {
			l.reportState(nil)
		}
		l.killedRaft = l.state.Root.Addr().UnsafePointer()
		delete(rec.byRaft, l.killedRaft)
		for _, one := range l.state.locks {
			delete(rec.byLock, one.Address)
		}
	}
	l.closeGap()
	if l.wasCopied {
		l.releaseStorage()
	}
	isThis := func(one *life) bool { return one == l }
	rec.living, rec.changed = slices.DeleteFunc(rec.living, isThis), slices.DeleteFunc(rec.changed, isThis)
	l.isKilled, l.state = true, nil
	emit(l, "killed")
}

// A visit is a call of one of the Raft's methods from outside. Meanwhile the goroutine works for that Raft.
type visit struct {
	life      *life
	tagBefore uint64
}

func (l *life) beginVisit() visit {
	begun := visit{l, *tag()}
	*tag() = uint64(l.id)
	return begun
}

// end says whether there is still a life to report on.
func (v visit) end() bool {
	if v.life == nil {
		return false
	}
	*tag() = v.tagBefore
	return !v.life.isKilled
}

type polled struct {
	term, roleChanges int
	leads, isFresh    bool
}

// Polling is called at the start of GetState, and its result at the end.
func (Calls) Polling(raft any) func(term *int, leads *bool) {
	// The tester's own calls show the same.
	if isPolling() {
		return func(*int, *bool) {}
	}

	var call visit
	var roleChanges int
	record(func() {
		if l := lifeOf(raft); l != nil {
			call, roleChanges = l.beginVisit(), l.state.RoleChanges
		}
	})
	return func(term *int, leads *bool) {
		record(func() {
			if call.end() {
				call.life.reportPolled(*term, *leads, roleChanges)
			}
		})
	}
}

// reportPolled takes the state's RoleChanges from when the call began.
func (l *life) reportPolled(term int, leads bool, roleChanges int) {
	// The Raft may call GetState itself in the middle of a change, so this is no moment to report the state.
	if l.state.Refresh() {
		return
	}
	answer := polled{term, l.state.RoleChanges, leads, roleChanges == l.state.RoleChanges}
	if answer != l.polled {
		l.polled = answer
		l.report("polled", "term", term, "leads", leads, "isFresh", answer.isFresh)
	}
}

// A start is a call of Start.
type start struct {
	command *command
	// The name of its entry, once the log has shown that.
	name *name
	// The state's RoleChanges when the call began.
	roleChanges int
}

// Starting is called at the start of Start, and its result at the end.
func (Calls) Starting(raft, given any) func(index, term *int, leads *bool) {
	var call visit
	var open *start
	record(func() {
		if l := lifeOf(raft); l != nil {
			call, open = l.beginVisit(), &start{command: commandIn(reflect.ValueOf(&given).Elem())}
			l.starts, open.roleChanges = append(l.starts, open), l.state.RoleChanges
		}
	})
	return func(index, term *int, leads *bool) {
		record(func() {
			if call.end() {
				call.life.started(open, *index, *term, *leads)
			}
		})
	}
}

func (l *life) started(open *start, index, term int, leads bool) {
	if leads {
		l.observeBeforeMessage(nil)
	}
	l.starts = slices.DeleteFunc(l.starts, func(one *start) bool { return one == open })
	if !leads || open.command == nil {
		return
	}
	if open.name == nil {
		open.name = l.group.nameAt(entry{Term: term, Command: open.command}, index)
	}
	l.report("started", "command", open.name.text, "index", index, "term", term, "leads", true)
	l.emitProposal(index, open.name.text)
	// Some tests never call GetState. No test checks the term that Start returns, so that only counts if it is the Raft's.
	isKnown := l.polled.term == term && l.polled.leads && l.polled.isFresh
	if !isKnown && term == l.state.Values[observe.Term] {
		l.reportPolled(term, true, open.roleChanges)
	}
}
