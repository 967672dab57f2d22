import type { GoLibrary } from './go-library.ts';

/** Functions that work on Linux and fail here: the file in some version of Go, the function, and its name in a message. */
const LACKING = [
  ['os/exec/exec.go', 'Start', 'os/exec'],
  ['os/exec/lp_wasm.go', 'LookPath', 'os/exec'],
  ['os/exec/lp_wasm.go', 'lookPath', 'os/exec'],
  ['os/exec/lp_js.go', 'LookPath', 'os/exec'],
  ['os/exec.go', 'StartProcess', 'os.StartProcess'],
  ['os/exec.go', 'Signal', 'a signal'],
  ['os/pipe_wasm.go', 'Pipe', 'os.Pipe'],
  ['syscall/fs_js.go', 'Pipe', 'os.Pipe'],
  ['syscall/fs_js.go', 'Dup', 'syscall.Dup'],
  ['syscall/fs_js.go', 'Dup2', 'syscall.Dup2'],
  ['syscall/syscall_js.go', 'Kill', 'a signal'],
] as const;

/** Each of them tells `src/sdk/go/node/lacks.go` that it was called. */
export function lackingCalls(library: GoLibrary): void {
  library.append('syscall/syscall_js.go', 'var LabsLacks = func(what string) {}');
  for (const [file, name, what] of LACKING) {
    const head = new RegExp(`^func (\\(\\w+ \\*\\w+\\) )?${name}\\(.*?\\{`, 'm');
    if (!head.test(library.read(file))) continue;
    const prefix = file.startsWith('syscall/') ? '' : 'labssyscall.';
    if (!library.read(file).includes(prefix))
      library.replace(file, /^package \w+$/m, 'package clause', '$&; import labssyscall "syscall"');
    library.replace(file, head, `function ${name}`, `$& ${prefix}LabsLacks("${what}");`);
  }
}
