import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { buildId } from '../../base/build-id.ts';
import { remembered } from '../../base/remembered.ts';
import { CachedTable, digestOf, keepLatest, writableFolder } from '../../runner/submission/cache.ts';
import { stateOf } from '../../runner/submission/cached-build.ts';
import type { LoadedSubmission } from '../../runner/submission/loaded-submission.ts';
import type { RunResult } from '../../runner/verdict/run-result.ts';
import { isHidden } from '../../testkit/lab-test/lab-test.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import type { FullExplanation } from '../explain/explain-run.ts';
import type { HintLevel } from '../explain/hint-for.ts';
import type { RunToExplain } from '../explain/record-for.ts';

const PREFIX = 'explanations-';
/** Each change of the code begins another file, and so many are kept. */
const FILES_MAX = 20;
const FILE_CHARS_MAX = 5_000_000;
/** A whole explanation has the run's record, which may take tens of megabytes. */
const HELD_MAX = 3;
/** Short runs stay beyond that number, so that the first error need not be explained again for its values. */
const HELD_STEPS_MAX = 20_000;

/** An explanation with statements, and the run that was recorded for it. That run may have ended early. */
export interface Examined {
  full: FullExplanation;
  run: RunResult;
}

/**
 * The things that this command and earlier ones have found out about failures. Unlike a result, an explanation quotes the
 * sources and names their paths, so it holds only for the same texts and the same working directory.
 */
export class KeptExplanations {
  /** False if they last only as long as this object. */
  readonly isStored: boolean;
  /** The level at which all of them are made. */
  readonly hints: HintLevel;
  readonly #submission: LoadedSubmission;
  readonly #own = new Map<string, unknown>();
  readonly #held = new Map<string, Examined>();
  readonly #fileOf = remembered((entry: string) => {
    const name = this.#nameFor(entry);
    return { name, table: new CachedTable(join(writableFolder(), name)) };
  });

  constructor(submission: LoadedSubmission, isStored: boolean, hints: HintLevel = 'rule') {
    this.hints = hints;
    this.#submission = submission;
    this.isStored = isStored;
  }

  /** @param topic names the question, and so the type of the answer. */
  get<Answer>(subject: RunToExplain, topic: string): Answer | undefined {
    const key = keyOf(subject, topic);
    if (this.#own.has(key) || !this.#stores(subject)) return this.#own.get(key) as Answer | undefined;
    const text = this.#fileOf(subject.plannedRun.test.entry.name).table.get(key);
    return text === undefined ? undefined : deserialize(Buffer.from(text, 'base64'));
  }

  /** @param answer plain data, whose parts may refer to each other. */
  set(subject: RunToExplain, topic: string, answer: unknown): void {
    const key = keyOf(subject, topic);
    const isNew = this.get(subject, topic) === undefined;
    this.#own.set(key, answer);
    if (!isNew || !this.#stores(subject)) return;
    const entry = subject.plannedRun.test.entry.name;
    const { name, table } = this.#fileOf(entry);
    // If a file outside the snapshot has been saved meanwhile, the answer may quote either text.
    if (table.chars > FILE_CHARS_MAX || name !== this.#nameFor(entry)) return;
    if (table.chars === 0) keepLatest(PREFIX, FILES_MAX);
    table.set(key, serialize(answer).toString('base64'));
  }

  /** Keeps one of the latest whole explanations in memory. */
  hold(subject: RunToExplain, examined: Examined): void {
    this.#held.set(heldKeyOf(subject), examined);
    let steps = 0;
    for (const [age, [key, { full }]] of [...this.#held].reverse().entries()) {
      steps += full.explanation.run.record.steps.length;
      if (age >= HELD_MAX && steps > HELD_STEPS_MAX) this.#held.delete(key);
    }
  }

  held(subject: RunToExplain): Examined | undefined {
    return this.#held.get(heldKeyOf(subject));
  }

  /** A run that had to be stopped has no digest, and a hidden test must leave no trace. */
  #stores({ run, plannedRun }: RunToExplain): boolean {
    return this.isStored && run.digest !== '' && !isHidden(plannedRun.test);
  }

  #nameFor(entry: string): string {
    const { env, map = '', inputs } = this.#submission.bundleOf(entry);
    const setting = JSON.stringify([env, process.cwd(), this.#submission.folder, this.hints === 'off']);
    const sources = inputs.flatMap((path) => [path, this.#submission.texts?.get(path) ?? stateOf(path)]);
    return PREFIX + digestOf(buildId(), this.#submission.digestOf(entry), map, setting, ...sources);
  }
}

/** An explanation gives its failure a cause and another hint, but it stays the same failure. */
export function heldKeyOf({ failure, ...rest }: RunToExplain): string {
  const withoutCause = ({ rootCause: _, ...plain }: RunFailure) => ({ ...plain, hint: '' });
  return keyOf({ ...rest, failure: failure && withoutCause(failure) }, 'held');
}

/** The digest stands for the run, under whichever options it was made. */
function keyOf({ plannedRun, run, failure }: RunToExplain, topic: string): string {
  return digestOf(topic, plannedRun.test.name, run.digest, JSON.stringify({ ...failure, conditions: undefined }));
}
