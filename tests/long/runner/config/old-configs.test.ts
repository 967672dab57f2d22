import { once } from 'node:events';
import { describe, expect, test } from 'vitest';
import { labs, raftModule, startLabs } from '../../../cli/labs.ts';
import { writeFiles } from '../../../hand-ins.ts';
import { oldData } from '../../../old-data.ts';
import { addressOf } from '../../../ui/start-ui.ts';

const TOKEN = '2A/initial-election@1';
const FAILS = /^1: .*no Raft yet/s;

// `list` is in tests/long/cli/old-data.test.ts, `grade` and `regrade` are in old-runs.test.ts. No other command reads a config.
describe.each([
  ['ff4e6b4', 12],
  ['40df7da', 13],
])('the config of %s', (version, points) => {
  const cwd = writeFiles(oldData(version), {
    'echo.js': 'process.stdin; throw new Error(`no echo yet`);',
    'raft.ts': raftModule('throw new Error(`no Raft yet`);'),
  });

  test.each([
    ['test 2A/initial-election --seeds 1 --jobs 1', FAILS],
    ['ci 2A --seeds 1 --jobs 1 --host vm', new RegExp(`^1: .* 0 of ${points} points`, 's')],
    [`replay ${TOKEN}`, FAILS],
    [`explain ${TOKEN}`, /^[01]: .*no Raft yet/s],
    [`shrink ${TOKEN}`, /^[01]: .*no Raft yet/s],
    ['fuzz 2A/initial-election --events 1 --jobs 1 --corpus new.jsonl', FAILS],
    ['compare kvraft', /^0: .*using the built-in kvraft/s],
    ['maelstrom test -w echo --bin echo.js --node-count 1 --time-limit 1 --jobs 1', /^1: .*no echo yet/s],
    ['doctor', /good +config +.*grading\.config\.json/],
    ['__complete -- test 2', /^0: .*2D/s],
    // All autograders read the config in one place. A part that it lacks ends the command before the slow packing.
    ['export gradescope 5A', /^2: error: there is no part '5A' in 6\.824 \(2022\)/],
  ])('labs %s', async (command, expected) => {
    const { exitCode, stdout, stderr } = await labs(command.split(' '), { cwd });
    expect(`${exitCode}: ${stdout}${stderr}`).toMatch(expected);
  });

  test('labs ui', async () => {
    const child = startLabs(['ui', '2A', '--no-open', '--jobs', '1'], { cwd });
    const ended = once(child, 'close');
    expect(await addressOf(child)).toMatch(/^http:/);
    child.kill('SIGINT');
    await ended;
  });
});
