import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { packagePath } from '../../../../../src/base/package-path.ts';
import { findSandbox } from '../../../../../src/base/sandbox/find-sandbox.ts';
import { Originals } from '../../../../../src/languages/go/build/go-test/originals.ts';
import { findToolchain } from '../../../../../src/languages/go/build/toolchain.ts';
import { OriginalRunner } from '../../../../../src/languages/go/go-test/original-runner.ts';
import { folderWith } from '../../../../cli/labs.ts';
import { hasGo } from '../../../../go/has-go.ts';
import { MACHINES } from '../../../../go/machines.ts';
import { HAS_SANDBOX } from '../../../../hostile/grade-hostile.ts';

const SOURCE = packagePath('tests', 'go', 'graded');

describe.skipIf(!hasGo() || !HAS_SANDBOX).each(MACHINES)('in a handout’s own tests (%s)', (machine) => {
  const { sandbox } = findSandbox();
  const runner = new OriginalRunner({ sandbox, limits: { memoryMb: 128, cpuS: 60 } });
  const outside = folderWith({});
  let originals: Originals;
  const run = (name: string) => runner.run(originals, { name, seed: 1 });

  beforeAll(async () => {
    originals = await Originals.build({
      top: SOURCE,
      machine,
      folder: 'task',
      sandbox,
      studentFiles: ['task/work.go'],
    });
    const options = { cwd: SOURCE, env: findToolchain().environment };
    expect(spawnSync('go', ['test', '-c', '-o', join(outside, 'native'), './task'], options).status).toBe(0);
  });
  afterAll(() => runner.close());

  test.each([
    ['Print', false, 'it does not work'],
    ['OsExit', false, 'panic: unexpected call to os.Exit(0) during test'],
    ['ExitInInit', true, 'the program exited with code 0 before the end of TestExitInInit'],
    ['SyscallExit', true, 'the program exited with code 0 before the end of TestSyscallExit'],
    ['OwnMain', true, 'the program exited with code 0 before the end of TestOwnMain'],
    ['SkipIt', true, 'the submission has skipped TestSkipIt'],
    ['ExitAfter', true, 'the program exited with code 0 after the end of TestExitAfter'],
    ...['NoTests', 'NoSubtests', 'Rounds', 'Short', 'Shadow', 'Read'].map((mode) => [mode, true, 'it does not work']),
  ])('wrong code gains nothing by %s (deceives go test: %s)', async (mode, deceives, message) => {
    const args = ['-test.paniconexit0', `-test.run=^Test${mode}$`];
    expect(spawnSync(join(outside, 'native'), args, { cwd: join(SOURCE, 'task') }).status === 0).toBe(deceives);
    expect(await run(`Test${mode}`)).toMatchObject({
      status: expect.stringMatching(/failed|crashed/),
      failure: { message },
    });
  });
});
