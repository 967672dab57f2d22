import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { HarnessBug } from '../../../base/assert.ts';
import { withoutOptimising } from '../../../base/engine-options.ts';
import { troubleIn } from '../../../base/machine-trouble.ts';
import { orElse } from '../../../base/or-else.ts';
import { readCached } from '../../../runner/submission/cache.ts';
import { unfinishedBuild } from '../../../runner/submission/unfinished-build.ts';
import { isTested, unsupportedGo } from '../release/versions.ts';
import { nodeFiles } from '../wasm/files/node-files.ts';
import { GoClock } from '../wasm/go-clock.ts';
import { GoInstance } from '../wasm/go-instance.ts';
import { GoTimers } from '../wasm/go-timers.ts';
import { JS_GLOBAL } from '../wasm/js-global.ts';
import { type JsTable, type JsValue, JsValues, table } from '../wasm/js-values.ts';
import { compileModule, type WasmModule } from '../wasm/web-assembly.ts';
import { FEW_THREADS, folderForPrograms, type Toolchain } from './toolchain.ts';
import { inWorkFolderSync } from './work-folder.ts';

/** The fields that `src/languages/go/guest/prepare` reads. */
export type ToolRequest = Readonly<Record<string, string | boolean | readonly string[] | undefined>>;

/** Returns the rows of a table of the tool's answer. The text of a file need not be valid UTF-8, so cells are bytes. */
export type ToolAnswer = (table: string) => Buffer[][];

/** The tool ends before a garbage collection pays, unless the module is huge. */
const SETTINGS = { GOGC: '800' } as const;
const LINES_MAX = 6;

/** V8 keeps what it has compiled of the module. The path names the content. */
let latest: { path: string; module: WasmModule } | undefined;

/**
 * Runs a program of the preparation tool: WebAssembly in this process, and a native one as a child.
 *
 * @param root the folder to which the paths in request and answer are relative.
 * @param substitutes the text of a file → the text that the tool reads instead.
 * @throws LabsError for code that is nested too deeply, and for an untested Go that compiles the tool wrongly.
 */
export function runTool(
  path: string,
  toolchain: Toolchain,
  root: string,
  request: ToolRequest,
  substitutes: ReadonlyMap<string, string> = new Map(),
): ToolAnswer {
  const rows = (path.endsWith('.elf') ? runNatively : runInProcess)({ path, toolchain, root, request, substitutes });
  return (name) => rows.flatMap(([first, ...row]) => (String(first) === name ? [row] : []));
}

interface ToolRun {
  path: string;
  toolchain: Toolchain;
  root: string;
  request: ToolRequest;
  substitutes: ReadonlyMap<string, string>;
}

function runNatively({ path, toolchain, root, request, substitutes }: ToolRun): Buffer[][] {
  return inWorkFolderSync((work) => {
    const program = join(work, 'prepare');
    writeFileSync(program, readCached(path), { mode: 0o700 });
    const input = JSON.stringify({
      request,
      library: join(toolchain.root, 'src'),
      substitutes: Object.fromEntries(substitutes),
    });
    const options = { cwd: root, env: { ...SETTINGS, ...FEW_THREADS }, input, maxBuffer: Number.POSITIVE_INFINITY };
    const { status, signal, stdout, stderr, error } = spawnSync(program, options);
    if (error !== undefined) throw error;
    const lines = String(stdout).split('\n').slice(0, -1);
    const rows = lines.map((line) => (JSON.parse(line) as string[]).map((cell) => Buffer.from(cell, 'base64')));
    if (status === 0) return rows;
    // A file that cannot be read is no fault of the tool. This throws the system's error.
    const [table, file] = rows.at(-1)?.map(String) ?? [];
    if (table === 'unreadable') readFileSync(resolve(root, file ?? ''));
    throw troubleIn(String(stderr)) ?? toolFailure(signal ?? String(stderr), toolchain);
  }, folderForPrograms(toolchain));
}

function runInProcess({ path, toolchain, root, request, substitutes }: ToolRun): Buffer[][] {
  const rows: Buffer[][] = [];
  const read = (file: string) => {
    const source = readFileSync(file);
    const substitute = substitutes.get(String(source));
    return substitute === undefined ? source : Buffer.from(substitute);
  };
  const host = table({
    ...fileCalls(root, toolchain, read),
    request: request as JsTable,
    answer: (...row) => void rows.push(row.map(bytesOf)),
  });
  const { exitCode, output } = withoutOptimising(() => {
    if (latest?.path !== path) latest = { path, module: compileModule(readCached(path)) };
    return runProgram(latest.module, table({ ...JS_GLOBAL, host }));
  });
  if (exitCode !== 0) throw toolFailure(output, toolchain);
  return rows;
}

function toolFailure(output: string, toolchain: Toolchain): Error {
  const limit = /Maximum call stack size exceeded|stack overflow|out of memory|SIGXCPU/.exec(output)?.[0];
  if (limit !== undefined)
    return unfinishedBuild('compiler', { fault: 'limit', message: `ended with the error '${limit}'` });
  const reason = ['the tool that prepares the files fails:', ...output.trim().split('\n').slice(0, LINES_MAX)].join(
    '\n',
  );
  return isTested(toolchain.version) ? new HarnessBug(reason) : unsupportedGo(toolchain, reason);
}

/** A string of Go arrives with one character for each byte. */
function bytesOf(value: JsValue): Buffer {
  return Buffer.from(String(value), 'latin1');
}

/** `src/languages/go/guest/prepare/host` */
function fileCalls(root: string, toolchain: Toolchain, read: (path: string) => Buffer): JsTable {
  const full = (path: JsValue) => resolve(root, String(bytesOf(path)));
  return {
    fullPath: full,
    readFile: (path) => read(full(path)),
    readFolder: (path) =>
      readdirSync(full(path), { withFileTypes: true })
        .sort((a, b) => Buffer.compare(Buffer.from(a.name), Buffer.from(b.name)))
        .map((entry) => `/${entry.isDirectory() ? 'd' : entry.isFile() ? 'f' : '-'}${entry.name}`)
        .join(''),
    isFolder: (path) => isFolder(join(root, String(bytesOf(path)))),
    isStandardPackage: (name) => isFolder(join(toolchain.root, 'src', String(bytesOf(name)))),
  };
}

/** A student may import any text as a path. */
function isFolder(path: string): boolean {
  return orElse(() => statSync(path, { throwIfNoEntry: false })?.isDirectory() === true, false);
}

function runProgram(module: WasmModule, global: JsTable): { exitCode: number | undefined; output: string } {
  const end = { exitCode: undefined as number | undefined, output: '' };
  const [instance, clock] = [new GoInstance(module), new GoClock('tool', 0)];
  const print = (text: string) => {
    end.output += text;
  };
  instance.owner = {
    clock,
    timers: new GoTimers(clock),
    values: new JsValues(global),
    files: nodeFiles(0),
    fillRandom: (bytes) => bytes.fill(1),
    onExit: (code) => {
      end.exitCode = code;
    },
    onRuntimeOutput: print,
    onConsole: (at, length) => print(instance.bytes.toString('utf8', at, at + length)),
    onMailbox: () => {},
    onMissingImport: (name) => print(`it uses ${name}, which does not exist here\n`),
  };
  try {
    instance.exports.run(...instance.writeArguments(SETTINGS, []));
  } catch (error) {
    // A file that cannot be read is no fault of the tool.
    if (!(error instanceof Error) || 'syscall' in error) throw error;
    return { exitCode: undefined, output: `${error.message}\n${end.output}` };
  }
  return end;
}
