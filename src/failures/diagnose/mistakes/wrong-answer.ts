import { showTimes } from '../../../base/show-number.ts';
import { field, operationIn, shorten } from '../../record/describe-step.ts';
import { groupOf, raftGroups } from '../../record/raft-calls.ts';
import { endOf, firstOf, type MistakeDetector, mistake, msBetween, seen, stepsOf } from './detector.ts';
import { answeredIn, attemptsOf, pendingOf } from './requests.ts';

/** A clerk may try a server so often before it turns to the next. */
const TRIES_MAX = 5;
/** A service notices a new term within this time. */
const NOTICE_MS = 2_000;

/** A server that is behind answers a read from its own state. */
export const localRead: MistakeDetector = (run, { evidence }) => {
  const wrong = evidence.find(({ role }) => role === 'mistake');
  return firstOf(answeredIn(run, wrong === undefined ? [] : [wrong]), ({ name, to, arrived, replied = 0 }) => {
    const isBehind = groupOf(run, to).some((node) =>
      stepsOf(run, node, 0, replied).some(({ applies }) => (applies?.at(-1)?.index ?? 0) > run.appliedAt(to, replied)),
    );
    if (wrong === undefined || arrived !== replied || !isBehind || !/get|query/i.test(name)) return undefined;
    return [{ ...wrong, text: `${wrong.text}, without going through the log`, rule: 'read-through-log' }];
  });
};

/** A clerk returns ErrVersion, although an earlier request of the same put may have been carried out. */
export const deniedPut: MistakeDetector = (run, { expected, actual, evidence }) => {
  const told = [expected, actual, ...evidence.map(({ text }) => text)].join('\n');
  const denied = attemptsOf(run)
    .filter(({ value }) => run.value(value) === 'ErrVersion')
    .flatMap(({ end = 0, requests }) => {
      const earlier = requests.filter(({ name }) => name === 'Put').slice(0, -1);
      const taken =
        earlier.find(({ err }) => err === 'OK') ?? earlier.find(({ arrived, replied }) => arrived !== replied);
      return taken === undefined ? [] : { end, taken };
    });
  const found = denied.find(({ taken }) => told.includes(JSON.stringify(taken.written))) ?? denied.at(-1);
  if (found === undefined) return undefined;
  const { arrived = 0, written = null, from, err, returned } = found.taken;
  const heard = returned === undefined ? 'no reply' : shorten(err ?? null);
  return [
    seen(run, arrived, `executes the put of ${shorten(written)}, and ${run.name(from)} gets ${heard}`),
    mistake(run, found.end, `returns ErrVersion from a retry, although an earlier attempt got ${heard}`, 'err-maybe'),
  ];
};

/** A clerk that waits keeps asking one server, which does not lead or cannot be reached. */
export const asksOneServer: MistakeDetector = (run) =>
  firstOf(pendingOf(run), ({ requests }) => {
    const last = requests.at(-1);
    if (last === undefined || groupOf(run, last.to).length === 1) return undefined;
    const isVain = ({ to, lost, value }: typeof last) =>
      to === last.to &&
      (lost?.what === 'request' || /WrongLeader(?!":false)/i.test(run.record.texts[value ?? -1] ?? ''));
    const ended = requests.slice(0, -1);
    const vain = ended.slice(ended.findLastIndex((request) => !isVain(request)) + 1);
    if (vain.length <= TRIES_MAX || vain[0]!.sent > endOf(run)) return undefined;
    return [
      mistake(
        run,
        vain[1]!.sent,
        `tries ${run.name(last.to)} ${showTimes(vain.length)} without success, and no other server`,
        'next-server',
      ),
    ];
  });

/** A server owes a client an answer long after it has stopped leading. */
export const owedAnswer: MistakeDetector = (run) =>
  firstOf(pendingOf(run), ({ requests }) => {
    const last = requests.at(-1);
    if (last?.arrived === undefined || last.replied !== undefined || last.failed !== undefined) return undefined;
    const { to, from, name, arrived } = last;
    const deposed = stepsOf(run, to, arrived).find(({ role }) => role !== undefined);
    if (
      deposed === undefined ||
      deposed.isRestart ||
      !run.statusAt(to, arrived).isLeader ||
      msBetween(run, deposed.event) < NOTICE_MS
    )
      return undefined;
    return [
      seen(run, arrived, `gets ${name} from ${run.name(from)}`),
      mistake(run, deposed.event, `steps down, and never answers the ${name} from ${run.name(from)}`, 'stop-waiting'),
    ];
  });

/** A server's answer lacks a write that the server knows from a snapshot alone. */
export const lostInSnapshot: MistakeDetector = (run, { evidence }) => {
  // With several groups, a write may also have been lost on its way from one to another.
  if (raftGroups(run).length !== 1) return undefined;
  const log = new Map(
    run.record.steps.flatMap(({ applies = [] }) => applies.map(({ index, command }) => [index, command] as const)),
  );
  const requests = attemptsOf(run).flatMap((attempts) => attempts.requests);
  return firstOf(
    answeredIn(
      run,
      evidence.filter(({ role }) => role === 'mistake'),
    ),
    ({ name, key, to, value, replied = 0 }) => {
      const answer = field(run.value(value), 'value');
      if (name !== 'Get' || typeof key !== 'string' || typeof answer !== 'string') return undefined;
      const done = new Set(
        requests.filter((request) => request.key === key && request.err === 'OK').map(({ written }) => written),
      );
      const writes = [...log].flatMap(([index, command]) => {
        const { op = '', args = [] } = operationIn(run.value(command)) ?? {};
        const text = args.find((arg) => arg !== key && done.has(arg));
        if (index > run.appliedAt(to, replied) || !args.includes(key) || typeof text !== 'string') return [];
        return { index, isAppend: /^append$/i.test(op), isSeen: answer.includes(text), text };
      });
      const visible = writes.slice(writes.findLastIndex(({ isAppend, isSeen }) => !isAppend && isSeen) + 1);
      const lost = visible.find((write) => !write.isSeen && writes.find(({ text }) => text === write.text) === write);
      const steps = stepsOf(run, to, 0, replied);
      const life = steps.slice(steps.findLastIndex(({ told }) => told === 'boot'));
      if (lost === undefined || life.some(({ applies }) => applies?.some(({ index }) => index === lost.index)))
        return undefined;
      const restored = life.findLast(({ installs, isRestart }) => isRestart || installs !== undefined);
      if (restored === undefined) return undefined;
      const what = `${restored.isRestart ? 'restarts from' : 'gets'} a snapshot, and then lacks ${shorten(lost.text)}, which index ${lost.index} wrote to ${shorten(key)}`;
      return [mistake(run, restored.event, what, 'restore-snapshot')];
    },
  );
};
