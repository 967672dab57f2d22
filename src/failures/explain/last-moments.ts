import { groupsOf } from '../../base/group-by.ts';
import { showNumber } from '../../base/show-number.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { ClientCall, RecordedMessage, RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { msBetween } from '../obligations/obligation.ts';
import type { Question } from '../obligations/question.ts';
import { describeStep, nameOf, shorten } from '../record/describe-step.ts';
import { faultsText } from '../record/fault-lines.ts';
import type { Row } from '../record/row.ts';
import { msAt, rowAt } from '../record/row.ts';
import { SlicedRun } from '../slice/sliced-run.ts';
import type { Line } from '../slice/suspect.ts';
import { isOfRaft } from '../source/is-of-raft.ts';
import type { History } from '../trail/history.ts';
import { raftVariables } from '../trail/raft-variables.ts';
import { showRequest } from '../waits/exchange.ts';
import { ofAnswer } from '../waits/executed-lines.ts';
import { type LinesIn, PATIENCE_MS, type Wait } from '../waits/wait.ts';
import type { ExplainedEvents } from './explained-events.ts';

type Found = { waits: readonly Wait[]; history: History | undefined; linesIn: LinesIn };

/** Enough for a server's crash, its restart and its return to the network. */
const OWN_FAULTS_MAX = 3;
const VALUE_CHARS_MAX = 60;
/** The course's network takes less than this, unless it delays a reply on purpose. */
const DELAYED_MS = 100;

/** What has last happened to the server that a failure concerns, in the order of time. None of it is blamed. */
export function lastMomentsOf(explanation: ExplainedEvents, question: Question, found: Found): Row[] {
  const { waits, history, linesIn } = found;
  const { run, keyEvents, isHang } = explanation;
  const { original } = run.record;
  const step = isHang ? undefined : failingStep(explanation, question);
  const until = step?.event ?? Number.POSITIVE_INFINITY;
  const node = step?.node ?? waits[0]?.node ?? original?.lastCall?.to ?? keyEvents.at(-1)?.node ?? undefined;
  const message = lastAnswered(run, node, step);
  const server = run.isClient(node ?? -1) ? message?.to : node;
  const writes = history?.rows.filter((row) => row.site && row.event <= until && row.node === server);
  const write = writes?.findLast(({ event }) => run.step(event)?.told !== 'boot');
  const moments = lastFaults(run, server, until);
  if (original?.lastCall && !step) moments.push(ofCall(run, original.lastCall, linesIn));
  else if (message)
    moments.push(isDelayed(run, message, node) ? ofLateReply(run, message) : ofReply(run, message, step));
  if (step && write?.place) {
    const text = `${write.hasVerb ? '' : 'writes '}${write.text}${savingOf(run, write, until)}`;
    moments.push({ ...rowAt(run, write.event, text), site: write.site, place: write.place });
  }
  if (step && original)
    moments.push(withLines(rowAt(run, step.event, describeStep(run, step).text), linesIn(step.stack)));
  const msOf = ({ event, atMs = msAt(run, event) }: Row) => atMs;
  return moments.sort((a, b) => msOf(a) - msOf(b));
}

/** A test of the handout names no step. But it checks each entry at once, unless it has clients. */
function failingStep({ run, keyEvents: all }: ExplainedEvents, question: Question): RecordedStep | undefined {
  const keyEvents = all.filter(({ isUnlinked }) => !isUnlinked);
  const { steps, original, endMs } = run.record;
  const shown = keyEvents.find(({ role }) => role === 'mistake') ?? keyEvents.findLast(({ role }) => role !== 'before');
  if (shown || !original || question.thrown) return run.step((shown ?? question).event);
  const last = steps.findLast((step) => step.applies ?? step.installs ?? step.appliesAfterKill);
  return last && !original.lastCall && endMs - last.atMs < PATIENCE_MS ? last : undefined;
}

/**
 * The step's own RPC, or else the last one before it to which the node has replied, or whose reply it has got. In a service, only those
 * of clients count.
 */
function lastAnswered(run: RecordedRun, node: number | undefined, step?: RecordedStep): RecordedMessage | undefined {
  const until = step?.event ?? Number.POSITIVE_INFINITY;
  const endOf = ({ from, replied = Number.NaN, returned = replied }: RecordedMessage) =>
    from === node ? returned : replied;
  const hasEnded = (message: RecordedMessage) =>
    (message.from === node || message.to === node) && endOf(message) <= until;
  const own = [(step && run.messageOf(step)) ?? []].flat().filter(hasEnded);
  const all = [...run.record.messages.filter(hasEnded).sort((a, b) => endOf(a) - endOf(b)), ...own];
  return all.findLast(({ from }) => run.isClient(from)) ?? all.at(-1);
}

/** Tells whether a reply to a node has been under way for so long that its arrival is the moment to show. */
function isDelayed(run: RecordedRun, { from, replied, returned }: RecordedMessage, node: number | undefined): boolean {
  return (
    from === node && replied !== undefined && returned !== undefined && msBetween(run, replied, returned) > DELAYED_MS
  );
}

function ofLateReply(run: RecordedRun, message: RecordedMessage): Row {
  const { to, value, replied = 0, returned = 0 } = message;
  const reply = `${shorten(run.spelled(value), VALUE_CHARS_MAX)} to ${nameOf(message)}`;
  const delay = showNumber(Math.round(msBetween(run, replied, returned)));
  return rowAt(run, returned, `gets the reply ${reply}, which ${run.name(to)} sent ${delay} ms earlier`);
}

function withLines(row: Row, [place, ...callers]: readonly Line[]): Row {
  return { ...row, place, callers };
}

/** The last faults of a server, and the last one of all. Those of one millisecond share a row. */
function lastFaults(run: RecordedRun, server: number | undefined, until: number): Row[] {
  const faults = run.record.faults.filter(({ event }) => event < until);
  const rows = groupsOf(faults, ({ atMs }) => Math.round(atMs));
  const own = rows.filter((row) => server === undefined || row.some(({ groups }) => groups.flat().includes(server)));
  return [...new Set([...own.slice(-OWN_FAULTS_MAX), ...rows.slice(-1)])].map((row) => {
    // The course's tester disconnects the servers that it crashes, one after the other.
    const main = row.filter(({ kind }) => run.record.original && (kind === 'crash' || kind === 'restart'));
    const { event, atMs } = main[0] ?? row[0];
    const told = (main.length > 0 ? main : row).map((fault) => ({ ...fault, atMs }));
    return { event, atMs, node: null, text: faultsText(run, told) };
  });
}

/** The reply on which the failing step has acted also has the condition at which its handler has ended. */
function ofReply(run: RecordedRun, message: RecordedMessage, step: RecordedStep | undefined): Row {
  const { from, value, arrived, replied = 0, returned, lost } = message;
  const text = `replies ${shorten(run.spelled(value), VALUE_CHARS_MAX)} to ${nameOf(message)} from ${run.name(from)}`;
  const hasBranch = run instanceof SlicedRun && step && returned === step.event && replied === arrived;
  const branch = hasBranch ? ofAnswer(run.sources.trace, message).filter(({ note }) => note) : [];
  return withLines(rowAt(run, replied, lost ? `${text}; the reply is lost` : text), branch.slice(-1));
}

function ofCall(run: RecordedRun, call: ClientCall, linesIn: LinesIn): Row {
  const reply = call.reply === undefined ? 'no reply' : shorten(run.spelled(call.reply), VALUE_CHARS_MAX);
  const text = `gets ${reply}${call.to === undefined ? '' : ` from ${run.name(call.to)}`} to ${showRequest(run, call)}`;
  const event = run.record.steps.findLast(({ atMs }) => atMs <= call.atMs)?.event ?? 0;
  return withLines({ event, atMs: call.atMs, node: null, who: 'a client', text }, linesIn(call.stack));
}

/** Whether a write has reached the disk. Raft has to persist only three variables, and a service may have no snapshots. */
function savingOf(run: RecordedRun, { event, place, site }: Row, until: number): string {
  const saves = ({ persists }: RecordedStep) => persists?.some((each) => isOfRaft(place) || 'snapshot' in each);
  const since = run.record.steps.slice(run.positionAt(event), run.positionAt(until) + 1);
  const [written = []] = since[0]?.changes?.find((change) => change[2] === site) ?? [];
  const { currentTerm, votedFor, log } = raftVariables(run);
  const isDurable = [currentTerm, votedFor, log].some((path) => path?.every((part, depth) => part === written[depth]));
  if ((isOfRaft(place) && !isDurable) || !run.record.steps.some(saves)) return '';
  const next = since.find((step) => step.node === since[0]?.node && (step.isRestart || saves(step)));
  const what = isOfRaft(place) ? 'its state' : 'a snapshot';
  if (next === undefined) return `; has not saved ${what} by #${until}`;
  return next.isRestart ? `; crashes before it saves ${what}` : `; saves ${what} in #${next.event}`;
}
