/** The patches that put a native program on the virtual clock. Each does nothing while `faketime` is zero. */

import type { GoLibrary } from '../go-library.ts';
import { addFolder, GOARCH, hook, importRuntime } from './edits.ts';

const PROC = 'runtime/proc.go';
/** Linux's default for `somaxconn`. */
const BACKLOG = 4_096;
/** Testers and servers ask for these, to clean up. They arrive only if they are sent, and to send one leaves the simulation. */
const SENT_SIGNALS = ['INT', 'TERM', 'HUP', 'QUIT', 'KILL', 'USR1', 'USR2'].map((name) => `syscall.SIG${name}`);

export function simulationPatches(library: GoLibrary): void {
  addFolder(library, 'simulation', 'runtime');
  for (const patch of [oneThread, schedule, clock, chance, costs, mapWrites, inputs, processes, signals, waysOut])
    patch(library);
}

/** Lets a function of the runtime begin with statements that run only on the virtual clock. */
function whenVirtual(library: GoLibrary, file: string, name: string, statements: string): void {
  library.prepend(file, name, `if faketime != 0 { ${statements} }`);
}

/** Without sysmon, nothing preempts a goroutine. */
function oneThread(library: GoLibrary): void {
  library.replace(PROC, /\bnewm\(sysmon, nil, -1\)/, 'start of sysmon', 'if faketime == 0 { $& }');
  library.replace(PROC, /^\tif procresize\(procs\) != nil/m, 'number of Ps', 'if faketime != 0 { procs = 1 }; $&');
  library.replace(PROC, /^\tmainStarted = true/m, 'start of main', 'if faketime != 0 { labsMain() }; $&');
  for (const name of ['LockOSThread', 'lockOSThread', 'UnlockOSThread', 'unlockOSThread', 'startTemplateThread'])
    whenVirtual(library, PROC, name, 'return');
  whenVirtual(library, 'runtime/debug.go', 'NumCPU', 'return labsCores');
  whenVirtual(
    library,
    'runtime/debug.go',
    'GOMAXPROCS',
    'before := labsMaxProcs; if $1 > 0 { labsMaxProcs = $1 }; return before',
  );
  whenVirtual(library, 'runtime/debug.go', 'SetDefaultGOMAXPROCS', 'labsMaxProcs = labsCores; return');
}

function schedule(library: GoLibrary): void {
  const types = 'runtime/runtime2.go';
  library.replace(types, /^(type g struct \{[\s\S]*?\n)\}/m, 'type g', '$1labs labsGoroutineState }');
  library.append(types, 'func labsIsInBubble(gp *g) bool { return gp.bubble != nil }');
  library.replace(PROC, /^\tnow, pollUntil, _ := /m, 'check of timers', 'if faketime != 0 { labsSchedule() }; $&');
  const poll = /^\tif netpollinited\(\) && netpollAnyWaiters\(\) && sched\.lastpoll/m;
  library.replace(PROC, poll, 'poll of the network', 'if faketime != 0 { labsIdle(pollUntil); goto top }; $&');
  library.replace(PROC, /\bif randomizeScheduler\b/g, 'random order', '$& && faketime == 0');
  whenVirtual(library, PROC, 'runqput', '$3 = labsIsEnding');
  whenVirtual(library, PROC, 'runqget', 'labsShuffle($1)');
  whenVirtual(library, PROC, 'execute', 'labsSwitch($1)');
  library.replace('runtime/select.go', /\bcheaprandn\(/, 'order of cases', 'labsChoose(');
}

function clock(library: GoLibrary): void {
  whenVirtual(library, 'runtime/time_nofake.go', 'nanotime', 'return faketime');
  library.replace('time/time.go', /(sec, nsec, mono := )(\w+\(\))/, 'reading of the clock', '$1labs.LabsNow($2)');
  for (const name of ['Since', 'Until']) hook(library, 'time/time.go', name, 'labs.LabsNow(0, 0, 0)');
}

function chance(library: GoLibrary): void {
  for (const name of ['rand', 'bootstrapRand'])
    whenVirtual(library, 'runtime/rand.go', name, 'return labsDraw(&labsRandom.program)');
  // Go makes maps while it compares a plugin's types with the program's, so each further type would change the run.
  whenVirtual(
    library,
    'runtime/plugin.go',
    'plugin_lastmoduleinit',
    'if labsIsAside == 0 { LabsAside(func() { path, syms, initTasks, errstr = plugin_lastmoduleinit() }); return }',
  );
  // Without AES, a map has the same order on every processor.
  const hasAes = `cpu.${GOARCH === 'amd64' ? 'X86' : 'ARM64'}.HasAES`;
  const withoutAes = `hasAES := ${hasAes}; ${hasAes} = hasAES && faketime == 0; $&; ${hasAes} = hasAES`;
  library.replace(PROC, /^\tmaps\.AlgInit\(\)/m, 'choice of hashes', withoutAes);
  hook(
    library,
    'internal/syscall/unix/getrandom.go',
    'GetRandom',
    'if labs.LabsIsVirtual() { labs.LabsRead($1); return len($1), nil }',
  );
}

function costs(library: GoLibrary): void {
  for (const name of ['Mutex.Lock', 'Mutex.TryLock']) hook(library, 'sync/mutex.go', name, 'labs.LabsLocking()');
  hook(library, 'sync/rwmutex.go', 'RWMutex.RLock', 'labs.LabsLocking()');
  for (const name of ['selectnbsend', 'selectnbrecv', 'chanrecv1', 'chanrecv2', 'chansend1'])
    whenVirtual(library, 'runtime/chan.go', name, 'LabsPoll()');
  whenVirtual(library, 'runtime/select.go', 'selectgo', 'LabsPoll()');
  whenVirtual(library, 'runtime/time.go', 'timeSleep', 'if $1 <= 0 { LabsPoll() }');
  whenVirtual(library, PROC, 'gosched_m', 'labsYield()');
}

function mapWrites(library: GoLibrary): void {
  const names = ['map', 'runtime', 'runtime_fast32', 'runtime_fast64', 'runtime_faststr'];
  for (const file of names.map((name) => `internal/runtime/maps/${name}.go`))
    library.replace(file, /\bm\.writing \^= 1(?= \/\/ toggle)/g, 'write', '$&; if LabsWrite != nil { LabsWrite() }');
  library.append('internal/runtime/maps/map.go', 'var LabsWrite func()');
  library.add(
    'runtime/labs_maps.go',
    'package runtime\nimport "internal/runtime/maps"\nfunc labsInterruptMaps() { maps.LabsWrite = labsWriteMap }\n',
  );
}

function inputs(library: GoLibrary): void {
  const file = 'runtime/netpoll_epoll.go';
  library.append(file, 'type labsEvent = linux.EpollEvent');
  whenVirtual(library, file, 'netpollopen', 'return labsOpenPolled($1, $2)');
  whenVirtual(library, file, 'netpollclose', 'return labsClosePolled($1)');
  whenVirtual(
    library,
    'runtime/netpoll.go',
    'poll_runtime_pollWait',
    `if $2 == 'w' { labsWatchInput(_EPOLL_CTL_MOD, $1.fd, _EPOLLOUT) }`,
  );
  // Courses call `conn.File().Fd()`, after which a read would block the only thread.
  hook(library, 'internal/poll/fd_unix.go', 'FD.SetBlocking', 'if labs.LabsIsVirtual() { return nil }');
  // A run must not depend on how the machine's network is set up.
  hook(
    library,
    'net/ipsock_posix.go',
    'ipStackCapabilities.probe',
    'if labs.LabsIsVirtual() { $this.ipv4Enabled = true; return }',
  );
  hook(library, 'net/sock_linux.go', 'maxListenerBacklog', `if labs.LabsIsVirtual() { return ${BACKLOG} }`);
  hook(library, 'net/mptcpsock_linux.go', 'supportsMultipathTCP', 'if labs.LabsIsVirtual() { return false }');
  hook(
    library,
    'net/lookup.go',
    'Resolver.lookupIPAddr',
    `if $3 == "localhost" && labs.LabsIsVirtual() { return []IPAddr{{IP: IPv4(127, 0, 0, 1)}}, nil }
if ParseIP($3) == nil { labs.LabsLeave("the name of a host") }`,
  );
}

function processes(library: GoLibrary): void {
  const calls = `syscall/zsyscall_linux_${GOARCH}.go`;
  hook(library, calls, 'Getpid', 'if labs.LabsIsVirtual() { return labs.LabsPid() }');
  hook(library, calls, 'Getppid', 'if labs.LabsIsVirtual() { return labs.LabsParentPid() }');
  hook(library, 'os/wait_waitid.go', 'Process.blockUntilWaitable', 'labs.LabsAwait($this.Pid)');
  hook(library, 'os/pidfd_linux.go', 'pidfdWorks', 'if labs.LabsIsVirtual() { return false }');
}

function signals(library: GoLibrary): void {
  const file = 'os/signal/signal.go';
  hook(
    library,
    file,
    'Notify',
    'if labs.LabsIsVirtual() { if labsMayArrive($2) { labs.LabsLeave("a signal") }; return }',
  );
  library.append(
    'os/signal/signal_unix.go',
    `func labsMayArrive(wanted []os.Signal) bool {
	for _, each := range wanted {
		switch each {
		case ${SENT_SIGNALS.join(', ')}:
		default:
			return true
		}
	}
	return len(wanted) == 0
}`,
  );
}

function waysOut(library: GoLibrary): void {
  whenVirtual(library, 'runtime/lock_futex.go', 'notetsleepg', 'LabsLeave("a system call that blocks")');
  whenVirtual(
    library,
    'runtime/cgocall.go',
    'cgocall',
    'if $1 != _cgo_notify_runtime_init_done && !LabsOpensPlugin { LabsLeave("code in C") }',
  );
  library.append('runtime/cgocall.go', 'var LabsOpensPlugin bool');
  hook(
    library,
    'plugin/plugin.go',
    'Open',
    'if labs.LabsIsVirtual() { labs.LabsOpensPlugin = true; defer func() { labs.LabsOpensPlugin = false }() }',
  );
  importRuntime(library, 'os/types_unix.go');
  library.replace(
    'os/types_unix.go',
    /\) ModTime\(\) time\.Time +\{/,
    'method ModTime',
    '$& labs.LabsLeave("the time of a file");',
  );
}
