// The lines behind an entry that was skipped, or that should have been.

import { firstOf } from '../obligations/obligation.ts';
import { idsIn } from '../record/request-ids.ts';
import { timeOf } from '../record/row.ts';
import type { Execution, Trace } from '../slice/trace.ts';
import type { Func } from '../source/syntax.ts';
import type { Entry } from '../store/entries.ts';
import { type KeyChange, keyChangesOf } from '../store/key-changes.ts';
import { describeChange, shortPath } from '../store/key-history.ts';
import type { KeyStory } from '../store/key-story.ts';
import type { LinkOf } from '../store/link.ts';
import type { Trail } from '../trail/trail.ts';
import { framesOf } from '../waits/executed-lines.ts';
import { decisionOf, exactly } from './decision-of.ts';
import { ranForEntry, readsMessage } from './entry-lines.ts';
import type { Passage } from './passage.ts';
import { guardsOf, leavesEarly, mentions, writerOf } from './service-lines.ts';
import { ofReply } from './wrong-reply.ts';
import { ofKeyStory } from './wrong-value.ts';

/** So many other writes are looked at for the usual way of an entry. */
const SAMPLES_MAX = 4;

/** The condition at which an entry has left the way that other writes take, and the line that has reported a success. */
export function ofSkipped(
  trace: Trace,
  trail: Trail,
  link: LinkOf<'no-effect'>,
  story: KeyStory | undefined,
): Passage[] {
  const { entry, earlier, answer, write } = link;
  const stores = keyChangesOf(trail).ofKey.filter((each) => each.write !== undefined);
  const alike = [...stores.filter((each) => each.write?.method === write.method), ...stores].slice(0, SAMPLES_MAX);
  const usual = firstOf(alike, (store) => wayTo(trace, trail, store)) ?? [];
  const ids = write.requests.flatMap(({ args }) => idsIn(trace.run.spelled(args)).map(({ name }) => name));
  const ofEntry = (own: Entry, lead?: string) =>
    exactly(decisionOf(trace, turningPoint(ranForEntry(trace, own) ?? [], usual, ids), lead));
  const isNoted = story?.ofClerk.some(({ replicas }) => replicas.some(({ step }) => step === earlier?.step));
  const noted =
    earlier &&
    `At ${timeOf(trace.run, earlier.step.event)}, an earlier entry of this write has left the key unchanged, too`;
  const ofEarlier = earlier && isNoted ? ofEntry(earlier, noted) : [];
  const own = ofEntry(entry);
  if (own.length === 0) return story ? ofKeyStory(trace, story, undefined) : [];
  return [...own, ...ofEarlier, ...ofReply(trace, answer, 'The server replies here')];
}

/**
 * @param usual the statements of another entry, up to the one that has stored its write.
 * @param ids the names of the request's fields that identify it.
 */
function turningPoint(
  round: readonly Execution[],
  usual: readonly Execution[],
  ids: readonly string[],
): Execution | undefined {
  const stored = round.findLast(({ stmt }) => stmt === usual.at(-1)?.stmt);
  const conditions = round.filter(({ stmt }) => stmt.kind === 'if');
  const goesOtherWay = ({ stmt, outcome }: Execution) =>
    usual.some((each) => each.stmt === stmt && each.outcome !== outcome);
  const skips = ({ stmt, outcome }: Execution) => outcome === leavesEarly(stmt) && !readsMessage(stmt);
  return (
    stored ??
    conditions.findLast((each) => goesOtherWay(each) && skips(each)) ??
    conditions.findLast(goesOtherWay) ??
    conditions.find(({ stmt }) => ids.some((name) => mentions(stmt, name))) ??
    conditions.findLast(({ stmt }) => usual.some((each) => each.stmt === stmt)) ??
    conditions.find(skips)
  );
}

/** The statements that have run for an entry, up to the one that has stored its write. */
function wayTo(trace: Trace, trail: Trail, store: KeyChange): Execution[] | undefined {
  const { log, ofKey } = keyChangesOf(trail);
  const stores = ofKey.filter(({ write }) => write === store.write);
  const entry = store.write && log.executedIn(store.write, stores)[stores.indexOf(store)];
  const step = entry?.steps.findLast(({ node, event }) => node === store.step.node && event <= store.step.event);
  const round = (entry && step && ranForEntry(trace, { step, index: entry.index })) ?? [];
  // The record may lack the statement that has filled a new table.
  const sites = trace.stmtAt(store.site) ? [store.site] : ofKey.flatMap(({ write, site }) => (write ? site : []));
  const writers = new Set([...new Set(sites)].map((site) => trace.stmtAt(site)));
  const end = round.findLastIndex(({ stmt }) => writers.has(stmt));
  return end < 0 ? undefined : round.slice(0, end + 1);
}

export function findsShard({ stmts }: Func): boolean {
  return stmts.some((stmt) => mentions(stmt, 'key2shard') || mentions(stmt, 'Key2Shard'));
}

/** The way to the statement that has stored a write, in the innermost function that could have refused it. */
export function ofExecution(
  trace: Trace,
  trail: Trail,
  store: KeyChange,
  mayRefuse: (func: Func) => boolean,
): Passage[] {
  const way = wayTo(trace, trail, store);
  const frames = way ? framesIn(trace, way) : framesOf(trace, writerOf(trace, store.replicas));
  const guarded = frames.filter((each) => guardsOf(trace, each).some(({ stmt }) => !readsMessage(stmt)));
  const refusing = [...guarded, ...frames].find(({ stmt }) => mayRefuse(stmt.func));
  const main = refusing ?? guarded[0] ?? frames[0];
  return exactly(decisionOf(trace, main), way !== undefined);
}

/** The last statement of a way and its callers, the innermost first. */
function framesIn(trace: Trace, way: readonly Execution[]): Execution[] {
  const depthOf = ({ step, position }: Execution) => trace.code.ranIn(step)[Math.floor(position)]?.depth ?? 0;
  const frames: Execution[] = [];
  for (const each of way.toReversed()) if (frames.every((inner) => depthOf(each) < depthOf(inner))) frames.push(each);
  return frames;
}

/** The check that has let a retry pass. If the clerk's entry has been changed or left behind before that, those lines come first. */
export function ofRepetition(
  trace: Trace,
  trail: Trail,
  { first, again }: LinkOf<'twice'>,
  story: KeyStory,
): Passage[] {
  const { ofClerk, remembered, turn } = story;
  const noted = ofClerk.findLast(({ step }) => step === first.step);
  const noter = noted && trace.stmtAt(noted.site)?.func;
  const notes = (func: Func) =>
    func === noter || func.stmts.some((stmt) => noter && trace.program.calledBy(stmt).includes(noter));
  const check = ofExecution(trace, trail, again, notes);
  const isForgotten = noted && remembered && remembered.step.event > first.step.event && remembered.site !== noted.site;
  if (isForgotten && turn === undefined) {
    const change = describeChange(trace.run, remembered, shortPath(remembered.path, []));
    const lead = `The clerk’s entry changes at ${timeOf(trace.run, remembered.step.event)}: ${change}`;
    return [...decisionOf(trace, writerOf(trace, remembered.replicas), lead), ...check];
  }
  const ofMove = turn ? ofKeyStory(trace, story, undefined).filter(({ lead, isAside }) => lead && !isAside) : [];
  return ofMove.length > 1 ? ofMove.slice(0, 2) : check;
}
