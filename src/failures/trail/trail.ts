import { known } from '../../base/assert.ts';
import { groupBy } from '../../base/group-by.ts';
import { showNumber } from '../../base/show-number.ts';
import { key2shard as olderKey2shard } from '../../sdk/shardkv.ts';
import { key2shard } from '../../sdk/shardkv1.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { Facts } from '../obligations/obligation.ts';
import type { Question } from '../obligations/question.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { field, showValue } from '../record/describe-step.ts';
import {
  type Attempts,
  attemptsOf,
  hasService,
  pendingOf,
  type Request,
  requestsOf,
  showRequest,
} from '../record/requests.ts';
import type { Row } from '../record/row.ts';
import { pathsOfKey } from './find-variables.ts';
import { type Holding, holdingsOf } from './holdings.ts';
import { type Divergence, divergencesOf, replicatedVariables } from './replicas.ts';

/** The thing that failed in a store, and everything in the run that has touched it. It is recognized by its content. */
export interface Trail extends Facts {
  /** The client's operation whose result is wrong or missing. */
  operation?: Attempts | undefined;
  /** The last request of that operation that a service has answered. */
  answer?: Request | undefined;
  key?: string | undefined;
  /** The segments by which the thing is found in lists and maps: `["k"]`, `[3]`. */
  marks: readonly string[];
  /** The RPCs about the key and about its shard, in the order of sending. */
  requests: readonly Request[];
  holdings: readonly Holding[];
  /** The places at which replicas of a state machine begin to differ. */
  divergences: readonly Divergence[];
}

/** Names of operations that change nothing. */
export const READ = /^(get|query|read)/i;
const CONFIG_SERVER = 'config server';

/** Finds the thing that failed; undefined for a failure of Raft itself, and for the crash of a server. */
export function trailOf(run: RecordedRun, question: Question, code: ParsedCode | undefined): Trail | undefined {
  if (question.kind === 'crash') return undefined;
  const empty: Trail = { run, question, code, marks: [], requests: [], holdings: [], divergences: [] };
  const operation = failedOperation(run, question);
  if (operation !== undefined) return ofKey(empty, operation);
  const last = run.step(question.evidence.at(-1)?.event);
  // Other evidence comes from an invariant of Raft.
  if (question.kind !== 'hang' && last !== undefined && last.returns === undefined) return undefined;
  return hasService(run) ? ofKey(empty, undefined) : undefined;
}

/** The other reads that the checker names. */
export function namedReads({ run, operation, question: { evidence } }: Trail): Attempts[] {
  return attemptsOf(run).filter(
    (each) => each !== operation && READ.test(each.method) && evidence.some(({ event }) => event === each.end),
  );
}

/** The last put by which a controller has stored a configuration, up to an event. */
export function storedConfiguration({ run }: Trail, until: number): Request | undefined {
  const isStored = ({ name, to, err, replied = until }: Request) =>
    name === 'Put' && err === 'OK' && replied < until && run.name(to) === CONFIG_SERVER;
  return requestsOf(run).findLast(isStored);
}

function failedOperation(run: RecordedRun, { kind, evidence }: Question): Attempts | undefined {
  const ofClients = evidence.filter(({ client, node }) => client !== undefined || run.isClient(node ?? -1));
  const last = ofClients.findLast(({ role }) => role !== 'before') ?? ofClients.at(-1);
  const own = attemptsOf(run).filter(({ node }) => node === (last?.client ?? last?.node));
  if (kind === 'hang') return own.find(({ end }) => end === undefined) ?? pendingOf(run)[0];
  // A test judges an operation as soon as it has returned, or at its own end.
  if (evidence.length === 0 && kind === 'wrong-value')
    return attemptsOf(run).reduce<Attempts | undefined>((a, b) => ((b.end ?? 0) > (a?.end ?? 0) ? b : a), undefined);
  return own.find(({ end = Number.POSITIVE_INFINITY }) => end >= (last?.event ?? 0));
}

function ofKey(trail: Trail, operation: Attempts | undefined): Trail {
  const { run, code } = trail;
  const { texts } = run.record;
  const all = requestsOf(run);
  const args = run.value(operation?.args);
  const keys = [...(operation?.requests.map(({ key }) => key) ?? []), Array.isArray(args) ? args[0] : undefined];
  // A clerk may also ask for the configuration, and a lock may have another key than its name.
  const named = operation?.method === 'acquire' || operation?.method === 'release' ? keys.at(-2) : keys.at(-1);
  const key = typeof named === 'string' ? named : undefined;
  const text = key === undefined ? '' : JSON.stringify(key);
  const hasShards = isSharded(run);
  const moved = all.findLast(({ shard }) => shard >= 0)?.shard;
  const shard = !hasShards ? undefined : key === undefined ? moved : key2shard(key);
  const isAbout = ({ key: other, shard: part, args, value = -1 }: Request) =>
    other !== undefined
      ? other === key
      : part === shard || (key !== undefined && !hasShards && [args, value].some((id) => texts[id]?.includes(text)));
  const requests = all.filter(isAbout);
  const own = operation?.requests.filter((request) => key === undefined || request.key === key);
  const answered = own?.filter(({ returned }) => returned !== undefined);
  const answer = answered?.findLast(({ err }) => err !== 'ErrWrongLeader') ?? answered?.at(-1);
  const marks = key === undefined && shard !== undefined ? [`[${shard}]`] : marksOf(run, key);
  const holdings = code && key !== undefined ? holdingsOf(run, code, pathsOfKey(run, code, key)) : [];
  const divergences = divergencesOf(run, code ? replicatedVariables(run, code) : []);
  return { ...trail, operation, answer, key, marks, requests, holdings, divergences };
}

/** Solutions of the older lab may have RPCs with the same names, but they have another function for shards. */
export function isSharded({ record }: RecordedRun): boolean {
  return record.nodes.some(({ name }) => name === CONFIG_SERVER);
}

/** The segments of a key and of its shard. */
export function marksOf(run: RecordedRun, key: string | undefined): string[] {
  if (key === undefined) return [];
  const hasGroups = run.record.nodes.some(({ name }) => name.startsWith('controller'));
  const shards = isSharded(run) ? [key2shard(key)] : hasGroups ? [olderKey2shard(key)] : [];
  return [JSON.stringify(key), ...shards].map((segment) => `[${segment}]`);
}

/** A request that takes longer to arrive is called late. */
const LATE_MS = 100;

/** The last requests of the operation that failed, and the last moves of its shard. The history has the writes. */
export function touchesOfKey({ run, operation, answer, requests, question }: Trail): Row[] {
  const until = question.kind === 'hang' ? question.event : (answer?.replied ?? question.event);
  const isHandled = ({ err, replied }: Request) => replied !== undefined && err !== 'ErrWrongLeader';
  const moves = requests.filter(({ from, sent, replied = sent }) => !run.isClient(from) && replied <= until);
  const all = operation?.requests ?? moves.slice(moves.findLastIndex(isHandled) + 1);
  // Of an operation that has ended, the requests that a follower has turned away say nothing.
  const own = all.filter(({ err }) => question.kind === 'hang' || err !== 'ErrWrongLeader');
  const [tried = [], moved = []] = [own, moves.filter(isHandled)].map((each) => fatesOf(run, each).reverse());
  return [...tried.slice(0, 1), ...moved.slice(0, 3), ...tried.slice(1, 3)];
}

/** The requests of an operation as rows of a history, without those that a follower has turned away. */
export function copiesOf(run: RecordedRun, { requests }: Attempts): Row[] {
  const heard = requests.filter(({ err }) => err !== 'ErrWrongLeader');
  return fatesOf(run, heard);
}

/** One row for all requests that have fared alike, at the last of them. */
function fatesOf(run: RecordedRun, requests: readonly Request[]): Row[] {
  const alike = groupBy(requests, ({ to, args, value, lost }) => `${to} ${args} ${value} ${lost?.what}`);
  const rows = [...alike.values()].map((same) => {
    const { event, text } = fateOf(run, known(same.at(-1), 'request'));
    const since = showNumber(run.step(same[0]!.sent)?.atMs ?? 0);
    const times = same.length === 1 ? '' : ` (${showNumber(same.length)} times since ${since} ms)`;
    return { event, node: run.step(event)?.node ?? same[0]!.from, text: text + times, topic: 'request' as const };
  });
  return rows.sort((a, b) => a.event - b.event);
}

function fateOf(run: RecordedRun, request: Request): { event: number; text: string } {
  const { from, to, sent, arrived, replied, value, lost, isCopy } = request;
  const what = showRequest(run, request);
  if (arrived === undefined) {
    const why = lost === undefined ? '' : lost.why === 'chance' ? ', and it is lost' : `, which is ${lost.why}`;
    return { event: sent, text: `sends ${what} to ${run.name(to)}${why}` };
  }
  const delayMs = Math.round((run.step(arrived)?.atMs ?? 0) - (run.step(sent)?.atMs ?? 0));
  const late = delayMs > LATE_MS ? `, sent ${showNumber(delayMs)} ms earlier` : '';
  const asked = `${isCopy ? 'a duplicate of ' : ''}${what} from ${run.name(from)}${late}`;
  if (replied === undefined) return { event: arrived, text: `gets ${asked}, and does not reply` };
  const version = field(run.value(value), 'version');
  const result = `${showValue(run.value(value))}${version ? ` (version ${version})` : ''}`;
  return { event: replied, text: `replies ${result} to ${asked}${lost === undefined ? '' : '; the reply is lost'}` };
}
