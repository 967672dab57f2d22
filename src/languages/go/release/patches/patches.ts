import { collector } from './collector.ts';
import { fileSystem } from './file-system.ts';
import { files } from './files.ts';
import type { GoLibrary } from './go-library.ts';
import { gobMemo } from './gob.ts';
import { raceSignals } from './race-signals.ts';
import { scheduler } from './scheduler.ts';

/** A change of Go's standard library. src/languages/go/build/README.md lists each of them by its name. */
export interface Patch {
  name: string;
  /** `files`: programs that use files or standard input. `races`: the race detector. `speed`: nothing, though runs may differ without it. */
  neededBy: 'all' | 'files' | 'races' | 'speed';
  apply(library: GoLibrary): void;
}

/** In the order in which they are applied. */
export const PATCHES: readonly Patch[] = [
  { name: 'events', neededBy: 'all', apply: events },
  { name: 'memory', neededBy: 'all', apply: memory },
  { name: 'runtime-seed', neededBy: 'all', apply: runtimeSeed },
  { name: 'generators', neededBy: 'all', apply: generators },
  { name: 'clock', neededBy: 'all', apply: clockReadings },
  { name: 'process', neededBy: 'all', apply: processIdentity },
  { name: 'stack-walks', neededBy: 'all', apply: stackWalks },
  { name: 'frame-cache', neededBy: 'speed', apply: frameCache },
  { name: 'locks', neededBy: 'all', apply: locks },
  { name: 'scheduler', neededBy: 'all', apply: scheduler },
  { name: 'exit', neededBy: 'all', apply: exit },
  { name: 'exit-code', neededBy: 'all', apply: exitCode },
  { name: 'gob-registry', neededBy: 'all', apply: gobRegistry },
  { name: 'collector', neededBy: 'speed', apply: collector },
  { name: 'gob-memo', neededBy: 'speed', apply: gobMemo },
  { name: 'signals', neededBy: 'all', apply: signals },
  { name: 'file-system', neededBy: 'all', apply: fileSystem },
  { name: 'files', neededBy: 'files', apply: files },
  { name: 'lacking-calls', neededBy: 'all', apply: lackingCalls },
  { name: 'console', neededBy: 'all', apply: consoleOutput },
  { name: 'bubbles', neededBy: 'all', apply: bubbles },
  { name: 'races', neededBy: 'races', apply: raceSignals },
];

/** An event goes to a handler of ours: the original asks JavaScript about ten times for what it is. */
function events(library: GoLibrary): void {
  const file = 'syscall/js/func.go';
  library.prepend(file, 'handleEvent', 'if LabsEvent != nil { return LabsEvent() }');
  library.append(file, 'var LabsEvent func() bool');
}

/**
 * An instance may have more memory than its program has asked for, because the host uses instances again. Go shall take
 * that before it asks for more, but it remembers the size that the memory had at its start.
 */
function memory(library: GoLibrary): void {
  // src/languages/go/guest/node/mailbox.go links to `bloc`. The linker accepts a link to a variable that is gone.
  library.find('runtime/mem_sbrk.go', /^var bloc uintptr/m, 'variable bloc');
  library.prepend('runtime/mem_wasm.go', 'sbrk', 'blocMax = uintptr(currentMemory()) * physPageSize');
}

/** Packages in which a program draws numbers of the runtime. */
const DRAWING = ['hash/maphash/maphash.go', 'math/rand/rand.go', 'math/rand/v2/rand.go'];

/**
 * All nodes begin with a copy of one runtime, and so with the same random numbers. Programs draw from these
 * unless they call `rand.Seed`, which does nothing if `go.mod` says 1.24 or later. So the first number that a program draws gives
 * the runtime the seed of its node. Until then the runtime stays as it is: the order of maps is drawn there, too, and runs
 * that draw nothing else must stay what they were.
 */
function runtimeSeed(library: GoLibrary): void {
  const link = /^(\/\/go:linkname \w+ runtime\.)rand$/m;
  for (const file of DRAWING) library.replace(file, link, 'link to runtime.rand', '$1labsRand');
  // The cheap generators are behind `select`.
  const reseed =
    'mp.chacha8.Init64([4]uint64{labsSeed}); mp.cheaprand = uint32(rand()); mp.cheaprand64 = uint64(rand())';
  library.append(
    'runtime/rand.go',
    `var labsSeed uint64

func labsRand() uint64 {
	if labsSeed != 0 { mp := getg().m; ${reseed}; labsSeed = 0 }
	return rand()
}`,
  );
}

/** Clerks go on in copies of one program. A generator that they have all inherited gives each of them other numbers. */
function generators(library: GoLibrary): void {
  const file = 'math/rand/rng.go';
  library.replace(file, /^\t\w+\.vec\[\w+\.feed\] = (\w+)\n/m, 'assignment to vec[feed]', '$&$1 *= LabsFactor\n');
  library.append(file, '// LabsFactor is odd.\nvar LabsFactor int64 = 1');
}

/**
 * Go looks up every frame of a stack that it walks, and draws a place for the result in a small cache. It draws from the
 * numbers that also decide a `select`, so a run that notes places in the code would be another run. Here nothing is drawn.
 */
function stackWalks(library: GoLibrary): void {
  library.replace('runtime/symtab.go', /^(\t+\w+ :=) cheaprandn\(.*$/m, 'call of cheaprandn', '$1 0');
}

/** A larger cache comes before that small one, because such a run walks a stack at every message and every lock. */
function frameCache(library: GoLibrary): void {
  const file = 'runtime/symtab.go';
  library.replace(
    file,
    /^func pcvalue\(f funcInfo, off uint32, targetpc uintptr, .*\) \(int32, uintptr\) \{\n/m,
    'function pcvalue',
    `$&known := &labsFrames[(uint32(targetpc)^off<<7)*0x9e3779b1>>21]
	if off != 0 && known.off == off && known.pc == targetpc { return known.value, known.start }\n`,
  );
  const remember = 'known.off, known.pc, known.value, known.start = off, targetpc, val, prevpc\n$&';
  library.replace(file, /^\t+return val, prevpc$/m, 'result of pcvalue', remember);
  library.append(file, 'var labsFrames [1 << 11]struct { off uint32; value int32; pc, start uintptr }');
}

/** The steps in the use of a lock, as src/languages/go/guest/node/locks.go numbers them. */
const STEP = { wants: 0, has: 1, frees: 2, stopsWaiting: 3 } as const;

/** Locks say who uses them to whoever asks: one that is taken twice is the commonest mistake of beginners. */
export function locks(library: GoLibrary): void {
  const hook = (method: string, ...steps: number[]) => {
    const [file, lock] = method.startsWith('Mutex.') ? ['sync/mutex.go', '$this'] : ['sync/rwmutex.go', '&$this.w'];
    const calls = steps.map((step) => `LabsLock(${lock}, ${step})`);
    library.prepend(file, method, `if LabsLock != nil { ${calls.join('; defer ')} }`);
  };
  hook('Mutex.Lock', STEP.wants, STEP.has);
  hook('Mutex.Unlock', STEP.frees);
  hook('RWMutex.RLock', STEP.wants, STEP.has);
  hook('RWMutex.RUnlock', STEP.frees);
  hook('RWMutex.Lock', STEP.wants, STEP.stopsWaiting);
  library.append('sync/mutex.go', 'var LabsLock func(lock *Mutex, step int)');
  library.append('runtime/runtime2.go', 'var labsGoroutine = func() uint64 { return uint64(getg().goid) }');
}

/** A program that ends itself, as with `log.Fatal`, tells where. */
function exit(library: GoLibrary): void {
  library.prepend('os/proc.go', 'Exit', 'if LabsExit != nil { LabsExit() }');
  library.append('os/proc.go', 'var LabsExit func()');
}

/** Linux keeps only the lowest byte, so `os.Exit(-1)` gives 255. */
function exitCode(library: GoLibrary): void {
  library.prepend('runtime/runtime.go', 'syscall_Exit', '$1 &= 0xff');
}

/** src/languages/go/guest/labgob links to these variables. Without them it would report every type as not registered. */
function gobRegistry(library: GoLibrary): void {
  for (const name of ['nameToConcreteType', 'concreteTypeToName'])
    library.find('encoding/gob/type.go', new RegExp(`\\b${name} +sync\\.Map\\b`), `variable ${name}`);
}

const UNIX_SIGNALS = 'SIGHUP SIGUSR1 SIGUSR2 SIGPIPE SIGALRM SIGABRT SIGSTOP SIGCONT SIGTSTP SIGWINCH'.split(' ');

/** Libraries name signals that Go lacks for WebAssembly. None is ever delivered. */
function signals(library: GoLibrary): void {
  const file = 'syscall/syscall_js.go';
  const missing = UNIX_SIGNALS.filter((name) => !library.read(file).includes(name));
  library.append(file, missing.map((name, index) => `const ${name} = Signal(${32 + index})`).join('\n'));
}

/** src/languages/go/guest/system makes channels with this function. To wait for one of them does not block durably. */
function bubbles(library: GoLibrary): void {
  library.append(
    'runtime/synctest.go',
    'func labsOutsideBubble(f func()) { gp := getg(); b := gp.bubble; gp.bubble = nil; f(); gp.bubble = b }',
  );
}

/** Printed text goes to the host at once: the original lets all other goroutines run at every line. */
function consoleOutput(library: GoLibrary): void {
  const file = 'syscall/fs_js.go';
  library.prepend(file, 'Write', 'if $1 == 1 || $1 == 2 { js.CopyBytesToJS(labsConsole, $2); return len($2), nil }');
  library.append(file, 'var labsConsole = js.Global().Get("labsConsole")');
}

/** `time.Since` and `time.Until` read the clock as `time.Now` does. Their short cut leads to the scheduler's clock. */
function clockReadings(library: GoLibrary): void {
  library.prepend('time/time.go', 'Since', 'return Now().Sub($1)');
  library.prepend('time/time.go', 'Until', 'return $1.Sub(Now())');
}

/** src/languages/go/guest/node/process.go gives each node a process id, and hears of the seeds of `math/rand`. */
function processIdentity(library: GoLibrary): void {
  library.prepend('syscall/syscall_js.go', 'Getpid', 'if LabsProcessID != 0 { return LabsProcessID }');
  library.append('syscall/syscall_js.go', 'var LabsProcessID int');
  const file = 'math/rand/rand.go';
  library.prepend(file, 'Seed', 'LabsIsSeeded = true');
  library.prepend(file, 'NewSource', '$1 += LabsSourceOffset');
  library.append(file, 'var LabsIsSeeded bool\nvar LabsSourceOffset int64');
}

/** Functions that work on Linux and fail here: the file, the function, and its name in a message. */
const LACKING = [
  ['os/exec/exec.go', 'Start', 'os/exec'],
  ['os/exec/lp_wasm.go', 'lookPath', 'os/exec'],
  ['os/exec.go', 'StartProcess', 'os.StartProcess'],
  ['os/exec.go', 'Signal', 'a signal'],
  ['os/pipe_wasm.go', 'Pipe', 'os.Pipe'],
  ['syscall/fs_js.go', 'Pipe', 'os.Pipe'],
  ['syscall/fs_js.go', 'Dup', 'syscall.Dup'],
  ['syscall/fs_js.go', 'Dup2', 'syscall.Dup2'],
  ['syscall/syscall_js.go', 'Kill', 'a signal'],
] as const;

/** Each of them tells `src/languages/go/guest/node/lacks.go` that it was called. */
function lackingCalls(library: GoLibrary): void {
  library.append('syscall/syscall_js.go', 'var LabsLacks = func(what string) {}');
  for (const [file, name, what] of LACKING) {
    const head = new RegExp(`^func (\\(\\w+ \\*\\w+\\) )?${name}\\(.*?\\{`, 'm');
    const prefix = file.startsWith('syscall/') ? '' : 'labssyscall.';
    if (!library.read(file).includes(prefix))
      library.replace(file, /^package \w+$/m, 'package clause', '$&; import labssyscall "syscall"');
    library.replace(file, head, `function ${name}`, `$& ${prefix}LabsLacks("${what}");`);
  }
}
