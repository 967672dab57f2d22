import { spawn } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { whyNoNativeMachine } from '../../../src/languages/go/build/go-test/machines.ts';
import { HAS_SANDBOX } from '../../desk.ts';
import { hasGo } from '../../go/has-go.ts';
import { courseWith } from './staff-cases.ts';

test.skipIf(!hasGo() || !HAS_SANDBOX || whyNoNativeMachine())(
  'a starved test has no verdict, and runs again with the next command',
  async () => {
    const desk = courseWith({
      tests: `import ("testing"; "time")
func TestWrong(t *testing.T) { t.Fatal("wrong") }
func TestWork(t *testing.T) { for start := time.Now(); time.Since(start) < time.Second; {}; t.Fatal("too slow") }`,
      right: '',
      students: { ann: '// Mine.' },
      config: { realClock: true },
    });
    await desk.labs('grade class --out warm');
    const spin = 'for (const parent = process.ppid; process.ppid === parent; );';
    const load = Array.from({ length: 3 * availableParallelism() }, () =>
      spawn(process.execPath, ['-e', spin], { detached: true, stdio: 'ignore' }),
    );
    const endLoad = () => {
      for (const child of load) child.kill('SIGKILL');
    };
    onTestFinished(endLoad);
    const { exitCode, stdout } = await desk.labs('grade class --out run');
    endLoad();
    expect([exitCode, stdout]).toEqual([4, expect.stringMatching(/no verdict in box.TestWork;.*too busy/)]);
    expect((await desk.labs('grade class --out run')).stderr).toMatch(/2 runs to grade; 1 (is|are) in/);
  },
);
