import type { ComparedSystem } from './comparison.ts';
import type { Limit } from './sweep.ts';

const MARKS = { ok: 'kept', illegal: 'lost', unknown: 'not decided', none: '' } as const;
const TOP_LEVEL = 'strict-serializability';
const WHY_UNKNOWN = {
  'short-load': 'the load ended before the fault did',
  'closed-loop': 'clients sent no requests while they waited for the fault to end',
} as const;

/** A system's promises and what became of them: `linearizability kept`. */
export function promiseText({ claims, verdict }: Pick<ComparedSystem, 'claims' | 'verdict'>): string {
  return verdict === 'none' ? 'nothing promised' : `${claims.join(', ')} ${MARKS[verdict]}`;
}

/** A duration with three digits and the unit that suits it. */
export function timeText(ms: number | null): string {
  if (ms === null) return '–';
  if (ms < 1) return `${countText(ms * 1_000)} µs`;
  if (ms < 1_000) return `${countText(ms)} ms`;
  if (ms < 120_000) return `${countText(ms / 1_000)} s`;
  return ms < 7_200_000 ? `${countText(ms / 60_000)} min` : `${countText(ms / 3_600_000)} h`;
}

/** A number rounded to three digits, which suffice for a comparison. */
export function countText(value: number): string {
  const rounded = Number(value.toPrecision(3));
  return rounded.toLocaleString('en-US', {
    maximumFractionDigits: rounded < 1 ? 20 : rounded < 10 ? 2 : rounded < 100 ? 1 : 0,
  });
}

/** An average over a few requests has only two digits that mean something. */
export function messagesText(count: number): string {
  return countText(Number(count.toPrecision(2)));
}

export function shareText(value: number | null): string {
  return value === null ? '–' : `${countText(value * 100)} %`;
}

export function limitText({ perS, isReached }: Limit): string {
  return `${isReached ? 'about' : 'at least'} ${countText(perS)} requests per second`;
}

/** Where a system's machines were, and how long it ran: `9 servers and the clients at 3 sites; 1,977 answers to 20 s of load`. */
export function settingText({ setting, operations }: ComparedSystem): string {
  const { servers, serverSites, clientSites, loadMs } = setting;
  const placeOf = (sites: readonly string[]) => (sites.length === 1 ? `in ${sites[0]}` : `at ${sites.length} sites`);
  const [ofServers, ofClients] = [placeOf(serverSites), placeOf(clientSites)];
  const who = `${servers} server${servers === 1 ? '' : 's'}`;
  const where =
    ofServers === ofClients ? `${who} and the clients ${ofServers}` : `${who} ${ofServers}, clients ${ofClients}`;
  return `${where}; ${operations.toLocaleString('en-US')} answers to ${timeText(loadMs)} of load`;
}

/**
 * What explains a system's figures: the sites of its leaders, and the price of its design. Under `--faults all`, only
 * the first row of a system says so.
 */
export function lessonsOf(row: ComparedSystem, above: ComparedSystem | undefined): string[] {
  const lessons = allLessonsOf(row);
  return above?.title === row.title && allLessonsOf(above).join() === lessons.join() ? [] : lessons;
}

function allLessonsOf({ setting: { leaderSites, serverSites }, tradeOff }: ComparedSystem): string[] {
  const lessons = tradeOff === null ? [] : [tradeOff];
  if (leaderSites.length === 0 || serverSites.length === 1) return lessons;
  const sites = serverSites.filter((site) => leaderSites.includes(site)).join(', ');
  return [`first leader${leaderSites.length === 1 ? '' : 's'} in ${sites}`, ...lessons];
}

/** Remarks about a system's row: sentences without a full stop. */
export function notesOf(result: ComparedSystem): string[] {
  const { reason, seen, claims, staleReads, repeatsPerOp, abortedShare, firstRefusal, availabilityUnknown } = result;
  const notes = reason === null ? [] : [reason];
  if (availabilityUnknown !== null)
    notes.push(`${WHY_UNKNOWN[availabilityUnknown]}; leave out --rate to measure the share of answered requests`);
  if (seen === 'none') notes.push('the history is not even causally consistent');
  else if (seen !== null && seen !== TOP_LEVEL && !claims.includes(seen))
    notes.push(`the strongest level that the history satisfies is ${seen}`);
  if (staleReads !== null && staleReads.share > 0) {
    notes.push(`${shareText(staleReads.share)} of the reads were stale, by up to ${timeText(staleReads.longestMs)}`);
  }
  if (repeatsPerOp > 0) notes.push(`${countText(repeatsPerOp * 100)} retries per 100 requests, after conflicts`);
  if (abortedShare > 0)
    notes.push(`${shareText(abortedShare)} of the requests were refused; the first: ${firstRefusal}`);
  return notes;
}
