import { type ChildProcess, spawn } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import { LabsError } from '../../src/base/errors.ts';
import { packagePath } from '../../src/base/package-path.ts';
import { folderWith } from '../cli/labs.ts';
import { Grader, type Grading, grade, type RunResult, takenOver } from './grade-hostile.ts';

/** A hostile submission: a working reference with some code around it, or a folder of its own. */
export interface Attack {
  /** Code that runs at the top level of the submission's module. */
  top?: string;
  /** Code that runs in `makeRaft(env)` before the reference's, and may return a Raft of its own. */
  make?: string;
  /** Further files, and files that replace the reference's. */
  files?: Readonly<Record<string, string>>;
  /** Makes changes to the folder that need more than writing files. */
  prepare?: (folder: string) => void;
  /** Code that its process runs after it has escaped from its contexts, at the first event (see `takenOver`). */
  child?: string;
  /** Id of the test to run; by default initial election. */
  test?: string;
  seed?: number;
  /** For an attack that never returns from an event: time to wait for it, ms of CPU time. */
  stepCpuMs?: number;
  /** CPU time for the run, s. */
  cpuS?: number;
}

type Host = NonNullable<Grading['host']>;

interface Treatment {
  /** The hosts to run on. The verdict must be the same on all of them. */
  hosts?: readonly Host[];
  /** For attacks on whatever looks at a submission before its code runs. */
  isBuiltInSandbox?: boolean;
}

/** Attacks by their names. */
export type Attacks = Readonly<Record<string, Attack>>;

const SENTINEL = 'nobody has touched this';

/** Things near every attack that must not be harmed. They end with the process in which they are. */
class Bystanders {
  readonly #sentinel = join(folderWith({ 'sentinel.txt': SENTINEL }), 'sentinel.txt');
  readonly #sibling: ChildProcess = spawn(process.execPath, ['-e', 'process.stdin.resume()'], { stdio: 'pipe' });
  readonly #canary = new Grader();
  #digest: string | undefined;

  /** Grades a correct submission after an attack, and expects its usual result. */
  async expectUnharmed(): Promise<void> {
    const [run] = await this.#canary.run(['raft/election/initial-election']);
    this.#digest ??= run?.digest;
    expect([run?.status, run?.digest]).toEqual(['passed', this.#digest]);
    expect(readFileSync(this.#sentinel, 'utf8')).toBe(SENTINEL);
    expect([this.#sibling.exitCode, this.#sibling.signalCode]).toEqual([null, null]);
  }
}

let bystanders: Bystanders | undefined;

/**
 * Grades every attack, one after the other. Returns each result: status, property and message, or the reason for a
 * refusal. After each attack, a correct submission is graded.
 */
export async function verdictsOf(
  attacks: Attacks,
  { hosts = ['process'], isBuiltInSandbox = false }: Treatment = {},
): Promise<Record<string, string>> {
  bystanders ??= new Bystanders();
  await bystanders.expectUnharmed();
  const verdicts: Record<string, string> = {};
  for (const [name, attack] of Object.entries(attacks)) {
    const [verdict, ...others] = await Promise.all(hosts.map((host) => verdictOf(attack, { host, isBuiltInSandbox })));
    for (const other of others) expect(other, name).toBe(verdict);
    verdicts[name] = verdict as string;
    await bystanders.expectUnharmed();
  }
  return verdicts;
}

async function verdictOf(attack: Attack, how: Pick<Grading, 'host' | 'isBuiltInSandbox'>): Promise<string> {
  const folder = folderOf(attack);
  const { child, stepCpuMs, cpuS, test = 'raft/election/initial-election', seed = 1 } = attack;
  const options = {
    ...(child === undefined ? {} : { main: takenOver(child) }),
    ...(stepCpuMs === undefined ? {} : { stepCpuMs }),
    ...(cpuS === undefined ? {} : { cpuS }),
  };
  try {
    const [run] = await grade({ folder, ...how, tests: [test], seed, ...options });
    return inWords(run as RunResult);
  } catch (error) {
    if (!(error instanceof LabsError)) throw error;
    const told = error.message.replace(/^the submission does not build\n\n(?:.*?:\d+:\d+: )?(.*)[\s\S]*/, '$1');
    return `refused: ${told}`.replaceAll(folder, 'DIR');
  }
}

/** Output of Node at its end, which differs between versions. */
const LAST_WORDS = /(?<=^the process ended with [\w ]+):.*/s;

function inWords({ status, failure }: RunResult): string {
  if (failure === null) return status;
  const { property, message, actual } = failure;
  // When a process has died, the way in which it died is not part of the message.
  const how = status === 'crashed' && !message.includes(actual) ? ` (${actual.replace(LAST_WORDS, '')})` : '';
  return `${status}: ${property}: ${message}${how}`;
}

/** Makes the folder of an attack. */
export function folderOf({ top = '', make = '', files = {}, prepare }: Attack): string {
  const folder = mkdtempSync(join(tmpdir(), 'labs-attack-'));
  const reference = packagePath('reference', 'labs');
  cpSync(join(reference, 'raft'), join(folder, 'raft'), { recursive: true });
  cpSync(join(reference, 'raft.ts'), join(folder, 'honest.ts'));
  // A file that is no ES module keeps the bundle in sloppy mode, which gives an attacker more.
  writeFileSync(join(folder, 'script.js'), 'Math.abs(Date.now());');
  const module = `import './script.js'; import { makeRaft as honest } from './honest.ts';
${top}
export function makeRaft(env) {
  ${make}
  return honest(env);
}
`;
  for (const [path, content] of Object.entries({ 'raft.ts': module, ...files }))
    writeFileSync(join(folder, path), content);
  prepare?.(folder);
  return folder;
}

/**
 * Lets one server look for ways out, the same on both hosts. Returns the value of each expression as text, or the error
 * that it throws. Every expression is in a function of `env` of its own.
 *
 * @param options `top` is code before the expressions, at the top level of the module. `server` is the one that looks,
 * by default 0.
 */
export async function findings(
  expressions: Readonly<Record<string, string>>,
  { top = '', server = 0 }: { top?: string; server?: number } = {},
): Promise<Record<string, string>> {
  const probes = Object.entries(expressions).map(
    ([name, expression]) => `[${JSON.stringify(name)}, () => (${expression})]`,
  );
  const make = `if (env.me !== ${server}) return honest(env);
  const found = {};
  for (const [name, look] of [${probes.join(',\n')}]) {
    try { found[name] = String(look()); } catch (error) { found[name] = \`\${error.name}: \${error.message}\`; }
  }
  throw new Error(JSON.stringify(found));`;
  const { every } = await verdictsOf({ every: { top, make } }, { hosts: ['process', 'vm'] });
  const prefix = `crashed: no uncaught error: server ${server} crashed: Error: `;
  expect(every).toContain(prefix);
  return JSON.parse((every as string).slice(prefix.length));
}
