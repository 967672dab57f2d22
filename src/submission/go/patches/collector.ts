import { LIBRARY_SWITCH } from '../../../harness/nodes/go/library-switches.ts';
import type { GoLibrary } from './go-library.ts';

/** Lets the program do work that leaves no trace among the runtime's random numbers. */
function aside(library: GoLibrary): void {
  const [file, draw] =
    library.read('runtime/rand.go') === '' ? ['runtime/stubs.go', 'fastrand'] : ['runtime/rand.go', 'rand'];
  library.prepend(file, draw, 'if *labsAside() != 0 { return 0 }');
  const address = `(*uint32)(unsafe.Pointer(uintptr(${LIBRARY_SWITCH.isAside})))`;
  library.append(file, `//go:nosplit\nfunc labsAside() *uint32 { return ${address} }`);
}

/**
 * With its switch on, a collection leaves no trace in a run. src/submission/go/README.md lists the traces that Go's own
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
  // Older versions take it for an error that everything is swept when marking ends.
  const barrier = /\bif !(\w+)\.valid \{\n\s+throw\("failed to set sweep barrier"\)/;
  if (barrier.test(library.read(file))) {
    library.replace(
      file,
      barrier,
      'sweep barrier',
      'if !$1.valid && !labsIsQuiet() {\nthrow("failed to set sweep barrier")',
    );
    library.replace(file, /\bsweep\.active\.end\((\w+)\)/, 'end of the sweep barrier', 'if $1.valid { $& }');
  }
  // The generators behind `select` differ in number between versions. Up to Go 1.21 there is only the runtime's own.
  const fields = [...library.read('runtime/runtime2.go').matchAll(/^\t(cheaprand\w*) +uint/gm)].map(([, name]) => name);
  const each = (statement: (field?: string) => string) => fields.map(statement).join('');
  library.append(
    file,
    `func labsKeepingDraws(trigger gcTrigger) {
	${each((field) => `${field} := getg().m.${field}; `)}labsCollect(trigger)${each((field) => `; getg().m.${field} = ${field}`)}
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
  // Up to Go 1.24, the goroutine of finalizers runs cleanups, too.
  const hasQueue = library.read('runtime/mcleanup.go').includes(') needsWake(');
  if (hasQueue)
    library.prepend(
      'runtime/mcleanup.go',
      'cleanupQueue.needsWake',
      'if labsIsQuiet() && !labsIsAsked { return false }',
    );
  library.append(
    file,
    `func labsWakeCleanups() { ${hasQueue ? 'if gcCleanups.needsWake() { gcCleanups.wake() }' : ''} }`,
  );
}
