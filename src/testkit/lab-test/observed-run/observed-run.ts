import type { LabTest } from '../lab-test.ts';
import { type RunOptions, runTest } from '../run-test.ts';
import type { TestRun } from '../test-run.ts';
import { CodeRecorder } from './code-recorder.ts';
import { runTwice } from './determinism.ts';
import type { RecordedCode, RunRecord } from './run-record.ts';
import { RunRecorder } from './run-recorder.ts';

/**
 * A question about a run besides its verdict: is it the same when it runs again, and which events led to its end?
 * `log` is a `record` without places in the code, and `events` also lacks the printed lines. `steps` is one
 * with the student's statements and variables instead of places. `coverage` asks only for the statements that the run reaches.
 */
export type Aspect = 'determinism' | 'record' | 'log' | 'events' | 'steps' | 'coverage';

/** The answers. Those that nobody asked for are absent. */
export interface Observations {
  record?: RunRecord;
  coverage?: RecordedCode | undefined;
}

export interface ObservedRun {
  run: TestRun;
  observations: Observations;
}

/** The ways in which the other records differ from a plain one. In TypeScript, added prints work only while somebody looks at the code. */
const DEPARTURES: Record<'record' | 'log' | 'events' | 'steps', Partial<RunOptions>> = {
  record: {},
  log: { notesPlaces: false, look: 'coverage' },
  events: { notesPlaces: false, onLog: () => {} },
  steps: { notesPlaces: false, look: 'steps' },
};

/**
 * Runs a test and looks at one aspect of the run. None of them changes it.
 *
 * @param options makes the options of a run, with a host of its own, which is closed when the run is over.
 */
export async function observedRun(
  test: LabTest,
  aspect: Aspect | undefined,
  options: () => RunOptions,
): Promise<ObservedRun> {
  switch (aspect) {
    case undefined:
      return { run: await runPlaced(test, options), observations: {} };
    case 'determinism':
      return { run: await runTwice((more) => runOnce(test, { ...options(), ...more })), observations: {} };
    case 'coverage': {
      const recorder = new CodeRecorder();
      const run = await runOnce(test, {
        ...options(),
        look: aspect,
        onTrace: ({ event, notes }) => recorder.add(event, notes),
      });
      return { run, observations: { coverage: recorder.code } };
    }
    default: {
      const recorder = new RunRecorder();
      const own = { ...recorder.options, ...DEPARTURES[aspect] };
      const run = await (aspect === 'steps' ? runPlaced(test, options, own) : runOnce(test, { ...options(), ...own }));
      return { run, observations: { record: recorder.recordOf(run) } };
    }
  }
}

/** Repeats a run with places if it then tells more about its end. @param first options of the first run only. */
async function runPlaced(test: LabTest, options: () => RunOptions, first: Partial<RunOptions> = {}): Promise<TestRun> {
  let isUnplaced = false;
  const onUnplaced = () => {
    isUnplaced = true;
  };
  const run = await runOnce(test, { ...options(), ...first, onUnplaced });
  return isUnplaced ? runOnce(test, { ...options(), notesPlaces: true }) : run;
}

async function runOnce(test: LabTest, options: RunOptions): Promise<TestRun> {
  try {
    return await runTest(test, options);
  } finally {
    options.host.close();
  }
}
