/** What to lay over Go's own library, so that the simulator controls a Raft's goroutines. This does no I/O. */
import decisions from './patches/decisions.go?raw';
import follower from './patches/follower.go?raw';
import gob from './patches/gob.go?raw';
import inspection from './patches/inspection.go?raw';
import net from './patches/net.go?raw';
import os from './patches/os.go?raw';
import runtime from './patches/runtime.go?raw';
import stacks from './patches/stacks.go?raw';
import sync from './patches/sync.go?raw';
import time from './patches/time.go?raw';
import { applyPatches, replaceFirst } from './sim/patch';
import timerDue from './sim/runtime/sim_timer_due.go?raw';

/** Texts by their paths; null hides a file. */
export type Overlay = Record<string, string | null>;

const FOLLOWS = 'playgroundDecisions.role == playgroundFollows';
const ENDS = '$& if SimHooks.End != nil { SimHooks.End("") };';

/** For each file of Go's library: a text in it, and what replaces that. The moments are those of `scheduling.go`. */
const PATCHES: Record<string, [string, string][]> = {
  'encoding/gob/type.go': [
    ['func RegisterName(name string, value any) {', '$& playgroundRegisters(name, value);'],
    ['func validUserType(', 'func replacedValidUserType('],
  ],
  'net/net_fake.go': [['(*netFD, error) {', '$& playgroundOpens(sotype, raddr);']],
  'os/proc.go': [['func Exit(code int) {', '$& playgroundExits();']],
  'runtime/lock_wasip1.go': [
    ['func beforeIdle(', 'func replacedBeforeIdle('],
    ['func notetsleepg(n *note, ns int64) bool {', '$& if ns < 0 { return playgroundAwaitNote(n) };'],
  ],
  // The collector first starts by itself at 128 MB instead of 4 MB.
  'runtime/mgcpacer.go': [['defaultHeapMinimum * uint64(in)', '32 * $&']],
  'runtime/os_wasip1.go': [
    ['func nanotime1() int64 {', '$& return playgroundTime() }; func replacedNanotime1() int64 {'],
  ],
  'runtime/proc.go': [
    ['if !haveSysmon && next {', 'if next && !playgroundRunsNext() {'],
    ['traceskip int) {', '$& playgroundParks(reason);'],
    ['func newproc(fn *funcval) {', '$& playgroundStarts();'],
    ['newg.goid = pp.goidcache', '$&; playgroundDecide(playgroundOfNewGoroutine, 0, unsafe.Pointer(newg))'],
    [
      'func execute(gp *g, inheritTime bool) {',
      '$& playgroundDecide(playgroundOfTurn, 0, unsafe.Pointer(gp));',
    ],
    [
      'now, pollUntil, _ := pp.timers.check(0',
      `var recordedTime int64; if ${FOLLOWS} { recordedTime = playgroundDecisions.timeForTimers() }; $& + recordedTime`,
    ],
    [
      '// Try to schedule the trace reader.',
      `if ${FOLLOWS} { return playgroundDecisions.nextGoroutine(pp), false, false }; playgroundTurn.timersUntil = max(playgroundTurn.timersUntil, now)`,
    ],
    ['func os_beforeExit(exitCode int) {', ENDS],
  ],
  'runtime/panic.go': [
    ['func preprintpanics(p *_panic) {', ENDS],
    ['func fatal(s string) {', ENDS],
  ],
  'runtime/runtime2.go': [['\tgoid ', '\tplayground playgroundGoroutine; goid ']],
  'runtime/chan.go': [
    ['func chansend1(c *hchan, elem unsafe.Pointer) {', '$& playgroundSends(c);'],
    ['c *hchan) (selected, received bool) {', '$& playgroundPolls();'],
    [
      '\tchanrecv(c, elem, true)',
      '_, received := chanrecv(c, elem, true); playgroundReceived(c, elem, received)',
    ],
    ['_, received = chanrecv(c, elem, true)', '$&; playgroundReceived(c, elem, received)'],
    [
      'return chanrecv(c, elem, false)',
      'selected, received = chanrecv(c, elem, false); playgroundReceived(c, elem, received); return',
    ],
  ],
  'runtime/select.go': [
    // The order in which a select tries its cases lies just before the order of its locks.
    [
      'func sellock(scases []scase, lockorder []uint16) {',
      '$& playgroundDecide(playgroundOfSelect, int32(2*len(scases)), unsafe.Add(unsafe.Pointer(unsafe.SliceData(lockorder)), -2*len(scases)));',
    ],
    ['block bool) (int, bool) {', '$& if !block { playgroundPolls() };'],
    ['return casi, recvOK', 'if recvOK { playgroundReceived(scases[casi].c, scases[casi].elem, true) }; $&'],
  ],
  'time/time.go': [
    ['func Now() Time {', '$& playgroundPolls();'],
    ['func Since(t Time) Duration {', '$& playgroundPolls();'],
    ['func Until(t Time) Duration {', '$& playgroundPolls();'],
  ],
  // The linker leaves the 400 kB of time zones out of a Raft that loads none.
  'time/tzdata/tzdata.go': [['func init() {', 'func PlaygroundRegister() {']],
  'time/zoneinfo.go': [['func LoadLocation(name string) (*Location, error) {', '$& playgroundLoadsZone();']],
  'sync/mutex.go': [
    ['m.mu.Lock()', 'playgroundTell(m, 0); $&; playgroundTell(m, 1)'],
    ['m.mu.Unlock()', 'playgroundTell(m, 2); $&; playgroundTell(m, 3)'],
  ],
  'sync/rwmutex.go': [
    ['func (rw *RWMutex) RLock() {', '$& playgroundTell(&rw.w, 4); defer playgroundTell(&rw.w, 5);'],
    ['func (rw *RWMutex) RUnlock() {', '$& playgroundTell(&rw.w, 6);'],
  ],
};

/** Paths are relative to Go's `src`. Null if this Go differs where it has to be patched. */
export function overlayOfGo(textOf: (path: string) => string): Overlay | null {
  const overlay: Overlay = {
    'encoding/gob/playground.go': gob,
    'net/playground.go': net,
    'os/playground.go': os,
    'runtime/playground.go': runtime,
    // The linker orders functions by their file's name.
    'runtime/os_wasip1_playground.go': decisions,
    'runtime/playground_follower.go': follower,
    'runtime/playground_inspection.go': inspection,
    'runtime/playground_stacks.go': stacks,
    'runtime/playground_timer_due.go': timerDue,
    'sync/playground.go': sync,
    'time/playground.go': time,
  };
  for (const [path, patches] of Object.entries(PATCHES)) {
    const edits = patches.map(([from, to]) => replaceFirst(from, to));
    overlay[path] = applyPatches(textOf(path), edits);
    if (overlay[path] === null) return null;
  }
  return overlay;
}
