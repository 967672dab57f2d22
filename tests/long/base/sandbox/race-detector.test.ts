import { expect, onTestFinished, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { findSandbox } from '../../../../src/base/sandbox/find-sandbox.ts';
import { Originals } from '../../../../src/languages/go/build/go-test/originals.ts';
import { OriginalRunner } from '../../../../src/languages/go/go-test/original-runner.ts';
import { hasGo } from '../../../go/has-go.ts';
import { MACHINES } from '../../../go/machines.ts';
import { HAS_SANDBOX } from '../../../hostile/grade-hostile.ts';

test.skipIf(!hasGo() || !HAS_SANDBOX).each(MACHINES)(
  'a data race fails a test only with the detector, which changes no digest in WebAssembly (%s)',
  async (machine) => {
    const { sandbox } = findSandbox();
    const runner = new OriginalRunner({ sandbox, limits: { memoryMb: 128, cpuS: 60 } });
    onTestFinished(() => runner.close());
    const run = async (isRace: boolean) => {
      const built = await Originals.build({
        top: packagePath('tests', 'go', 'graded'),
        machine,
        folder: 'task',
        sandbox,
        isRace,
      });
      return runner.run(built, { name: 'TestRaces', seed: 1 });
    };
    const plain = await run(false);
    expect(plain.status).toBe('passed');
    expect(await run(true)).toMatchObject({
      status: 'failed',
      ...(machine === 'wasm' && { digest: plain.digest }),
      failure: { property: 'no data race' },
    });
  },
);
