import { appendFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { EDITION } from '../../../src/base/edition.ts';
import { HAS_TERMINAL, inTerminal, pathOf } from '../../cli/in-terminal.ts';
import { folderWith, IDLE_RAFT, labs, raftModule } from '../../cli/labs.ts';

const stub = () =>
  folderWith({ 'raft.ts': raftModule(`return ${IDLE_RAFT};`), 'grading.config.json': '{"version":1,"course":"2026"}' });

describe.skipIf(!HAS_TERMINAL)('in a terminal', () => {
  test('the first failure is shown before its test has a row in the list', async () => {
    const lines = await inTerminal('labs test 3A --seeds 2 --jobs 1 --reporter list', { cwd: stub() }).screen();
    expect(lines[0]).toMatch(/^first failure: 3A\/initial-election@1v\d+: \w/);
  });

  test.each([60, 80])('a failure fits into %i columns, also in the list', async (columns) => {
    const screenOf = (options: string) =>
      inTerminal(`labs test 3A --seeds 1 --jobs 1 ${options}`, { columns, cwd: stub() }).screen();
    const [text, list] = [await screenOf(''), await screenOf('--reporter list')];
    expect(text).toContainEqual(expect.stringMatching(/^ {2}fails +3A\/initial-election/));
    expect(list).toContain(`  replay    labs replay 3A/initial-election@1v${EDITION}`);
    expect([...text, ...list].filter(({ length }) => length > columns)).toEqual([]);
  });

  test.each(['ui --help', 'lecture', 'test 3A --jobs 1', 'lecture 10/dirty-read'])(
    'labs %s fits into 80 columns',
    async (words) => {
      const cwd = folderWith({
        'raft.ts': `import './${'a module that is missing '.repeat(4)}.ts';`,
        'grading.config.json': '{"version":1,"course":"2026"}',
      });
      const lines = await inTerminal(`labs ${words}`, { cwd }).screen();
      const { stdout, stderr } = await labs(words.split(' '), { cwd });
      expect(lines.filter(({ length }) => length > 80)).toEqual([]);
      expect(lines.join(' ').split(/\s+/)).toEqual(expect.arrayContaining((stdout + stderr).split(/\s+/)));
    },
  );

  test.each(['list 2A', 'doctor'])('labs %s --json prints JSON, however narrow the window is', async (words) => {
    const text = (await inTerminal(`labs ${words} --json`, { columns: 50, cwd: folderWith({}) }).screen()).join('\n');
    expect(JSON.parse(text.slice(text.indexOf('{'), text.lastIndexOf('}') + 1))).toMatchObject({ version: 1 });
  });

  test('a long page goes through the pager, and is printed if the pager does not start', async () => {
    const screen = async (words, PAGER) =>
      (await inTerminal(`labs ${words}`, { rows: 24, env: { PAGER } }).screen()).join('\n');
    expect(await screen('help raft', 'sed s/^/paged:/')).toContain('paged:# Raft');
    expect(await screen('test -h', 'sed s/^/paged:/')).toMatch(/^Usage: /);
    expect(await screen('help raft', 'no-such-pager')).toMatch(/^# Raft/m);
  });

  test('labs demo fits into 24 rows with the prompt, from the planted line to the stale read', async () => {
    const lines = await inTerminal('labs demo --no-open', { rows: 24, cwd: folderWith({}) }).screen();
    expect(lines.length).toBeLessThanOrEqual(24);
    expect(lines.filter(({ length }) => length > 80)).toEqual([]);
    expect(lines.join('\n')).toMatch(/^ {2}\+ return .*bid\(20\).*wrong result 10.*auction\.ts:\d+.*labs-demo\.html/ms);
  });

  test('no spinner runs while a log is printed', async () => {
    const cwd = folderWith({ 'raft.ts': raftModule(`console.log('started'); return ${IDLE_RAFT};`) });
    const terminal = inTerminal('labs replay raft/election/initial-election@1 -v', { cwd });
    expect(await terminal.screen()).toContain('      0.0 ms  server 0  started');
    expect(terminal.raw()).not.toContain('of 1 runs');
  });

  test('in a wide window the list has whole titles, and a green part is followed by the next', async () => {
    const text = (await inTerminal('labs test 2A --seeds 1 --jobs 1 --reporter list', { columns: 220 }).screen()).join(
      '\n',
    );
    expect(text).toMatch(/ok +2A\/initial-election +initial election/);
    expect(text).not.toContain('…');
    expect(text).toMatch(/next: labs fuzz 2A .*\nor: +labs test 2B /);
  });

  test.each([
    ['', {}, true],
    ['--no-color', {}, false],
    ['', { NO_COLOR: '1' }, false],
  ])('with "%s" and %j, colours are %s', async (option, env, hasColour) => {
    const cwd = folderWith({ history: '0 :invoke :read nil\n0 :ok :read nil' });
    const terminal = inTerminal(`labs check history ${option}`, { cwd, env });
    expect(await terminal.screen()).toEqual(['ok  linearizability of a cas-register: history, 1 operation', '']);
    expect(terminal.raw()).toContain('checking the history');
    expect(/\[3\dm/.test(terminal.raw())).toBe(hasColour);
  });

  test.each([
    ['labs test 2A --seeds 5000 --jobs 1', ' runs'],
    ['labs compare craq --seeds 100', 'running the systems'],
  ])('Ctrl-C ends %s', async (command, progress) => {
    const terminal = inTerminal(command);
    await terminal.sees(progress);
    terminal.type('\u0003');
    expect(await terminal.ended).toBe(130);
  });

  test('an error during the run ends the spinner, and so the command', async () => {
    const cwd = folderWith({ 'raft.ts': raftModule('', 'throw new Error("too early");') });
    expect(await inTerminal('labs test 2A --jobs 1', { cwd }).ended).toBe(2);
  });

  test('--watch notices a file that is saved during a run, and obeys keys', async () => {
    const cwd = stub();
    const terminal = inTerminal('labs test 3A/initial-election --seeds 1 --watch', { cwd });
    await terminal.sees('0 of 1 runs');
    appendFileSync(join(cwd, 'raft.ts'), '\n');
    await terminal.sees('raft.ts has changed');
    await terminal.sees('q ends');
    terminal.type('f');
    expect(await terminal.sees('q ends')).toContain('0 passed, 1 failed');
    terminal.type('q');
    expect(await terminal.ended).toBe(1);
  });

  for (const [shell, start] of [
    ['bash', 'bash --norc'],
    ['zsh', 'zsh -f'],
  ] as const) {
    test.skipIf(pathOf(shell) === '')(`${shell} completes a test of the workspace’s course`, async () => {
      const terminal = inTerminal(start, { cwd: stub() });
      terminal.type(`eval "$(labs completion ${shell})"; PS1=ready$((1+1))\n`);
      await terminal.sees('ready2');
      terminal.type('labs list 3A/ini\t\n');
      await terminal.sees('checks:');
      terminal.type('exit\n');
      expect(await terminal.ended).toBe(0);
    });
  }

  test.skipIf(pathOf('fish') === '')('fish completes a part', async () => {
    const terminal = inTerminal(`fish -Nc 'labs completion fish | source; complete -C "labs test raft/l"'`);
    expect(await terminal.screen()).toContain('raft/log');
  });
});

test.skipIf(pathOf('prlimit') === '')('labs doctor tells a machine without bubblewrap to install it', async () => {
  const PATH = folderWith({});
  symlinkSync(pathOf('prlimit'), join(PATH, 'prlimit'));
  const { exitCode, stdout } = await labs(['doctor'], { env: { PATH } });
  expect(stdout).toMatch(/poor +sandbox .*bubblewrap: it is not installed.* install bubblewrap/);
  expect(stdout).not.toContain('namespace');
  expect(exitCode).toBe(0);
});
