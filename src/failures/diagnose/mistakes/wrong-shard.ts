import { key2shard } from '../../../sdk/shardkv1.ts';
import { field, shorten } from '../../record/describe-step.ts';
import { oncePerRun } from '../../record/once-per-run.ts';
import { groupOf, numberIn } from '../../record/raft-calls.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import type { KeyEvent } from '../key-event.ts';
import { firstOf, type MistakeDetector, mistake, seen } from './detector.ts';
import { answeredIn, attemptsOf, pendingOf, type Request, requestOf } from './requests.ts';

/** A step of a change of configuration, in the sharded service since 2025, that a group has answered with OK. */
interface Move extends Request {
  shard: number;
  num: number;
  replied: number;
}

/** Solutions of the older lab may have RPCs with the same names, but they have another function for shards. */
function isSince2025({ record }: RecordedRun): boolean {
  return record.nodes.some(({ name }) => name === 'config server');
}

const movesOf = oncePerRun((run): readonly Move[] => {
  const steps = run.record.messages.filter(({ method }) => /\b(Freeze|Install|Delete)(Shard)?$/.test(method));
  if (!isSince2025(run)) return [];
  return steps
    .map((message) => {
      const args = run.value(message.args);
      return {
        ...requestOf(run, message),
        shard: numberIn(args, 'shard'),
        num: numberIn(args, 'num'),
        replied: message.replied ?? 0,
      };
    })
    .filter(({ err, num }) => err === 'OK' && num >= 0)
    .sort((a, b) => a.replied - b.replied);
});

/** The steps of a request's shard at the group that was asked, and the first one of the latest change. */
function historyOf(run: RecordedRun, { key, to, replied = 0 }: Request): { moves: Move[]; latest: Move } | undefined {
  if (typeof key !== 'string') return undefined;
  const [shard, group] = [key2shard(key), groupOf(run, to)];
  const moves = movesOf(run).filter(
    (move) => move.shard === shard && group.includes(move.to) && move.replied <= replied,
  );
  const [latest] = moves.toSorted((a, b) => b.num - a.num);
  return latest && { moves: moves.filter((move) => move.replied > latest.replied), latest };
}

function show({ name, shard, num }: Move): string {
  return `${name}(shard ${shard}, num ${num})`;
}

function isInstall({ name }: Move): boolean {
  return name.startsWith('Install');
}

function lateStep(run: RecordedRun, latest: Move, late: Move): KeyEvent[] {
  const what = `replies OK to ${show(late)} ${late.num < latest.num ? `after a request with num ${latest.num}` : 'a second time, after writes to the shard'}`;
  return [seen(run, latest.replied, `executes ${show(latest)}`), mistake(run, late.replied, what, 'shard-number')];
}

/** A wrong answer comes from a shard that the group has given away, or that a late step has changed. */
export const wrongShardAnswer: MistakeDetector = (run, { evidence }) => {
  const told = evidence.map(({ text }) => text).join('\n');
  const wrong = answeredIn(
    run,
    evidence.filter(({ role }) => role === 'mistake'),
  ).find(({ key }) => told.includes(JSON.stringify(key)));
  if (wrong?.replied === undefined || movesOf(run).length === 0) return undefined;
  const served = attemptsOf(run)
    .flatMap(({ requests }) => requests)
    .filter(
      ({ key, err, replied = 0 }) =>
        key === wrong.key &&
        typeof err === 'string' &&
        /^(OK|ErrNoKey|ErrVersion)$/.test(err) &&
        replied <= (wrong.replied ?? 0),
    );
  // A write that the wrong group has taken is missed later, at the right one.
  const writes = served.filter(({ name, err }) => name === 'Put' && err === 'OK');
  const found = firstOf([wrong, ...writes.toReversed()], (request) => {
    const history = historyOf(run, request);
    if (history === undefined) return undefined;
    const { moves, latest } = history;
    if (isInstall(latest)) {
      const isAfterWrite = (move: Move) =>
        writes.some(({ replied = 0 }) => replied > latest.replied && replied < move.replied);
      const late =
        moves.find(({ num }) => num < latest.num) ?? (request === wrong ? moves.findLast(isAfterWrite) : undefined);
      return late && lateStep(run, latest, late);
    }
    if ((request.arrived ?? 0) < latest.replied || isComingBack(run, latest, request)) return undefined;
    const late = moves.findLast(isInstall);
    if (late !== undefined) return lateStep(run, latest, late);
    const what = `answers ${request.name} ${shorten(request.key ?? null)} with ${request.err} after ${show(latest)}`;
    return [
      seen(run, latest.replied, `executes ${show(latest)}`),
      mistake(run, request.replied ?? 0, what, 'refuse-frozen'),
    ];
  });
  return (
    found ??
    lostOnTheWay(
      run,
      writes.findLast(({ replied = 0 }) => replied < wrong.sent),
      wrong,
    )
  );
};

/** The first handover of a shard that lacks the last write, although an earlier one had it. */
function lostOnTheWay(run: RecordedRun, write: Request | undefined, wrong: Request): KeyEvent[] | undefined {
  if (typeof write?.key !== 'string' || typeof write.written !== 'string') return undefined;
  const { key, written, replied: since = 0 } = write;
  const moves = movesOf(run).filter(
    ({ shard, replied }) => shard === key2shard(key) && replied > since && replied <= (wrong.replied ?? 0),
  );
  const carries = ({ args, value = -1 }: Move) =>
    [args, value].some((text) => run.record.texts[text]?.includes(written));
  const isPassedOn = ({ num }: Move) =>
    moves
      .filter((move) => isInstall(move) && move.num === num)
      .slice(0, 1)
      .some((move) => !carries(move));
  const empty = moves.find(
    (move) =>
      move.name.startsWith('Freeze') &&
      !carries(move) &&
      isPassedOn(move) &&
      moves.some((full) => carries(full) && full.num <= move.num),
  );
  if (empty === undefined) return undefined;
  const earlier = moves.filter(({ to, replied }) => groupOf(run, empty.to).includes(to) && replied < empty.replied);
  const lastFull = earlier.findLastIndex(carries);
  const late = earlier.find(
    (move, place) => place > lastFull && earlier.slice(0, place).some(({ num }) => num > move.num),
  );
  const latest = earlier.find(({ num }) => num > (late?.num ?? Number.NaN));
  const lacks = mistake(
    run,
    empty.replied,
    `answers ${show(empty)} without ${shorten(written)}, the value of ${shorten(key)}`,
  );
  if (late !== undefined && latest !== undefined)
    return [...lateStep(run, latest, late), { ...lacks, role: 'consequence' }];
  const deleted = earlier.findLast(({ name, num }) => name.startsWith('Delete') && num === empty.num);
  if (
    deleted === undefined ||
    moves.some((move) => isInstall(move) && move.num === empty.num && move.replied < deleted.replied)
  )
    return [lacks];
  return [
    mistake(
      run,
      deleted.replied,
      `executes ${show(deleted)} before any group has installed the shard`,
      'move-in-order',
    ),
    { ...lacks, role: 'consequence' },
  ];
}

/** Has a later change of the shard reached the group? A group may carry out a step without ever saying OK. */
function isComingBack(run: RecordedRun, { shard, num, to }: Move, { replied = 0 }: Request): boolean {
  const group = groupOf(run, to);
  return run.record.messages.some(
    ({ method, args, arrived = Number.NaN, to: receiver }) =>
      arrived < replied &&
      group.includes(receiver) &&
      /Freeze|Shard$/.test(method) &&
      numberIn(run.value(args), 'shard') === shard &&
      numberIn(run.value(args), 'num') > num,
  );
}

/** A group refuses a shard that it has been given, and that no later change has taken away. */
export const refusedShard: MistakeDetector = (run) =>
  firstOf(pendingOf(run), ({ requests }) => {
    const refused = requests.findLast(
      ({ err, to }) => typeof err === 'string' && err !== 'ErrWrongLeader' && groupOf(run, to).length > 1,
    );
    const history = refused && historyOf(run, refused);
    if (refused === undefined || history === undefined || /^(OK|ErrNoKey|ErrVersion)$/.test(String(refused.err)))
      return undefined;
    const { moves, latest } = history;
    if (!isInstall(latest) || isComingBack(run, latest, refused) || refused.sent < latest.replied) return undefined;
    const first = requests.find(
      ({ err, to, sent }) => err === refused.err && sent > latest.replied && groupOf(run, to).includes(latest.to),
    );
    const late = moves.find((move) => !isInstall(move) && move.replied <= (first?.replied ?? 0));
    if (late !== undefined) return lateStep(run, latest, late);
    const what = `executes ${show(latest)}, but its group still replies ${shorten(refused.err ?? null)} for key ${shorten(refused.key ?? null)} of that shard`;
    return [mistake(run, latest.replied, what, 'serve-installed')];
  });

/** A client waits for a shard at a group that has not been given it. */
export const absentShard: MistakeDetector = (run) =>
  firstOf(pendingOf(run), ({ requests }) => {
    const refused = requests.findLast(
      ({ err, to }) => typeof err === 'string' && err !== 'ErrWrongLeader' && groupOf(run, to).length > 1,
    );
    if (refused?.err !== 'ErrWrongGroup' || typeof refused.key !== 'string' || !isSince2025(run)) return undefined;
    const latest = historyOf(run, refused)?.latest;
    const reason =
      latest === undefined
        ? `no request to move shard ${key2shard(refused.key)} has reached its group`
        : `the latest change there began with ${show(latest)}`;
    return [mistake(run, refused.replied ?? 0, `keeps replying ErrWrongGroup for ${shorten(refused.key)}: ${reason}`)];
  });

/** The controller of the older lab hands out a configuration in which some shards have a group and others have none. */
export const orphanedShard: MistakeDetector = (run) =>
  firstOf(run.record.messages, ({ method, value, replied = 0 }) => {
    if (!/query|command/i.test(method) || !/"shards":/i.test(run.record.texts[value ?? -1] ?? '')) return undefined;
    const config = Object.values(run.value(value) ?? {}).find((part) => field(part, 'shards') !== undefined);
    const shards = field(config, 'shards');
    if (!Array.isArray(shards) || !shards.includes(0) || shards.every((gid) => gid === 0)) return undefined;
    const what = `returns configuration ${numberIn(config, 'num')}, in which no group has shard ${shards.indexOf(0)}: ${shorten(shards, 70)}`;
    return [mistake(run, replied, what, 'assign-every-shard')];
  });
