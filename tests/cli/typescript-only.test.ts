import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';
import { allCommands, wordsOf } from '../manual/commands.ts';
import { labs } from './in-process.ts';
import { folderWith } from './labs.ts';

const ABOUT_GO = [
  /\bGo\b|\bgo(\d| test| tool)|\.go\b|--go\b|\bTest[A-Z]\w+|WebAssembly/g,
  /goroutine|handout|originals|our version|real.clock|\brace\b|\b(lab)?gob\b|(?<!state[ -]|`|env\.)\bmachines?\b(?!: [{S])/gi,
];

/** Paths may have any word in them. */
const wordsAboutGo = (text: string) =>
  ABOUT_GO.flatMap(
    (words) =>
      text
        .replaceAll(packagePath(), '')
        .replaceAll(/\/tmp\S*/g, '')
        .match(words) ?? [],
  );

async function outputOf(line: string, cwd: string): Promise<string> {
  const { stdout, stderr } = await labs(line.split(' ').filter(Boolean), { cwd });
  return stdout + stderr;
}

const empty = folderWith({});
const workspace = folderWith({});
let welcome = '';
beforeAll(async () => {
  welcome = await outputOf('init .', workspace);
});

test('labs init points to the instructions, and neither says nor writes anything about Go', () => {
  expect(welcome).toContain(' help raft ');
  expect(wordsAboutGo(welcome)).toEqual([]);
  const files = readdirSync(workspace, { recursive: true, encoding: 'utf8' }).filter((path) =>
    /\.(md|ts|js|json|yml)$/.test(path),
  );
  expect(files).toEqual(expect.arrayContaining([join('types', 'labs', 'raft.d.ts'), join('instructions', 'raft.md')]));
  // The list of the globals that a server lacks has JavaScript's `WebAssembly`.
  const found = files.flatMap((path) =>
    wordsAboutGo(readFileSync(join(workspace, path), 'utf8').replace('`WebAssembly`', '')).map(
      (word) => `${path}: ${word}`,
    ),
  );
  expect(found).toEqual([]);
});

test.each([
  ['', 'labs init'],
  ['doctor', 'esbuild'],
  ['help kvraft', '3A/basic'],
  ['list raft kvraft', '2B/backup'],
  ['test 2A', 'help raft'],
  ['test 2A/initial-election --seeds 1 --jobs 1', '2A/initial-election fails'],
  ['test TestInitialElection2A --seeds 1 --jobs 1 --reporter list', '2A/initial-election'],
  ['test 2A --course 2031', 'no course'],
  ['explain --line 3', 'FILE:LINE'],
  ['explain --print 3', '--print'],
])('in a workspace, "labs %s" says "%s", and nothing about Go', async (line, text) => {
  const output = await outputOf(line, workspace);
  expect(output).toContain(text);
  expect(output).not.toContain('prelude');
  expect(wordsAboutGo(output)).toEqual([]);
});

test.each(['doctor', 'test', 'test 2A --jobs 1'])('in an empty folder, labs %s says nothing about Go', async (line) => {
  expect(wordsAboutGo(await outputOf(line, empty))).toEqual([]);
});

test('away from Go code, labs doctor --json has the checks that scripts know, and builds nothing', async () => {
  const { checks } = JSON.parse(await outputOf('doctor --json', workspace));
  expect(checks[2].name).toBe('prelude');
  expect(checks.slice(-4).map(({ name }) => name)).toEqual(['sandbox', 'go', 'computer', 'go tests']);
  for (const at of [-3, -1]) expect(checks.at(at).detail).toMatch(/not tried|needed only for code in Go/);
});

test('labs demo ignores the config and the scenarios of the folder', async () => {
  const cwd = folderWith({
    'grading.config.json': '{"version":1,"ci":{"parts":["3A/late-copies"]}}',
    'raft.ts': '',
    'my.scenario.ts': readFileSync(packagePath('templates', 'example.scenario.ts'), 'utf8'),
  });
  const output = await outputOf('demo --no-open', cwd);
  expect(output).toContain('planted at');
  expect(output).not.toContain('warning');
});

test('-h says nothing about Go, and --help only below its last heading', async () => {
  for (const words of allCommands().map((command) => wordsOf(command).slice('labs'.length))) {
    if (words.startsWith(' go')) continue;
    const [shared = '', forGo = ''] = (await outputOf(`${words} --help`, workspace)).split('For Go:');
    expect.soft(wordsAboutGo(await outputOf(`${words} -h`, workspace)), `labs${words} -h`).toEqual([]);
    expect.soft(wordsAboutGo(shared), `labs${words} --help`).toEqual([]);
    if (words !== '') expect.soft(forGo, words).not.toMatch(/^(?!Examples for Go)[A-Z].*:$/m);
  }
});
