import { createHash } from 'node:crypto';
import { existsSync, lstatSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { type ErrorPlace, LabsError } from '../../../base/errors.ts';
import { type ProbedFile, withProbes } from '../../../runner/submission/probed-file.ts';
import { nativeLibrary } from '../release/patches/native/native-library.ts';
import { patchedLibrary, withPatches } from '../release/patches/patched-library.ts';
import { NETWORK_PATCHES, TEST_PATCHES } from '../release/patches/test-patches.ts';
import { minorVersion } from '../release/versions.ts';
import { closedModules } from './common-modules.ts';
import type { Build } from './compile-request.ts';
import { goSources } from './go-sources.ts';
import { folderOf, handoutOf, hasOurMain, isNative, isTestTarget, type LabTree, type TestTarget } from './go-target.ts';
import { markStatements, traceSources } from './native/trace.ts';
import { MAKERS_FILE, makersFile } from './own-lab/makers-file.ts';
import { partsOf, partsOfPrints, usesFiles } from './program-parts.ts';
import { runTool } from './run-tool.ts';
import { goFiles } from './source-files.ts';

/** Packages of the course that ours replace, and what stays of them. */
const REPLACED: Readonly<Record<string, string>> = { labrpc: '', labgob: '', tester1: 'persister.go', kvtest1: '' };

/** Files of the course's tester that are in students' packages. They need packages that would have to start with each node. */
const TESTER_FILES = [
  ...['raft', 'kvraft', 'shardctrler', 'shardmaster', 'shardkv', 'kvsrv'].map((name) => `${name}/config.go`),
  ...['raft1', 'kvraft1/rsm'].flatMap((name) => ['server.go', 'test.go', 'proxy.go'].map((file) => `${name}/${file}`)),
  // The first hand-outs of 2025 have a second kvsrv1.
  ...['kvsrv1', 'kvraft1', 'shardkv1', 'shardkv1/kvsrv1'].map((name) => `${name}/test.go`),
];

/**
 * Code that is compiled only for a submission that needs it: the files of the course's tester, their plain types and
 * constants alone, files such as `log_linux.go`, and a `Call` with exactly MIT's parameters.
 */
export type Extra = 'tester' | 'tester-types' | 'system' | 'exact-call';

type OverlayRequest = Build & { extras: readonly Extra[] };

export interface Overlay {
  /** Path → path of what the compiler reads instead; '': nothing. */
  replace: Record<string, string>;
  /** Returns the same for Go's library, which only the `go` command needs. */
  writeLibrary(): Record<string, string>;
  /** Packages that the submission imports from outside its module and the standard library. */
  outside: readonly string[];
  /** Does it have files that are for one operating system or processor? */
  hasSystemFiles: boolean;
  /** The places at which a student's files get around the language. */
  unguarded: ErrorPlace[];
}

/**
 * Chooses the files that the compiler reads in place of a submission's own, so that the submission's folder stays
 * unchanged.
 *
 * @throws LabsError when the submission contains forbidden files or imports.
 */
export function makeOverlay(request: OverlayRequest): Overlay {
  const { target, toolchain, extras, workFolder } = request;
  const module = request.module.prefix;
  const { root } = target;
  const replaced = Object.entries(target.kind === 'own-lab' ? { ...REPLACED, lab: '' } : REPLACED).flatMap(
    ([name, kept]) => goFiles(join(root, name)).flatMap((file) => (file === kept ? [] : [`${name}/${file}`])),
  );
  const keepsTester = isTestTarget(target);
  const testerFiles = [
    ...(extras.includes('tester') ? [] : TESTER_FILES.filter((file) => existsSync(join(root, file)))),
    ...replaced,
    ...(target.kind === 'standalone' ? target.otherMains : []),
  ];
  const handout = handoutOf(target);
  const name = handout ? nameOfYear(handout) : (text: string) => text;
  const fitted = (text: string) => (extras.includes('exact-call') ? withExactCall(text) : text);
  const parts = [...partsOf(target, request.entry), ...(request.probed ? partsOfPrints(target) : [])];
  const ours = parts.flatMap(([from, to, only]) =>
    [...goSources(from)]
      .filter(([file]) => file === (only ?? file))
      .map(([file, text]) => ({ to, file, text: name(fitted(text)) })),
  );
  if (target.kind === 'own-lab') ours.push({ to: 'labsmain', file: MAKERS_FILE, text: makersFile(target) });
  const { constructors, ...overlay } = prepare(request, ours, keepsTester ? [] : testerFiles);
  if (request.traceTool !== undefined) {
    markStatements(request.traceTool, request, overlay.replace);
    ours.push(...traceSources('node').map(([file, text]) => ({ to: 'labsnode', file, text })));
  }
  const put = (path: string, text: string) => {
    overlay.replace[path] = substitute(workFolder, path, text);
  };
  if (!existsSync(join(target.moduleFolder, 'go.mod'))) put(join(root, 'go.mod'), `module ${module}\n`);
  const changed = (folder: string, called: string) =>
    constructors.get(called.startsWith(':= ') ? `${folder}${called}` : called) ?? called;
  for (const { to, file, text: original } of ours) {
    const text = original
      .replaceAll('"MODULE/', `"${module}/`)
      .replaceAll(/(:= |\b\w+\.)\w+(?=\()/g, (called) => changed(to, called));
    // Beside files of the submission it must not take the place of one.
    put(join(root, to, `labs_${file}`), to === 'tester1' ? text.replace(/^package .*/m, 'package tester') : text);
  }
  const further = ours.some(({ to }) => to === 'labssockets') ? NETWORK_PATCHES : [];
  const writeLibrary = () => {
    if (isNative(target)) return writeLibraryFiles(workFolder, nativeLibrary(toolchain, target.isRace));
    const library = patchedLibrary(toolchain, usesFiles(target, request.entry));
    return writeLibraryFiles(workFolder, withPatches(toolchain, library, keepsTester ? TEST_PATCHES : further));
  };
  return { ...overlay, writeLibrary };
}

/** Our `ClientEnd.Call` accepts further arguments, so it does not fit an interface or a variable with MIT's signature. */
function withExactCall(text: string): string {
  return text.replace(', more ...interface{}) bool {', ') bool { var more []interface{}');
}

/** Writes the patched library into a folder, and returns the path of the file for `-overlay`. */
export function libraryOverlay(folder: string, library: Readonly<Record<string, string>>): string {
  const path = join(folder, 'overlay.json');
  writeFileSync(path, JSON.stringify({ Replace: writeLibraryFiles(folder, library) }));
  return path;
}

/** Returns path in Go's library → path of its patched copy. */
function writeLibraryFiles(folder: string, texts: Readonly<Record<string, string>>): Record<string, string> {
  const copies: Record<string, string> = {};
  for (const [path, text] of Object.entries(texts)) {
    const copy = substitute(folder, path, text);
    utimesSync(copy, new Date(), timeOfText(text));
    copies[path] = copy;
  }
  return copies;
}

/**
 * A time before 2005 that stands for a text. Go's index of packages knows a file by its size and time, and leaves out a folder
 * with a new file. With the real times, each call of `go` would read all files of `runtime` and `syscall` again.
 */
function timeOfText(text: string): Date {
  const seconds = createHash('sha256').update(text).digest().readUInt32BE() >>> 2;
  return new Date(seconds * 1_000);
}

/** Writes what the compiler reads in place of a file, and returns its path. */
function substitute(folder: string, path: string, text: string): string {
  const copy = join(folder, `${createHash('sha256').update(path).digest('hex').slice(0, 16)}.go`);
  writeFileSync(copy, text);
  return copy;
}

/** The way in which our sources name a hand-out's packages and functions: until 2020 coordinator and controller were masters. */
function nameOfYear({ root, controller }: LabTree): (text: string) => string {
  const files = goFiles(join(root, 'mr')).map((file) => readFileSync(join(root, 'mr', file), 'utf8'));
  const make = files.some((text) => /^func MakeMaster\(/m.test(text)) ? 'MakeMaster' : 'MakeCoordinator';
  // Programs have the harness's names: "shardctrler".
  return (text) => text.replaceAll('mr.MakeCoordinator', `mr.${make}`).replaceAll(/(?<!")\bshardctrler\b/g, controller);
}

/** A file of ours, and the folder of the package that it joins. */
interface OwnFile {
  to: string;
  file: string;
  text: string;
}

interface Prepared extends Omit<Overlay, 'writeLibrary'> {
  /** Calls in our programs → what they are where a student has changed a constructor. */
  constructors: ReadonlyMap<string, string>;
}

function prepare(request: OverlayRequest, ours: readonly OwnFile[], testerFiles: readonly string[]): Prepared {
  const { target, module, entry, extras, workFolder, probed } = request;
  const { root } = target;
  const isFile = (path: string) => existsSync(join(root, path)) && lstatSync(join(root, path)).isFile();
  // Another lab has kvraft1 only if it imports it.
  const joined = ours.map(({ to }) => to).filter((to) => to !== 'kvraft1');
  const isObserved = ours.some(({ file }) => file === 'observed.go');
  const fields = {
    Module: module.prefix,
    OtherModules: [...Object.keys(target.localModules ?? {}), ...module.unreachable],
    GoMinor: String(minorVersion(request.toolchain.version)),
    TesterFiles: testerFiles.map(withSlashes),
    ReducedFiles: extras.includes('tester-types') ? TESTER_FILES.filter(isFile) : [],
    TakesSystemFiles: extras.includes('system'),
    ObservedRaft: isObserved ? (handoutOf(target)?.raft ?? '') : '',
    IsStandalone: !hasOurMain(target),
    ...(isTestTarget(target) && testFields(target, module.prefix)),
    LanguageMinor: String(minorVersion(module.language)),
    Parts: [...new Set([folderOf(target, entry) ?? entry, ...joined].map(withSlashes))],
    Imported: [...new Set(ours.flatMap(({ text }) => text.match(/(?<="MODULE\/)[^"]+/g) ?? []))],
  };
  const answer = runTool(request.preparationTool, request.toolchain, root, fields, withHiddenProbes(probed ?? []));
  const texts = (table: string) => answer(table).map((row) => row.map(String));
  const [refusal] = texts('refused').flat();
  if (refusal !== undefined)
    throw new LabsError('refused-file', refusal, { hint: 'remove it: only Go code is compiled' });
  const replace = Object.fromEntries(texts('dropped').map(([path = '']) => [join(root, path), '']));
  for (const [compiled, path, text = ''] of answer('copies')) {
    const copy = join(workFolder, String(path).replaceAll('/', '+'));
    writeFileSync(copy, probed ? withRevealedProbes(String(text)) : text);
    replace[join(root, String(compiled))] = copy;
  }
  return {
    replace,
    outside: texts('outside').flat().sort(),
    hasSystemFiles: answer('systems').length > 0,
    unguarded: texts('unguarded').map(([path = '', line, what]) => ({
      file: join(root, path),
      line: Number(line),
      column: 1,
      text: `it ${what}`,
    })),
    constructors: new Map(texts('constructors').map(([called = '', instead = '']) => [called, instead])),
  };
}

function testFields(target: TestTarget, module: string) {
  const { root, binary, files } = target;
  const fromRoot = (path: string) => withSlashes(relative(root, path));
  return {
    GoTest: binary === 'tests' ? binary : 'program',
    IsNative: isNative(target),
    PlainRoot: target.plainRoot,
    ClosedModules: closedModules(target, module),
    Tags: files?.tags,
    Chosen: files?.chosen.map(fromRoot),
    StudentFiles: target.kind === 'originals' ? target.studentFiles?.filter(existsSync).map(fromRoot) : undefined,
  };
}

function withSlashes(path: string): string {
  return path.replaceAll(sep, '/');
}

/** The student's name of a file for one system, which is compiled under another (`src/languages/go/guest/prepare/systems.go`). */
export function ownName(path: string): string {
  return path.replace(/_labs\.go$/, '.go');
}

// The preparation tool sees a probe as a comment. As a statement after an `Unlock`, it would be one more site of holds.

/** A probe, and the tool's calls before the same statement. A goroutine may wait in those, so they come first. */
const HIDDEN = /\/\*labs-probe ([\da-f]+)\*\/((?: ?labsnode\.(?:At\("[^"]*"|\w+\()\); )*)/g;

/** The text of each file → that text with its probes as comments. */
function withHiddenProbes(probed: readonly ProbedFile[]): Map<string, string> {
  const hidden = (code: string) => `/*labs-probe ${Buffer.from(code).toString('hex')}*/`;
  return new Map(probed.map(({ source }) => [source, withProbes(source, probed, hidden) ?? source]));
}

/** Turns the comments of {@link withHiddenProbes} into code, in a file that the tool has prepared. */
function withRevealedProbes(prepared: string): string {
  const text = prepared.replaceAll(HIDDEN, (_, code: string, calls: string) => calls + Buffer.from(code, 'hex'));
  return text === prepared ? text : text.replace(/; import _ ("[^"]*\/labsnode")/, '; import labsnode $1');
}
