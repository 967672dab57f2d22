import type { GoLibrary } from './go-library.ts';

const FILE = 'syscall/fs_js.go';

/**
 * System calls on files go to the host's file system (`src/languages/go/wasm/files`), and return at once. The original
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
  library.prepend(FILE, 'checkPath', 'if $1 == "" { return ENOENT }');
  library.append(FILE, 'func LabsErrorTexts() []string { return errorstr[:] }');
}

/** Go tracks offsets, the names in a folder and the paths of files itself. It errs after an append, a rename or a `Chdir`. */
function keepStateInHost(library: GoLibrary): void {
  const instead = (name: string, statements: string) => library.prepend(FILE, name, `{ ${statements} }`);
  const call = (name: string, args: string) =>
    `result, failure := fsCall("${name}", ${args}); if failure != nil { return 0, failure }`;
  library.replace(FILE, /^\tif stat, err := fsCall\("fstat", fd\);.*?^\t\}\n/ms, 'listing of a folder in Open', '');
  // The host knows the path of each open file.
  library.replace(FILE, /\bjsPath\.Call\("resolve", (\w+)\)/, 'call of resolve', 'js.ValueOf($1)');
  instead('Seek', `${call('seek', '$all')}; return int64(result.Float()), nil`);
  instead(
    'ReadDirent',
    `names := uint8Array.New(len($2)); ${call('getdents', '$1,names')}; js.CopyBytesToGo($2, names); return result.Int(), nil`,
  );
  instead('Fchdir', '_, failure := fsCall("fchdir", $1); return failure');
}
