import { LIBRARY_SWITCH } from '../../wasm/library-switches.ts';
import type { GoLibrary } from './go-library.ts';

/** Lets the program do work that leaves no trace among the runtime's random numbers. */
function aside(library: GoLibrary): void {
  const file = 'runtime/rand.go';
  library.prepend(file, 'rand', 'if *labsAside() != 0 { return 0 }');
  const address = `(*uint32)(unsafe.Pointer(uintptr(${LIBRARY_SWITCH.isAside})))`;
  library.append(file, `//go:nosplit\nfunc labsAside() *uint32 { return ${address} }`);
}

/**
 * With its switch on, a collection leaves no trace in a run. src/languages/go/build/README.md lists the traces that Go's own
 * collector leaves.
 */
export function collector(library: GoLibrary): void {
  aside(library);
  const constants = { labsGarbageBytesAt: LIBRARY_SWITCH.garbageBytes };
  library.addOurs('runtime/labs_collector.go', 'collector.go', constants);
  collectAtOnce(library);
  wakeNobody(library);
  // A goroutine's waits are timed for one in eight changes of its status, and each growth of its stack is such a change.
  library.replace('runtime/proc.go', /\.tracking = true\b/g, 'timing of goroutines', '.tracking = !labsIsQuiet()');
  library.replace(
    'runtime/mheap.go',
    /\bbytesToScavenge > 0 \{/,
    'scavenging',
    'bytesToScavenge > 0 && !labsIsQuiet() {',
  );
  library.prepend('runtime/mgc.go', 'clearpools', 'if labsIsQuiet() && !labsIsAsked { return }');
}

function collectAtOnce(library: GoLibrary): void {
  const file = 'runtime/mgc.go';
  const test = /^func \((\w+) gcTrigger\) test\(\) bool \{/m;
  library.replace(
    file,
    test,
    'method gcTrigger.test',
    '$& if labsIsQuiet() && $1.kind == gcTriggerHeap { return labsIsDue() };',
  );
  library.prepend(file, 'gcStart', 'if labsIsQuiet() && !labsIsCollecting { labsKeepingDraws($1); return }');
  // These generators are behind `select`.
  library.append(
    file,
    `func labsKeepingDraws(trigger gcTrigger) {
	cheaprand := getg().m.cheaprand; cheaprand64 := getg().m.cheaprand64; labsCollect(trigger); getg().m.cheaprand = cheaprand; getg().m.cheaprand64 = cheaprand64
}`,
  );
}

/** Workers, the scavenger and the goroutines of finalizers would take turns in the scheduler's queues, and set timers. */
function wakeNobody(library: GoLibrary): void {
  library.prepend('runtime/mgc.go', 'gcBgMarkStartWorkers', 'if labsIsQuiet() { return }');
  library.prepend('runtime/mgcscavenge.go', 'scavengerState.wake', 'if labsIsQuiet() { return }');
  const file = 'runtime/mfinal.go';
  library.prepend(file, 'queuefinalizer', 'if labsIsQuiet() && labsFinalized($1, $2) { return }');
  library.prepend(file, 'wakefing', 'if labsIsQuiet() && !labsIsAsked { return nil }');
  library.prepend('runtime/mcleanup.go', 'cleanupQueue.needsWake', 'if labsIsQuiet() && !labsIsAsked { return false }');
  library.append(file, 'func labsWakeCleanups() { if gcCleanups.needsWake() { gcCleanups.wake() } }');
}
