import { readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { EDITION } from '../../../src/base/edition.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith, IDLE_RAFT, raftModule } from '../../cli/labs.ts';

const ONE = ['2A/initial-election', '--course', '2022', '--seeds', '1', '--jobs', '1'];
const FORMATS = ['text', 'json', 'github', 'junit', 'ctrf'];
const REPORTS = FORMATS.flatMap((name) => ['--report', `${name}=${name}.out`]);

/** The mistake is at the 25th character of the line, and at its 29th byte. */
const MALFORMED = {
  'lab/raft.ts': "export * from './存储 größe.ts';",
  'lab/存储 größe.ts': "\nconst a = ['存储', 'b', (1;",
};

afterEach(() => vi.unstubAllEnvs());

/** The problems that the task for VS Code makes of an output. */
async function problemsIn(output: string): Promise<string[]> {
  const cwd = folderWith({});
  await labs(['init', '.', '--vscode'], { cwd });
  const { regexp } = JSON.parse(readFileSync(join(cwd, '.vscode', 'tasks.json'), 'utf8')).tasks[0].problemMatcher
    .pattern;
  return output.split('\n').flatMap((line) => new RegExp(regexp).exec(line)?.slice(1, 4).join(':') ?? []);
}

async function expectPlace(cwd: string, file: string, [line, column]: [number, number], inRepository = file) {
  const [text = '', json = '', github, junit, ctrf = ''] = FORMATS.map((name) =>
    readFileSync(join(cwd, `${name}.out`), 'utf8'),
  );
  expect(await problemsIn(text)).toEqual([`${file}:${line}:${column}`]);
  expect(JSON.parse(json).parts[0].tests[0].failure.rootCause.lines[0]).toMatchObject({ file, line, column });
  expect(github).toContain(`::error file=${inRepository.replaceAll('%', '%25')},line=${line},col=${column},`);
  expect(junit).toContain(`file="${file}" line="${line}"`);
  expect(junit).toContain(`name="column" value="${column}"`);
  expect(JSON.parse(ctrf).results.tests[0]).toMatchObject({ filePath: file, line, extra: { column } });
}

describe('an error has its place in every format', () => {
  test('a syntax error under labs test, which is still bad input', async () => {
    const root = realpathSync(folderWith(MALFORMED));
    vi.stubEnv('GITHUB_WORKSPACE', root);
    const cwd = join(root, 'lab');
    const { exitCode, stderr } = await labs(['test', ...ONE, ...REPORTS], { cwd });
    expect([exitCode, await problemsIn(stderr)]).toEqual([2, ['存储 größe.ts:2:25']]);
    await expectPlace(cwd, '存储 größe.ts', [2, 25], 'lab/存储 größe.ts');
  });

  test('an error at the top level of a module', async () => {
    const cwd = folderWith({ 'raft.ts': raftModule(`return ${IDLE_RAFT};`, 'const x = null;\nx.y = 1;') });
    const { stderr } = await labs(['test', ...ONE, ...REPORTS], { cwd });
    expect(await problemsIn(stderr)).toEqual(['raft.ts:2:3']);
    await expectPlace(cwd, 'raft.ts', [2, 3]);
  });

  test.each([['--submission', 'lab'], ['--find-code']])('a syntax error under labs ci %s', async (...options) => {
    const cwd = folderWith(MALFORMED);
    const { exitCode, stdout } = await labs(
      ['ci', ...ONE, '--reporter', 'list', '--host', 'vm', ...options, ...REPORTS],
      { cwd },
    );
    expect(exitCode).toBe(1);
    expect(stdout).toContain(`labs replay 2A/initial-election@1v${EDITION} --submission lab `);
    await expectPlace(cwd, 'lab/存储 größe.ts', [2, 25]);
  });

  test.each(['存储 größe.ts', '100%20 #1.ts'])('a crash in the file %s', async (name) => {
    const cwd = folderWith({
      'raft.ts': raftModule('boom();', `import { boom } from './${name}';`),
      [name]: 'export function boom() {\n  undeclared();\n}\n',
    });
    await labs(['test', ...ONE, ...REPORTS], { cwd });
    await expectPlace(cwd, name, [2, 3]);
  });
});

test('labs ci --find-code leaves the names of files in the student’s own text alone', async () => {
  const line = "throw new Error('see raft.ts'); // as in raft.ts:1";
  const cwd = folderWith({ 'lab/raft.ts': raftModule(`\n${line}\n`) });
  await labs(['ci', ...ONE, '--host', 'vm', '--find-code', ...REPORTS], { cwd });
  const { message, rootCause } = JSON.parse(readFileSync(join(cwd, 'json.out'), 'utf8')).parts[0].tests[0].failure;
  expect(message).toMatch(/see raft\.ts$/);
  expect(rootCause.lines).toContainEqual(expect.objectContaining({ file: 'lab/raft.ts', text: line }));
});
