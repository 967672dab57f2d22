import type { Json, RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { describeStep, labelOf, nameOf, shorten, showCommand } from '../record/describe-step.ts';
import { formatSends, speaksMaelstrom } from '../record/maelstrom-steps.ts';
import { stateAt } from '../record/saved-state.ts';
import { shortenBoth } from '../record/shorten.ts';

/** The first event in which two runs differ. */
export interface Divergence {
  /** Number of events before it. */
  same: number;
  atMs: number;
  /** The thing that happens in both runs, and that a node answers in two ways; empty when the events themselves differ. */
  occasion: string;
  sides: readonly [DivergenceSide, DivergenceSide];
}

export interface DivergenceSide {
  event: number;
  /** The thing that happens in this run, and not in the other. */
  text: string;
}

/** A step in its run. */
interface Moment {
  run: RecordedRun;
  step: RecordedStep;
}

/** A kind of thing that a node does. */
interface EffectKind {
  /** The data by which steps are compared; undefined when the step does nothing of the kind. */
  of(moment: Moment): unknown;
  /** The effect in words, with the details in which it differs from the other step's. */
  say(own: Moment, other: Moment): string;
  /** The words for a step without the effect. */
  lack: string;
}

const CLAUSES_MAX = 2;
const FIELDS_MAX = 3;

/** Everything that can be seen of a step from outside, the most telling first. Printed lines change no run. */
const EFFECT_KINDS: readonly EffectKind[] = [
  {
    of: ({ step }) => step.role,
    say: ({ step: { role } }) =>
      role?.isLeader ? `becomes leader of term ${role.term}` : `is in term ${role?.term}, and is not leader`,
    lack: 'keeps its term and role',
  },
  {
    of: ({ run, step }) => step.replies?.map((place) => [place, run.value(run.record.messages[place]?.value)]),
    say: (own, other) => `replies ${differenceOf(repliesOf(own), repliesOf(other))}`,
    lack: 'does not reply yet',
  },
  {
    of: ({ run, step }) => step.applies?.map(({ index, command }) => [index, run.value(command)]),
    say({ run, step: { applies = [] } }) {
      const last = applies.at(-1);
      const before = applies.length > 1 ? `${applies.length} entries, up to ` : '';
      return `applies ${before}${showCommand(run.value(last?.command))} at index ${last?.index}`;
    },
    lack: 'applies nothing',
  },
  {
    of: ({ run, step }) => step.installs?.map(({ index, snapshot }) => [index, run.value(snapshot)]),
    say: ({ step }) => `applies a snapshot up to index ${step.installs?.at(-1)?.index}`,
    lack: 'applies no snapshot',
  },
  {
    of: (moment) => moment.step.returns && returnsOf(moment),
    say: (own, other) => `returns ${differenceOf(returnsOf(own), returnsOf(other))}`,
    lack: 'does not return yet',
  },
  {
    of({ run, step: { persists, node, event } }) {
      // Saving the same state again changes nothing.
      const isSame = persists?.every(({ kept, rest }) => rest === '' && kept === run.savedAt(node, event - 1).length);
      return isSame ? undefined : persists?.map(({ kept, rest, copied = null }) => [kept, rest, copied]);
    },
    say(own, other) {
      const [saved, others] = [stateOf(own), stateOf(other)];
      if (!isEqual(saved, others)) return `saves ${differenceOf([saved], [others])}`;
      const [times = 0, otherTimes = 0] = [own, other].map(({ step }) => step.persists?.length);
      if (times === otherTimes) return `saves ${shorten(own.step.persists?.[0]?.rest ?? null)}`;
      return `saves its state ${times === 1 ? 'once' : `${times} times`}`;
    },
    lack: 'saves nothing new',
  },
  {
    of: snapshotOf,
    say: (own, other) =>
      `saves a snapshot with ${differenceOf([snapshotOf(own) ?? null], [snapshotOf(other) ?? null])}`,
    lack: 'saves no snapshot',
  },
  {
    of: (moment) => moment.step.sends && sendsOf(moment),
    say(own, other) {
      const [sends, others] = [sendsOf(own), sendsOf(other)];
      const place = Math.max(
        0,
        sends.findIndex((sent, at) => !isEqual(sent, others[at])),
      );
      const [sent, like] = [sends[place]!, others[place]];
      const isAlone = others.length === 0 && sends.length > 2;
      const all = `sends ${nameOf(sent)} to ${isAlone ? `${sends.length} servers` : sends.map(({ to }) => to).join(', ')}`;
      if (like?.method !== sent.method || isEqual(sent.args, like.args)) return all;
      return `sends ${nameOf(sent)} with ${differenceOf([sent.args], [like.args])} to ${sent.to}`;
    },
    lack: 'sends nothing',
  },
  {
    of: ({ run, step }) => step.requests?.map(({ operation, args }) => [operation, run.value(args)]),
    say: ({ run, step }) =>
      `calls ${step.requests?.[0]?.operation} ${shorten(run.value(step.requests?.[0]?.args), 60)}`,
    lack: 'touches no file',
  },
  {
    of: ({ run, step }) =>
      step.observes?.map(({ topic, value }) => (topic === 'snapshot' ? topic : [topic, run.value(value)])),
    say: ({ run, step }) => describeStep(run, step).text,
    lack: 'does not do that',
  },
];

/** A program for Maelstrom only writes lines. */
const LINES: EffectKind = {
  of: ({ run, step }) => step.observes?.map(({ value }) => run.value(value)),
  say({ run, step }, other) {
    const [own, others] = [formatSends(run, step), formatSends(other.run, other.step)];
    return own.find((clause) => !others.includes(clause)) ?? own.slice(0, CLAUSES_MAX).join('; ');
  },
  lack: 'sends nothing',
};

/**
 * Finds the first event that two runs do not have in common; undefined when there is none. For code with and without a
 * bug, this is the first step in which the bug shows. A wrong variable or timer shows only when the node acts on it.
 */
export function divergenceOf(left: RecordedRun, right: RecordedRun): Divergence | undefined {
  const visible = speaksMaelstrom(left) ? [LINES] : EFFECT_KINDS;
  for (let same = 0; ; same++) {
    const [a, b] = [left, right].map((run): Moment | undefined => {
      const step = run.record.steps[same];
      return step && { run, step };
    });
    if (a === undefined && b === undefined) return undefined;
    if (a === undefined || b === undefined || !isEqual(eventOf(a), eventOf(b))) {
      const atMs = Math.min(a?.step.atMs ?? left.record.endMs, b?.step.atMs ?? right.record.endMs);
      return { same, atMs, occasion: '', sides: [otherEvent(left, a, b), otherEvent(right, b, a)] };
    }
    const effectKinds = visible.filter(({ of }) => !isEqual(of(a), of(b))).slice(0, CLAUSES_MAX);
    if (effectKinds.length === 0) continue;
    const side = (own: Moment, other: Moment): DivergenceSide => {
      const clauses = effectKinds.map(({ of, say, lack }) => (of(own) === undefined ? lack : say(own, other)));
      return { event: own.step.event, text: `${own.run.name(own.step.node)} ${clauses.join('; ')}` };
    };
    return { same, atMs: a.step.atMs, occasion: occasionOf(a), sides: [side(a, b), side(b, a)] };
  }
}

/** The event of a step, without the node's answer to it. */
function eventOf({ run, step }: Moment): unknown {
  const { atMs, node, told, message, call, event } = step;
  return [atMs, node, told, message, run.messageOf(step)?.returned === event, call?.method, run.value(call?.args)];
}

function occasionOf({ run, step }: Moment): string {
  const name = run.name(step.node);
  const message = run.messageOf(step);
  if (step.told === 'timer') return `a timer of ${name} fires`;
  if (step.told === 'boot') return `${name} starts${step.isRestart ? ' again' : ''}`;
  if (step.call !== undefined) return `the test calls ${run.method(step.call.method)} on ${name}`;
  if (message === undefined) return `${name} continues`;
  if (step.told === 'rpc') return `${name} gets ${labelOf(run, message)} from ${run.name(message.from)}`;
  const reply = message.returned === step.event ? 'the reply' : 'no reply';
  return `${name} gets ${reply} from ${run.name(message.to)} to ${labelOf(run, message)}`;
}

/** One of two different events. The earlier one is the difference: the later one may yet happen in both runs. */
function otherEvent(run: RecordedRun, own: Moment | undefined, other: Moment | undefined): DivergenceSide {
  if (own === undefined) return { event: run.record.steps.at(-1)?.event ?? 0, text: 'the run has ended' };
  const { event, node, atMs } = own.step;
  if (other !== undefined && other.step.atMs < atMs) {
    const name = other.run.name(other.step.node);
    return {
      event,
      text: other.step.told === 'timer' ? `no timer of ${name} fires then` : `nothing reaches ${name} then`,
    };
  }
  const { text, isRoutine } = describeStep(run, own.step);
  const clauses = new Set([occasionOf(own), ...(isRoutine ? [] : [`${run.name(node)} ${text}`])]);
  return { event, text: [...clauses].join(': ') };
}

function repliesOf({ run, step: { replies = [] } }: Moment): Json[] {
  return replies.map((place) => run.value(run.record.messages[place]?.value));
}

function returnsOf({ run, step: { returns = [] } }: Moment): Json[] {
  return returns.map(({ value }) => run.value(value));
}

function sendsOf({ run, step: { sends = [] } }: Moment): { to: string; method: string; args: Json }[] {
  return sends.map((place) => {
    const { to, method, args } = run.record.messages[place]!;
    return { to: run.name(to), method, args: run.value(args) };
  });
}

/** The state that the node has saved after the step, as far as it can be read. */
function stateOf({ run, step }: Moment): Json {
  const { fields, log } = stateAt(run, step.node, step.event);
  return { ...Object.fromEntries(fields), log: log.map(({ term, command }) => ({ term, command })) };
}

function snapshotOf({ run, step }: Moment): Json | undefined {
  const saved = step.persists?.findLast(({ snapshot }) => snapshot !== undefined);
  return saved && run.value(saved.snapshot);
}

/** The first value that is not like the other's, and of an object only the fields that differ: `voteGranted: true`. */
function differenceOf(values: readonly Json[], others: readonly Json[]): string {
  const place = Math.max(
    0,
    values.findIndex((value, at) => !isEqual(value, others[at])),
  );
  const [own = null, other = null] = [values[place], others[place]];
  const fieldsOf = (value: Json) =>
    new Map<string, Json>(typeof value === 'object' && !Array.isArray(value) ? Object.entries(value ?? {}) : []);
  const theirs = fieldsOf(other);
  const fields = [...fieldsOf(own)].filter(([name, value]) => !isEqual(value, theirs.get(name)));
  if (fields.length === 0) return shortenBoth(own, other, 60)[0];
  const show = (value: Json, counterpart: Json) => {
    const isAsLong = Array.isArray(value) && Array.isArray(counterpart) && value.length === counterpart.length;
    return Array.isArray(value) && value.length > 1 && !isAsLong
      ? `${value.length} entries, the last ${shorten(value.at(-1))}`
      : shortenBoth(value, counterpart)[0];
  };
  return fields
    .slice(0, FIELDS_MAX)
    .map(([name, value]) => `${name}: ${show(value, theirs.get(name) ?? null)}`)
    .join(', ');
}

function isEqual(a: unknown, b: unknown): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}
