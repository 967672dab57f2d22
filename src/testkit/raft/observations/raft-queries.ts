// What the verifiers ask about the Raft servers of a recorded run.

import type { NodeName } from '../../lab-test/observations/kind.ts';
import { endedCalls, fieldsOf, idsOf, isCut, parsed, stepsOf } from '../../lab-test/observations/queries.ts';
import type { RecordedRun } from '../../lab-test/observed-run/recorded-run.ts';
import type { RecordedStep, TextId } from '../../lab-test/observed-run/run-record.ts';

/** Empty unless the text is a JSON object that the record has not cut. */
export function fieldsIn(run: RecordedRun, text: TextId | undefined): Record<string, unknown> {
  const value = run.value(text);
  return typeof value === 'object' ? { ...value } : {};
}

/** A submission names the fields of its messages as it likes, so a number may be anywhere in one. */
export function mayMention({ record }: RecordedRun, id: TextId | undefined, number: number): boolean {
  const text = record.texts[id ?? -1] ?? '';
  return isCut(text) || new RegExp(`(?<!\\d)${number}(?!\\d)`).test(text);
}

/** The calls of one of Raft's methods that have returned, of one server or else of all. */
export function answersOf(run: RecordedRun, method: 'getState' | 'start', name?: NodeName) {
  return endedCalls(run, method, name).map(({ returned, result, ...call }) => {
    const { term, index, isLeader } = fieldsOf(parsed(result));
    return { ...call, event: returned.event, atMs: returned.atMs, term, index, isLeader };
  });
}

interface SeenRole {
  event: number;
  atMs: number;
  term: unknown;
  isLeader: unknown;
}

/**
 * The terms and roles that a server has shown after its steps, or told when it was called.
 *
 * @param since leaves out those that it had already replaced by the end of this event.
 */
export function rolesOf(run: RecordedRun, name: NodeName, since = 0): SeenRole[] {
  const shown = stepsOf(run, name).flatMap(({ event, atMs, role }) => (role ? { event, atMs, ...role } : []));
  const told = [answersOf(run, 'getState', name), answersOf(run, 'start', name).filter(({ isLeader }) => isLeader)];
  const current = (roles: SeenRole[]) => fromLast(roles, ({ event }) => event <= since);
  return [shown, ...told].flatMap(current).sort((a, b) => a.event - b.event);
}

/** The first event after which a server has claimed to lead in a term. */
export function electionOf(run: RecordedRun, name: NodeName, term: number): number | undefined {
  return rolesOf(run, name).find((role) => role.isLeader === true && role.term === term)?.event;
}

export function isCutOff(run: RecordedRun, name: NodeName): boolean {
  return idsOf(run, name).some((id) => run.statusAt(id, Infinity).isCutOff);
}

/** The steps of a server since it has last started. */
export function sinceBoot(run: RecordedRun, name: NodeName): RecordedStep[] {
  return fromLast(stepsOf(run, name), ({ told }) => told === 'boot');
}

/** The last item that fits, and those after it. If none fits, these are all items. */
function fromLast<Item>(items: readonly Item[], fits: (item: Item) => boolean): Item[] {
  return items.slice(Math.max(0, items.findLastIndex(fits)));
}

/** The indices of the entries and snapshots that some steps have handed to the service. */
export function deliveredIn(steps: readonly RecordedStep[]): number[] {
  return steps.flatMap(({ applies = [], installs = [] }) => [...installs, ...applies].map(({ index }) => index));
}

export function lastIndexIn(delivered: readonly { index: number }[], least = 0): number {
  return delivered.reduce((last, { index }) => Math.max(last, index), least);
}

/** A server may have got anywhere with a snapshot from its disk, or with one whose index nobody sees. */
export function hasUnseenStart(run: RecordedRun, name: NodeName): boolean {
  const steps = stepsOf(run, name);
  const hasSaved = steps.some(({ persists }) => persists?.some(({ snapshot }) => snapshot !== undefined));
  return (
    (hasSaved && steps.some(({ isRestart }) => isRestart)) ||
    steps.some(({ observes }) => observes?.some(({ topic }) => topic === 'opaque-snapshot'))
  );
}

/** Tells whether a server has got as far as an index at some time. */
export function mayHaveReached(run: RecordedRun, name: NodeName, index: number): boolean {
  return deliveredIn(stepsOf(run, name)).some((each) => each >= index) || hasUnseenStart(run, name);
}
