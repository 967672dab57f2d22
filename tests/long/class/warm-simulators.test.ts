import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { treeOf } from '../../../src/base/sandbox/process-tree.ts';
import { LocalExecutor } from '../../../src/class/executors/local-executor.ts';
import { unitsOf } from '../../../src/class/record/units.ts';
import { makeSpec } from '../../../src/class/run/make-spec.ts';
import { loadConfig } from '../../../src/runner/config/load-config.ts';
import { findIsolation } from '../../../src/runner/execution/isolation.ts';
import { orNothing } from '../../../src/runner/submission/or-nothing.ts';
import { folderWith } from '../../cli/labs.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';

const running = (script: string) =>
  treeOf(process.pid).filter((pid) => orNothing(() => readFileSync(`/proc/${pid}/cmdline`, 'utf8'))?.includes(script));

/** The reference, but no vote counts. */
function neverElects(): string {
  const folder = folderWith({});
  cpSync(packagePath('reference', 'labs'), folder, { recursive: true });
  const file = join(folder, 'raft', 'candidate.ts');
  writeFileSync(file, readFileSync(file, 'utf8').replace('reply.voteGranted &&', '!reply.voteGranted &&'));
  return folder;
}

test.skipIf(!HAS_SANDBOX)(
  'submissions share a simulator but no sandbox, and a failure is confirmed in a simulator that has served no other',
  async ({ onTestFinished }) => {
    const spec = makeSpec({ config: loadConfig(packagePath()), parts: ['2A'], host: 'process', secret: undefined });
    const { isolation } = findIsolation({ limits: spec.limits, isStrict: false });
    const broken = neverElects();
    const folderOf = (digest: string) => (digest === 'broken' ? broken : packagePath('reference', 'labs'));
    const executor = new LocalExecutor({ spec, folderOf, jobs: 1, isolation });
    onTestFinished(() => executor.close());
    const known = new Set([...running('worker.cjs'), ...running('main.cjs')]);
    const grade = async (digest: string, attempt: number) => {
      const units = unitsOf(spec, [{ digest }]).slice(0, 1);
      const isNew = (script: string) => running(script).filter((pid) => !known.has(pid) && known.add(pid)).length > 0;
      const seen: object[] = [];
      await executor.run(
        units.map((unit) => ({ ...unit, attempt })),
        async ({ run: { status } }) =>
          void seen.push({ status, hasNewSimulator: isNew('worker.cjs'), hasNewSandbox: isNew('main.cjs') }),
      );
      return seen;
    };
    const runs = [
      await grade('correct', 1),
      await grade('broken', 1),
      await grade('broken', 2),
      await grade('correct', 1),
    ];
    expect(runs.flat()).toEqual([
      { status: 'passed', hasNewSimulator: true, hasNewSandbox: true },
      { status: 'failed', hasNewSimulator: false, hasNewSandbox: true },
      { status: 'failed', hasNewSimulator: true, hasNewSandbox: true },
      { status: 'passed', hasNewSimulator: false, hasNewSandbox: true },
    ]);
  },
);
