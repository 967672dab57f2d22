import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type ErrorPlace, LabsError } from '../../../base/errors.ts';
import { troubleIn } from '../../../base/machine-trouble.ts';
import { isOutside, shownPath } from '../../../base/paths.ts';
import { orNothing } from '../../../runner/submission/or-nothing.ts';
import { unfinishedBuild } from '../../../runner/submission/unfinished-build.ts';
import { DOES_NOT_COMPILE } from '../../../runner/verdict/prove-port-error.ts';
import { howToGetGo, minorVersion, unsupportedGo } from '../release/versions.ts';
import type { ListedPackage } from './go-test/go-list.ts';
import { linuxOnly } from './linux-only.ts';
import { isIn } from './module-file.ts';
import { ownName } from './overlay.ts';
import { ownColumn } from './own-column.ts';
import { otherSignature } from './signatures/other-signature.ts';
import type { CalledPackage } from './signatures/tester-calls.ts';
import { goFiles } from './source-files.ts';
import type { Toolchain } from './toolchain.ts';

/** Of many errors the first ones are shown. */
const LINES_MAX = 12;

/** Advice on errors that the same code may not have with `go build`. */
const HINTS: readonly (readonly [RegExp, string])[] = [
  [
    /\bCall\b|labrpc|labgob|tester\./,
    'labrpc, labgob and the tester’s files are replaced by the originals, as in the course’s own grading: your changes to them do not count. If your handout is newer than labs, or from another course, `labs go test` runs it as it is',
  ],
];

/** Errors that the same code may not have on Linux: in system calls, in our `net`, or in another module. */
const OF_PLATFORM =
  /\b(syscall|sys|unix)\.|\/labsnet\b|build constraints exclude|@v\d\S*\.go:\d|\bvendor[\\/]\S*\.go:\d/;

/** The place with which an error begins, and one that it refers to, as in `already declared at`. */
const FIRST_PLACE = /^\s*((?:[A-Za-z]:)?[^:]+\.go):(\d+)(?::(\d+))?/;
const LATER_PLACE = /(?<= at )((?:[A-Za-z]:)?[^:\s]+\.go):(\d+)(?::(\d+))?/g;

/** After a place that a `//line` comment gives, the compiler may add the place in our temporary copy. */
const PLACE_IN_COPY = /(?<=\.go:\d+(?::\d+)?)\[[^[\]]+\.go:[\d:]+\]/g;

const LOOKUP_AT_IMPORT = /\.go:\d+:\d+: (?:module lookup disabled|reading file:)/;

/** A name that may be missing only from our version of the tester's packages. */
const OF_TESTER = /\bundefined\b.*\b(tester|kvtest)\.\w/;

const HINTS_OF_LACK = {
  platform:
    'this is no mistake of yours: labs compiles to WebAssembly (GOOS=js), which has fewer system calls. To get a verdict, do without this one, or run `go test`',
  tester:
    'labs has its own version of the course’s tester, without any changes of yours. To get a verdict, do without this name',
};

/** A package with tests of its own is judged by these instead (`provePortError`). */
function mayLackInTester({ output, packages: [own] }: FailedBuild): boolean {
  if (own === undefined || !OF_TESTER.test(output)) return false;
  return !goFiles(own.folder).some((name) => name.endsWith('_test.go'));
}

/** The error of a build that fails only here. It costs no points. */
export async function lackOfOurs(
  build: FailedBuild,
  isSuspect = OF_PLATFORM.test(build.output) || mayLackInTester(build),
): Promise<LabsError | undefined> {
  if (!isSuspect) return undefined;
  const lacks = linuxOnly(build.output, build.root, (await build.listForLinux?.()) ?? []);
  if (lacks === undefined && !(await build.compilesForLinux?.())) return undefined;
  const what = lacks
    ? `the code needs ${lacks.join(', ')}, which Go has for Linux, but not for WebAssembly`
    : 'the code compiles for Linux, but uses something that labs lacks';
  const lines = linesOf(build);
  const errors = lines.slice(0, LINES_MAX).join('\n');
  return new LabsError('not-simulated', `${what}\n\n${errors}`, {
    hint: HINTS_OF_LACK[mayLackInTester(build) ? 'tester' : 'platform'],
    places: placesOf(lines),
  });
}

/** The compiler's lines, with the paths of the sources in place of those of our copies. */
export function linesOf(build: FailedBuild): string[] {
  const lines = build.output.split('\n').filter((line) => line !== '' && !/^(# |go: downloading )/.test(line));
  return lines.map((line) => withPath(line.replace(PLACE_IN_COPY, ''), build));
}

/** The error for an output of the `go` command that shows a shortage of the machine. */
export function exhaustedMachine(output: string): LabsError | undefined {
  // A line that is indented or names a place in a Go file may quote the submission. A fatal error may come of its size.
  return troubleIn(output.match(/^(?!\s|fatal error:|.*\.go:\d).*/gm)?.join('\n') ?? '');
}

export interface FailedBuild {
  /** The folder of the packages, and what their import paths begin with. */
  root: string;
  module: string;
  /** The folder that has `go.mod`, if there is one, and the modules that it requires. */
  moduleFolder: string;
  requires: readonly string[];
  packages: readonly CalledPackage[];
  toolchain: Pick<Toolchain, 'root' | 'version'>;
  /** The version of Go that `go.mod` asks for. */
  wantedGo: string;
  /** Packages that the submission imports from outside its module. */
  outside: readonly string[];
  /** One of them that a sandbox cannot have. Go then gets no other module either, and may complain about any. */
  unoffered?: string | undefined;
  hasSystemFiles: boolean;
  /** Path → path of what the compiler read instead. */
  replace: Readonly<Record<string, string>>;
  /** Output of the `go` command. */
  output: string;
  /** The packages that the student's own package imports on Linux. */
  listForLinux?: () => Promise<ListedPackage[]>;
  /** Compiles the student's own package, without our changes. */
  compilesForLinux?: () => Promise<boolean>;
}

/** The path of a module or a package that the build needs, and that this machine lacks. */
export function missingModule(build: FailedBuild): string | undefined {
  const named = moduleInOutput(build);
  return named && (build.unoffered ?? named);
}

function moduleInOutput(build: FailedBuild): string | undefined {
  const { output, outside } = build;
  // Go tries to lock a module's place before it downloads, and a sandbox can only read the staff's modules.
  const [locked] = /\/go-modules\/\S+(?=: read-only file system)/.exec(output) ?? [];
  if (locked !== undefined) return /\/cache\/download\/(\S+)\/@v/.exec(locked)?.[1] ?? outside[0];
  return (
    /(?:^go:|\.go:\d+:\d+:) (?:\S+ requires\s+)*(\S+)@\S+: (?:module lookup disabled|reading file:)/m.exec(
      output,
    )?.[1] ??
    outside.find(
      (path) => output.includes(path) && /GOPROXY|reading file:|no required module|cannot find/.test(output),
    ) ??
    unnamedImport(build)
  );
}

/** For a module that `go.sum` knows, Go names only the line of the import. */
function unnamedImport(build: FailedBuild): string | undefined {
  const [place] = placesOf(linesOf(build).filter((line) => LOOKUP_AT_IMPORT.test(line)));
  const text =
    place && !isOutside(build.root, place.file)
      ? orNothing(() => readFileSync(place.file, 'utf8').split('\n')[place.line - 1])
      : undefined;
  return build.outside.find((path) => text?.includes(`"${path}"`));
}

/** The error of a build, with the student's files and lines, and what to do about it. */
export function explainBuildError(build: FailedBuild): LabsError {
  const { output, root, module } = build;
  const lines = linesOf(build);
  const missing = missingModule(build);
  if (missing !== undefined) {
    // The line of the import. Go's words about it speak of our settings.
    const places = placesOf(lines.filter((line) => line.includes(missing) || LOOKUP_AT_IMPORT.test(line))).map(
      ({ text: _, ...place }) => place,
    );
    const names = missing.split('/');
    const own = names.map((_, i) => names.slice(i + 1).join('/')).find((path) => existsSync(join(root, path)));
    if (own !== undefined && own !== '' && !build.requires.some((path) => isIn(path, missing))) {
      return new LabsError('other-module-name', `'${missing}' is imported, but go.mod calls the module '${module}'`, {
        hint: `write \`module ${missing.slice(0, -own.length - 1)}\` into go.mod, or '${module}/${own}' into the imports`,
        places,
      });
    }
    return new LabsError('missing-module', `the package ${missing} is not on this machine`, {
      hint: build.unoffered
        ? 'grading has only the common modules; the author can add this one to go.mod, and run `go mod vendor -e`, which copies it into the code'
        : `${howToFetch(missing, build)}; before you submit, run \`go mod vendor -e\`, which copies the package into your code`,
      places,
    });
  }
  const exhausted = exhaustedMachine(output);
  if (exhausted !== undefined) return exhausted;
  const end = /^fatal error: .*|\bsignal: .*/m.exec(output)?.[0];
  if (end !== undefined)
    return unfinishedBuild('compiler', { fault: 'limit', message: `ended with the error '${end}'` });
  const mismatch = toolchainMismatch(build, lines);
  if (mismatch !== undefined) return mismatch;
  const [, one, other] = /found packages (\S+ \(\S+\)) and (\S+ \(\S+\))/.exec(output) ?? [];
  if (one !== undefined) {
    return new LabsError('build-error', `${DOES_NOT_COMPILE}: one folder has the packages ${one} and ${other}`, {
      hint: 'move the file that does not belong to the lab into a folder of its own',
    });
  }
  // Our code is in files of its own, and in calls that are put into the student's lines.
  const isOurs = (line: string) => /(^|[/\\])labs_\w+\.go:\d|\blabs(Observe|Saved)/.test(line);
  if (lines.some(isOurs) && !lines.some((line) => /\.go:\d/.test(line) && !isOurs(line))) {
    const texts = new Set(lines.map((line) => line.replace(/^\S*\.go:\d+:\d+: /, '')));
    return otherSignature(build.packages[0]?.folder ?? root, build.packages, [...texts].slice(0, LINES_MAX));
  }
  const [, dependency] = /^\S*[\\/]mod[\\/](\S+@v[^\\/]+)\S*\.go:\d/m.exec(lines[0] ?? '') ?? [];
  if (dependency !== undefined) {
    return new LabsError('build-error', `the module ${dependency} does not compile here\n\n${lines[0]}`, {
      hint: 'use a newer version, or do without the module: it may be too old for this Go',
      places: placesOf(lines.slice(0, 1)),
    });
  }
  return new LabsError('build-error', `${DOES_NOT_COMPILE}\n\n${lines.slice(0, LINES_MAX).join('\n')}`, {
    hint: HINTS.find(([pattern]) => pattern.test(output))?.[1] ?? 'fix the first error; the others may follow from it',
    places: placesOf(lines),
  });
}

/** `go mod download` fetches only what a `go.mod` requires. */
function howToFetch(missing: string, { root, moduleFolder, requires, outside }: FailedBuild): string {
  const inFolder = (commands: string, folder: string) => `run ${commands} in the folder '${shownPath(folder)}'`;
  if (!existsSync(join(moduleFolder, 'go.mod')))
    return `there is no go.mod: ${inFolder(`\`go mod init 6.824\` and \`go get ${missing}\``, root)}, and import your own packages as in "6.824/labrpc"`;
  // A module that the code does not import is needed by another one.
  const isRequired = !outside.includes(missing) || requires.some((path) => isIn(path, missing));
  return inFolder(isRequired ? '`go mod download`' : `\`go get ${missing}\``, moduleFolder);
}

/** The error of a build that may work with another Go. It costs no points. */
function toolchainMismatch(
  { toolchain, wantedGo, module, output }: FailedBuild,
  lines: readonly string[],
): LabsError | undefined {
  const errors = lines.slice(0, LINES_MAX).join('\n');
  // A `//line` comment can put an error into any file, but the name of the package is the go command's.
  const [, failed] = /^# (\S+)/m.exec(output) ?? [];
  // A module may have the name of a folder of the library, such as `database`.
  const isOwn = `${failed}/`.startsWith(`${module}/`);
  if (failed !== undefined && !isOwn && existsSync(join(toolchain.root, 'src', failed)))
    return unsupportedGo(toolchain, `its library does not compile:\n${errors}`);
  const ofDependency = /^go: .* requires go >= (\S+)/m.exec(output)?.[1];
  if (ofDependency === undefined && minorVersion(wantedGo) <= minorVersion(toolchain.version)) return undefined;
  return new LabsError(
    'newer-go',
    `the submission asks for Go ${ofDependency ?? wantedGo}, and does not compile with Go ${toolchain.version}\n\n${errors}`,
    {
      hint: `fix the first error, unless the code uses something that only the later Go has; ${howToGetGo(toolchain.version)}`,
      places: placesOf(lines),
    },
  );
}

/** The places of the errors that are shown, from lines that {@link withPath} has made. */
function placesOf(lines: readonly string[]): ErrorPlace[] {
  return lines.slice(0, LINES_MAX).flatMap((shown) => {
    const [, file, line, column, text] = /^((?:[A-Za-z]:)?[^:]+\.go):(\d+)(?::(\d+))?: (.*)$/.exec(shown) ?? [];
    if (file === undefined) return [];
    return { file: resolve(file), line: Number(line), column: Number(column ?? 1), text: column && text };
  });
}

/** A line with the places in the student's files, as seen from the working directory. */
function withPath(line: string, build: FailedBuild): string {
  const place = (_: string, file: string, number: string, column?: string) => ownPlace(build, file, number, column);
  return line.replace(FIRST_PLACE, place).replace(LATER_PLACE, place);
}

function ownPlace({ root, replace }: FailedBuild, file: string, number: string, column: string | undefined): string {
  // Go shortens paths where it can.
  const path = resolve(root, file);
  const copied = Object.entries(replace).find(([, copy]) => copy !== '' && path.endsWith(copy));
  const own = ownName(copied?.[0] ?? path);
  // A `//line` comment has already named the student's file, but not its columns.
  const [, copy] = copied ?? Object.entries(replace).find(([each, copy]) => copy !== '' && ownName(each) === own) ?? [];
  const lineOf = (each: string) => readFileSync(each, 'latin1').split('\n')[Number(number) - 1] ?? '';
  const isChanged = column !== undefined && copy !== undefined && existsSync(own);
  const shown = isChanged ? ownColumn(lineOf(own), lineOf(copy), Number(column)) : column;
  return `${shownPath(own)}:${number}${shown === undefined ? '' : `:${shown}`}`;
}
