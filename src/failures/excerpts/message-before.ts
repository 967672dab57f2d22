import { showNumber } from '../../base/show-number.ts';
import type { Json } from '../../testkit/lab-test/observed-run/read-json.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedMessage, RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { describeStep, field, nameOf, shorten, showCall, showCommand } from '../record/describe-step.ts';
import { speaksMaelstrom } from '../record/maelstrom-steps.ts';
import type { Execution } from '../slice/trace.ts';
import { isOfRaft } from '../source/is-of-raft.ts';

const MESSAGE_CHARS_MAX = 100;
const FIELD_CHARS_MAX = 22;

/** The server and the time of an execution, and the message, entry or call with which its step began. */
export function messageBefore(run: RecordedRun, { step, stmt }: Execution): string {
  const cause = (isOfRaft(stmt.func) ? undefined : entryOf(run, step)) ?? arrivalOf(run, step);
  return `on ${run.name(step.node)} at ${showNumber(Math.round(step.atMs))} ms${cause === undefined ? '' : `, after ${cause}`}`;
}

/** Of several entries, the step does not tell the one that a statement was about. */
function entryOf(run: RecordedRun, { applies = [], installs = [] }: RecordedStep): string | undefined {
  const [first, last] = [applies[0], applies.at(-1)];
  if (first === undefined || last === undefined) return installs[0] && `a snapshot of index ${installs[0].index}`;
  return first === last
    ? `the entry at index ${first.index}, ${showCommand(run.value(first.command), MESSAGE_CHARS_MAX / 2)}`
    : `the entries at indices ${first.index} to ${last.index}`;
}

function arrivalOf(run: RecordedRun, step: RecordedStep): string | undefined {
  if (step.told === 'boot') return step.isRestart ? 'a restart' : undefined;
  if (speaksMaelstrom(run)) return describeStep(run, step).label || undefined;
  if (step.call) return showTestsCall(run, step.call);
  // With holds, the step may be that of another goroutine.
  const message = step.mayBeLate ? undefined : run.messageOf(step);
  if (message === undefined) return undefined;
  const [name, receiver] = [nameOf(message), run.name(message.to)];
  const show = (text: number | undefined) => showMessage(run.spelled(text));
  if (step.told === 'rpc') return `${name} ${show(message.args)} from ${run.name(message.from)}`;
  if (message.returned !== step.event) return `its ${name} to ${receiver} got no reply`;
  return `${receiver}’s reply ${show(message.value)} to ${staleRequest(run, message, step) ?? name}`;
}

function showTestsCall(run: RecordedRun, { method, args }: NonNullable<RecordedStep['call']>): string {
  const values = run.value(args);
  // This call goes to our map or reduce function, and not to the student's code.
  const endsStall = method === 'release' && Array.isArray(values) && (values[0] === 'map' || values[0] === 'reduce');
  return endsStall ? 'its stall' : `a call of ${showCall(run.method(method), values)}`;
}

/** The words for a request whose sender has reached a later term before the reply arrives. */
function staleRequest(run: RecordedRun, message: RecordedMessage, { node, event }: RecordedStep): string | undefined {
  const [sent, now] = [field(run.value(message.args), 'term'), run.statusAt(node, event - 1).role?.term];
  if (typeof sent !== 'number' || now === undefined || now <= sent) return undefined;
  return `its ${nameOf(message)} of term ${sent}; ${run.name(node)} was in term ${now} by then`;
}

/** A long message loses the contents of its lists and objects, so that its other fields stay whole. */
function showMessage(message: Json): string {
  const whole = shorten(message, Number.POSITIVE_INFINITY);
  if (whole.length <= MESSAGE_CHARS_MAX || typeof message !== 'object' || message === null || Array.isArray(message))
    return shorten(message, MESSAGE_CHARS_MAX);
  const brief = (value: Json) => {
    if (shorten(value, Number.POSITIVE_INFINITY).length <= FIELD_CHARS_MAX || typeof value !== 'object')
      return shorten(value, FIELD_CHARS_MAX);
    return Array.isArray(value) ? `[${value.length} ${value.length === 1 ? 'item' : 'items'}]` : '{…}';
  };
  return `{${Object.entries(message)
    .map(([name, value]) => `${name}: ${brief(value)}`)
    .join(', ')}}`;
}
