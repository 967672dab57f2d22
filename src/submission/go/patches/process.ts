import type { GoLibrary } from './go-library.ts';

/** `time.Since` and `time.Until` read the clock as `time.Now` does. Their short cut leads to the scheduler's clock. */
export function clockReadings(library: GoLibrary): void {
  library.prepend('time/time.go', 'Since', ({ parameters: [t] }) => `return Now().Sub(${t})`);
  library.prepend('time/time.go', 'Until', ({ parameters: [t] }) => `return ${t}.Sub(Now())`);
}

/** src/sdk/go/node/process.go gives each node a process id, and hears of the seeds of `math/rand`. */
export function processIdentity(library: GoLibrary): void {
  library.prepend('syscall/syscall_js.go', 'Getpid', () => 'if LabsProcessID != 0 { return LabsProcessID }');
  library.append('syscall/syscall_js.go', 'var LabsProcessID int');
  const file = 'math/rand/rand.go';
  // In Go 1.19 the function is one line.
  library.replace(file, /^func Seed\(.*?\{\n?/m, 'function Seed', '$&LabsIsSeeded = true\n');
  library.prepend(file, 'NewSource', ({ parameters: [seed] }) => `${seed} += LabsSourceOffset`);
  library.append(file, 'var LabsIsSeeded bool\nvar LabsSourceOffset int64');
}
