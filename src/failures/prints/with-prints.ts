import { basename } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { shownLine } from '../../base/shown-text.ts';
import { READING_LEVEL, READINGS_MAX } from '../../harness/nodes/variables/reading.ts';
import type { RunResult } from '../../runner/verdict/run-result.ts';
import { ADDED_LEVEL } from '../../testkit/lab-test/observed-run/log-entry.ts';
import type { RecordedStep, RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';
import { fileCalled } from './file-called.ts';
import { describePass, type Pass, passesIn } from './passes.ts';
import { type AddedPrint, badPrint, ProbePlan } from './probe-plan.ts';
import { hasSameSteps, isSameRun, type Replay, sourcesOf } from './replay.ts';

/** A run with added prints. */
export interface PrintedRun {
  run: RunResult;
  /** The added prints are among those of its steps. */
  record: RunRecord;
  /** True if the digest is that of the run without the prints. */
  isSame: boolean;
  /** True if the record is the first one, but for its prints. */
  isAligned: boolean;
  /** Sentences about the prints. The last one compares the digests. */
  remarks: string[];
}

const DIGEST_CHARS = 8;
const ONLY_READS = 'an expression must not change anything, wait, or take a lock that is held';

/** Replays a run with prints. @throws LabsError for a print that has no place, does not compile, or never returns. */
export async function withPrints(wanted: readonly AddedPrint[], replay: Replay): Promise<PrintedRun> {
  const sources = sourcesOf(replay);
  const prints = wanted.map((print) => ({ ...print, file: fileCalled(print.file, [...sources.keys()]) }));
  const plan = new ProbePlan(prints, sources);
  plan.requirePlaced();
  const { run, observations } = await replay.play(plan.files).catch((error: unknown) => {
    throw error instanceof LabsError && error.places.length > 0 ? doesNotCompile(error) : error;
  });
  const { record } = observations;
  if (record === undefined)
    throw badPrint(
      `with the prints, the run ends without any events: ${run.failure?.message}`,
      `print fewer or smaller values; ${ONLY_READS}`,
    );
  const isSame = isSameRun(replay.run, run);
  const passes = record.steps.map((step) => passesIn(step, plan.probes));
  // The first record has the statements and variables of the code as the student wrote it.
  const isAligned = isSame && hasSameSteps(replay.record, record);
  const base = isAligned ? replay.record : { ...record, code: undefined };
  const steps = base.steps.map((step, place) => ({ ...step, ...printsOf(record.steps[place]!, passes[place]!) }));
  const reached = new Set(passes.flat().map(({ print }) => print));
  const readings = record.steps.flatMap((step) => step.prints ?? []).filter(({ level }) => level === READING_LEVEL);
  const gaps =
    readings.length >= READINGS_MAX.perRun
      ? ['There are so many values that the earliest ones may be left out.']
      : prints.flatMap((print) =>
          reached.has(print) || print.statement ? [] : `${placeOf(print)} has printed nothing in this run.`,
        );
  const remarks = [...new Set(gaps), compareDigests(replay.run, run)];
  return { run: isSame ? replay.run : run, record: { ...base, steps }, isSame, isAligned, remarks };
}

/** A step's prints, with one line for the readings of each pass. */
function printsOf({ prints }: RecordedStep, passes: readonly Pass[]): Pick<RecordedStep, 'prints'> {
  const byPosition = new Map(passes.map((pass) => [pass.position, pass]));
  const lines = prints?.flatMap((line, position) => {
    const pass = byPosition.get(position);
    if (pass === undefined) return line.level === READING_LEVEL ? [] : line;
    const { holds, values } = describePass(pass);
    const outcome = holds === undefined ? [] : [holds ? '→ yes' : '→ no'];
    return {
      ...line,
      level: ADDED_LEVEL,
      text: `${placeOf(pass.print)} ${[...outcome, ...values].join(', ') || 'is reached'}`,
    };
  });
  return lines ? { prints: lines } : {};
}

function placeOf({ file, line }: Pick<AddedPrint, 'file' | 'line'>): string {
  return `${shownLine(basename(file))}:${line}`;
}

function compareDigests(first: RunResult, second: RunResult): string {
  const [before, after] = [first, second].map(({ digest }) => digest.slice(0, DIGEST_CHARS));
  if (isSameRun(first, second)) return `This is the same run: its digest is ${before} with and without the prints.`;
  if (before === '' || after === '') return 'This may be another run: a run that had to be stopped has no digest.';
  const change = first.digest === second.digest ? 'the way it ends' : `its digest from ${before} to ${after}`;
  return `This is NOT the same run: the prints change ${change}. To keep the run, ${ONLY_READS}.`;
}

/** The code has compiled without the prints, so every error is theirs. */
function doesNotCompile({ places }: LabsError): LabsError {
  const errors = places.map((place) => `${placeOf(place)}: ${shownLine(place.text ?? 'an error', 300)}`);
  return badPrint(
    `a print does not compile\n\n${[...new Set(errors)].join('\n')}`,
    'an expression needs a value, and can use only the variables and imports that its line can use',
  );
}
