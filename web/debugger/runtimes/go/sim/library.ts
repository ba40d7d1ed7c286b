/**
 * What to lay over Go's library so that a test binary runs from a seed, in virtual time. This does no I/O.
 *
 * The result depends only on Go's version and the system, so Go's build cache keeps the compiled library.
 */
import TESTER_FILES from '../../../../../crate/programs/src/protocols/recorded/tester_files.txt?raw';
import { addImports, applyPatches, begin, replace, type Patch } from './patch';

/** Raise this whenever a seed gives another run than in the last release. Results record it. */
export const SCHEDULER_VERSION = 2;

/** Patches by the paths of their files in Go's `src`. */
type Patches = Record<string, Patch[]>;

const ADDED_FILES = import.meta.glob<string>('./{runtime,time,os,net,gob}/*.go', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** The core's list of the tester's files, for `runtime/sim_files.go`. */
function testerFilesInGo(): string {
  const rows = [...TESTER_FILES.matchAll(/^(test|support|library) (\S+)/gm)];
  const items = rows.map(([, role, text]) => `\t{"${role!}", "${text!}"},\n`);
  return `package runtime\n\nvar simTesterFiles = [...]simTesterFile{\n${items.join('')}}\n`;
}

const cannot = (reason: string, call = 'simCannot'): string => `${call}("${reason}")`;

const beginAll = (receiver: string, methods: string[], statements: string): Patch[] =>
  methods.map((method) => begin(`${receiver} ${method}`, statements));

const RUNTIME: Patches = {
  'runtime/runtime2.go': [replace('\tgoid ', '\tsim simGoroutine; goid ')],
  'runtime/proc.go': [
    // The system monitor preempts goroutines by real time.
    replace('const haveSysmon = GOARCH != "wasm"', 'const haveSysmon = false'),
    begin('procresize', 'nprocs = 1'),
    replace('\tgcenable()', '$&; simStart()'),
    replace('\tcpuinit(godebug)', '$&; simSwapAES()'),
    replace('fn := main_main', 'simStartMain(); $&'),
    replace('newg.startpc = fn.fn', '$&; simCreated(newg, callergp)'),
    replace('\t// Poll network.\n', '\tif gp := simPick(pp); gp != nil { return gp, false, false }\n'),
    begin('runqput', 'if gp.sim.id != 0 { simEnqueue(gp, next); return }'),
    begin('gopark', 'simParks(reason)'),
    begin('Gosched', 'if getg().sim.id != 0 { simGosched(); return }'),
    begin('os_beforeExit', 'simExits(exitCode)'),
  ],
  'runtime/panic.go': [begin('fatalpanic', 'simFinish("panic")'), begin('fatal', 'simFinish("panic")')],
  'runtime/debug.go': [begin('NumCPU', 'return simCores'), begin('GOMAXPROCS', 'return simSetMaxProcs(n)')],
  'runtime/mgc.go': [
    begin('GC', 'defer simThaw(simFreeze())'),
    begin('gcStart', 'if trigger.kind == gcTriggerHeap { simLimits.collect(); return }'),
    replace('case gcTriggerHeap:', '$& return simHeapIsFull();'),
  ],
  // The scavenger would set timers.
  'runtime/mgcscavenge.go': [begin('(s *scavengerState) wake', 'return')],
  'runtime/mstats.go': [begin('ReadMemStats', 'simMeasuresMemory()')],
  'runtime/time.go': [
    begin('time_runtimeNow', 'return simWallClock()'),
    begin('(ts *timers) check', 'if !simScheduler.runsTimers { return simClock.now, 0, false }'),
    begin('timeSleep', 'simSleeps()'),
    replace('gp.sleepWhen = when', 'gp.sleepWhen = simLate(when); gp.timer.simIsOfTest = simTestSleeps()'),
    begin('newTimer', 'when = simLate(when)'),
    begin('resetTimer', 'when = simLate(when); t.simIsOfTest = t.simIsOfTest || simRunsForTest()'),
    // The goroutine of an AfterFunc belongs to the process that set the timer.
    replace('type timer struct {', '$& sim simInherited; simIsOfTest bool;'),
    replace('t := new(timeTimer)', '$&; t.sim = getg().sim.simInherited; t.simIsOfTest = simRunsForTest()'),
    replace(
      '\tf(arg, seq, delay)',
      '\tgetg().sim.simInherited = t.sim; simTimerFires(t); f(arg, seq, delay)',
    ),
  ],
  'runtime/time_nofake.go': [replace('return nanotime1()', 'return simClock.now')],
  'runtime/rand.go': [
    begin('bootstrapRand', 'return simBootstrap.next()'),
    addImports('simsys "internal/runtime/sys"'),
    // Compiled code calls this for a map on the stack.
    begin('rand', 'SimMakesMap(simsys.GetCallerPC()); return simHashSeed()'),
  ],
  'runtime/select.go': [
    replace('cheaprandn(', 'simSelectOrder('),
    replace('return casi, recvOK', 'if recvOK { simReceived(scases[casi].c, scases[casi].elem, true) }; $&'),
    replace('return casi, recvOK', 'if block { SimWakes(sys.GetCallerPC()) }; $&'),
    begin('selectgo', 'SimMayPublish(); if nsends > 0 { simMayBeSlow(simAtSend, sys.GetCallerPC()) }'),
  ],
  'runtime/chan.go': [
    begin('chansend1', 'simMayPreempt(simAtSend, sys.GetCallerPC()); simSends(c, elem)'),
    begin('closechan', 'SimMayPublish()'),
    replace(
      '\tchanrecv(c, elem, true)',
      '\t_, received := chanrecv(c, elem, true); simReceived(c, elem, received); SimWakes(sys.GetCallerPC())',
    ),
    replace(
      '_, received = chanrecv(c, elem, true)',
      '$&; simReceived(c, elem, received); SimWakes(sys.GetCallerPC())',
    ),
    replace(
      'return chanrecv(c, elem, false)',
      'selected, received = chanrecv(c, elem, false); simReceived(c, elem, received); return',
    ),
  ],
  'runtime/netpoll.go': [begin('netpollblock', cannot('waits for a pipe or a device', 'SimCannot'))],
  'runtime/synctest.go': [
    begin('synctestRun', cannot('uses testing/synctest, which has a clock of its own', 'SimCannot')),
  ],
};

const IMPORT_RUNTIME = addImports('simruntime "runtime"');
const CALLER_IMPORTS = addImports('simruntime "runtime"', 'simsys "internal/runtime/sys"');

function mapPatches(textOf: (path: string) => string): Patches {
  // Go 1.26 renamed these files and the type of maps.
  const isOlder = textOf('runtime/map_swiss.go') !== '';
  const makesMap = 'simruntime.SimMakesMap(simsys.GetCallerPC())';
  return {
    ...(isOlder && {
      'internal/abi/map_swiss.go': [replace('type SwissMapType struct', 'type MapType = SwissMapType; $&')],
    }),
    [isOlder ? 'runtime/map_swiss.go' : 'runtime/map.go']: ['makemap', 'makemap_small'].map((name) =>
      begin(name, 'SimMakesMap(sys.GetCallerPC())'),
    ),
    // A sync.Map gets its seed on first use.
    [isOlder ? 'sync/hashtriemap.go' : 'sync/map.go']: [
      CALLER_IMPORTS,
      ...beginAll('(m *Map)', ['Store', 'LoadOrStore', 'Swap'], makesMap),
    ],
    // Each NaN key needs a hash of its own.
    'runtime/alg.go': [replace('uintptr(rand())', 'uintptr(SimRandom())')],
    'internal/runtime/maps/table.go': [
      replace('Offset = rand()', 'Offset = SimLoopStart(typ)'),
      (text) => `${text}\nvar SimLoopStart = func(*abi.MapType) uint64 { return rand() }\n`,
    ],
    // Printing a map must not change the order of the next loop.
    'internal/fmtsort/sort.go': [
      IMPORT_RUNTIME,
      begin('Sort', 'simruntime.SimBeginQuiet(); defer simruntime.SimEndQuiet()'),
    ],
  };
}

const TIME: Patches = {
  'time/time.go': [begin('Since', 'return Now().Sub(t)'), begin('Until', 'return t.Sub(Now())')],
  'log/log.go': [replace('time.Now()', 'time.SimNow()')],
  'log/slog/logger.go': [replace('time.Now()', 'time.SimNow()')],
};

const SYNC_IMPORTS = addImports(
  'simruntime "runtime"',
  'simsys "internal/runtime/sys"',
  'simunsafe "unsafe"',
);

/** A deferred call runs after the method's own statements, whichever way it returns. */
function locks(receiver: string, event: string): string {
  const mutex = `simunsafe.Pointer(${receiver})`;
  const after = `defer simruntime.SimAfterLock(simruntime.${event}, ${mutex}, caller)`;
  return `if caller := simsys.GetCallerPC(); simruntime.SimBeforeLock(${mutex}, caller) { ${after} }`;
}

function unlocks(receiver: string, event: string): string {
  const mutex = `simunsafe.Pointer(${receiver})`;
  const counts = `simruntime.SimBeforeUnlock(simruntime.${event}, ${mutex}, simsys.GetCallerPC())`;
  return `if ${counts} { defer simruntime.SimAfterUnlock(${mutex}) }`;
}

const SYNC: Patches = {
  'sync/cond.go': [
    CALLER_IMPORTS,
    replace('runtime_notifyListWait(&c.notify, t)', '$&; simruntime.SimWakes(simsys.GetCallerPC())'),
  ],
  'sync/waitgroup.go': [
    CALLER_IMPORTS,
    begin('(wg *WaitGroup) Add', 'simruntime.SimMayPublish()'),
    begin('(wg *WaitGroup) Wait', 'defer simruntime.SimWakes(simsys.GetCallerPC())'),
  ],
  'sync/mutex.go': [
    SYNC_IMPORTS,
    begin('(m *Mutex) Lock', locks('m', 'SimLocked')),
    begin('(m *Mutex) Unlock', unlocks('m', 'SimUnlocking')),
  ],
  'sync/rwmutex.go': [
    SYNC_IMPORTS,
    begin('(rw *RWMutex) Lock', locks('rw', 'SimLocked')),
    begin('(rw *RWMutex) Unlock', unlocks('rw', 'SimUnlocking')),
    begin('(rw *RWMutex) RLock', locks('rw', 'SimRLocked')),
    begin('(rw *RWMutex) RUnlock', unlocks('rw', 'SimRUnlocking')),
  ],
};

const TESTING: Patches = {
  'testing/testing.go': [
    // A T without a parent is not a test. Tests of helpers make one, and expect it to fail.
    begin('(c *common) Fail', 'if c.parent != nil { runtime.SimTestFails() }'),
    ...beginAll(
      '(c *common)',
      ['Error', 'Errorf', 'Fatal', 'Fatalf'],
      'if c.parent != nil { runtime.SimBeforeError() }',
    ),
    // The scheduler enforces the deadline. A timer for it would hide a deadlock.
    begin('(m *M) startAlarm', 'if *timeout > 0 { return time.Now().Add(*timeout) }'),
    begin('(m *M) stopAlarm', 'return'),
  ],
};

const RANDOM: Patches = {
  'math/rand/rand.go': [replace('runtime_rand runtime.rand', 'runtime_rand runtime.SimRandom')],
  'math/rand/v2/rand.go': [replace('runtime_rand runtime.rand', 'runtime_rand runtime.SimRandom')],
  'hash/maphash/maphash.go': [
    IMPORT_RUNTIME,
    begin('MakeSeed', 'return Seed{s: simruntime.SimRandom() | 1}'),
  ],
  'crypto/internal/fips140/drbg/rand.go': [
    IMPORT_RUNTIME,
    begin('Read', 'for i := range b { b[i] = byte(simruntime.SimRandom()) }; return'),
  ],
};

const GOB: Patches = {
  'encoding/gob/type.go': [
    replace('\tRegisterName(name, value)', '\tRegisterName(simPortableName(name, rt), value)'),
  ],
  'encoding/gob/decoder.go': [
    replace('type Decoder struct {', '$& simHistory *simHistory;'),
    replace('dec := new(Decoder)', '$&; dec.simHistory = simNewHistory()'),
    replace('wire := new(wireType)', 'wire := dec.simDecodeDefinition(id)'),
    replace('dec.decodeValue(tWireType, reflect.ValueOf(wire))', ''),
  ],
  'encoding/gob/decode.go': [
    replace('dec.err = dec.getDecEnginePtr(wireId, ut)', 'dec.err = dec.simEngine(wireId, ut)'),
    // A shared engine must not use the decoder that compiled it.
    replace('\tdec.decodeStruct(*enginePtr, value)', '\tstate.dec.decodeStruct(*enginePtr, value)'),
  ],
  'encoding/gob/encode.go': [
    replace(
      'if helper != nil && helper(state, value) {',
      'if enc.simEncodeSlice(state, value, op) { return }; $&',
    ),
  ],
  'encoding/gob/encoder.go': [
    replace(
      'enc.encode(state.b, reflect.ValueOf(info.wire), wireTypeUserInfo)',
      'enc.simEncodeDefinition(state.b, info)',
    ),
  ],
};

const STARTS_PROGRAM = 'starts another program';
const SENDS_SIGNAL = 'sends a signal';
const OPENS_PIPE = begin('Pipe', cannot('opens a pipe of the operating system'));

const USES_ENTRY = 'simUses(name, simEntry)';

function osPatches(system: string): Patches {
  const pipes: Record<string, string> = { darwin: 'pipe_unix', wasip1: 'pipe_wasm', windows: 'file_windows' };
  const files = system === 'windows' ? 'os/file_windows.go' : 'os/file_unix.go';
  const pipe = `os/${pipes[system] ?? 'pipe2_unix'}.go`;
  const ofFiles = [
    begin('Remove', 'if simRemovesSocket(name) { return nil }; simUses(name, simChildren)'),
    begin('Link', 'simRejectSocket(oldname); simUses(oldname, simEntry); simUses(newname, simEntry)'),
    begin('Symlink', 'simUses(newname, simEntry)'),
    begin('Truncate', USES_ENTRY),
  ];
  return {
    'os/file.go': [
      // Only older versions have this variable, which would be part of an initialization cycle.
      (text) => text.replace('var lstat = Lstat', 'var lstat = lstatNolog'),
      begin('OpenFile', 'simOpens(name, flag)'),
      begin('openDir', 'simUses(name, simChildren)'),
      ...['Mkdir', 'Readlink', 'Chmod'].map((name) => begin(name, USES_ENTRY)),
      begin('Chdir', 'simUses(dir, simEntry)'),
      begin('Rename', 'simRejectSocket(oldpath); simUses(oldpath, simTree); simUses(newpath, simTree)'),
      begin('(f *File) Write', 'simWrites(f, b)'),
      // Go's shortcuts for io.Copy need a socket's file descriptor.
      begin('(f *File) WriteTo', 'return genericWriteTo(f, w)'),
      begin('(f *File) ReadFrom', 'return genericReadFrom(f, r)'),
    ],
    'os/file_posix.go': ['Chown', 'Lchown', 'Chtimes'].map((name) => begin(name, USES_ENTRY)),
    'os/path.go': [begin('RemoveAll', 'simRemoveSocketsBelow(path); simUses(path, simTree)')],
    'os/root.go': [begin('OpenRoot', 'if name != "" { simUses(name+"/.", simTree) }')],
    'os/stat.go': ['Stat', 'Lstat'].map((name) => begin(name, `simRejectSocket(name); ${USES_ENTRY}`)),
    ...(pipe === files ? { [files]: [...ofFiles, OPENS_PIPE] } : { [files]: ofFiles, [pipe]: [OPENS_PIPE] }),
    'os/tempfile.go': [replace('(runtime_rand())', '(simTemporaryName())')],
    'os/proc.go': [begin('Exit', 'simExit()')],
    'os/exec.go': [
      begin('StartProcess', cannot(STARTS_PROGRAM)),
      begin('(p *Process) Signal', cannot(SENDS_SIGNAL)),
      begin('(p *Process) Kill', cannot(SENDS_SIGNAL)),
    ],
    'os/exec/exec.go': [
      IMPORT_RUNTIME,
      begin('(c *Cmd) Start', `simruntime.SimCannot("${STARTS_PROGRAM}, " + c.Path)`),
    ],
    // Waiting for a signal would take a thread. Ctrl+C ends the run without the program's handler.
    'os/signal/signal.go': [begin('Notify', 'return')],
  };
}

/** A test that signals itself would wait forever, since `signal.Notify` does nothing. Signal 0 only looks for a process. */
function killPatches(system: string): Patches {
  const refusesIf = (signal: string): Patch[] => [
    IMPORT_RUNTIME,
    begin('Kill', `if ${signal} != 0 { ${cannot(SENDS_SIGNAL, 'simruntime.SimCannot')} }`),
  ];
  if (system === 'darwin') return { 'syscall/syscall_darwin.go': refusesIf('signum') };
  if (system !== 'linux') return {};
  return {
    'syscall/zsyscall_linux_amd64.go': refusesIf('sig'),
    'syscall/zsyscall_linux_arm64.go': refusesIf('sig'),
  };
}

const USES_DESCRIPTOR = cannot('uses the file descriptor of a socket');
const ASKS_DNS = cannot('sends a DNS query');

/** Points the calls of netFD's methods at the simulated socket. */
const simulated = (fd: string, ...methods: string[]): Patch[] =>
  methods.map((method) => replace(`${fd}.${method}(`, `${fd}.sim.${method}(`));

function netPatches(system: string): Patches {
  const isWasm = system === 'wasip1';
  return {
    [isWasm ? 'net/fd_fake.go' : 'net/fd_posix.go']: [replace('type netFD struct {', '$& sim *simSocket;')],
    [isWasm ? 'net/net_fake.go' : 'net/sock_posix.go']: [
      begin('socket', 'return simOpen(ctx, net, family, sotype, laddr, raddr)'),
    ],
    'net/net.go': [
      ...simulated('c.fd', 'Read', 'Write', 'Close', 'SetDeadline', 'SetReadDeadline', 'SetWriteDeadline'),
      ...beginAll('(c *conn)', ['SetReadBuffer', 'SetWriteBuffer'], 'return nil'),
      begin('(c *conn) File', USES_DESCRIPTOR),
      replace('w.(buffersWriter); ok {', 'w.(buffersWriter); ok && false {'),
    ],
    'net/tcpsock.go': [
      ...simulated('c.fd', 'closeRead', 'closeWrite'),
      ...simulated('l.fd', 'SetDeadline'),
      ...beginAll('(c *TCPConn)', ['SetKeepAlive', 'SetKeepAlivePeriod', 'SetNoDelay'], 'return nil'),
      begin('(c *TCPConn) SetLinger', 'return c.fd.sim.setLinger(sec)'),
      begin('newTCPConn', 'return &TCPConn{conn{fd}}'),
    ],
    [system === 'windows' ? 'net/tcpsock_windows.go' : 'net/tcpsock_unix.go']: [
      begin('(c *TCPConn) SetKeepAliveConfig', 'return nil'),
    ],
    'net/tcpsock_posix.go': [
      ...simulated('ln.fd', 'accept', 'Close'),
      begin('(c *TCPConn) readFrom', 'return genericReadFrom(c, r)'),
      begin('(c *TCPConn) writeTo', 'return genericWriteTo(c, w)'),
      begin('(ln *TCPListener) file', USES_DESCRIPTOR),
    ],
    'net/unixsock.go': [...simulated('c.fd', 'closeRead', 'closeWrite'), ...simulated('l.fd', 'SetDeadline')],
    'net/unixsock_posix.go': [
      ...simulated('ln.fd', 'accept'),
      begin('(ln *UnixListener) close', 'return ln.fd.sim.Close()'),
      begin('(ln *UnixListener) file', USES_DESCRIPTOR),
      ...beginAll(
        '(c *UnixConn)',
        ['readFrom', 'readMsg', 'writeTo', 'writeMsg'],
        cannot('sends messages over a Unix socket'),
      ),
    ],
    'net/rawconn.go': [begin('newRawConn', USES_DESCRIPTOR), begin('newRawListener', USES_DESCRIPTOR)],
    'net/file.go': ['FileConn', 'FileListener', 'FilePacketConn'].map((name) => begin(name, USES_DESCRIPTOR)),
    'net/ipsock_posix.go': [
      begin(
        '(p *ipStackCapabilities) probe',
        'p.ipv4Enabled, p.ipv6Enabled, p.ipv4MappedIPv6Enabled = true, true, true; return',
      ),
    ],
    'net/lookup.go': [
      replace('trace, _ := ctx.Value(nettrace.TraceKey{})', 'return simLookUp(host), nil; $&'),
      begin('(r *Resolver) LookupHost', 'return simLookUpHost(host), nil'),
      ...beginAll(
        '(r *Resolver)',
        ['LookupCNAME', 'LookupSRV', 'LookupMX', 'LookupNS', 'LookupTXT', 'LookupAddr'],
        ASKS_DNS,
      ),
    ],
  };
}

/** Texts by their paths in Go's `src`, or the first file that differs where it has to be patched. */
export type LibraryOverlay = { files: Record<string, string> } | { misfit: string };

/** `system` is a GOOS. `textOf` reads a file of Go's `src`, and returns "" if it is missing. */
export function simulatedLibrary(system: string, textOf: (path: string) => string): LibraryOverlay {
  const files: Record<string, string> = { 'runtime/sim_tester_files.go': testerFilesInGo() };
  for (const [path, text] of Object.entries(ADDED_FILES))
    files[path.replace('./gob/', 'encoding/gob/').replace('./', '')] = text;

  const all = {
    ...RUNTIME,
    ...mapPatches(textOf),
    ...TIME,
    ...SYNC,
    ...TESTING,
    ...RANDOM,
    ...GOB,
    ...osPatches(system),
    ...killPatches(system),
    ...netPatches(system),
  };
  for (const [path, patches] of Object.entries(all)) {
    const patched = applyPatches(textOf(path), patches);
    if (patched === null) return { misfit: path };
    files[path] = patched;
  }
  return { files };
}
