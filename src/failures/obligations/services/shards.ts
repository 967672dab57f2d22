import { groupBy } from '../../../base/group-by.ts';
import { field, operationIn, shorten } from '../../record/describe-step.ts';
import { numberIn } from '../../record/raft-calls.ts';
import { groupName, type Request, requestsOf, showRequest } from '../../record/requests.ts';
import { planIn } from '../../trail/config-changes.ts';
import { serviceChanges } from '../../trail/holdings.ts';
import type { Trail } from '../../trail/trail.ts';
import type { KeyEvent } from '../key-event.ts';
import type { Obligation } from '../obligation.ts';
import { asCause, cause, firstOf, mistake, seen, stepsOf } from '../obligation.ts';
import { wrongRestore } from './restored-state.ts';

type Answered = Request & { replied: number };

/** So many written values are looked for in the handovers. */
const SAMPLES_MAX = 20;
const KEY_SAMPLES_MAX = 100;
const SERVED = /^(OK|ErrNoKey|ErrVersion)$/;
/** Is the value of a put written alike in JSON and in gob, and too long to be found by chance? */
const isPlain = ({ written }: Request) => typeof written === 'string' && /^[\w .-]{4,200}$/.test(written);
const isInstall = ({ name }: Request) => name.startsWith('Install');

/** The requests of the trail that were answered with OK up to the failure, in that order: moves of the shard, and puts. */
function doneOn({ requests, answer }: Trail): { moves: Answered[]; writes: Answered[] } {
  const done = requests
    .filter((each): each is Answered => each.err === 'OK' && (each.replied ?? 0) <= (answer?.replied ?? 0))
    .sort((a, b) => a.replied - b.replied);
  return {
    moves: done.filter(({ shard, num }) => shard >= 0 && num >= 0),
    writes: done.filter(({ name }) => name === 'Put'),
  };
}

/** A stale move may be answered with OK, as long as it changes nothing. Without variables that is unknown. */
function mayHaveEffect({ run, code, marks, holdings, entries }: Trail, move: Answered): boolean {
  const step = run.step(move.replied);
  if (code === undefined || step === undefined) return true;
  const isNewer = ({ command }: { command: number }) => {
    const { names = [], args = [] } = operationIn(run.value(command)) ?? {};
    return names.some((name, place) => /num$/i.test(name) && Number(args[place]) > move.num);
  };
  if (step.installs !== undefined || step.applies?.some(isNewer)) return false;
  // Puts that are applied in the same step change the variables below a key.
  const isOfShard = (path: readonly string[]) => path.includes(marks.at(-1) ?? '') && !path.join('').includes('["');
  const isPut = entries.some((entry) => step.applies?.some(({ command }) => command === entry.command));
  return (
    (!isPut && holdings.some((holding) => holding.step === step)) ||
    serviceChanges(code, step).some(([path]) => isOfShard(path))
  );
}

function lateMove({ run }: Trail, latest: Answered, late: Answered): KeyEvent[] {
  const when =
    late.num < latest.num ? `after a request with num ${latest.num}` : 'a second time, after writes to the shard';
  return [
    seen(run, latest.replied, `executes ${showRequest(run, latest)}`),
    {
      ...mistake(run, late.replied, `replies OK to ${showRequest(run, late)} ${when}`, 'shard-number'),
      isUnchecked: true,
    },
  ];
}

/** A stale move changes nothing. Where a controller moves the shards, a group serves one from its installing to its freezing. */
export const shardHasOneOwner: Obligation<Trail> = (trail) => {
  const { run, answer, requests, key = '' } = trail;
  const { moves, writes } = doneOn(trail);
  // A write that the wrong group has taken is missed later, at the right one.
  return firstOf(answer === undefined ? [] : [answer, ...writes.toReversed()], (request) => {
    const { to, err = null, sent, replied = 0 } = request;
    const isThere = (move: Request) => groupName(run, move.to) === groupName(run, to);
    const own = moves.filter((move) => isThere(move) && move.replied <= replied);
    const [latest] = own.toSorted((a, b) => b.num - a.num);
    // A group may carry out a move without ever saying OK.
    const isChanging = requests.some(
      (move) => isThere(move) && move.num > (latest?.num ?? 0) && (move.arrived ?? replied) < replied,
    );
    if (latest === undefined) return undefined;
    const later = own.filter((move) => move.replied > latest.replied && mayHaveEffect(trail, move));
    const isServed = SERVED.test(String(err));
    if (isInstall(latest) && isServed) {
      const isAfterWrite = (move: Answered) =>
        writes.some((write) => write.replied > latest.replied && write.replied < move.replied);
      const late =
        later.find(({ num }) => num < latest.num) ?? (request === answer ? later.findLast(isAfterWrite) : undefined);
      return late && lateMove(trail, latest, late);
    }
    // Groups that move shards by themselves begin and cease to serve them without a request.
    if (requestsOf(run).some((each) => groupName(run, each.to) === groupName(run, latest.from))) return undefined;
    if (isChanging || isInstall(latest) === isServed || err === 'ErrWrongLeader') return undefined;
    if ((isServed ? (request.arrived ?? 0) : sent) < latest.replied) return undefined;
    const late = later.findLast((move) => isInstall(move) === isServed);
    if (late !== undefined) return lateMove(trail, latest, late);
    const executes = `executes ${showRequest(run, latest)}`;
    const refuses = `${executes}, but its group still replies ${shorten(err)} for key ${shorten(key)} of that shard`;
    const refusal: KeyEvent = {
      ...cause(run, replied, `replies ${shorten(err)} for key ${shorten(key)}`),
      field: 'err',
    };
    const restore = stepsOf(run, to, latest.replied, replied).findLast(
      ({ isRestart, installs }) => isRestart || installs,
    );
    if (!isServed && restore !== undefined) {
      const result = `it later replies ${shorten(err)} for key ${shorten(key)}`;
      const restores = wrongRestore(run, restore, result).map(asCause);
      return [cause(run, latest.replied, executes), ...restores, { ...refusal, role: 'consequence', isMain: true }];
    }
    if (!isServed)
      return [mistake(run, latest.replied, refuses, 'serve-installed'), { ...refusal, role: 'consequence' }];
    const what = `answers ${request.name} ${shorten(key)} with ${err} after ${showRequest(run, latest)}`;
    return [seen(run, latest.replied, executes), mistake(run, replied, what, 'refuse-frozen')];
  });
};

/** Every handover of a shard has its last acknowledged write. */
export const handoversKeepWrites: Obligation<Trail> = (trail) => {
  const { run, answer, key = '' } = trail;
  const done = doneOn(trail);
  const write = done.writes.findLast(({ replied }) => replied < (answer?.sent ?? 0));
  const { written = null, replied: since = 0 } = write ?? {};
  // A later put may have taken effect without anybody hearing of it.
  const versionOf = (put: Request | undefined) => numberIn(run.value(put?.args), 'version');
  const current = trail.requests.filter((put) => put.name === 'Put' && versionOf(put) >= versionOf(write));
  const shows = ({ args, value = -1 }: Request, puts: readonly Request[]) =>
    puts.some((put) => [args, value].some((id) => run.record.texts[id]?.includes(String(put.written))));
  const has = (move: Request) => shows(move, current);
  // In another encoding, such as base64, no handover shows any value.
  const samples = [...requestsOf(run).filter(isPlain).slice(0, SAMPLES_MAX), ...current.slice(0, 1)];
  // A key that many clients write soon has none of the run's first values.
  samples.push(...done.writes.filter(isPlain).slice(-KEY_SAMPLES_MAX));
  const isReadable = current.every(isPlain) && requestsOf(run).some((move) => move.shard >= 0 && shows(move, samples));
  const moves = isReadable && current.length > 0 ? done.moves.filter(({ replied }) => replied >= since) : [];
  const installOf = ({ num }: Request) => done.moves.find((move) => isInstall(move) && move.num === num);
  const empty = moves.find(
    (move) =>
      move.name.startsWith('Freeze') &&
      (installOf(move)?.replied ?? 0) > since &&
      ![move, installOf(move)].some((each) => each === undefined || has(each)),
  );
  if (empty === undefined) return undefined;
  const lacks = mistake(
    run,
    empty.replied,
    `answers ${showRequest(run, empty)} without ${shorten(written)}, the value of ${shorten(key)}`,
  );
  const earlier = moves.filter(
    ({ to, replied }) => groupName(run, to) === groupName(run, empty.to) && replied < empty.replied,
  );
  const newerThan = (move: Answered) => earlier.find(({ num, replied }) => num > move.num && replied < move.replied);
  const late = earlier
    .slice(earlier.findLastIndex((move) => has(move) && !newerThan(move)) + 1)
    .find((move) => newerThan(move) && mayHaveEffect(trail, move));
  if (late !== undefined) return [...lateMove(trail, newerThan(late)!, late), { ...lacks, role: 'consequence' }];
  const deleted = earlier.findLast(({ name, num }) => name.startsWith('Delete') && num === empty.num);
  if (deleted === undefined || (installOf(empty)?.replied ?? 0) < deleted.replied)
    return [{ ...lacks, field: 'state' }];
  const what = `sends ${showRequest(run, deleted)} before any group has installed the shard`;
  return [mistake(run, deleted.sent, what, 'move-in-order'), { ...lacks, role: 'consequence' }];
};

/** Controllers send a shard to one group under one number. */
export const controllersShareOnePlan: Obligation<Trail> = ({ run, requests }) => {
  const installs = requests.filter((request) => isInstall(request) && request.shard >= 0 && request.num >= 0);
  return firstOf(groupBy(installs, ({ shard, num }) => `${shard} ${num}`).values(), ([first, ...later]) => {
    const second = later.find(
      ({ from, to }) => from !== first?.from && groupName(run, to) !== groupName(run, first!.to),
    );
    if (first === undefined || second === undefined) return undefined;
    const sends = (request: Request) => `sends ${showRequest(run, request)} to ${run.name(request.to)}`;
    const plans = requestsOf(run).filter((put) => put.name === 'Put' && numberIn(planIn(put), 'num') === first.num);
    const stored = plans.filter(({ err }) => err === 'OK').sort((a, b) => (a.replied ?? 0) - (b.replied ?? 0));
    const rival = stored.find((put) => put.written !== stored[0]?.written);
    const isStored = ({ to, shard }: Request) => {
      const shards = field(planIn(stored[0]), 'shards');
      return Array.isArray(shards) && groupName(run, to).endsWith(`-${shards[shard]}-`);
    };
    const [right, wrong] = isStored(second) ? [second, first] : [first, second];
    const clash = mistake(run, wrong.sent, `${sends(wrong)}: two configurations have the number ${first.num}`);
    const lost = plans.findLast(({ from, returned = Number.NaN }) => from === wrong.from && returned <= wrong.sent);
    const shown: KeyEvent[] = [seen(run, right.sent, sends(right)), { ...clash, role: 'consequence' }];
    if (rival !== undefined && rival.sent < wrong.sent) {
      const what = `puts a second configuration with the number ${first.num}, although one is stored already`;
      return [...shown, { ...mistake(run, rival.sent, what), effect: 'put' as const }];
    }
    const move = requestsOf(run).find(
      ({ from, num, sent }) => from === wrong.from && num === first.num && sent >= (lost?.returned ?? 0),
    );
    if (!isStored(right) || move === undefined) return [shown[0]!, clash];
    const what = `begins to move shards for its own configuration ${first.num}, although that of ${run.name(stored[0]!.from)} is stored`;
    const learns = `goes on after its put of configuration ${first.num} has been rejected`;
    const before =
      lost?.returned && lost.err !== 'OK' ? [{ ...cause(run, lost.returned, learns), effect: 'put' as const }] : [];
    return [...before, ...shown, { ...mistake(run, move.sent, what, 'stored-plan'), isUnchecked: true }];
  });
};

/** A configuration of the older lab gives a group to every shard, or to none. */
export const everyShardHasGroup: Obligation<Trail> = ({ run }) =>
  firstOf(requestsOf(run), ({ method, value, replied = 0 }) => {
    if (!/query|command/i.test(method) || !/"shards":/i.test(run.record.texts[value ?? -1] ?? '')) return undefined;
    const config = Object.values(run.value(value) ?? {}).find((part) => field(part, 'shards') !== undefined);
    const shards = field(config, 'shards');
    if (!Array.isArray(shards) || !shards.includes(0) || shards.every((gid) => gid === 0)) return undefined;
    const what = `returns configuration ${numberIn(config, 'num')}, in which no group has shard ${shards.indexOf(0)}: ${shorten(shards, 70)}`;
    return [mistake(run, replied, what, 'assign-every-shard')];
  });
