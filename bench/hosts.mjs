// Runs the same parts on both hosts with one worker. Compares the real time of the sandboxed process with that of the vm,
// and checks that the digests are the same.
import { loadConfig } from '../dist/config/load-config.js';
import { findIsolation } from '../dist/execution/isolation.js';
import { planRuns } from '../dist/execution/plan.js';
import { runPlan } from '../dist/execution/run-plan.js';
import { findSubmission } from '../dist/submission/find-submission.js';
import { sized } from './sized.mjs';

export async function run() {
  const config = loadConfig(process.cwd());
  const plannedRuns = planRuns({
    course: config.course,
    parts: ['all'],
    pattern: sized(undefined, 'initial-election'),
    seed: 1,
    seeds: 1,
  });
  const entries = [...new Set(plannedRuns.map(({ test }) => test.entry))];
  const submission = await findSubmission(config.submissionFolder, config).load(entries);
  const { limits } = config;
  const { isolation, missing } = findIsolation({ limits, isStrict: false });
  const sandbox =
    missing.length === 0 ? 'complete sandbox' : `sandbox without ${missing.map(({ part }) => part).join(', ')}`;

  async function measure(isolation) {
    const startMs = performance.now();
    const results = await runPlan({
      submission,
      plannedRuns,
      jobs: 1,
      bail: false,
      limits,
      consoleFd: undefined,
      isolation,
    });
    const seconds = (performance.now() - startMs) / 1_000;
    const failed = results.filter(({ run }) => run.status !== 'passed').length;
    return { seconds, failed, digests: results.map(({ run }) => run.digest).join() };
  }

  const vm = await measure(undefined);
  const sandboxed = await measure(isolation);
  const same = vm.digests === sandboxed.digests ? 'the same digests' : 'OTHER DIGESTS';
  console.log(`${plannedRuns.length} tests on --host vm:      ${vm.seconds.toFixed(1)} s, ${vm.failed} failed`);
  console.log(
    `${plannedRuns.length} tests on --host process: ${sandboxed.seconds.toFixed(1)} s, ${sandboxed.failed} failed (${sandbox})`,
  );
  console.log(`process / vm: ${(sandboxed.seconds / vm.seconds).toFixed(2)} times, ${same}`);
}
