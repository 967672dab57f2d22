import { describe, expect, it } from 'vitest';
import { LabsError } from '../../../../src/base/errors.ts';
import { runProgram } from '../../../../src/base/sandbox/run-program.ts';
import { BuildBudget } from '../../../../src/class/executors/build-budget.ts';
import { makeClassDocument } from '../../../../src/class/grades/make-class-document.ts';
import { ClassResults } from '../../../../src/class/record/class-results.ts';
import { unitsOf } from '../../../../src/class/record/units.ts';
import { unsupportedGo } from '../../../../src/languages/go/release/versions.ts';
import { blameHarness } from '../../../../src/runner/execution/machine-errors.ts';
import { unbuiltRun } from '../../../../src/runner/execution/unbuilt-run.ts';
import { unfinishedBuild } from '../../../../src/runner/submission/unfinished-build.ts';
import { explainDeath } from '../../../../src/testkit/lab-test/explain-death.ts';
import { electionSafety } from '../../../../src/testkit/raft/contract.ts';
import { unbuiltStatus } from '../../../unbuilt-status.ts';
import { recordOf, run, SPEC } from './small-class.ts';

/** The error of a build whose bundler is this command. */
function buildWith(command: string[], realMs = 600_000): Promise<LabsError> {
  const sandbox = { hasBubblewrap: false, hasLimits: false, main: '', libraries: [] };
  const limits = { dataMb: 100, cpuS: 4, fileBytes: 0, openFiles: 64 };
  const program = { command, environment: {}, folder: '/', mounts: [], limits, realMs, outputBytes: 10 };
  return runProgram(sandbox, program, '').catch((failed) => unfinishedBuild('bundler', failed));
}

const shell = (script: string) => ['sh', '-c', script];
const WAITS = [null, []];
const ZERO = [0, []];

/** An error of a build, and the score and the suspicions that follow from it. */
const BUILDS = [
  [await buildWith(['/no/such/bundler']), WAITS],
  [await buildWith(shell('sleep 600'), 10), WAITS],
  [await buildWith(shell('kill -KILL $$')), WAITS],
  [await buildWith(shell('kill -TERM $$')), WAITS],
  [await buildWith(shell('echo uv_thread_create >&2; exit 1')), WAITS],
  [await buildWith(shell('kill -XCPU $$')), ZERO],
  [await buildWith(shell('echo heap limit >&2; exit 1')), ZERO],
  [await buildWith(shell('echo more than ten bytes; sleep 600')), ZERO],
  [await buildWith(shell('exit 1')), ZERO],
  [unsupportedGo({ version: '1.99.0' }, 'its library does not compile'), WAITS],
  [new LabsError('load-error', 'loading failed: the process did not start'), ZERO],
];

/** The end of the servers' process, and the same. */
const DEATHS = [
  [{ cause: 'not-started', description: 'the process did not start (stuck)' }, WAITS],
  [{ cause: 'killed', description: 'the process ended with SIGTERM' }, WAITS],
  [{ cause: 'exited', description: 'the process ended with exit code 1' }, [0, ['its process ended']]],
  [{ cause: 'broke-protocol', description: 'a frame of 4294967295 bytes' }, [0, ['interfered with the']]],
];

const where = { atMs: 0, event: 0, stack: '', evidence: [] };
const failureOf = (death) => explainDeath({ kind: 'ended', ...death }, { property: electionSafety }, where)[1];

/** Every case gets the text of every other one, and one that means nothing. */
const TEXTS = [
  ...BUILDS.map(([{ message }]) => message),
  ...DEATHS.flatMap(([death]) => [death.description, failureOf(death).message]),
  'the same code ran differently with the same seed',
  'reworded',
];

/** The score of a student all of whose runs end like this, and the beginnings of the suspicions. */
function outcomeOf({ durationMs: _, ...ended }) {
  const entry = { id: 'ann', student: {}, digest: 'a', problem: null, isMissing: false, leftOut: [] };
  const entries = [{ ...entry, submittedAtMs: null, extension: null }];
  const records = unitsOf(SPEC, entries).flatMap((unit) => [recordOf(unit, ended), recordOf(unit, ended)]);
  const { submissions, summary } = makeClassDocument(SPEC, new ClassResults([{ type: 'class', entries }, ...records]));
  return [submissions[0].score, summary.suspects.map(({ reason }) => reason.split(' ').slice(0, 3).join(' '))];
}

describe('no wording changes a mark or a suspicion', () => {
  it.each(BUILDS)('%s', async (error, expected) => {
    const budgets = new Set();
    for (const text of TEXTS) {
      const reworded = new LabsError(error.code, text, { hint: text });
      expect(outcomeOf({ ...unbuiltRun(text), status: unbuiltStatus(reworded) }), text).toEqual(expected);
      const budget = new BuildBudget();
      const build = () => budget.spend('ann', () => Promise.reject(reworded)).catch(({ code }) => code);
      budgets.add([await build(), await build(), await build()].join());
    }
    expect(budgets.size).toBe(1);
  });

  it.each(DEATHS)('%j', (death, expected) => {
    for (const text of TEXTS) {
      const failure = { ...failureOf(death), message: text, expected: text, actual: text, hint: text };
      expect(outcomeOf(blameHarness({ ...run('crashed'), failure })), text).toEqual(expected);
    }
  });
});
