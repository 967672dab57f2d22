import { lastPosition } from '../../base/last-position.ts';
import { remembered } from '../../base/remembered.ts';
import { ABOUT_THE_CLIENT, nameOf, shorten } from '../../failures/record/describe-step.ts';
import { type Operation, operationsOf } from '../../failures/record/operations.ts';
import { groupName, hasService } from '../../failures/record/requests.ts';
import { oncePerRun, type RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedMessage, TextId } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { Row } from './row.ts';
import { hasWords, searchable, wordsIn } from './words.ts';

export interface RpcRow extends Row {
  /** True for a "wrong leader" to a request that has got another reply from the same group. */
  isDetour?: boolean;
}

const MESSAGE_CHARS = 160;
const WRONG_LEADER = /ErrWrongLeader|"wrongLeader":true/i;
const SCALAR_FIELD = /"(\w+)":(?:-?\d+|"[^"\\]*")/g;
const LOSSES = { chance: '', 'cut off': ' (no connection)', down: ' (a server is down)' } as const;

/** Makes a test for the RPCs of a Raft that runs below a service. */
export const isBelowService = oncePerRun((run): ((message: RecordedMessage) => boolean) => {
  const groups = run.record.nodes.map((_, node) => groupName(run, node));
  const isService = hasService(run);
  return ({ from, to, method }) =>
    isService && (method.startsWith('Raft.') || (run.hasRoles && groups[from] === groups[to]));
});

/** The RPCs and the clients' operations that have all words of a search, in the order of their calls. */
export function rpcRows(run: RecordedRun, search: string): RpcRow[] {
  const words = wordsIn(search);
  const matches = hasWords(words);
  const isOfRaft = isBelowService(run);
  const isNamed = remembered((method: string) =>
    [method, nameOf({ method })].some((name) => words.includes(name.toLowerCase())),
  );
  const operations = operationsOf(run);
  const calls = [...operations.values()]
    .flat()
    .filter(({ method, args, value }) => matches(searchable(`${method} ${textOf(run, args)} ${textOf(run, value)}`)))
    .flatMap((operation) => operationRow(run, operation) ?? []);
  const rpcs = run.record.messages.flatMap((message) => {
    if (isOfRaft(message) && !isNamed(message.method)) return [];
    if (words.length > 0 && !matches(searchable(messageText(run, message)))) return [];
    const [args, ids] = splitIds(textOf(run, message.args));
    // A retry belongs to one operation.
    const operation = lastPosition(operations.get(message.from) ?? [], ({ call }) => call <= message.sent);
    const request = `${message.from} ${operation} ${groupName(run, message.to)} ${message.method} ${args}`;
    return { message, request, ids, isRefused: WRONG_LEADER.test(textOf(run, message.value)) };
  });
  const served = new Set(
    rpcs.flatMap(({ message, request, ids, isRefused }) => (message.replied && !isRefused ? request + ids : [])),
  );
  const rows = rpcs.flatMap(({ message, request, ids, isRefused }) => {
    const row = messageRow(run, message);
    // A server that has waited before it refuses may have put the request into its log.
    const isDetour = isRefused && message.replied === message.arrived && served.has(request + ids);
    return row ? { ...row, subject: `${message.to} ${request}`, ids, isDetour } : [];
  });
  return [...calls, ...rows].sort((a, b) => a.step.event - b.step.event);
}

/** All of an RPC that can be searched. */
export function messageText(run: RecordedRun, message: RecordedMessage): string {
  return `${message.method} ${textOf(run, message.args)} ${textOf(run, message.value)} ${fateOf(message)}`;
}

/** A message for people. */
export function showMessage(run: RecordedRun, text: TextId | undefined, isWhole: boolean): string {
  const value = run.spelled(text);
  return isWhole ? shorten(value, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY) : shorten(value, MESSAGE_CHARS);
}

function textOf({ record }: RecordedRun, text: TextId | undefined): string {
  return record.texts[text ?? -1] ?? '';
}

/** Each poll of a loop may have a new id. */
function splitIds(json: string): [rest: string, ids: string] {
  let ids = '';
  const rest = json.replaceAll(SCALAR_FIELD, (field, name: string) => {
    // A field called `op` or `command` is the request itself.
    if (!ABOUT_THE_CLIENT.test(name) || /(op|command|cmd|req|request)$/i.test(name)) return field;
    ids += field;
    return '';
  });
  return [rest, ids];
}

/** Empty for an RPC whose caller has got the reply. */
function fateOf({ arrived, replied, returned, failed, lost, isCopy }: RecordedMessage): string {
  if (lost) return `the ${lost.what} is lost${LOSSES[lost.why]}`;
  if (isCopy) return 'the network has made this copy';
  if (returned !== undefined) return '';
  if (failed !== undefined) return 'the call fails';
  if (arrived === undefined) return 'the request has not arrived';
  return replied === undefined ? 'no reply' : 'the reply has not arrived';
}

function messageRow(run: RecordedRun, message: RecordedMessage): Omit<Row, 'subject'> | undefined {
  const { to, method, args, value, sent, arrived, replied, returned, failed, lost, isCopy } = message;
  const step = run.step(sent);
  const fate = fateOf(message);
  const answer = (isWhole: boolean) => {
    if (replied !== undefined) return `#${replied} replies ${showMessage(run, value, isWhole)}`;
    return arrived === undefined ? '' : `arrives in #${arrived}`;
  };
  return (
    step && {
      step: step.node === message.from ? step : { ...step, node: message.from },
      laterSteps: [arrived, replied, returned, failed].flatMap((event) => run.step(event) ?? []),
      isOpen: (replied ?? failed ?? lost) === undefined && run.statusAt(message.from, Number.POSITIVE_INFINITY).isUp,
      receiver: to,
      outcome: `${value} ${fate}`,
      text: (isWhole) =>
        [`→ ${run.name(to)} ${nameOf(message)} ${showMessage(run, args, isWhole)}`, answer(isWhole), fate]
          .filter(Boolean)
          .join('; '),
      data: () => ({
        kind: 'rpc',
        to: run.name(to),
        method,
        args: run.spelled(args),
        ...(replied !== undefined && { reply: run.spelled(value) }),
        arrived,
        replied,
        returned,
        failed,
        lost: lost?.what,
        isCopy,
      }),
    }
  );
}

function operationRow(run: RecordedRun, { method, args, call, end, value }: Operation): Row | undefined {
  const [step, last] = [run.step(call), run.step(end)];
  const text = (isWhole: boolean) => {
    const result = run.value(value) === null ? '' : ` ${showMessage(run, value, isWhole)}`;
    const given = showMessage(run, args, isWhole).replace(/^\[(.*)\]$/s, '$1');
    return `calls ${run.method(method)}(${given}); ${last ? `#${end} returns${result}` : 'it has not returned'}`;
  };
  return (
    step && {
      step,
      laterSteps: last ? [last] : [],
      isOpen: last === undefined,
      subject: '',
      outcome: String(call),
      text,
      data: () => ({
        kind: 'operation',
        method: run.method(method),
        args: run.value(args),
        ...(last && { result: run.value(value), returned: end }),
      }),
    }
  );
}
