import type { RecordedMessage, RecordedStep } from '../../../labs/lab-test/observed-run/run-record.ts';
import { nameOf, showCall } from '../../record/describe-step.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import { type MistakeDetector, mistake, msBetween, seen, stepsOf } from './detector.ts';

/** A leader sends something several times in such a span, if only heartbeats. */
const SILENCE_MS = 400;
/** A service notices a new term within this time. */
const NOTICE_MS = 2_000;

/** The first call of a server's own API that never returned, although the server went on running. */
export const endlessCall: MistakeDetector = (run) => {
  const { steps, stops } = run.record;
  const returned = new Set(steps.flatMap(({ returns = [] }) => returns.map(({ calledAt }) => calledAt)));
  const step = steps.find(
    ({ call, event, node }) =>
      call !== undefined &&
      /^(getState|start|snapshot|submit)$/.test(call.method) &&
      !returned.has(event) &&
      !stops.some((stop) => stop.node === node && stop.event >= event),
  );
  if (step?.call === undefined) return undefined;
  const { node, event, call } = step;
  const args = run.value(call.args);
  const what = `never returns from ${showCall(run.method(call.method), Array.isArray(args) ? args.slice(0, 1) : args)}`;
  if (call.method !== 'submit')
    return [mistake(run, event, what, call.method === 'snapshot' ? 'unlock-to-apply' : undefined)];
  // A leader rightly waits as long as its entry may be committed.
  const deposed = stepsOf(run, node, event).find(({ role }) => role !== undefined);
  if (deposed === undefined || msBetween(run, deposed.event) < NOTICE_MS) return undefined;
  return [
    mistake(run, event, `${what}, although it steps down`, 'stop-waiting'),
    seen(run, deposed.event, `learns of term ${deposed.role?.term}`),
  ];
};

/** A leader that sends nothing to anybody while it waits for a reply: the longest such wait. */
export const silentLeader: MistakeDetector = (run) => {
  // A clock that runs slow makes every leader silent.
  if (run.record.faults.some(({ kind }) => kind === 'clock' || kind === 'pause')) return undefined;
  const { steps, endMs } = run.record;
  let longest: Wait | undefined;
  /** By node: the last step in which it sent something. */
  const sent = new Map<number, RecordedStep>();
  const look = (before: RecordedStep | undefined, untilMs: number) => {
    const wait = before && waitAfter(run, before, untilMs);
    if (wait !== undefined && wait.ms > (longest?.ms ?? SILENCE_MS)) longest = wait;
  };
  for (const step of steps) {
    if (step.sends === undefined && step.role === undefined) continue;
    look(sent.get(step.node), step.atMs);
    if (step.sends === undefined) sent.delete(step.node);
    else sent.set(step.node, step);
  }
  for (const before of sent.values()) look(before, endMs);
  if (longest === undefined) return undefined;
  const { step, message, ms } = longest;
  const text = `sends nothing for ${(ms / 1000).toFixed(1)} s, while it waits for ${run.name(message.to)} to reply to ${nameOf(message)}`;
  // The timer that should have sent the next heartbeats shows the line of code.
  const idle = steps.findLast(
    ({ node, told, event, atMs }) =>
      node === step.node && told === 'timer' && event > step.event && atMs < step.atMs + ms,
  );
  return [mistake(run, (idle ?? step).event, text, 'call-in-parallel')];
};

interface Wait {
  step: RecordedStep;
  message: RecordedMessage;
  ms: number;
}

function waitAfter(run: RecordedRun, step: RecordedStep, untilMs: number): Wait | undefined {
  if (!run.statusAt(step.node, step.event).isLeader) return undefined;
  if (run.changesOf(step.node).some(({ at, atMs, isUp }) => !isUp && at > step.event && atMs <= untilMs))
    return undefined;
  const message = step.sends
    ?.map((place) => run.record.messages[place]!)
    .find(({ returned }) => (run.step(returned)?.atMs ?? untilMs) >= untilMs);
  return message && { step, message, ms: untilMs - step.atMs };
}
