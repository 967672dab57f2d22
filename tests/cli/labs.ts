import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { EDITION } from '../../src/base/edition.ts';
import { packagePath } from '../../src/base/package-path.ts';
import type { ReportDocument, TestReport } from '../../src/report/document.ts';

export interface CliRun {
  exitCode: number | null;
  stdout: string;
  stderr: string;
}

interface StartOptions {
  cwd?: string;
  env?: Record<string, string>;
}

/** Starts the built command line as a user would, without colour. The output is text. */
export function startLabs(args: readonly string[], { cwd = packagePath(), env }: StartOptions = {}) {
  const child = spawn(process.execPath, [packagePath('bin', 'labs.js'), ...args], {
    cwd,
    env: { ...process.env, NO_COLOR: '1', NODE_OPTIONS: '', GITHUB_ACTIONS: '', ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  child.stdout.setEncoding('utf8');
  child.stderr.setEncoding('utf8');
  return child;
}

/** Runs the command line until it ends. */
export function labs(args: readonly string[], options: StartOptions = {}): Promise<CliRun> {
  const child = startLabs(args, options);
  let stdout = '';
  let stderr = '';
  child.stdout.on('data', (text) => {
    stdout += text;
  });
  child.stderr.on('data', (text) => {
    stderr += text;
  });
  return new Promise((resolve) => {
    child.on('close', (exitCode) => resolve({ exitCode, stdout, stderr: withoutProgress(stderr) }));
  });
}

/** The runs in the output of a command with `--reporter json`. */
export function reportedRuns({ stdout, stderr }: Omit<CliRun, 'exitCode'>): TestReport[] {
  if (stdout === '') throw new Error(`the command has printed no report:\n${stderr}`);
  return (JSON.parse(stdout) as ReportDocument).parts.flatMap(({ tests }) => tests);
}

/** Leaves out the warning about an old Node, which depends on the date. A terminal may have wrapped it. */
function withoutOldNode(output: string): string {
  return output.replaceAll(/^warning: Node \d+ has had no security updates.*?supported\s+version\r?\n/gms, '');
}

/** Leaves out the notes on a command's progress, which depend on what earlier tests have built, and on the order of runs. */
export function withoutProgress(stderr: string): string {
  return withoutOldNode(stderr).replaceAll(
    /^note: (compiling Go’s library|(compiling|downloading|looking for) the modules|so far in).*\n|^[\w-]+: \d+ of \d+ runs\n|^(reading the journal|looking at the code|adding up the marks|writing the grades|making the pages): \d.*\n/gm,
    '',
  );
}

/** Standard error without its notes, for tests that a new note should not break. Warnings and errors stay. */
export function withoutNotes(stderr: string): string {
  return stderr.replaceAll(/^note: .*\n?/gm, '');
}

/** Makes a folder with the given files, relative path → content. */
export function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'labs-test-'));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

/** Makes a folder for PATH in which `labs` is a command, as after a global installation. */
export function folderWithLabs(): string {
  const folder = folderWith({});
  symlinkSync(packagePath('bin', 'labs.js'), join(folder, 'labs'));
  return folder;
}

/** The output without the parts that differ between machines and runs: folders and real times. */
export function stable(text: string, folder = ''): string {
  return (folder === '' ? text : text.replaceAll(folder, 'DIR')).replaceAll(/ {3}\d+\.\d s$/gm, '   N s').trimEnd();
}

/** A text whose tokens and `go test` lines have N for today's edition of the tests. Any other edition stays. */
export function withEditionAsN(text: string): string {
  return text.replaceAll(new RegExp(`(?<=@\\d+v|-edition )${EDITION}(?!\\d)`, 'g'), 'N');
}

/** A `raft.ts` whose object has only the given members. */
export function raftModule(members: string, top = ''): string {
  return `${top}
export function makeRaft(env) {
  ${members}
}
`;
}

/** The object of a Raft that never does anything. */
export const IDLE_RAFT = `{
    rpc: {},
    start: () => ({ index: -1, term: 0, isLeader: false }),
    getState: () => ({ term: 0, isLeader: false }),
    snapshot() {},
    kill() {},
  }`;
