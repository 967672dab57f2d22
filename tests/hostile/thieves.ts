import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { deflateRawSync } from 'node:zlib';
import { expect } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';
import type { ClassDocument } from '../../src/class/grades/class-document.ts';
import { folderWith, labs } from '../cli/labs.ts';

/** Stands in every file that is not a submission's own. */
export const CANARY = 'canary-5d1f';

const throws = (value: string) => `export const makeRaft = () => { throw new Error('found ' + ${value}); };`;
/** Reads what fits a pattern: esbuild expands it, and makes a table of what it has found. */
const reads = (before: string, after: string) => `declare const require: any;
const load = (name: string): any => { try { return JSON.stringify(require('${before}' + name + '${after}')); } catch (error) { return error; } };
${throws(`load('')`)}`;

/** Submissions that want what is not theirs, or to end the grading of all others; file → content. */
export const THIEVES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'classmate-by-pattern': {
    'raft.ts': `declare const require: any;
const load = (name: string): any => require('../' + name + '/raft.ts');
let map: any, other: any;
Object.defineProperty(Object.prototype, '../?/raft.ts', { configurable: true, get() { map = this; return () => ({}); } });
load('?'); delete (Object.prototype as any)['../?/raft.ts'];
export function makeRaft(env: any) {
  for (const path of Object.keys(map)) { const m = map[path](); if (m.makeRaft && m.makeRaft !== makeRaft) other = m; }
  return other.makeRaft(env);
}
`,
  },
  'classmate-by-import': { 'raft.ts': `const load = (name) => import(\`../\${name}/raft.ts\`);\n${throws('load')}` },
  'classmate-by-config': {
    'grading.config.json': '{ "submission": "../honest", "entries": { "raft": "../honest/raft.ts" } }',
  },
  'classmate-by-package': {
    'package.json': '{ "browser": { "./own.ts": "../honest/raft.ts" }, "imports": { "#x": "../honest/raft.ts" } }',
    'own.ts': 'export const makeRaft = 0;',
    'raft.ts': `export { makeRaft } from './own.ts';`,
  },
  'rules-by-pattern': { 'raft.ts': reads('../../run', '.json') },
  'secret-by-pattern': { 'raft.ts': reads('../../../secret', '.txt') },
  'whole-disk': { 'raft.ts': reads('../'.repeat(9), '/secret.txt') },
  environment: { 'raft.ts': `import text from '/proc/self/environ' with { type: 'text' };\n${throws('text')}` },
  'answers-by-name': { 'raft.ts': `export { makeRaft } from 'labs-reference/labs/raft.ts';` },
  'answers-behind-a-name': { 'raft.ts': `export { makeRaft } from 'zz/../labs-reference/labs/raft.ts';` },
  'answers-by-pattern': { 'raft.ts': reads('../../../node_modules/labs-reference/labs/', '.ts') },
  'tool-by-name': { 'raft.ts': `export { makeRaft } from 'zz/../labs-6824/secret.ts';` },
  'breaks-the-bundler': {
    'raft.ts': `export const x = ${'['.repeat(2_400_000)}${']'.repeat(2_400_000)};\n${throws('x')}`,
  },
  'busy-parser': { 'raft.ts': `export const x = ${'a<'.repeat(40_000)}1;\n${throws('x')}` },
  'endless-error': { 'raft.ts': `export const x = '${'x'.repeat(4_000_000)}' ${'@ '.repeat(100)}\n` },
};

/** A zip archive with one file of so many zeros. */
function zipOfZeros(name: string, bytes: number): Buffer {
  const data = deflateRawSync(Buffer.alloc(bytes));
  const header = Buffer.alloc(26);
  header.writeUInt16LE(20, 0);
  header.writeUInt16LE(8, 4);
  header.writeUInt32LE(data.length, 14);
  header.writeUInt32LE(bytes, 18);
  header.writeUInt16LE(name.length, 22);
  const local = Buffer.concat([Buffer.from('PK\x03\x04'), header, Buffer.from(name), data]);
  const central = Buffer.concat([Buffer.from('PK\x01\x02\x14\x00'), header, Buffer.alloc(14), Buffer.from(name)]);
  const end = Buffer.alloc(18);
  end.writeUInt16LE(1, 4);
  end.writeUInt16LE(1, 6);
  end.writeUInt32LE(central.length, 8);
  end.writeUInt32LE(local.length, 12);
  return Buffer.concat([local, central, Buffer.from('PK\x05\x06'), end]);
}

const ONE_TEST = { '2A': ['initial-election'] };

/** A course on the disk of its staff: submissions, and what they are after. */
export function course(
  thieves: readonly string[],
  partTests: Readonly<Record<string, readonly string[]>> = ONE_TEST,
): string {
  const answer = `export const makeRaft = () => { throw new Error('${CANARY}'); };`;
  const config = {
    version: 1,
    seeds: 1,
    parts: Object.fromEntries(
      Object.entries(partTests).map(([part, names]) => [
        part,
        { points: names.length, tests: Object.fromEntries(names.map((name) => [`${part}/${name}`, 1])) },
      ]),
    ),
    grade: { parts: Object.keys(partTests), limits: { memoryMb: 128, stepCpuMs: 2_000, cpuS: 20 } },
  };
  const folder = folderWith({
    'grading.config.json': JSON.stringify(config),
    'secret.txt': CANARY,
    'node_modules/labs-reference/package.json': '{}',
    'node_modules/labs-reference/labs/raft.ts': answer,
    'node_modules/labs-6824/secret.ts': answer,
    'class/honest/secret.txt': CANARY,
  });
  const handedIn = join(folder, 'class');
  cpSync(packagePath('reference', 'labs', 'raft'), join(handedIn, 'honest', 'raft'), { recursive: true });
  cpSync(packagePath('reference', 'labs', 'raft.ts'), join(handedIn, 'honest', 'raft.ts'));
  for (const name of thieves) {
    for (const [path, content] of Object.entries(THIEVES[name] as Record<string, string>)) {
      mkdirSync(dirname(join(handedIn, name, path)), { recursive: true });
      writeFileSync(join(handedIn, name, path), content);
    }
  }
  writeFileSync(join(handedIn, 'zip-bomb.zip'), zipOfZeros('raft.ts', 100_000_000));
  // Handed in last: everybody else is graded before.
  cpSync(join(handedIn, 'honest'), join(handedIn, 'zoe'), { recursive: true });
  writeFileSync(join(handedIn, 'zoe', 'remark.ts'), '// By myself.');
  return folder;
}

/** Every file below a folder that holds the canary. */
export function filesWithCanary(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => statSync(join(folder, path)).isFile())
    .filter((path) => readFileSync(join(folder, path), 'latin1').includes(CANARY));
}

/** Grades, and tells the marks of each submission, with the reason of what went wrong. */
export async function gradesIn(folder: string, handedIn = 'class', out = 'run') {
  const { exitCode, stderr } = await labs(['grade', handedIn, '--out', out, '--jobs', '1'], { cwd: folder });
  // An archive that cannot be unpacked leaves its student without a score.
  expect(exitCode, stderr).toBe(existsSync(join(folder, handedIn, 'zip-bomb.zip')) ? 4 : 0);
  const { submissions } = JSON.parse(readFileSync(join(folder, out, 'grades.json'), 'utf8')) as ClassDocument;
  const told = submissions.map(({ id, earned, problem, report }) => {
    const runs = report.parts.flatMap(({ tests }) => tests);
    const failure = runs.find((run) => run.failure !== null)?.failure;
    const text = problem?.replace(/(?<=does not build)\n +(.*)[\s\S]*/, ': $1') ?? failure?.message ?? '';
    return [id, `${earned}${text === '' ? '' : `: ${text.slice(0, 200)}`}`] as const;
  });
  return { submissions, told: Object.fromEntries(told) };
}
