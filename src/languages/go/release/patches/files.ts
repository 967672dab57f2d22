import { OUTPUT_FD } from '../../wasm/files/process-files.ts';
import type { GoLibrary } from './go-library.ts';

const FILE = 'syscall/fs_js.go';

/** The system calls that have a result, or that Go makes without `fsCall`. */
const CALLS = 'Open Close Read Pread Write Pwrite Seek ReadDirent Fstat Stat Lstat Readlink Getcwd Chdir'.split(' ');

/**
 * `LabsFiles` (src/languages/go/guest/files) takes system calls to a file system outside of the host. `LabsInput` and `LabsOutput`
 * (src/languages/go/guest/maelstrom) are the standard streams of a standalone program.
 */
export function files(library: GoLibrary): void {
  const forward = (file: string, name: string) =>
    name + library.prepend(file, name, `if LabsFiles != nil { return LabsFiles.${name}($all) }`).signature;
  const methods = [forward('syscall/syscall_js.go', 'Umask'), ...CALLS.map((name) => forward(FILE, name))];
  library.prepend(FILE, 'fsCall', 'if LabsFiles != nil { return js.Undefined(), LabsFiles.Other(name, args...) }');
  for (const [name, stream, number] of [
    ['Read', 'LabsInput', 0],
    ['Write', 'LabsOutput', OUTPUT_FD],
  ] as const)
    library.prepend(FILE, name, `if $1 == ${number} && ${stream} != nil { return ${stream}($2) }`);
  library.append(
    FILE,
    `var LabsFiles interface {
${methods.join('\n')}
Other(name string, args ...interface{}) error
}
var LabsInput, LabsOutput func([]byte) (int, error)
func LabsErrno(code string) error { return errnoByCode[code] }`,
  );
  library.prepend('os/tempfile.go', 'nextRandom', 'if LabsTemporary != nil { return LabsTemporary() }');
  library.append('os/tempfile.go', 'var LabsTemporary func() string');
}
