import { groupBy } from '../../../base/group-by.ts';
import { showPath } from '../../../harness/nodes/variables/value.ts';
import { exactlyOnce } from '../../../labs/key-value/properties.ts';
import type { RecordedStep } from '../../../labs/lab-test/observed-run/run-record.ts';
import { field, operationIn, shorten, showCommand } from '../../record/describe-step.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import { groupName, showRequest } from '../../record/requests.ts';
import type { KeyEvent } from '../key-event.ts';
import { firstOf, mistake, seen, stepsOf } from '../mistakes/detector.ts';
import { type Holding, serviceChanges, VALUE_END_CHARS } from './holdings.ts';
import { type Entry, missedWrites, overwritesOf, type StepCheck, type Trail } from './trail.ts';

/** The value of a variable at a server that has applied the log up to an index. */
interface Reading {
  node: number;
  index: number;
  holding: Holding | undefined;
  /** The server's last start from its disk, or its last snapshot from Raft. */
  restore: RecordedStep | undefined;
}

/** So many readings after a restore are compared, until one has a counterpart. */
const READINGS_MAX = 8;

/** A server restores a snapshot, and then has another value than servers that have applied the same entries. */
export const lostInRestore: StepCheck = (trail) => {
  const { run, holdings, answer } = trail;
  if (holdings.length === 0) return lacksRestoredWrite(trail);
  return firstOf(
    groupBy(holdings, ({ path }) => path),
    ([path, own]) => {
      const lives = [...groupBy(readingsOf(run, own), ({ node, restore }) => `${node} ${restore?.event}`).values()];
      const trusted = lives.filter(([first]) => first?.restore === undefined);
      const found: KeyEvent[][] = [];
      for (const life of lives) {
        const { node, restore } = life[0]!;
        if (restore === undefined) continue;
        const peers = trusted.filter(([first]) => groupName(run, first!.node) === groupName(run, node));
        const [reading, due] = firstOf(life.slice(0, READINGS_MAX), (each) => counterpartOf(each, peers)) ?? [];
        if (reading?.holding?.whole === due?.holding?.whole) trusted.push(life);
        else {
          const [has, had] = [reading, due].map((each) => each?.holding?.after ?? 'absent');
          const result = `at index ${reading?.index}, ${showPath(path)} is ${has} instead of ${had}`;
          found.push(wrongRestore(run, restore, result));
        }
      }
      return found.find((events) => events.at(-1)?.node === answer?.to) ?? found[0];
    },
  );
};

/** The values before each step that applies entries. The service has then taken all earlier ones. */
function readingsOf(run: RecordedRun, holdings: readonly Holding[]): Reading[] {
  const changes = new Map(holdings.map((holding) => [holding.step, holding]));
  const now = run.record.nodes.map(
    (_, node): Omit<Reading, 'index'> => ({ node, holding: undefined, restore: undefined }),
  );
  return run.record.steps.flatMap((step) => {
    const { node, applies, installs, isRestart } = step;
    const before = now[node]!;
    const isRestore = isRestart || installs !== undefined;
    now[node] = { node, holding: changes.get(step) ?? before.holding, restore: isRestore ? step : before.restore };
    return applies === undefined || isRestore ? [] : { ...before, index: applies[0]!.index - 1 };
  });
}

/** A reading at the same index, or one before it whose value stays beyond that index. */
function counterpartOf(reading: Reading, lives: readonly Reading[][]): [Reading, Reading] | undefined {
  return firstOf(lives, (life) => {
    const place = life.findLastIndex(({ index }) => index <= reading.index);
    const [before, after] = [life[place], life[place + 1]];
    const isKnown = before?.index === reading.index || (after !== undefined && after.holding === before?.holding);
    return before !== undefined && isKnown ? [reading, before] : undefined;
  });
}

/** Without variables: an answer lacks a write that its server knows from a snapshot alone. */
function lacksRestoredWrite(trail: Trail): KeyEvent[] | undefined {
  const { run, answer: { to = -1, replied = 0 } = {}, entries, key = '' } = trail;
  // With several groups, a write may also have been lost on its way from one to another.
  if (new Set(entries.map(({ node }) => groupName(run, node))).size !== 1 || trail.marks.length > 1) return undefined;
  return firstOf(missedWrites(trail), ({ requests }) => {
    const written = requests.at(-1)?.written ?? null;
    const entry = entries.find(({ command }) => operationIn(run.value(command))?.args.includes(written));
    const restore = entry && restoreBeyond(run, entry, to, replied);
    const result = `it then lacks ${shorten(written)}, which index ${entry?.index} wrote to ${shorten(key)}`;
    return restore && wrongRestore(run, restore, result);
  });
}

/** The restore from which a server has an entry at some event, if it has not applied the entry itself. */
function restoreBeyond(run: RecordedRun, { index }: Entry, node: number, event: number): RecordedStep | undefined {
  const last = stepsOf(run, node, 0, event).findLast(
    ({ isRestart, installs, applies }) => isRestart || installs || applies?.some((each) => each.index === index),
  );
  const isApplied = last?.applies?.some((each) => each.index === index);
  return isApplied || run.appliedAt(node, event) < index ? undefined : last;
}

/** The run does not show whether the saving or the restoring has lost something, so both are told. */
export function wrongRestore(run: RecordedRun, restore: RecordedStep, result: string): KeyEvent[] {
  const saved = savingOf(run, restore);
  const what = `${restore.isRestart ? 'restarts from' : 'installs'} a snapshot; ${result}`;
  if (saved === undefined) return [mistake(run, restore.event, `restarts; ${result}`)];
  if (saved.persists?.findLast(({ snapshot }) => snapshot !== undefined && run.record.texts[snapshot] === ''))
    return [
      mistake(run, saved.event, 'saves its state without its snapshot', 'snapshot-at-start'),
      { ...seen(run, restore.event, `restarts; ${result}`), role: 'consequence' },
    ];
  return [
    { ...seen(run, saved.event, 'saves a snapshot'), isCause: true },
    mistake(run, restore.event, what, 'restore-snapshot'),
  ];
}

/** The step in which the snapshot was made that a server restarts from, or gets from another server. */
function savingOf(run: RecordedRun, { event, node, installs }: RecordedStep): RecordedStep | undefined {
  const installed = installs?.at(-1)?.snapshot;
  if (installed !== undefined)
    return run.record.steps.find(({ persists }) => persists?.some(({ snapshot }) => snapshot === installed));
  return stepsOf(run, node, 0, event - 1).findLast(({ persists }) =>
    persists?.some(({ snapshot }) => snapshot !== undefined),
  );
}

/** A request is in the log twice, which is right, and takes effect twice. */
export const appliedTwice: StepCheck = (trail) => {
  const { run, failure, entries, answer, key } = trail;
  const result = field(run.value(answer?.value), 'value');
  const pairs = [...groupBy(entries, ({ command }) => command).values()].flatMap(([first, ...later]) =>
    later.map((again) => [first!, again] as const),
  );
  const isInResultTwice = ({ command }: Entry) =>
    operationIn(run.value(command))?.args.some(
      (text) => typeof text === 'string' && text !== key && String(result).split(text).length > 2,
    );
  const isNoticed = failure.property === exactlyOnce.name;
  // A write whose effect has been wiped out is rightly applied again.
  const isUnexplained = failure.kind === 'safety' && overwritesOf(trail).length === 0;
  const [first, again] =
    pairs.find(([entry]) => isNoticed && isInResultTwice(entry)) ??
    pairs.find((pair) => isUnexplained && pair.every((entry) => changesAlone(trail, entry))) ??
    pairs.find((pair) => isNoticed && key === undefined && writesAlike(trail, pair)) ??
    [];
  if (first === undefined || again === undefined) return handledTwice(trail);
  const what = showCommand(run.value(first.command));
  const before = { ...seen(run, first.event, `applies ${what} at index ${first.index}`), index: first.index };
  const { to: node = again.node, replied = again.event } = answer ?? {};
  const own = stepsOf(run, node, 0, replied).findLast(({ applies }) =>
    applies?.some(({ command, index }) => index === again.index && command === again.command),
  );
  const twice = {
    ...mistake(run, own?.event ?? again.event, `applies ${what} again, at index ${again.index}`),
    index: again.index,
  };
  const isSameLog = groupName(run, first.node) === groupName(run, node);
  const restore = own && isSameLog ? restoreBeyond(run, first, node, own.event) : undefined;
  const saved = restore && savingOf(run, restore);
  if (restore === undefined || saved === undefined) return [before, twice];
  return [
    before,
    mistake(
      run,
      saved.event,
      `saves a snapshot, after whose restore the request of index ${first.index} is not recognized as a duplicate`,
      'restore-snapshot',
    ),
    { ...twice, role: 'consequence', isCause: true },
  ];
};

/** Has a step that applies this write, and no other one of the key, changed the key's variable? */
function changesAlone({ run, key, holdings, entries }: Trail, entry: Entry): boolean {
  const { args = [] } = operationIn(run.value(entry.command)) ?? {};
  const texts = args.flatMap((text) => (typeof text === 'string' && text !== key ? text.slice(-VALUE_END_CHARS) : []));
  return holdings.some(({ whole, step: { applies = [], installs } }) => {
    // Another entry of the step may have moved the key, with its shard.
    if (applies.length > 1 && !texts.some((text) => whole?.includes(text))) return false;
    const writes = entries.filter(({ index, command }) =>
      applies.some((each) => each.index === index && each.command === command),
    );
    return installs === undefined && writes.length === 1 && writes[0] === entry;
  });
}

/** Have the same statements changed the service's variables when a command was applied for the first time, and again? */
function writesAlike({ run, code }: Trail, pair: readonly Entry[]): boolean {
  const [first = [], again = []] = pair.map(({ event }) => {
    const step = run.step(event);
    return code && step?.applies?.length === 1
      ? serviceChanges(code, step).map(([, , site]) => code.statementAt(site))
      : [];
  });
  // The table of duplicates is written only the first time.
  const common = first.filter((statement) => again.includes(statement));
  return common.length * 2 > first.length;
}

/** The same for a server without a log: two copies of a request change the key's variable. */
function handledTwice({ run, requests, holdings, entries }: Trail): KeyEvent[] | undefined {
  const changes = new Set(holdings.map(({ step }) => step.event));
  const effective =
    entries.length > 0
      ? []
      : requests.filter(({ replied = 0, written }) => written !== undefined && changes.has(replied));
  return firstOf(groupBy(effective, ({ from, args }) => `${from} ${args}`).values(), ([first, again]) => {
    const isRetry = first !== undefined && again !== undefined && (again.isCopy || first.returned === undefined);
    if (!isRetry) return undefined;
    const what = showRequest(run, first);
    return [
      seen(run, first.replied ?? 0, `executes ${what}`),
      mistake(run, again.replied ?? 0, `executes a duplicate of ${what}`),
    ];
  });
}

/** A write is acknowledged, and has changed the key's variable on no server. */
export const neverStored: StepCheck = (trail) =>
  firstOf(trail.holdings.length === 0 ? [] : missedWrites(trail), ({ call, end = 0, requests }) => {
    const acknowledged = requests.findLast(({ err, returned }) => err === 'OK' && returned !== undefined);
    // An empty append changes nothing, and neither does a put of the value that is there.
    const text = String(acknowledged?.written);
    if (!/^[\w ]{1,40}$/.test(text) || trail.holdings.some(({ whole }) => whole?.includes(text))) return undefined;
    if (
      acknowledged?.replied === undefined ||
      trail.holdings.some(({ step }) => step.event > call && step.event <= end)
    )
      return undefined;
    const what = `replies OK to ${showRequest(trail.run, acknowledged)}, but ${showPath(trail.holdings[0]!.path)} has not changed on any server`;
    return [mistake(trail.run, acknowledged.replied, what)];
  });
