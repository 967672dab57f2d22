import { groupBy, groupsOf, uniqueBy } from '../../../base/group-by.ts';
import { exactlyOnce } from '../../../contract/services.ts';
import type { RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { hasAllStatements } from '../../record/completeness.ts';
import { field, operationIn, showCommand } from '../../record/describe-step.ts';
import { groupOf } from '../../record/raft-calls.ts';
import { groupName, showRequest } from '../../record/requests.ts';
import type { Focus } from '../../slice/focus.ts';
import { handoversOf } from '../../trail/handovers.ts';
import { type Holding, serviceChanges, VALUE_END_CHARS } from '../../trail/holdings.ts';
import { mismatchOf } from '../../trail/replicas.ts';
import { type Entry, mainWriteIn, overwritesOf, type Trail } from '../../trail/trail.ts';
import type { KeyEvent } from '../key-event.ts';
import type { Obligation } from '../obligation.ts';
import { cause, firstOf, mistake, seen, stepsOf } from '../obligation.ts';
import { showIdsIn } from './request-ids.ts';
import { afterRestore, ENCODED, restoreBeyond, wrongRestore } from './restored-state.ts';

/** A request may be in the log twice, but takes effect once. */
export const takesEffectOnce: Obligation<Trail> = (trail) => {
  const { run, failure, entries, answer, key } = trail;
  const result = field(run.value(answer?.value), 'value');
  const requests = groupsOf(entries, ({ command }) => command);
  const pairs = requests.flatMap((copies) => {
    // A copy may have been refused, or recognized as a duplicate.
    const effective = copies.length > 2 ? copies.filter((each) => isStored(trail, each)) : [];
    const [first, ...later] = effective.length > 1 ? effective : copies;
    return later.map((again) => [first!, again] as const);
  });
  const isInResultTwice = ({ command }: Entry) =>
    operationIn(run.value(command))?.args.some(
      (text) => typeof text === 'string' && text !== key && String(result).split(text).length > 2,
    );
  // Of more than two copies, a result does not tell which ones have taken effect.
  const isCertain = (pair: readonly Entry[]) =>
    requests.some((copies) => copies.length === 2 && copies[0] === pair[0]) ||
    pair.every((each) => isStored(trail, each));
  const isNoticed = failure.property === exactlyOnce.name;
  // A write whose effect has been wiped out is rightly applied again.
  const isUnexplained = failure.kind === 'safety' && overwritesOf(trail).length === 0;
  const [first, again] =
    pairs.find((pair) => isNoticed && isInResultTwice(pair[0]) && isCertain(pair)) ??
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
  const event = own?.event ?? again.event;
  const twice: KeyEvent = {
    ...mistake(run, event, `applies ${what} again, at index ${again.index}`),
    index: again.index,
    ...storing(trail, again),
  };
  const isSameLog = groupName(run, first.node) === groupName(run, node);
  const origin = isSameLog ? forgottenInRestore(trail, first, twice) : forgottenInMove(trail, first, twice);
  if (origin === undefined) return [before, twice];
  const isProved = origin.some(({ role }) => role === 'mistake');
  return [before, ...origin, isProved ? { ...twice, role: 'consequence', isCause: true } : twice];
};

/** Has the statement that changed the key's variable in an entry's step run for that entry? */
function isStored({ run, code, holdings }: Trail, { event, index }: Entry): boolean {
  const step = run.step(event);
  if (code === undefined || step === undefined) return false;
  const writes = holdings.flatMap((each) =>
    each.step === step && each.whole !== undefined ? code.statementAt(each.site) : [],
  );
  return code.ranForEntry(step, index)?.some(({ statement }) => writes.includes(statement)) ?? false;
}

/** The statement by which the service stores a write, if any step shows it; otherwise the checks of the step. */
function storing(trail: Trail, like?: Entry): Focus {
  const { run, code, holdings, entries } = trail;
  const isLike = ({ command }: Entry) => like === undefined || command === like.command;
  const commands = new Set(entries.filter(isLike).map(({ command }) => command));
  const isWriting = ({ applies }: RecordedStep) =>
    applies?.every(({ command }) => commands.has(command)) ?? entries.length === 0;
  const held = holdings.findLast(({ step, site }) => site >= 0 && !step.installs && !step.isRestart && isWriting(step));
  if (held !== undefined) return { site: held.site };
  const step =
    code && run.record.steps.findLast((each) => each.applies && isWriting(each) && mainWriteIn(trail, each.event).site);
  return step === undefined ? { isUnchecked: true } : mainWriteIn(trail, step.event);
}

/** The entry of an acknowledged change of the configuration gets to the statement that executes the others. */
export const changesAreExecuted: Obligation<Trail> = (trail) => {
  const { run, code, key, entries, failure } = trail;
  const { site = -1 } = key === undefined && failure.property === exactlyOnce.name ? storing(trail) : {};
  const write = code?.statementAt(site);
  if (code === undefined || write === undefined) return undefined;
  const firsts = uniqueBy(entries, ({ command }) => command);
  return firstOf(firsts, ({ event, index, command }) => {
    const step = run.step(event);
    if (step === undefined || !hasAllStatements(run, step)) return undefined;
    if ((code.ranForEntry(step, index) ?? code.ranIn(step)).some(({ statement }) => statement === write))
      return undefined;
    const ids = showIdsIn(run.value(command));
    const what = `applies ${showCommand(run.value(command))}${ids && ` with ${ids}`} for the first time, and skips it`;
    return [{ ...cause(run, event, what, { site }), index }];
  });
};

/** The server knows the first copy from a snapshot alone, after whose restore a variable differs from that of the others. */
function forgottenInRestore(trail: Trail, first: Entry, { node, event }: KeyEvent): KeyEvent[] | undefined {
  const { run, code, divergences } = trail;
  const restore = restoreBeyond(run, first, node ?? -1, event);
  if (restore === undefined) return undefined;
  const restored = divergences.filter(({ odd }) => odd.restore !== undefined && odd.restore.event <= event);
  const divergence = restored.find(({ odd }) => odd.node === node) ?? restored[0];
  if (code && divergence) return afterRestore(trail, divergence, mismatchOf(code, divergence, []));
  // Replicas that agree have lost nothing.
  if (
    code !== undefined &&
    stepsOf(run, node ?? -1, restore.event, event).filter(({ applies }) => applies).length > 1
  ) {
    const peers = groupOf(run, node ?? -1);
    if (peers.some((peer) => !restoreBeyond(run, first, peer, event) && run.appliedAt(peer, event) >= first.index))
      return undefined;
  }
  return wrongRestore(run, restore, `the request of index ${first.index} is then not recognized as a duplicate`);
}

/** The key has moved to another group between the two copies, without the id of their client or with it. */
function forgottenInMove(trail: Trail, first: Entry, twice: KeyEvent): KeyEvent[] | undefined {
  const { run } = trail;
  const handover = handoversOf(trail).findLast(
    ({ to, left, came }) =>
      left > first.event && came < twice.event && groupName(run, to) === groupName(run, twice.node ?? -1),
  );
  if (handover === undefined) return undefined;
  const ids = run.record.texts[first.command]?.matchAll(/"\w*(?:id|client|clerk)\w*":"?(-?\w{6,12})/gi) ?? [];
  const tokens = [...ids].map(([, id = '']) => id);
  if (!ENCODED.test(handover.text) && tokens.length > 0 && !tokens.some((id) => handover.text.includes(id))) {
    const what = `sends the shard to ${run.name(handover.to)} without the id of the client that wrote to it`;
    return [{ ...mistake(run, handover.left, what, 'move-duplicates'), ...handover.focus }];
  }
  const arrival = trail.holdings.find(({ step }) => step.node === twice.node && step.event >= handover.came);
  return arrival && arrival.step.event < twice.event
    ? [{ ...cause(run, arrival.step.event, 'takes over the shard'), site: arrival.site }]
    : undefined;
}

/** Has a step that applies this write, and no other one of the key, changed the key's variable? */
function changesAlone({ run, key, holdings, entries }: Trail, entry: Entry): boolean {
  const { args = [] } = operationIn(run.value(entry.command)) ?? {};
  const texts = args.flatMap((text) => (typeof text === 'string' && text !== key ? text.slice(-VALUE_END_CHARS) : []));
  return holdings.some(({ before, whole, step: { applies = [], installs } }) => {
    // Another entry of the step may have moved the key, with its shard.
    if (applies.length > 1 && !texts.some((text) => whole?.includes(text))) return false;
    const isKnown = (other: Holding) => other.step.event < entry.event && other.whole === whole;
    if (applies.length > 1 && before === undefined && holdings.some(isKnown)) return false;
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
function handledTwice({ run, requests, holdings }: Trail): KeyEvent[] | undefined {
  // With a log, the step of a reply may apply other requests. The trail has no entries if their commands cannot be read.
  if (run.record.steps.some(({ applies }) => applies !== undefined)) return undefined;
  const changes = new Set(holdings.map(({ step }) => step.event));
  const effective = requests.filter(({ replied = 0, written }) => written !== undefined && changes.has(replied));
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
