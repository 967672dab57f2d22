import type { Operation as ObjectOperation } from 'porcupine-ts';
import { known } from '../../base/assert.ts';
import type { Access, Operation } from '../../checker/history.ts';
import { authorOf, type DoneAccess, type Outcome, type Request, type Step } from '../../sdk/baseline.ts';
import { isReadOnly, withoutPadding } from './workload.ts';

/**
 * One request, from the moment at which it was due to its answer. Without an outcome, nobody knows whether the request
 * took effect.
 */
export interface Measured {
  client: number;
  request: Request;
  /**
   * The time at which the request was wanted. In an open loop, a client that is still busy starts the request later.
   */
  dueAtMs: number;
  /** The time at which the client started the request; absent when it never did. */
  callAtMs?: number;
  returnAtMs?: number;
  outcome?: Outcome;
}

/** Latencies of many requests, ms. */
export interface Latencies {
  p50: number;
  p99: number;
}

/**
 * The latencies of requests, counted from the time at which they were due. A system that is slow for a while also
 * delays the requests that wait, and this delay is part of its latencies.
 *
 * @returns null when there are no requests.
 */
export function latenciesOf(measured: readonly Measured[]): Latencies | null {
  const times = measured
    .flatMap(({ dueAtMs, returnAtMs }) => (returnAtMs === undefined ? [] : [returnAtMs - dueAtMs]))
    .sort((a, b) => a - b);
  if (times.length === 0) return null;
  const at = (share: number) => known(times[Math.min(times.length - 1, Math.ceil(share * times.length) - 1)], 'time');
  return { p50: at(0.5), p99: at(0.99) };
}

/** A `create` that finds its name taken has only read, and would pull the median of the writes down. */
export function hasOnlyRead({ request, outcome }: Measured): boolean {
  const isCreate = request.steps.some(({ op }) => op === 'create');
  return isCreate && outcome?.status === 'done'
    ? outcome.accesses.every(({ op }) => op === 'read')
    : isReadOnly(request);
}

/** Histories show times to the microsecond. */
const UNITS_PER_MS = 1_000;

/**
 * The history for the consistency levels, with values as {@link withoutPadding} shows them. A list to which nobody has appended may read as null. A request that was never answered may have taken effect, so its writes may be
 * read. An aborted request is left out, so a read of its value is a read of a value that nobody wrote.
 */
export function historyOf(measured: readonly Measured[]): Operation[] {
  const sums = sumsRead(measured);
  const steps = measured.flatMap(({ request }) => request.steps);
  const lists = new Set(steps.flatMap((step) => (step.op === 'append' ? [step.key] : [])));
  const seen = (access: DoneAccess): Access[] => {
    if (access.op === 'call') return [];
    if (access.op !== 'read') return [{ ...access, value: withoutPadding(access.value) }];
    const { value } = access;
    if (value === null && lists.has(access.key)) return [{ ...access, value: [] }];
    if (typeof value === 'string') return [{ ...access, value: withoutPadding(value) }];
    return [{ ...access, value: value?.map(withoutPadding) ?? value }];
  };
  return measured.flatMap(({ client, request, callAtMs, returnAtMs, outcome }): Operation[] => {
    if (callAtMs === undefined || outcome?.status === 'aborted') return [];
    const accesses = outcome?.accesses.flatMap(seen) ?? writesAskedFor(request, sums);
    if (accesses.length === 0 && request.steps.every(({ op }) => op !== 'sync')) return [];
    const { session, notified, vector } = outcome ?? {};
    const who = session === undefined ? client : `client ${client}, session ${session}`;
    return [{ client: who, callAt: rounded(callAtMs), returnAt: rounded(returnAtMs), accesses, notified, vector }];
  });
}

function rounded(ms: number): number;
function rounded(ms: number | undefined): number | undefined;
function rounded(ms: number | undefined): number | undefined {
  return ms === undefined ? undefined : Math.round(ms * UNITS_PER_MS) / UNITS_PER_MS;
}

/** The calls of one object, each with the interval of its request. */
export function callsOf(measured: readonly Measured[], object: string): ObjectOperation<unknown, unknown>[] {
  return measured.flatMap(({ client, request, callAtMs, returnAtMs, outcome }) => {
    if (callAtMs === undefined || outcome?.status === 'aborted') return [];
    const calls: readonly (Step | DoneAccess)[] = outcome?.accesses ?? request.steps;
    return calls.flatMap((call) => {
      if (call.op !== 'call' || call.object !== object) return [];
      const output = 'output' in call ? call.output : undefined;
      return [{ clientId: client, input: call.input, output, callAt: callAtMs, returnAt: returnAtMs }];
    });
  });
}

/** Tells whether a step changes the register or the list of its key. */
export function isChange(step: Step): step is Extract<Step, { op: 'write' | 'add' | 'create' | 'append' }> {
  return step.op === 'write' || step.op === 'add' || step.op === 'create' || step.op === 'append';
}

/**
 * The writes of a request whose answer is unknown. A sum that nobody has read is left out, because it affects no other
 * request.
 */
function writesAskedFor(request: Request, sums: ReadonlyMap<string, string>): Access[] {
  return request.steps.flatMap((step): Access[] => {
    if (!isChange(step)) return [];
    const value = step.op === 'add' ? sums.get(sumId(step.key, request.id)) : withoutPadding(step.value);
    return value === undefined ? [] : [{ op: step.op === 'append' ? 'append' : 'write', key: step.key, value }];
  });
}

/** Sums that were read, by the key and the request that wrote them. */
function sumsRead(measured: readonly Measured[]): Map<string, string> {
  const sums = new Map<string, string>();
  for (const { outcome } of measured) {
    if (outcome?.status !== 'done') continue;
    for (const access of outcome.accesses) {
      if (access.op !== 'read' || typeof access.value !== 'string') continue;
      const author = authorOf(access.value);
      if (author !== undefined) sums.set(sumId(access.key, author), access.value);
    }
  }
  return sums;
}

function sumId(key: string, author: string): string {
  return JSON.stringify([key, author]);
}
