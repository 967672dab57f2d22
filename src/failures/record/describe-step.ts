import { remembered } from '../../base/remembered.ts';
import { STATE_TOPIC } from '../../sdk/programs/lab-node.ts';
import {
  isFirstBoot,
  type Json,
  oncePerRun,
  type RecordedRun,
} from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedMessage, RecordedStep, TextId } from '../../testkit/lab-test/observed-run/run-record.ts';
import { describeLines, speaksMaelstrom } from './maelstrom-steps.ts';
import { shorten } from './shorten.ts';
import { describeStateChange, stateChangesOf } from './shown-states.ts';

export { shorten };

/** A step in words. */
export interface StepWords {
  /** The node did this: `votes for server 3`. */
  text: string;
  /** The message that arrived: `RequestVote · term 2`. Empty where none did. */
  label: string;
  /** Does the step refuse what it was asked for? */
  isRefusal: boolean;
  /** Did nothing change, as with a heartbeat? */
  isRoutine: boolean;
  /** True if the text is about a single entry that the step applies. */
  isApply?: boolean;
}

const wordsIn = oncePerRun((run) => remembered((step: RecordedStep) => describe(run, step)));

/**
 * Says what a node did in a step, in the vocabulary of the paper's Figure 2 and of the labs. Messages of another form are
 * shown as they are.
 */
export function describeStep(run: RecordedRun, step: RecordedStep): StepWords {
  return wordsIn(run)(step);
}

function describe(run: RecordedRun, step: RecordedStep): StepWords {
  if (speaksMaelstrom(run)) return { ...describeLines(run, step), isRefusal: false };
  const { text, label = '', isRefusal = false, isRoutine = false } = reaction(run, step);
  const shown = isFirstBoot(step) ? undefined : stateChangesOf(run).get(step);
  const more = [...(shown ? [describeStateChange(shown)] : []), ...changes(run, step)];
  if (more.length === 0) return { text, label, isRefusal, isRoutine: isRoutine && step.prints === undefined };
  const isApply = isRoutine && !shown && step.role === undefined && step.applies?.length === 1;
  return { text: [...(isRoutine ? [] : [text]), ...more].join('; '), label, isRefusal, isRoutine: false, isApply };
}

type Reaction = Pick<StepWords, 'text'> & Partial<StepWords>;

function reaction(run: RecordedRun, step: RecordedStep): Reaction {
  const message = run.messageOf(step);
  switch (step.told) {
    case 'boot':
      return step.isRestart ? { text: 'restarts from its persisted state' } : { text: 'starts', isRoutine: true };
    case 'timer':
      return timer(run, step);
    case 'rpc':
      return message === undefined ? { text: 'gets a message' } : request(run, step, message);
    case 'reply':
      return message === undefined ? { text: 'gets a reply', isRoutine: true } : reply(run, step, message);
    case 'call':
      return call(run, step);
    case 'output': {
      const [first, ...more] = step.appliesAfterKill ?? [];
      if (first === undefined) return { text: 'prints', isRoutine: true };
      return { text: `(a killed instance) applies index ${[first, ...more.slice(-1)].join(' to ')}` };
    }
    case 'applied':
      return { text: 'continues after an apply', isRoutine: true };
    case 'answer':
      return { text: step.sends ? timer(run, step).text : 'finishes a file operation', isRoutine: true };
  }
}

/** The changes that a step made, one clause each. */
function changes(
  run: RecordedRun,
  { node, event, told, role, sends, applies, installs, persists, observes, returns, call }: RecordedStep,
) {
  const clauses: string[] = [];
  const was = role === undefined || told === 'boot' ? undefined : run.statusAt(node, event - 1).role;
  if (role?.isLeader)
    clauses.push(was?.isLeader ? `remains leader in term ${role.term}` : `becomes leader of term ${role.term}`);
  else if (role !== undefined && was?.isLeader) {
    clauses.push(
      role.term > was.term ? `steps down on seeing term ${role.term}` : `steps down within term ${role.term}`,
    );
  }
  const [first, last] = [applies?.[0], applies?.at(-1)];
  if (first !== undefined && last !== undefined) {
    const [from, to] = [first.index, last.index];
    const command = `${showCommand(run.value(last.command))} at index ${to}`;
    const before = to - 1 === from ? `index ${from}` : `index ${from} to ${to - 1}`;
    clauses.push(from === to ? `applies ${command}` : `applies ${before}, and ${command}`);
  }
  for (const { index } of installs ?? []) clauses.push(`applies a snapshot up to index ${index}`);
  const isInstall = told === 'rpc' && applies === undefined;
  if (!isInstall && persists?.some(({ snapshot }) => snapshot !== undefined)) clauses.push('saves a snapshot');
  else if (persists !== undefined && clauses.length === 0 && told === 'timer' && sends === undefined) {
    clauses.push('saves its state');
  }
  clauses.push(...tasks(run, observes));
  for (const { method, value, calledAt } of returns ?? []) {
    if (call === undefined || call.method !== method) clauses.push(returned(run, method, calledAt, run.value(value)));
  }
  return clauses;
}

/** The tasks that a worker of MapReduce began and ended: `begins to map "a.txt"`, `reduces 33 keys, from "a" to "b"`. */
function tasks(run: RecordedRun, observes: RecordedStep['observes'] = []): string[] {
  const seen = observes
    .filter(({ topic }) => topic !== 'snapshot' && topic !== STATE_TOPIC)
    .map(({ topic, value }) => ({ topic, value: run.value(value) }));
  const [first, last] = [seen[0], seen.at(-1)];
  if (first === undefined || last === undefined) return [];
  const [method = ''] = first.topic.split('-');
  const values = new Set(seen.map(({ value }) => value));
  if (values.size > 2)
    return [`${method}s ${values.size} keys, from ${shorten(first.value)} to ${shorten(last.value)}`];
  return seen.map(({ topic, value }) => {
    const [verb, moment] = topic.split('-');
    return moment === 'begin'
      ? `starts to ${verb} ${shorten(value)}`
      : moment === 'end'
        ? `has ${verb === 'map' ? 'mapped' : 'reduced'} ${shorten(value)}`
        : `${topic} ${shorten(value)}`;
  });
}

/** The end of an operation: `append("0", "x") is done`. */
function returned(run: RecordedRun, method: string, calledAt: number, value: Json): string {
  const made = run.step(calledAt)?.call;
  const operation = made === undefined ? method : showCall(run.method(method), run.value(made.args));
  return value === null ? `${operation} is done` : `${operation} returns ${shorten(value, 64)}`;
}

function timer(run: RecordedRun, { role, sends = [] }: RecordedStep): Reaction {
  const sent = run.record.messages[sends[0] ?? -1];
  if (sent === undefined) return { text: 'wakes on a timer', isRoutine: true };
  if (nameOf(sent) === 'RequestVote') {
    const term = role?.term ?? field(run.value(sent.args), 'term');
    return { text: `starts an election${term === undefined ? '' : ` for term ${term}`}` };
  }
  return { text: `sends ${labelOf(run, sent)}${to(run, sends)}`, isRoutine: !run.isClient(sent.from) };
}

function to(run: RecordedRun, sends: readonly number[]): string {
  const receivers = new Set(sends.map((place) => run.record.messages[place]!.to));
  return receivers.size === 1 ? ` to ${run.name([...receivers][0]!)}` : ` to ${receivers.size} servers`;
}

function request(run: RecordedRun, { event, installs, persists }: RecordedStep, message: RecordedMessage): Reaction {
  const label = labelOf(run, message);
  if (message.replied !== event) return { text: `gets ${label} from ${run.name(message.from)}`, label };
  const [args, value] = [run.value(message.args), run.value(message.value)];
  const isGranted = field(value, 'voteGranted');
  if (isGranted === true) return { text: `votes for ${candidate(run, message, args)}`, label };
  if (isGranted === false) return { text: `denies ${candidate(run, message, args)} its vote`, label, isRefusal: true };
  const it = `${nameOf(message)} from ${message.from === message.to ? 'itself' : run.name(message.from)}`;
  const isDone = field(value, 'success');
  if (isDone === false) return { text: `rejects ${it}${refusal(args, value)}`, label, isRefusal: true };
  const entries = field(args, 'entries');
  if (isDone === true && Array.isArray(entries) && entries.length > 0) {
    const from = Number(field(args, 'prevLogIndex')) + 1;
    if (Number.isNaN(from)) return { text: `has the ${entries.length === 1 ? 'entry' : 'entries'} in its log`, label };
    const last = from + entries.length - 1;
    return { text: `has ${from === last ? `index ${from}` : `index ${from} to ${last}`} in its log`, label };
  }
  if (isDone === true) return { text: `acknowledges ${it}`, label, isRoutine: true };
  if (isWrongServer(value)) return { text: `says ${showValue(value)}`, label, isRefusal: true, isRoutine: true };
  const snapshotIndex = field(args, 'lastIncludedIndex');
  if (snapshotIndex !== undefined) {
    const verb = installs !== undefined || persists !== undefined ? 'installs' : 'does not install';
    return { text: `${verb} the snapshot of ${run.name(message.from)} up to index ${snapshotIndex}`, label };
  }
  // A call without arguments is no question worth repeating.
  const to = args === null ? '' : ` to ${nameOf(message)} ${shorten(run.spelled(message.args), 80)}`;
  return { text: `replies ${showValue(run.spelled(message.value))}${to}`, label };
}

function candidate(run: RecordedRun, { from }: RecordedMessage, args: Json): string {
  const id = field(args, 'candidateId');
  // The request names the candidate by its number in the sender's group.
  const named = run.name(from).replace(/\d+$/, String(id));
  return run.record.nodes.some(({ name }) => name === named) ? named : run.name(from);
}

/** A reply does not say why it is a no, unless it has a higher term. */
function refusal(args: Json, value: Json): string {
  const [asked, own] = [Number(field(args, 'term')), Number(field(value, 'term'))];
  if (own > asked) return `: it is in term ${own}`;
  const index = field(args, 'prevLogIndex');
  return index === undefined ? '' : ` with prevLogIndex ${index}`;
}

function reply(run: RecordedRun, { event, role, sends = [] }: RecordedStep, message: RecordedMessage): Reaction {
  if (message.returned !== event) return { text: `gets no reply to ${nameOf(message)}`, isRoutine: true };
  const value = field(run.value(message.value), 'reply') ?? run.value(message.value);
  const label = `${nameOf(message)}: ${outcome(value)}`;
  const next = run.record.messages[sends[0] ?? -1];
  if (!run.isClient(message.from) && isTask(value))
    return {
      text: `is given ${shorten(field(run.spelled(message.value), 'reply') ?? run.spelled(message.value), 110)}`,
      label: nameOf(message),
    };
  if (field(value, 'voteGranted') === true && role === undefined) {
    // Votes that come after the majority change nothing.
    const isLate = run.statusAt(message.from, event).role?.isLeader === true;
    const term = field(run.value(message.args), 'term');
    const old = Number(term) < Number(run.statusAt(message.from, event).role?.term) ? `, from term ${term}` : '';
    return { text: `gets the vote of ${run.name(message.to)}${old}`, label, isRoutine: isLate };
  }
  if (field(value, 'success') === false && next !== undefined && next.method !== message.method) {
    return { text: `is rejected, and sends ${nameOf(next)}`, label };
  }
  if (field(value, 'success') === false && next?.method === message.method && next.to === message.to) {
    const [was, is] = [message, next].map(({ args }) => field(run.value(args), 'prevLogIndex'));
    if (was === undefined) return { text: 'is rejected, and retries', label };
    return {
      text: was === is ? 'is rejected, and retries the same request' : `is rejected, and backs up to index ${is}`,
      label,
    };
  }
  const [asked, own] = [Number(field(run.value(message.args), 'term')), Number(field(value, 'term'))];
  if (own > asked) return { text: `learns that ${run.name(message.to)} is in term ${own}`, label };
  return { text: 'gets the reply', label, isRoutine: true };
}

/** Is a reply more than a confirmation: a task for a worker? */
function isTask(value: Json): boolean {
  return typeof value === 'object' && value !== null && Object.keys(value).some((name) => /task|file|job/i.test(name));
}

function outcome(value: Json): string {
  const isGranted = field(value, 'voteGranted');
  if (isGranted !== undefined) return isGranted === true ? 'vote granted' : 'vote refused';
  const isDone = field(value, 'success');
  if (isDone !== undefined) return isDone === true ? 'done' : 'refused';
  return showValue(value);
}

function call(run: RecordedRun, { event, node, call: made, returns = [] }: RecordedStep): Reaction {
  const { method, args } = made!;
  const value = run.value(returns.find((returned) => returned.calledAt === event)?.value);
  if (method === 'getState') {
    if (field(value, 'term') === undefined) return { text: `blocks in ${run.method(method)}()`, isRoutine: true };
    const role = field(value, 'isLeader') === true ? ', and that it is leader' : '';
    return { text: `reports term ${field(value, 'term')}${role}`, isRoutine: true };
  }
  const [command = null] = asList(run.value(args));
  if (method === 'start' && field(value, 'isLeader') !== undefined) {
    return field(value, 'isLeader') === true
      ? { text: `accepts ${showCommand(command)} at index ${field(value, 'index')}` }
      : { text: `rejects ${showCommand(command)}: it is not leader`, isRoutine: true };
  }
  return { text: `${run.isClient(node) ? 'calls' : 'handles'} ${showCall(run.method(method), run.value(args))}` };
}

/** The name of a message on its arrow: `AppendEntries · term 2 · 3 entries`. */
export function labelOf(run: RecordedRun, message: RecordedMessage): string {
  const args = run.value(message.args);
  const term = field(args, 'term');
  const name = nameOf(message);
  if (typeof term === 'number') {
    const entries = field(args, 'entries');
    const count = Array.isArray(entries) ? entries.length : undefined;
    const cargo =
      count === undefined ? '' : count === 0 ? ' · heartbeat' : count === 1 ? ' · 1 entry' : ` · ${count} entries`;
    return `${name} · term ${term}${cargo}`;
  }
  const [op, key] = [field(args, 'op'), field(args, 'key')];
  if (typeof key !== 'string') return name;
  return `${typeof op === 'string' ? op : name} ${shorten(key, 24)}`;
}

/** `Raft.AppendEntries` → `AppendEntries`. */
export function nameOf({ method }: Pick<RecordedMessage, 'method'>): string {
  return method.replace(/^.*\./, '');
}

/** An operation of a service, as a command of its log or a message holds it. */
export interface ServiceOperation {
  /** `append`, `join`, `InstallShard`. */
  op: string;
  /** The operation's arguments, without the numbers by which a retry is known. */
  args: readonly Json[];
  /** Their names. */
  names: readonly string[];
}

/** Fields that tell who asks, and for which time. */
export const ABOUT_THE_CLIENT = /^(client|clerk|(id|me)$)|(seq|serial|request|req|command|cmd|op)(num|number|id|no)?$/i;
/** Fields that name the operation. */
const KIND = /^(op|(op|operation|cmd|command)?(type|kind)|operation|method)$/i;
/** Fields in which a command carries the request itself. */
const CARGO = ['req', 'request', 'args', 'operation', 'command', 'op'];
/** At most this many wrappers around a request are taken off. */
const WRAPPERS_MAX = 6;

/** The operation in a command. Its name is in a field, or in Go that of its type: `{rsm.Op: {req: {rpc.PutArgs: …}}}`. */
export function operationIn(command: Json): ServiceOperation | undefined {
  let [inner, op] = [command, ''];
  for (let depth = 0; depth < WRAPPERS_MAX && isRecord(inner); depth++) {
    const fields = Object.entries(inner);
    const type = fields.length === 1 ? /\.(?:labs)?(\w+?)(?:Args|Request)?$/.exec(fields[0]![0])?.[1] : undefined;
    const kind = fields.find(([name, value]) => KIND.test(name) && typeof value === 'string');
    op = String(kind?.[1] ?? type ?? op);
    const cargo = type === undefined ? CARGO.map((name) => field(inner, name)).find(isRecord) : fields[0]![1];
    if (cargo === undefined) {
      const request = field(inner, 'request') ?? field(inner, 'req');
      if (op === '') return typeof request === 'string' ? { op: request, args: [], names: [] } : undefined;
      const args = fields.filter(
        (each) => each !== kind && !ABOUT_THE_CLIENT.test(each[0]) && each[1] !== '' && each[1] !== null,
      );
      return { op, args: args.map(([, value]) => value), names: args.map(([name]) => name) };
    }
    inner = cargo;
  }
  return undefined;
}

function isRecord(value: Json | undefined): value is { readonly [key: string]: Json } {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** A command of a log: `append("k", "x")`, `FreezeShard(shard 3, num 7)`. A number alone would say nothing. */
export function showCommand(command: Json, mostChars = 40): string {
  const operation = operationIn(command);
  if (operation === undefined) return shorten(command, mostChars);
  const { op, args, names } = operation;
  const shown = args.map((part, place) => {
    // The record has this word in place of a map of Go (`encodeMap`).
    if (part === 'map' && !/^(key|value)$/i.test(names[place] ?? '')) return `${names[place]} …`;
    return typeof part === 'number' ? `${names[place]} ${part}` : showArgument(part, mostChars / 2);
  });
  return `${op}(${shown.join(', ')})`;
}

/** `put("k", "v")` */
export function showCall(method: string, args: Json): string {
  return `${method}(${asList(args)
    .map((arg) => shorten(arg, 20))
    .join(', ')})`;
}

/** The same for a call that the test has made. */
export function showOperation(run: RecordedRun, { method, args }: { method: string; args: TextId }): string {
  return showCall(run.method(method), run.value(args));
}

function isWrongServer(value: Json): boolean {
  return typeof value === 'object' && value !== null && /Wrong(Leader|Group)/i.test(JSON.stringify(value));
}

/** A configuration of shards is known by its number. */
function showArgument(value: Json, mostChars: number): string {
  // Encoded data, such as the keys of a shard in gob.
  if (typeof value === 'string' && value.includes('⟨U+0000⟩')) return '…';
  const num = field(value, 'num');
  return num !== undefined && field(value, 'shards') !== undefined ? `configuration ${num}` : shorten(value, mostChars);
}

/** The content of a reply, without the names of its fields where one says it all. */
export function showValue(value: Json): string {
  const error = field(value, 'err') ?? field(value, 'error');
  if (typeof error === 'string' && error !== 'OK' && error !== '') return error;
  const result = field(value, 'value');
  if (typeof result === 'string' && result !== '') return shorten(result, 24);
  // Go's `net/rpc` wraps what a handler replies.
  return error === 'OK' ? 'OK' : shorten(field(value, 'reply') ?? value, 72);
}

/** A field of a message. Capitals do not matter: `candidateId` finds `CandidateID`. */
export function field(value: Json | undefined, name: string): Json | undefined {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
  const fields = value as { readonly [key: string]: Json };
  if (fields[name] !== undefined) return fields[name] ?? undefined;
  const spelled = Object.keys(fields).find(
    (key) => key.length === name.length && key.toLowerCase() === name.toLowerCase(),
  );
  return spelled === undefined ? undefined : fields[spelled];
}

export function asList(value: Json | undefined): readonly Json[] {
  return Array.isArray(value) ? value : [];
}
