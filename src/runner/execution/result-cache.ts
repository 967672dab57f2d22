import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { buildId } from '../../base/build-id.ts';
import { remembered } from '../../base/remembered.ts';
import { wasStopped } from '../../testkit/lab-test/only-repeats.ts';
import { CachedTable, digestOf, keepLatest, readCachedJson, writableFolder, writeCached } from '../submission/cache.ts';
import type { LoadedSubmission } from '../submission/loaded-submission.ts';
import type { ResultMessage, RunMessage } from './messages.ts';

/** Each change of the code begins another file, and at most this many are kept. */
const FILES_MAX = 50;
const FILE_CHARS_MAX = 20_000_000;
const RESULT_CHARS_MAX = 2_000_000;
const PREFIX = 'results-';
/** A result with observations is large and seldom needed, so it has a file of its own. */
const RECORDS = { prefix: 'record-', filesMax: 20, charsMax: 100_000_000 } as const;

/**
 * The workers' results from earlier commands. A result is a function of the request, the bundle with its environment, the limits and the build of
 * `labs`. It has no path and no line of a source file, so a bundle that another folder or text gives has the same results.
 */
export class ResultCache {
  /** The digest of everything but the request that decides a lab's results. */
  readonly #codeOf: (entry: string) => string;
  readonly #tableOf = remembered(
    (entry: string) => new CachedTable(join(writableFolder(), PREFIX + this.#codeOf(entry))),
  );

  constructor(submission: LoadedSubmission, limits: Readonly<Record<string, number>>) {
    this.#codeOf = remembered((entry) =>
      digestOf(buildId(), JSON.stringify([limits, submission.bundleOf(entry).env ?? {}]), submission.digestOf(entry)),
    );
  }

  /** A run that was not stopped is the same with and without that bound, so it is stored without. */
  find(entry: string, request: RunMessage): ResultMessage | undefined {
    const whole = this.#find(entry, unstopped(request));
    return whole ?? (request.bounds?.stopsRepeats ? this.#find(entry, request) : undefined);
  }

  /** Tells whether a record is there, without reading it. */
  hasRecord(entry: string, request: RunMessage): boolean {
    return [unstopped(request), request].some((each) =>
      existsSync(join(writableFolder(), this.#recordName(entry, each))),
    );
  }

  #find(entry: string, request: RunMessage): ResultMessage | undefined {
    if (request.aspect !== undefined)
      return readCachedJson(this.#recordName(entry, request)) as ResultMessage | undefined;
    const json = this.#tableOf(entry).get(keyOf(request));
    return json === undefined ? undefined : (JSON.parse(json) as ResultMessage);
  }

  add(entry: string, given: RunMessage, result: ResultMessage): void {
    // A run that was too long to trace has no record for a request without that limit.
    if (given.bounds?.tracedEventsMax !== undefined && result.observations.record === undefined) return;
    const request = wasStopped(result.run) ? given : unstopped(given);
    if (result.hasOtherFiles || !repeats(request, result)) return;
    const json = JSON.stringify(result);
    if (request.aspect !== undefined) {
      if (json.length <= RECORDS.charsMax) writeCached(this.#recordName(entry, request), json);
      keepLatest(RECORDS.prefix, RECORDS.filesMax);
      return;
    }
    const table = this.#tableOf(entry);
    if (json.length > RESULT_CHARS_MAX || table.chars + json.length > FILE_CHARS_MAX) return;
    if (table.chars === 0) keepLatest(PREFIX, FILES_MAX);
    table.set(keyOf(request), json);
  }

  #recordName(entry: string, request: RunMessage): string {
    return RECORDS.prefix + digestOf(this.#codeOf(entry), keyOf(request));
  }
}

function unstopped(request: RunMessage): RunMessage {
  const { stopsRepeats: _, ...bounds } = request.bounds ?? {};
  return { ...request, bounds };
}

/** Commands put a variation together in different orders. No run that uses the cache has a log. */
function keyOf({ isSilent: _, variation = {}, ...request }: RunMessage): string {
  const fields = Object.entries(variation).sort(([a], [b]) => (a < b ? -1 : 1));
  const bounds = { ...request.bounds, tracedEventsMax: undefined };
  return digestOf(JSON.stringify([{ ...request, bounds }, Object.fromEntries(fields)]));
}

/** Tells whether the machine has had no say in a result, and nobody has asked for two real runs. */
function repeats({ aspect, original }: RunMessage, { run: { status, failure, realClock } }: ResultMessage): boolean {
  if (realClock !== undefined) return false;
  if (failure?.cause === 'cpu-limit' || (original !== undefined && status === 'livelock')) return false;
  if (failure?.cause === 'process-limit' || failure?.cause === 'disk-limit') return false;
  return aspect !== 'determinism' && status !== 'oom' && status !== 'harness-error';
}
