import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { WorkerProcess } from '../../../src/runner/execution/worker-process.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith, raftModule } from '../../cli/labs.ts';
import { HAS_SANDBOX } from '../../desk.ts';
import { hasGo } from '../../go/has-go.ts';

const TOKEN = '2A/initial-election@1';

/** The same code in a run folder and beside it. Only outside the sandbox does it see the user's variables. */
function folders(): string {
  const code = raftModule('throw new Error("it sees " + process.env.GREETING);');
  return folderWith({ 'run/run.json': '{}', 'run/code/abc/raft.ts': code, 'mine/raft.ts': code });
}

describe.skipIf(!HAS_SANDBOX)('code in a run folder', () => {
  test.each([
    ['run/code/abc', [], 'undefined'],
    ['run/code/abc', ['--host', 'vm'], 'hello'],
    ['mine', [], 'hello'],
    ['mine', ['--host', 'process'], 'undefined'],
  ])('labs explain --submission %s %j sees a variable as %s', async (folder, options, seen) => {
    const command = ['explain', TOKEN, '--course', '2022', '--submission', folder, ...options];
    const { stdout, stderr } = await labs(command, { cwd: folders(), env: { GREETING: 'hello' } });
    expect(stdout, stderr).toContain(`it sees ${seen}`);
    expect(/^next: .*--host\s+process/ms.test(stdout)).toBe(seen === 'undefined');
  });

  test.each([`replay ${TOKEN}`, `shrink ${TOKEN} --runs 2`, 'fuzz 2A/initial-election --events 1 --jobs 1'])(
    'runs in the sandbox under labs %s',
    async (command) => {
      const exchange = vi.spyOn(WorkerProcess.prototype, 'exchange');
      await labs([...command.split(' '), '--course', '2022'], { cwd: join(folders(), 'run/code/abc') });
      const starts = exchange.mock.calls.flatMap(([message]) => (message.type === 'init' ? message : []));
      exchange.mockRestore();
      expect(starts[0]?.isolation?.sandbox.hasBubblewrap).toBe(true);
    },
  );

  test.skipIf(!hasGo())('is refused by labs go test', async () => {
    const cwd = folderWith({ 'run.json': '{}', 'code/abc/go.mod': 'module a\n', 'code/abc/a.go': 'package a\n' });
    const { exitCode, stderr } = await labs(['go', 'test', './code/abc'], { cwd });
    expect([exitCode, stderr]).toEqual([2, expect.stringContaining('this command has no sandbox')]);
  });
});
