import type { GoLibrary } from './go-library.ts';

/** The functions with which a goroutine can poll, and the counter of their package (src/languages/go/guest/node/tick.go). */
const POLLING = [
  ['runtime/proc.go', 'labsPolls', ['Gosched']],
  ['runtime/chan.go', 'labsPolls', ['chansend', 'chanrecv']],
  ['runtime/select.go', 'labsPolls', ['selectgo']],
  ['sync/mutex.go', 'LabsPolls', ['Mutex.Lock', 'Mutex.TryLock']],
  ['sync/rwmutex.go', 'LabsPolls', ['RWMutex.RLock', 'RWMutex.TryRLock']],
  ['time/time.go', 'LabsPolls', ['Now', 'Since', 'Until']],
  ['os/file.go', 'LabsPolls', ['File.Write']],
] as const;

/**
 * The library counts what takes time in a loop, lets goroutines contend for a lock, notes who has woken a goroutine, and can
 * renumber a goroutine.
 */
export function scheduler(library: GoLibrary): void {
  for (const [file, counter, names] of POLLING) for (const name of names) library.prepend(file, name, `${counter}++`);
  for (const file of ['sync/mutex.go', 'time/time.go', 'os/file.go']) library.append(file, 'var LabsPolls int');
  for (const [file, lock, unlock] of [
    ['sync/mutex.go', 'Mutex.Lock', 'Mutex.Unlock'],
    ['sync/rwmutex.go', 'RWMutex.RLock', 'RWMutex.RUnlock'],
  ] as const) {
    library.prepend(file, lock, 'if LabsContend != nil { LabsContend() }; LabsHeld++');
    library.prepend(file, unlock, 'if LabsHeld > 0 { LabsHeld-- }');
  }
  library.append('sync/mutex.go', 'var LabsContend func()\nvar LabsHeld int');
  library.prepend(
    'runtime/proc.go',
    'runqput',
    'labsWaker = 0; if waker := getg().m.curg; waker != nil { labsWaker = uint64(waker.goid) }',
  );
  library.append(
    'runtime/proc.go',
    `var labsPolls int

var labsWaker uint64

var labsRenumber = func() { getg().goid = sched.goidgen.Add(1) }`,
  );
}
