import { switchOf } from '../../wasm/hooks/hooks.ts';
import { BOUNDS, SIGNAL } from '../../wasm/races/signals.ts';
import type { GoLibrary } from './go-library.ts';

/** Does nothing. The instrumented module has a hook before every call of a function with this name. */
const STUB = '//go:nosplit\n//go:noinline\nfunc labsRace(signal, gp, at, size, caller uintptr) {}';
const at = (type: string, address: number) => `*(*${type})(unsafe.Pointer(uintptr(${address})))`;
const IS_ON = at('bool', switchOf('call'));

/** Files whose calls of Go's own detector are switched on, as far as they have any. The scheduler's are not. */
const SWITCHED_ON = [
  ...'chan select slice string iface mbarrier time synctest mfinal mcleanup'
    .split(' ')
    .map((name) => `runtime/${name}`),
  ...['runtime/map', 'reflect/map'],
  ...['', '_fast32', '_fast64', '_faststr'].map((keys) => `internal/runtime/maps/runtime${keys}`),
  ...['sync/mutex', 'internal/sync/mutex', 'sync/rwmutex', 'sync/waitgroup'],
].map((name) => `${name}.go`);

const signal = (name: keyof typeof SIGNAL, address = '0', size = '0', caller = '0', goroutine = '0') =>
  `labsRace(${SIGNAL[name]}, ${goroutine}, uintptr(${address}), uintptr(${size}), ${caller})`;
const GP = 'uintptr(unsafe.Pointer(gp))';

/**
 * Go's runtime and library call Go's race detector wherever it matters: in channels, locks, maps and timers. These calls
 * are dead code in WebAssembly. Here they depend on a switch, and lead to our detector.
 *
 * Nothing behind the switch may take memory or check the stack: a run must be the same with and without it.
 */
export function raceSignals(library: GoLibrary): void {
  for (const file of SWITCHED_ON) {
    if (/\braceenabled\b/.test(library.read(file))) library.replace(file, /\braceenabled\b/g, 'switch', 'labsIsOn()');
    if (/\brace\.Enabled\b/.test(library.read(file)))
      library.replace(file, /\brace\.Enabled\b/g, 'switch', 'race.LabsIsOn()');
  }
  library.replace('runtime/chan.go', /^func race(sync|notify)\(/gm, 'function racesync', '//go:nosplit\n$&');
  fill(library, 'runtime/race0.go', runtimeBodies());
  library.append('runtime/race0.go', `//go:nosplit\nfunc labsIsOn() bool { return ${IS_ON} }`);
  fill(library, 'internal/race/norace.go', libraryBodies());
  library.append('internal/race/norace.go', `//go:nosplit\nfunc LabsIsOn() bool { return ${IS_ON} }`);
  goroutines(library);
  sweeper(library);
  locks(library);
  reflection(library);
}

/** Gives bodies to the empty functions of a file. */
function fill(library: GoLibrary, file: string, bodies: Readonly<Record<string, string>>): void {
  if (library.read(file).includes('throw("race")')) library.replace(file, /throw\("race"\)/g, 'throw', '');
  for (const [, name = ''] of library.read(file).matchAll(/^func (\w+)\(/gm)) {
    const head = new RegExp(`^func ${name}\\(.*?\\{`, 'm');
    library.replace(file, head, `function ${name}`, `//go:nosplit\n$& ${bodies[name] ?? ''};`);
  }
  library.append(file, STUB);
}

function runtimeBodies(): Record<string, string> {
  return {
    raceReadObjectPC: signal('read', 'addr', 't.Size_', 'callerpc'),
    raceWriteObjectPC: signal('write', 'addr', 't.Size_', 'callerpc'),
    racereadpc: signal('read', 'addr', '1', 'callerpc'),
    racewritepc: signal('write', 'addr', '1', 'callerpc'),
    racereadrangepc: signal('read', 'addr', 'sz', 'callerpc'),
    racewriterangepc: signal('write', 'addr', 'sz', 'callerpc'),
    raceacquire: signal('acquire', 'addr'),
    raceacquireg: signal('acquire', 'addr', '0', '0', GP),
    raceacquirectx: signal('timer', 'addr'),
    racerelease: signal('release', 'addr'),
    racereleaseg: signal('release', 'addr', '0', '0', GP),
    racereleaseacquire: signal('releaseAcquire', 'addr'),
    racereleaseacquireg: signal('releaseAcquire', 'addr', '0', '0', GP),
    racereleasemerge: signal('releaseMerge', 'addr'),
    racereleasemergeg: signal('releaseMerge', 'addr', '0', '0', GP),
    racegoend: signal('end'),
    racefingo: signal('finalize'),
    racectxstart: signal('enterContext'),
    racectxend: signal('leaveContext'),
  };
}

function libraryBodies(): Record<string, string> {
  return {
    Acquire: signal('acquire', 'addr'),
    Release: signal('release', 'addr'),
    ReleaseMerge: signal('releaseMerge', 'addr'),
    Disable: signal('disable'),
    Enable: signal('enable'),
    Read: signal('read', 'addr', '1'),
    Write: signal('write', 'addr', '1'),
    ReadPC: signal('read', 'addr', '1', 'callerpc'),
    WritePC: signal('write', 'addr', '1', 'callerpc'),
    ReadObjectPC: signal('read', 'addr', 't.Size_', 'callerpc'),
    WriteObjectPC: signal('write', 'addr', 't.Size_', 'callerpc'),
  };
}

/** The start of the first goroutine also notes the end of the constants, and the memory of the write barrier. */
function goroutines(library: GoLibrary): void {
  const file = 'runtime/proc.go';
  const start = 'if labsIsOn() || newg.goid == 1 { labsStart(newg, callergp, callerpc) }; $&';
  library.replace(file, /^\tif raceenabled \{\n\t\tnewg\.racectx = /m, 'start of a goroutine', start);
  // Go's own block lets the end of a goroutine happen before a `synctest.Wait`.
  library.replace(file, /^(func goexit1\(\) \{\n\tif) raceenabled/m, 'end of a goroutine', '$1 labsIsOn()');
  library.append(
    file,
    `//go:nosplit
func labsStart(gp, parent *g, caller uintptr) {
	buffer := &getg().m.p.ptr().wbBuf
	${at('uintptr', BOUNDS.constantsEnd)} = firstmoduledata.noptrdata
	${at('uintptr', BOUNDS.barrierSwitch)} = uintptr(unsafe.Pointer(&writeBarrier))
	${at('uintptr', BOUNDS.barrierStart)} = uintptr(unsafe.Pointer(buffer))
	${at('uintptr', BOUNDS.barrierEnd)} = uintptr(unsafe.Pointer(buffer)) + unsafe.Sizeof(*buffer)
	${signal('start', 'unsafe.Pointer(parent)', '0', 'caller', GP)}
}`,
  );
}

/** One signal for a whole span: Go's own has a call for each object. */
function sweeper(library: GoLibrary): void {
  const sweep = signal(
    'sweep',
    's.startAddr',
    's.elemsize',
    'uintptr(s.nelems)',
    'uintptr(unsafe.Pointer(s.gcmarkBits))',
  );
  // The marks of small objects are complete only at this point.
  const counting = /^\t\w+ := .*\bs\.countAlloc\(\)/m;
  library.replace('runtime/mgcsweep.go', counting, 'call of countAlloc', `if labsIsOn() { ${sweep} }; $&`);
}

/** A report says which locks a goroutine holds. */
function locks(library: GoLibrary): void {
  const mutex = 'internal/sync/mutex.go';
  const tell = (name: keyof typeof SIGNAL, lock: string) =>
    `$&; race.LabsLock(${SIGNAL[name]}, unsafe.Pointer(${lock}))`;
  library.replace(mutex, /race\.Acquire\(unsafe\.Pointer\((\w+)\)\)/g, 'race.Acquire', tell('lock', '$1'));
  library.replace(mutex, /race\.Release\(unsafe\.Pointer\((\w+)\)\)/g, 'race.Release', tell('unlock', '$1'));
  const file = 'sync/rwmutex.go';
  // A writer acquires both semaphores.
  library.replace(file, /race\.Acquire\(.*&(\w+)\.readerSem\)\)/g, 'race.Acquire', tell('readLock', '$1'));
  library.replace(file, /race\.Acquire\(.*&(\w+)\.writerSem\)\)/g, 'race.Acquire', tell('lock', '$1'));
  library.replace(file, /race\.Release(?:Merge)?\(.*&(\w+)\.\w+Sem\)\)/g, 'race.Release', tell('unlock', '$1'));
  library.append(
    'internal/race/norace.go',
    '//go:nosplit\nfunc LabsLock(signal uintptr, lock unsafe.Pointer) { labsRace(signal, 0, uintptr(lock), 0, 0) }',
  );
}

/**
 * labrpc, gob, json and fmt read and write through reflection. A value counts as read when `Field`, `Index` or `Elem`
 * returns it: a signal in `Int` and its like would keep these from being inlined. A value without an address is a copy.
 */
function reflection(library: GoLibrary): void {
  const file = 'reflect/value.go';
  for (const name of ['Elem', 'Field', 'Index']) {
    const head = new RegExp(`^func \\(v Value\\) ${name}\\([^]*?^\\}`, 'm');
    const [body] = library.find(file, head, `function Value.${name}`);
    const read = `labs := $1; if ${IS_ON} { labs.labsUse(${SIGNAL.read}) }; return labs`;
    library.replace(file, head, name, body.replaceAll(/return (Value\{.+\})$/gm, read));
  }
  const writers = /^func \(v Value\) Set(Bool|Int|Uint|Float|String|Bytes|Len)\(.*\{$/gm;
  library.replace(file, writers, 'function Value.SetInt', `$& if ${IS_ON} { v.labsUse(${SIGNAL.write}) };`);
  library.append(
    file,
    `${STUB}

//go:nosplit
//go:noinline
func (v Value) labsUse(signal uintptr) {
	if v.flag&flagAddr == 0 { return }
	switch Kind(v.flag & flagKindMask) {
	case Array, Struct:
	case Slice, String, Interface: labsRace(signal, 0, uintptr(v.ptr), 16, 0)
	default: labsRace(signal, 0, uintptr(v.ptr), 1, 0)
	}
}`,
  );
}
