import { compareRanks } from '../../base/compare-ranks.ts';
import { groupsOf } from '../../base/group-by.ts';
import type { WaitingGoroutines } from '../../harness/nodes/runtime.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedPromises } from '../../testkit/lab-test/observed-run/run-record.ts';
import { msAt, timeOf } from '../record/row.ts';
import { type LinesIn, PATIENCE_MS, type SeenLine } from './wait.ts';

/** Async functions with the same stack. */
export interface WaitingFunctions extends WaitingGoroutines {
  /** The event at which the first of them stopped. */
  since: number;
}

const FRAMES_MAX = 4;
/** A node in a sandbox may say anything, also that a function is its own caller. */
const DEPTH_MAX = 100;
const TASKS = ['call', 'handler', 'background'];

export function stackOfSites({ record }: RecordedRun, sites: readonly number[]): string {
  return [...new Set(sites)].flatMap((site) => record.code?.sites[site]?.frame ?? []).join('\n');
}

/**
 * The async functions of a node that wait after an event, as Go's stacks show its goroutines. The test's calls come first, then
 * the handlers of RPCs, and then the others, each with the longest wait first.
 */
export function waitingFunctions(
  run: RecordedRun,
  node: number,
  event: number = Number.POSITIVE_INFINITY,
): WaitingFunctions[] {
  const open = new Map(openAwaits(run, node, event).map((wait) => [wait.id, wait]));
  const callers = new Set([...open.values()].map(({ caller }) => caller));
  const stacks = [...open.values()].flatMap((innermost) => {
    if (callers.has(innermost.id)) return [];
    const chain = [innermost];
    for (const { caller = -1 } of chain) {
      const outer = open.get(caller);
      if (outer !== undefined && chain.length < DEPTH_MAX) chain.push(outer);
    }
    const sites = chain.flatMap((wait) => (wait.task === undefined || wait === innermost ? wait.sites : []));
    const task: WaitingGoroutines['task'] = chain.at(-1)?.task ?? 'background';
    return sites.length === 0
      ? []
      : { task, since: innermost.since, stack: stackOfSites(run, sites.slice(0, FRAMES_MAX)) };
  });
  const owesAnswer = [...open.values()].some(({ task }) => task !== undefined);
  const rankOf = ({ task, since }: (typeof stacks)[number]) => [TASKS.indexOf(task), since];
  return groupsOf(stacks, ({ task, stack }) => task + stack)
    .sort(([a], [b]) => compareRanks(rankOf(a), rankOf(b)))
    .map((equal) => ({
      ...equal[0],
      waits: `${owesAnswer && equal[0].task === 'background' ? 'in the background, ' : ''}since ${timeOf(run, equal[0].since)}`,
      endsByItself: msAt(run, event) - msAt(run, equal[0].since) < PATIENCE_MS,
      isOfRaft: false,
      count: equal.length,
    }));
}

/** The places at which the step that has sent an RPC stopped, and at which its node still waits after the reply. */
export function stillWaitingAfterReply(run: RecordedRun, event: number): Pick<WaitingFunctions, 'stack' | 'waits'>[] {
  const step = run.step(event);
  const sent = step?.told === 'reply' ? run.messageOf(step)?.sent : undefined;
  if (step === undefined || sent === undefined) return [];
  // Where one call has gone on, the others only wait for their own replies.
  const resumed = new Set(
    run.record.code?.promises?.awaits.flatMap(({ until, sites }) => (until === event ? sites : [])),
  );
  return openAwaits(run, step.node, event)
    .filter(
      ({ since, task, sites }) => since === sent && task === undefined && !sites.some((site) => resumed.has(site)),
    )
    .map(({ sites }) => ({ stack: stackOfSites(run, sites), waits: `since ${timeOf(run, sent)}` }));
}

export type Waiting = Pick<WaitingGoroutines, 'stack' | 'waits'> & Partial<WaitingGoroutines>;

export function stackLines({ record }: RecordedRun, all: readonly Waiting[], linesIn: LinesIn): SeenLine[] {
  const isGo = record.goroutines !== undefined;
  return all.flatMap(({ stack, task, waits, count = 1 }) => {
    const note = count > 1 ? `${waits} (${count} ${isGo ? 'goroutines' : 'calls'})` : waits;
    const frames = linesIn(stack).slice(0, isGo && task === 'background' ? 1 : undefined);
    return frames.map((line, depth) => (depth === 0 ? { ...line, role: 'waits', note } : { ...line, role: 'from' }));
  });
}

function openAwaits(run: RecordedRun, node: number, event: number): RecordedPromises['awaits'] {
  const { code, stops, steps } = run.record;
  if (code?.promises === undefined || (code.fullAt !== undefined && code.fullAt <= event)) return [];
  const boot = steps.findLast((step) => step.node === node && step.told === 'boot' && step.event <= event)?.event ?? 0;
  if (stops.some((stop) => stop.node === node && stop.event >= boot && stop.event < event)) return [];
  return code.promises.awaits.filter(
    ({ since, until }) =>
      since >= boot && since <= event && (until === undefined || until > event) && run.step(since)?.node === node,
  );
}
