import type { GoLibrary } from './go-library.ts';

const FILE_CALLS = 'Open Close Read Pread Write Pwrite Seek ReadDirent Fstat Stat Lstat Unlink Rename'.split(' ');

/**
 * A program with `LabsFiles` (the folders `files` and `maelstrom` of edition 4) handles system calls on files itself, and all
 * folders seem to exist. Names of temporary files come from `LabsTemporary`, since all processes begin with the same random
 * numbers.
 */
export function ownFiles(library: GoLibrary): void {
  const forward = (file: string, name: string) =>
    name +
    library.prepend(file, name, ({ parameters }) => `if LabsFiles != nil { return LabsFiles.${name}(${parameters}) }`)
      .signature;
  const methods = [
    forward('syscall/syscall_js.go', 'Getpid'),
    ...FILE_CALLS.map((name) => forward('syscall/fs_js.go', name)),
  ];
  library.append('syscall/fs_js.go', `var LabsFiles interface {\n${methods.join('\n')}\n}`);
  library.prepend(
    'syscall/fs_js.go',
    'fsCall',
    () => `if LabsFiles != nil {
	switch name {
	case "mkdir", "chmod", "fchmod", "fsync": return js.Undefined(), nil
	case "rmdir": return js.Undefined(), ENOTDIR
	}
	return js.Undefined(), ENOSYS
}`,
  );
  library.prepend('os/tempfile.go', 'nextRandom', () => 'if LabsTemporary != nil { return LabsTemporary() }');
  library.append('os/tempfile.go', 'var LabsTemporary func() string');
}
