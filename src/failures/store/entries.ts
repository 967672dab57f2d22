// Finds a write in the log. Commands are the student's, so an entry is recognized by the values that it shares with a request.

import { groupBy } from '../../base/group-by.ts';
import { type Json, oncePerRun, type RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep, TextId } from '../../testkit/lab-test/observed-run/run-record.ts';
import { idsIn } from '../record/request-ids.ts';
import { type Attempts, attemptsOf, groupName, type Request } from '../record/requests.ts';
import { scalarsIn, type Write } from '../trail/find-variables.ts';
import { type Holding, QUEUED_MS_MAX } from '../trail/holdings.ts';

/** A command with its index, in the step in which Raft hands it to a service or in which `Start` returns that index. */
export interface Entry {
  step: RecordedStep;
  index: number;
  command: TextId;
}

/** An entry where it is first applied. */
export interface Committed extends Entry {
  /** The steps of all servers that are handed it. */
  steps: readonly RecordedStep[];
}

/** Every entry that some server has applied, in the order of time. */
export const committedIn = oncePerRun((run): readonly Committed[] => {
  const handed = run.record.steps.flatMap((step) => step.applies?.map((entry) => ({ ...entry, step })) ?? []);
  const alike = groupBy(handed, ({ step, index }) => `${groupName(run, step.node)} ${index}`);
  return [...alike.values()].map((same) => ({ ...same[0], steps: same.map(({ step }) => step) }));
});

/** Every call of `Start` that a leader has accepted. */
export const startedIn = oncePerRun((run): readonly Entry[] =>
  run.record.steps.flatMap((step) =>
    (step.starts ?? []).flatMap(({ isLeader, index, command }) => (isLeader ? { step, index, command } : [])),
  ),
);

const valuesByText = oncePerRun(() => new Map<TextId, readonly string[]>());

/** The numbers, flags and strings of a message or a command. */
export function valuesIn(run: RecordedRun, text: TextId): readonly string[] {
  const known = valuesByText(run);
  const values = known.get(text) ?? scalarsIn(run.value(text)).map(([, value]) => value);
  known.set(text, values);
  return values;
}

/** The requests of a write that have its key and its text. A clerk may also ask for the configuration. */
export function requestsFor(run: RecordedRun, { requests, args }: Attempts): Request[] {
  const given = [run.value(args)].flat().slice(0, 2).map(String);
  return requests.filter((request) => given.every((value) => valuesIn(run, request.args).includes(value)));
}

/** The writes of one key, with the commands that may be theirs. */
export class KeyLog {
  readonly #run: RecordedRun;
  readonly #key: string;
  /** The operations on the key, by their text. That of a get is empty, as it is in Go's commands. */
  readonly #operations: ReadonlyMap<string, readonly Attempts[]>;
  readonly #committed: ReadonlyMap<number, readonly (Committed & { isShared: boolean })[]>;
  readonly #started: ReadonlyMap<number, readonly Entry[]>;
  /** The entries that may be a write of the key. */
  readonly writing: readonly Committed[];

  constructor(run: RecordedRun, key: string) {
    this.#run = run;
    this.#key = key;
    const argsOf = ({ args }: Attempts) => [run.value(args)].flat();
    const own = attemptsOf(run).filter((each) => argsOf(each)[0] === key);
    this.#operations = groupBy(own, (each) => String(argsOf(each)[1] ?? ''));
    const committed = this.#owned(committedIn(run));
    this.#committed = groupBy(committed, ({ owner }) => owner.call);
    this.#started = groupBy(this.#owned(startedIn(run)), ({ owner }) => owner.call);
    this.writing = committed.filter(({ owner }) => argsOf(owner).length > 1);
  }

  /** `isShared`: the entry fits another operation just as well. */
  committedFor({ call }: Write): readonly (Committed & { isShared: boolean })[] {
    return this.#committed.get(call) ?? [];
  }

  startedFor({ call }: Write): readonly Entry[] {
    return this.#started.get(call) ?? [];
  }

  /**
   * The entries whose execution some changes are, if the run leaves no doubt. A service may execute an entry some steps after it
   * has been handed it.
   */
  executedIn(write: Write, stores: readonly Holding[]): (Committed | undefined)[] {
    const entries = this.committedFor(write);
    const isSoonAfter = ({ step }: Holding, { node, event, atMs }: RecordedStep) =>
      step.node === node && step.event >= event && step.atMs <= atMs + QUEUED_MS_MAX;
    return stores.map((store) => {
      const inStep = entries.filter(({ steps }) => steps.includes(store.step));
      const handed = entries.filter(({ steps }) => steps.some((step) => isSoonAfter(store, step)));
      const beside = stores.filter(({ step }) => step === store.step);
      // Each server executes the entries by itself.
      const near = stores
        .filter(({ step }) => step.node === store.step.node)
        .filter((each) => handed.some(({ steps }) => steps.some((step) => isSoonAfter(each, step))));
      if (handed.length === near.length) return handed[near.indexOf(store)];
      // Otherwise the service has skipped one of the entries, and only one that keeps no queue tells which.
      const isPrompt = stores.every(({ step }) => entries.some(({ steps }) => steps.includes(step)));
      return isPrompt && inStep.length === beside.length ? inStep[beside.indexOf(store)] : undefined;
    });
  }

  #owned<Each extends Entry>(entries: readonly Each[]): (Each & { owner: Attempts; isShared: boolean })[] {
    return entries.flatMap((entry) => {
      const owners = this.#ownersOf(entry);
      return owners.map((owner) => ({ ...entry, owner, isShared: owners.length > 1 }));
    });
  }

  /** Of the operations with the command's key and text, those whose ids it has, too. A command need not have any. */
  #ownersOf({ command, step }: Entry): Attempts[] {
    const run = this.#run;
    const values = valuesIn(run, command);
    if (!values.includes(this.#key)) return [];
    const withText = (text: string) => this.#operations.get(text)?.filter(({ call }) => call <= step.event) ?? [];
    const written = [...new Set(values)].filter((text) => text !== '').flatMap(withText);
    const fitting = written.length > 0 || !values.includes('') ? written : withText('');
    if (fitting.length < 2) return fitting;
    const hasIds = ({ args }: Request) => {
      const ids = idsIn(run.value(args));
      return ids.length > 0 && ids.every(({ value }) => values.includes(value));
    };
    const identified = fitting.filter((each) => requestsFor(run, each).some(hasIds));
    return identified.length > 0 ? identified : fitting;
  }
}

/** The keys and values of a moving shard are in a list or a map. */
export function isPlainWrite(command: Json, text: string): boolean {
  return scalarsIn(command).some(([path, value]) => value === text && !/.\.\d+(\.|$)/.test(path));
}
