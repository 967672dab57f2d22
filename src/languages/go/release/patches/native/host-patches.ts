/** The patches that connect a native program to `labs`, on either clock. */

import type { GoLibrary } from '../go-library.ts';
import { testing } from '../testing-patch.ts';
import { addFolder, GOARCH, hook } from './edits.ts';

/** System calls that package syscall has no name for, on at least one processor. */
const NEWER_CALLS: Readonly<Record<string, { amd64: number; arm64: number }>> = {
  MEMFD_CREATE: { amd64: 319, arm64: 279 },
  COPY_FILE_RANGE: { amd64: 326, arm64: 285 },
  PIDFD_OPEN: { amd64: 434, arm64: 434 },
  FACCESSAT2: { amd64: 439, arm64: 439 },
};
/** A call that a processor lacks gets a number from here on. */
const NO_CALL = 100_000;

export function hostPatches(library: GoLibrary, isPlain: boolean): void {
  reports(library);
  systemCalls(library);
  programs(library);
  testing(library, 'native', isPlain);
  addFolder(library, 'testing', 'testing');
  library.prepend('testing/testing.go', 'common.FailNow', 'labsFailNow()');
}

function reports(library: GoLibrary): void {
  addFolder(library, 'runtime', 'runtime');
  library.prepend('runtime/proc.go', 'schedinit', 'labsStart()');
  library.replace('runtime/proc.go', /^\tmainStarted = true/m, 'start of main', '$&; labsStartWarden()');
  library.prepend('runtime/proc.go', 'os_beforeExit', 'labsExit()');
  library.prepend('runtime/runtime.go', 'syscall_Exit', 'labsAnnounceExit()');
  library.replace('runtime/print.go', /\bwriteErr\(/g, 'output', 'labsPrint(');
  library.replace('runtime/panic.go', /^\t+exit\(2\)/gm, 'end of a panic', 'labsReport("crashed", ""); $&');
  const noMemory = /\bthrow\("runtime: out of memory"\)/g;
  library.replace('runtime/mem_linux.go', noMemory, 'lack of memory', 'labsReport("out of memory", ""); $&');
  // The detector asks for the names of functions only to print a race.
  library.prepend('runtime/race.go', 'raceSymbolizeCode', 'labsReport("race", "")');
}

function systemCalls(library: GoLibrary): void {
  library.append(
    'runtime/os_linux.go',
    `//go:nosplit
func labsSyscall6(n, a, b, c, d, e, f uintptr) (result, errno uintptr) { result, _, errno = linux.Syscall6(n, a, b, c, d, e, f); return }`,
  );
  for (const name of ['Syscall', 'Syscall6', 'RawSyscall']) {
    hook(library, 'syscall/syscall_linux.go', name, ({ parameters }) => {
      const all = [...parameters, 0, 0, 0].slice(0, 7);
      return `if result, errno, isDone := labs.LabsSyscall(${all.join(', ')}); isDone { return result, 0, Errno(errno) }`;
    });
  }
}

function programs(library: GoLibrary): void {
  addFolder(library, 'syscall', 'syscall');
  library.replace('syscall/exec_unix.go', /^func forkExec\(/m, 'function forkExec', 'func labsForkExec(');
  hook(
    library,
    'os/executable.go',
    'Executable',
    `if own := labs.LabsArguments()[0]; labs.LabsIsOn() && own != "" && own[0] == '/' { return own, nil }`,
  );
  library.replace('plugin/plugin.go', /^package plugin/m, 'package clause', '$&; import "syscall"');
  hook(
    library,
    'plugin/plugin.go',
    'Open',
    'if built := syscall.LabsBuilt("", $1); built != "" { $1 = built } else { labs.LabsLeave("a plugin without a source") }',
  );
  const file = 'os/exec/lp_unix.go';
  hook(
    library,
    file,
    'lookPath',
    `if !strings.Contains($1, "/") { if !syscall.LabsIsFilter($1) { labs.LabsLeave("the program " + $1) }
} else if syscall.LabsBuilt("", $1) != "" { return $1, nil }`,
  );
  library.replace(
    file,
    /\breturn "", &Error\{(\w+), ErrNotFound\}/g,
    'absent program',
    'labs.LabsLack("the program " + $1); $&',
  );
}

/** Declares the numbers of the system calls that our files in package runtime name. This is the last patch. */
export function declareCallNumbers(library: GoLibrary): void {
  const ours = Object.entries(library.edited).flatMap(([path, text]) => (path.includes('/runtime/labs_') ? text : []));
  const known = library.read(`syscall/zsysnum_linux_${GOARCH}.go`);
  const declarations = [...new Set(ours.join('').match(/(?<=\b_SYS_)\w+/g))].map((name, index) => {
    const number = NEWER_CALLS[name]?.[GOARCH] ?? new RegExp(`\\bSYS_${name} += (\\d+)`).exec(known)?.[1];
    return `const _SYS_${name} = ${number ?? NO_CALL + index}`;
  });
  library.append('runtime/labs_linux.go', declarations.join('\n'));
}
