// Finds a write that a group has executed while the key was on its way from or to that group.

import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import { msBetween } from '../obligations/obligation.ts';
import { groupName } from '../record/requests.ts';
import { stringsIn } from '../trail/find-variables.ts';
import { QUEUED_MS_MAX } from '../trail/holdings.ts';
import type { Trail } from '../trail/trail.ts';
import { isAcknowledged } from './acknowledgments.ts';
import { transfersOf } from './carrier.ts';
import { type KeyChange, keyChangesOf } from './key-changes.ts';
import type { Link, LinkOf } from './link.ts';

type OutOfTurn = LinkOf<'after-handover' | 'before-arrival'>;

/** A group gets a value that another group has had. */
interface Move {
  /** The other group's changes since it has first had that value. */
  atSource: readonly KeyChange[];
  arrival: KeyChange;
}

/**
 * A write between a key's leaving and its return may have come too late or too early. The nearer move tells which.
 *
 * @param until the event up to which the write must have been acknowledged.
 */
export function outOfTurn(trail: Trail, until: number): Link | undefined {
  const { run } = trail;
  const { ofKey, isWhole } = keyChangesOf(trail);
  const moves = isWhole ? movesIn(run, ofKey) : [];
  const links = moves
    .flatMap((move) => [afterHandover(trail, move), beforeArrival(trail, move, moves)])
    .filter((link): link is OutOfTurn => link !== undefined && isAcknowledged(run, link.write, until))
    .concat(isWhole ? afterRemoval(run, ofKey) : []);
  const distanceOf = (link: OutOfTurn) => {
    if (link.kind === 'before-arrival') return msBetween(run, link.event, link.arrival.step.event);
    return msBetween(run, 'left' in link.handover ? link.handover.left : link.handover.step.event, link.event);
  };
  return links.sort((a, b) => distanceOf(a) - distanceOf(b))[0];
}

function textOf({ value }: KeyChange): string | undefined {
  return stringsIn(value)[0];
}

function isSameGroup(run: RecordedRun, one: KeyChange, other: KeyChange): boolean {
  return groupName(run, one.step.node) === groupName(run, other.step.node);
}

function movesIn(run: RecordedRun, changes: readonly KeyChange[]): Move[] {
  return changes.flatMap((arrival, place) => {
    const text = textOf(arrival);
    if (!text || arrival.write || arrival.isRestore) return [];
    const earlier = changes.slice(0, place).filter((each) => textOf(each) === text);
    const source = earlier.at(-1);
    if (source === undefined || isSameGroup(run, source, arrival)) return [];
    const origin = earlier[earlier.findLastIndex((each) => !isSameGroup(run, each, source)) + 1] ?? source;
    const atSource = changes.slice(changes.indexOf(origin)).filter((each) => isSameGroup(run, each, source));
    return { atSource, arrival };
  });
}

/** The old owner has written to a value that it had already sent or copied, and no other group has ever got that write. */
function afterHandover(trail: Trail, { atSource, arrival }: Move): OutOfTurn | undefined {
  const { run } = trail;
  const { ofKey } = keyChangesOf(trail);
  const [origin, ...later] = atSource;
  const store = later.find(({ write }) => write !== undefined);
  if (origin === undefined || store?.write === undefined) return undefined;
  const text = textOf(arrival) ?? '';
  const between = later.slice(0, later.indexOf(store));
  const newer = new Set(
    later
      .slice(between.length)
      .map(textOf)
      .filter((each) => each !== text && each !== undefined),
  );
  const isPassedOn = ofKey.some((each) => !isSameGroup(run, each, store) && newer.has(textOf(each) ?? text));
  if (isPassedOn || between.some((each) => each.carrier || (textOf(each) ?? text) !== text)) return undefined;
  const { node, event } = store.step;
  const { out, back } = transfersOf(trail, text, { node, since: origin.step.event, until: event });
  const [sent] = out;
  const copy = between.find((each) => each.value !== undefined && !each.isRestore && each.path !== origin.path);
  // Without its messages, the record would not show that a shard has come back unchanged.
  const handover = sent ?? (arrival.step.event > event ? copy : undefined);
  if (handover === undefined || back.some(({ left }) => left > (sent?.left ?? event))) return undefined;
  return { kind: 'after-handover', event, write: store.write, store, handover, arrival };
}

/** The old owner has moved the value to another variable, and has at once written the key anew, before anybody has got that value. */
function afterRemoval(run: RecordedRun, changes: readonly KeyChange[]): OutOfTurn[] {
  return changes.flatMap((store, place): OutOfTurn | [] => {
    const { write, step, path, old } = store;
    const last = write && old === undefined ? changes.slice(0, place).slice(-2) : [];
    const removal = last.find((each) => each.path === path && each.value === undefined && !each.isRestore);
    const copy = last.find(
      (each) => each.step === removal?.step && textOf(each) && textOf(each) === stringsIn(removal.old)[0],
    );
    if (
      !write ||
      !copy ||
      !isSameGroup(run, copy, store) ||
      msBetween(run, copy.step.event, step.event) > QUEUED_MS_MAX
    )
      return [];
    return { kind: 'after-handover', event: step.event, write, store, handover: copy };
  });
}

/** The new owner has written to the key while its value was still with the old owner, and the arrival has undone that. */
function beforeArrival(
  trail: Trail,
  { atSource: [origin], arrival }: Move,
  moves: readonly Move[],
): OutOfTurn | undefined {
  const { run } = trail;
  const { ofKey } = keyChangesOf(trail);
  const own = ofKey.slice(0, ofKey.indexOf(arrival)).filter((each) => isSameGroup(run, each, arrival));
  if (origin === undefined || arrival.old === undefined) return undefined;
  // A copy of a value that has arrived before is another mistake.
  if (own.some((each) => textOf(each) === textOf(arrival) && each.step.event > origin.step.event)) return undefined;
  const lastMoveTo = (group: KeyChange) =>
    moves.findLast((each) => each.arrival.step.event < arrival.step.event && isSameGroup(run, each.arrival, group));
  const [here, there] = [arrival, origin].map((group) => lastMoveTo(group)?.arrival.step.event ?? 0);
  if (here! > there!) return undefined;
  const store = own.find(({ write, step }) => write !== undefined && step.event > there!);
  return store?.write && { kind: 'before-arrival', event: store.step.event, write: store.write, store, arrival };
}
