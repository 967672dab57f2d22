import { showNumber } from '../../../base/show-number.ts';
import { freshReads } from '../../../contract/services.ts';
import { shorten } from '../../record/describe-step.ts';
import { groupOf } from '../../record/raft-calls.ts';
import { isSeenLeader } from '../../record/recorded-run.ts';
import { attemptsOf, pendingOf, type Request, showRequest } from '../../record/requests.ts';
import type { Trail } from '../../trail/trail.ts';
import { missedWrites, READ } from '../../trail/trail.ts';
import type { Obligation } from '../obligation.ts';
import { endOf, firstOf, mistake, msBetween, seen, stepsOf } from '../obligation.ts';

/** A clerk may try a server at most this many times before it turns to the next. */
const TRIES_MAX = 5;
/** A service notices a new term within this time. */
const NOTICE_MS = 2_000;

/** A server that is behind answers no read from its own state. */
export const readsThroughLog: Obligation<Trail> = ({ run, failure, answer, operation }) => {
  const { to = -1, arrived, replied = 0 } = answer ?? {};
  // A test that objects to any answer from a minority names no step.
  const isUnnamed = failure.property === freshReads.name && failure.evidence.length === 0;
  const wrong =
    isUnnamed && answer !== undefined
      ? mistake(run, replied, `answers ${showRequest(run, answer)}`)
      : failure.evidence.find(({ event, role }) => event === replied && role === 'mistake');
  const isBehind = groupOf(run, to).some((node) =>
    stepsOf(run, node, 0, replied).some(({ applies }) => (applies?.at(-1)?.index ?? 0) > run.appliedAt(to, replied)),
  );
  if (wrong === undefined || arrived !== replied || !isBehind || !READ.test(operation?.method ?? '')) return undefined;
  return [
    {
      ...wrong,
      text: `${wrong.text}, without going through the log`,
      rule: 'read-through-log',
      field: 'value',
      isOfHandler: true,
    },
  ];
};

/** A write is reported as done only after a server has applied and confirmed it. */
export const confirmsAppliedWrites: Obligation<Trail> = (trail) => {
  const { run, operation, failure, entries } = trail;
  const isNamed = failure.evidence.at(-1)?.role === 'mistake' && failure.evidence.at(-1)?.node === operation?.node;
  const commands = entries.map(({ command }) => run.record.texts[command] ?? '');
  const isLogged = ({ written }: Request) => commands.some((text) => text.includes(JSON.stringify(written)));
  const isPlain = ({ key, written }: Request) => key === trail.key && /^[\w .-]{1,40}$/.test(String(written ?? ''));
  const own = attemptsOf(run).filter(({ end, requests }) => end !== undefined && requests.some(isPlain));
  // Values that are encoded in the log are found for no write.
  const isReadable = own.some(({ requests }) => requests.filter(isPlain).some(isLogged));
  const unlogged = isReadable ? own.filter(({ requests }) => !requests.filter(isPlain).some(isLogged)) : [];
  const writes = [...missedWrites(trail), ...(isNamed && operation ? [operation] : []), ...unlogged];
  return firstOf(writes, (write) => {
    const { method, requests, value, end = 0, call } = write;
    if (!/^(put|append|join|leave|move)$/.test(method) || (run.value(value) ?? 'OK') !== 'OK' || requests.length === 0)
      return undefined;
    const taken = requests.findLast(({ err, returned }) => returned !== undefined && !String(err).startsWith('Err'));
    if (taken?.replied === undefined)
      return [
        {
          ...mistake(run, end, `returns from ${showRequest(run, requests[0]!)}, which no server has confirmed`),
          effect: 'return',
        },
      ];
    // Commands that cannot be read show no write at all.
    const isUnseen = (isNamed || entries.length > 0) && !entries.some(({ event }) => event > call && event <= end);
    if (groupOf(run, taken.to).length === 1 || !(isUnseen || unlogged.includes(write))) return undefined;
    return [
      {
        ...mistake(run, taken.replied, `confirms ${showRequest(run, taken)}, although no server has applied it`),
        // A request that waits for the log is answered by whoever wakes it.
        ...(run.step(taken.replied)?.applies
          ? { effect: 'wake', isUnchecked: true, handledIn: taken.arrived ?? null }
          : { field: 'err' }),
      },
    ];
  });
};

/** A clerk returns no ErrVersion if an earlier request of the same put may have been executed. */
export const admitsMaybe: Obligation<Trail> = ({ run, key, failure }) => {
  const denied = attemptsOf(run).flatMap(({ end = 0, requests, value }) => {
    const puts = run.value(value) === 'ErrVersion' ? requests.filter((each) => each.key === key && !each.isCopy) : [];
    const earlier = puts.slice(0, -1);
    const isNamed = failure.evidence.some(({ event }) => event === end || event === puts.at(-1)?.replied);
    const taken =
      earlier.find(({ err }) => err === 'OK') ?? earlier.find(({ arrived, replied }) => isNamed && arrived !== replied);
    return taken === undefined ? [] : { end, taken, isNamed };
  });
  const found = denied.find(({ isNamed }) => isNamed) ?? denied.at(-1);
  if (found === undefined) return undefined;
  const { arrived = 0, written = null, from, err, returned } = found.taken;
  const heard = returned === undefined ? 'no reply' : shorten(err ?? null);
  return [
    seen(run, arrived, `accepts the put of ${shorten(written)}, and ${run.name(from)} gets ${heard}`),
    {
      ...mistake(
        run,
        found.end,
        `returns ErrVersion from a retry, although an earlier attempt got ${heard}`,
        'err-maybe',
      ),
      effect: 'return',
    },
  ];
};

/** A clerk returns ErrMaybe only for a retry that has got a reply. */
export const maybeNeedsRetry: Obligation<Trail> = ({ run, key, failure: { evidence }, operation }) =>
  firstOf(attemptsOf(run), (attempts) => {
    const { method, end = 0, requests, value } = attempts;
    if (method !== 'put' || run.value(value) !== 'ErrMaybe') return undefined;
    const puts = requests.filter((each) => each.key === key && !each.isCopy);
    const answered = puts.filter(({ returned }) => returned !== undefined);
    // A clerk of a sharded service may give up on a group that is gone.
    const isNamed = attempts === operation || evidence.some(({ event }) => event === end);
    if (answered.length > 0 ? puts.length > 1 : !isNamed || puts.length === 0) return undefined;
    const got = answered[0] ? `its only request got ${answered[0].err}` : 'none of its requests got a reply';
    return [{ ...mistake(run, end, `returns ErrMaybe, although ${got}`, 'only-maybe'), effect: 'return' }];
  });

/** A clerk that waits does not keep asking a server which does not lead or cannot be reached. */
export const triesEveryServer: Obligation<Trail> = ({ run }) =>
  firstOf(pendingOf(run), ({ requests }) => {
    const last = requests.at(-1);
    if (last === undefined || groupOf(run, last.to).length === 1) return undefined;
    const isVain = ({ to, lost, value }: Request) =>
      to === last.to &&
      (lost?.what === 'request' || /WrongLeader(?!":false)/i.test(run.record.texts[value ?? -1] ?? ''));
    const ended = requests.slice(0, -1);
    const vain = ended.slice(ended.findLastIndex((request) => !isVain(request)) + 1);
    if (vain.length <= TRIES_MAX || vain[0]!.sent > endOf(run)) return undefined;
    const what = `makes ${showNumber(vain.length)} attempts at ${run.name(last.to)} without success, and tries no other server`;
    return [mistake(run, vain[1]!.sent, what, 'next-server')];
  });

/** A server that has stopped leading answers the requests that wait there. */
export const answersWhenDeposed: Obligation<Trail> = ({ run }) =>
  firstOf(pendingOf(run), ({ requests }) => {
    const last = requests.at(-1);
    if (last?.arrived === undefined || last.replied !== undefined || last.failed !== undefined) return undefined;
    const { to, from, name, arrived } = last;
    const deposed = stepsOf(run, to, arrived).find(({ role }) => role !== undefined);
    if (deposed === undefined || deposed.isRestart || !isSeenLeader(run.statusAt(to, arrived).role)) return undefined;
    if (msBetween(run, deposed.event) < NOTICE_MS) return undefined;
    return [
      { ...seen(run, arrived, `gets ${name} from ${run.name(from)}`), isCause: true },
      {
        ...mistake(
          run,
          deposed.event,
          `steps down, and never answers the ${name} from ${run.name(from)}`,
          'stop-waiting',
        ),
        handledIn: arrived,
        isBlocked: true,
      },
    ];
  });
