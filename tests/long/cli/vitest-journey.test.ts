import { spawn } from 'node:child_process';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { folderWith } from '../../cli/labs.ts';
import { installation } from '../../installation.ts';

const SCENARIO = `import assert from 'node:assert/strict';
import { scenario } from 'labs/scenario';

scenario('raft/election/wrong-guess', async (cluster) => {
  assert.equal(await cluster.leader(), -1);
});
`;

const home = folderWith({});
const { succeed, type, env, install } = installation(home);

beforeAll(install);

describe.for([
  { major: 4, added: '--save-dev vitest@4' },
  { major: 5, added: '' },
])('Vitest $major in a new workspace', ({ major, added }) => {
  const node = process.execPath;
  const workspace = join(home, `with-${major}`);
  const PATH = `${dirname(node)}:${env.PATH}`;
  const inWorkspace = (line: string) => type(line, workspace, PATH);
  const write = (name: string, text: string) => writeFileSync(join(workspace, name), text);

  /** Adds a file until the test ends. */
  function add(name: string, text: string): void {
    write(name, text);
    onTestFinished(() => rmSync(join(workspace, name)));
  }

  /** Changes a file until the test ends, and returns the number of the changed line. */
  function edit(name: string, before: string, after: string): number {
    const text = readFileSync(join(workspace, name), 'utf8');
    expect(text).toContain(before);
    write(name, text.replace(before, after));
    onTestFinished(() => write(name, text));
    return text.slice(0, text.indexOf(before)).split('\n').length;
  }

  function solveRaft(): void {
    for (const name of ['raft', 'raft.ts'])
      cpSync(packagePath('reference', 'labs', name), join(workspace, name), { recursive: true });
  }

  /** The screen, which begins with the exit code, and the tests of the JSON report. */
  function run(words: string) {
    const screen = inWorkspace(`npx vitest run --reporter default --reporter json --outputFile out.json ${words}`);
    const { testResults } = JSON.parse(readFileSync(join(workspace, 'out.json'), 'utf8'));
    const tests = testResults.flatMap(({ assertionResults }) => assertionResults);
    const titles = (wanted: string) => tests.flatMap(({ title, status }) => (status === wanted ? title : []));
    return { screen, tests, passed: titles('passed'), failed: titles('failed') };
  }

  beforeAll(() => {
    succeed(`labs init ${workspace}`, home, PATH);
    succeed(`npm install ${added}`, workspace, PATH);
    expect(inWorkspace('npx vitest --version')).toContain(`vitest/${major}.`);
  });

  it('lists the parts as suites, with their tests and the scenarios', () => {
    const list = inWorkspace(`npx vitest list ${major === 5 ? '--no-static-parse' : ''}`);
    expect(list).toMatch(/^labs.test.ts > 2A [^>]+> 2A\/initial-election$/m);
    expect(list).toMatch(/^labs.test.ts > 2B [^>]+> 2B\/cut-off-leader$/m);
    expect(list).toMatch(/^labs.test.ts > 4B [^>]+> 4B\//m);
    // Vitest 5 reads the file without running it, as editors do.
    expect(inWorkspace('npx vitest list')).toMatch(/^labs.test.ts > 2A /m);
  });

  it('has types for its test file', () => {
    const options = '--ignoreConfig --noEmit --strict --skipLibCheck --module esnext --moduleResolution bundler';
    expect(inWorkspace(`npx tsc ${options} labs.test.ts`)).toMatch(/^0: /);
  });

  it('fails the required part that is not begun, skips the others, and says where to start', () => {
    const { screen, tests, passed, failed } = run('');
    expect(screen).toMatch(/^1: .*2A is not begun: .*raft\.ts/s);
    expect([tests.length > failed.length, passed]).toEqual([true, []]);
    expect(new Set(failed.map((id) => id.split('/')[0]))).toEqual(new Set(['2A']));
    rmSync(join(workspace, 'raft.ts'));
    expect(run('-t initial-election').failed).toEqual(['2A/initial-election']);
  });

  it('passes a correct part', () => {
    solveRaft();
    const { screen, tests, passed } = run("-t '2A|3A'");
    expect(screen).toMatch(/^0: /);
    expect(passed).toContain('2A/initial-election');
    expect(passed).toEqual(tests.map(({ title }) => title).filter((title) => title.startsWith('2A/')));
  });

  it('fails at the line that throws, with a replay command that works', () => {
    solveRaft();
    const line = edit('raft/request-vote.ts', 'if (lastLogTerm !==', 'if (server) throw new Error("no vote"); $&');
    // Vitest has a source map of each file that a unit test imports.
    add('own.test.ts', "import './raft.ts'; import { test } from 'vitest'; test('own', () => {});");
    const { screen, tests, failed } = run("-t 'initial-election|^own'");
    expect(failed).toEqual(['2A/initial-election']);
    expect(screen).toMatch(new RegExp(`^1: .*no vote.*❯ raft/request-vote.ts:${line}:`, 's'));
    const [message] = tests.flatMap(({ failureMessages }) => failureMessages ?? []);
    expect(/^ +at (\/.*):\d+$/m.exec(message)?.[1]).toBe(`${workspace}/raft/request-vote.ts:${line}`);
    expect(inWorkspace(`${/labs replay .*/.exec(message)}`)).toMatch(/^1: .*no vote/s);
    expect(inWorkspace('npx labs explain')).toContain('no vote');
  });

  it('fails a scenario at its assertion, and runs only what -t names', () => {
    solveRaft();
    add('mine.scenario.ts', SCENARIO);
    const { screen, failed } = run('-t wrong-guess');
    expect(failed).toEqual(['2A/wrong-guess']);
    expect(screen).toMatch(/labs replay 2A\/wrong-guess.*❯ mine.scenario.ts:5:/s);
    expect(run('-t initial-election --pool threads').screen).toMatch(/^0: /);
    // The last report would have had this failure.
    expect(inWorkspace('npx labs explain')).not.toContain('wrong-guess');
  });

  it('shows the line of code that does not build, and still skips the labs that are not begun', () => {
    solveRaft();
    const line = edit('raft/request-vote.ts', 'if (lastLogTerm !==', 'if if (lastLogTerm !==');
    const { screen, failed } = run("-t 'initial-election|4B'");
    expect(failed).toEqual(['2A/initial-election']);
    expect(screen).toContain(`❯ raft/request-vote.ts:${line}:`);
  });

  it('says how to name a scenario that is saved as a test file', () => {
    add('mine.test.ts', SCENARIO);
    expect(run('mine').screen).toMatch(/^1: .*name ends in \.scenario\.ts/s);
  });

  it('sees a changed file of JavaScript from the root of a monorepo, and annotates the failure on GitHub', () => {
    solveRaft();
    add('raft/policy.js', 'export function vote() {}');
    edit('raft/request-vote.ts', 'if (lastLogTerm !==', 'vote(); $&');
    write(
      'raft/request-vote.ts',
      `import { vote } from './policy.js';\n${readFileSync(join(workspace, 'raft/request-vote.ts'))}`,
    );
    add('root.config.js', "export default { test: { projects: ['./vitest.config.js'] } };");
    succeed(
      'git init -q && git add -A && git -c user.name=a -c user.email=a@example.com commit -qm start',
      workspace,
      PATH,
    );
    onTestFinished(() => rmSync(join(workspace, '.git'), { recursive: true }));
    write('raft/policy.js', 'export function vote() { throw new Error("no vote\\n::warning::a ##[warning]b"); }');
    const screen = inWorkspace('GITHUB_ACTIONS=true npx vitest run -c root.config.js --changed -t initial-election');
    expect(screen).toMatch(/^1: /);
    expect(screen.match(/^\s*::.*|##\[.*/gm)).toEqual([
      expect.stringContaining(`::error title=labs,file=${workspace}/raft/policy.js,line=1,`),
    ]);
  });

  it('runs again after each edit in watch mode', async () => {
    solveRaft();
    const words = [
      'node_modules/vitest/vitest.mjs',
      '--watch',
      '--reporter=default',
      '--reporter=json',
      '--outputFile=out.json',
      '-t',
      'initial-election|wrong-guess',
    ];
    const vitest = spawn(node, words, { cwd: workspace, env: { ...env, PATH } });
    onTestFinished(() => void vitest.kill());
    let screen = '';
    for (const stream of [vitest.stdout, vitest.stderr]) stream.on('data', (text) => (screen += text));
    async function nextReport(): Promise<string> {
      screen = '';
      await expect.poll(() => screen).toMatch(/(Waiting|Watching) for file changes/);
      return screen;
    }
    expect(await nextReport()).toMatch(/Tests +1 passed/);

    const vote = readFileSync(join(workspace, 'raft/request-vote.ts'), 'utf8');
    write('raft/request-vote.ts', vote.replace('if (lastLogTerm !==', 'if (server) throw new Error("no vote"); $&'));
    expect(await nextReport()).toMatch(/no vote.*Tests +1 failed/s);

    write('raft/request-vote.ts', vote);
    expect(await nextReport()).toMatch(/Tests +1 passed/);

    write('mine.scenario.ts', SCENARIO);
    expect(await nextReport()).toMatch(/mine.scenario.ts:5.*Tests +1 failed \| 1 passed/s);

    rmSync(join(workspace, 'mine.scenario.ts'));
    expect(await nextReport()).toMatch(/Tests +1 passed/);
    expect(screen).not.toContain('RERUN  out.json');

    const outside = join(home, `outside-${major}`);
    for (const name of ['raft', 'raft.ts']) cpSync(join(workspace, name), join(outside, name), { recursive: true });
    edit('grading.config.json', '"."', JSON.stringify(outside));
    expect(await nextReport()).toMatch(/Tests +1 passed/);
    writeFileSync(join(outside, 'raft/request-vote.ts'), `throw new Error("far away");\n${vote}`);
    expect(await nextReport()).toMatch(/far away.*Tests +1 failed/s);
  });
});
