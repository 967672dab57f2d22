import type { GoLibrary } from './go-library.ts';

const FILE = 'syscall/fs_js.go';

/**
 * System calls on files go to the host's file system (`src/harness/nodes/go/files`), and return at once. The original
 * waits for a callback, which lets all other goroutines run.
 */
export function fileSystem(library: GoLibrary): void {
  library.replace(FILE, /^func fsCall\(/m, 'function fsCall', 'func originalCall(');
  library.append(
    FILE,
    `func fsCall(name string, args ...interface{}) (result js.Value, err error) {
	defer recoverErr(&err)
	return jsFS.Call(name, args...), nil
}`,
  );
  keepStateInHost(library);
  library.replace(FILE, /\bopenmode&O_SYNC != 0/, 'refusal of O_SYNC', 'false');
  library.prepend(FILE, 'checkPath', ({ parameters: [path] }) => `if ${path} == "" { return ENOENT }`);
  // Up to Go 1.26, the original overwrites the rest of the reader's buffer with zeros.
  if (!/\bjs\.CopyBytesToGo\(\w+\[:\w+\], buf\)/.test(library.read(FILE)))
    library.replace(
      FILE,
      /\bjs\.CopyBytesToGo\((\w+), buf\)/g,
      'copy of what was read',
      'js.CopyBytesToGo($1[:n.Int()], buf)',
    );
  library.append(FILE, 'func LabsErrorTexts() []string { return errorstr[:] }');
}

/** Go tracks offsets, the names in a folder and the paths of files itself. It errs after an append, a rename or a `Chdir`. */
function keepStateInHost(library: GoLibrary): void {
  const instead = (name: string, statements: (parameters: readonly string[]) => string) =>
    library.prepend(FILE, name, ({ parameters }) => `{ ${statements(parameters)} }`);
  const call = (name: string, args: readonly unknown[], failed: string) =>
    `result, failure := fsCall("${name}", ${args}); if failure != nil { return ${failed}, failure }`;
  library.replace(FILE, /^\tif stat, err := fsCall\("fstat", fd\);.*?^\t\}\n/ms, 'listing of a folder in Open', '');
  // The host knows the path of each open file. Go 1.19 has no such line.
  const resolve = /\bjsPath\.Call\("resolve", (\w+)\)/;
  if (resolve.test(library.read(FILE))) library.replace(FILE, resolve, 'call of resolve', 'js.ValueOf($1)');
  instead('Seek', (args) => `${call('seek', args, '0')}; return int64(result.Float()), nil`);
  instead(
    'ReadDirent',
    ([fd, b]) =>
      `names := uint8Array.New(len(${b})); ${call('getdents', [fd, 'names'], '0')}; js.CopyBytesToGo(${b}, names); return result.Int(), nil`,
  );
  instead('Fchdir', ([fd]) => `_, failure := fsCall("fchdir", ${fd}); return failure`);
}
