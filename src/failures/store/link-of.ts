import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { firstOf } from '../obligations/obligation.ts';
import { groupName } from '../record/requests.ts';
import type { Write } from '../trail/find-variables.ts';
import type { Trail } from '../trail/trail.ts';
import { isAcknowledged, takenSubmit, uncommitted, withSameIds } from './acknowledgments.ts';
import { requestsFor } from './entries.ts';
import { outOfTurn } from './handover.ts';
import { type KeyChanges, keyChangesOf } from './key-changes.ts';
import type { Link } from './link.ts';
import { withoutEffect } from './without-effect.ts';

/** After a restore that has gone wrong, correct code breaks the other links, too. */
const REGARDLESS_OF_STATE: readonly Link['kind'][] = ['unanswered', 'other-entry', 'too-early'];

const links = new WeakMap<Trail, { link: Link | undefined }>();

/** The broken link behind a wrong result. Every write to the key is examined, because a checker need not name the one that matters. */
export function linkOf(trail: Trail): Link | undefined {
  const known = links.get(trail) ?? { link: findLink(trail) };
  links.set(trail, known);
  return known.link;
}

function findLink(trail: Trail): Link | undefined {
  const { run, question, key, operation } = trail;
  if (question.kind !== 'wrong-value' || !run.hasRoles) return undefined;
  if (operation === undefined) return takenSubmit(run);
  if (key === undefined || operation.end === undefined) return undefined;
  const until = operation.end;
  const { writes, repeated } = keyChangesOf(trail);
  const isNamed = ({ end }: Write) => end === until || question.evidence.some(({ event }) => event === end);
  const done = writes.filter((write) => isAcknowledged(run, write, until));
  const ofReply = (write: Write) => uncommitted(trail, write) ?? withoutEffect(trail, write);
  const link = repeated
    ? executedTwice(trail, repeated)
    : (firstOf([...done.filter(isNamed), ...done], ofReply) ?? outOfTurn(trail, until));
  if (link === undefined || REGARDLESS_OF_STATE.includes(link.kind)) return link;
  const isSkipped = link.kind === 'unlogged' || link.kind === 'no-effect';
  return (
    (isSkipped ? withSameIds(run, link.write) : undefined) ?? (followsWrongRestore(trail, link) ? undefined : link)
  );
}

/** A retry with other ids is the clerk's mistake, and an entry that is executed twice is no retry. */
function executedTwice(trail: Trail, repeated: NonNullable<KeyChanges['repeated']>): Link | undefined {
  const { run } = trail;
  const { write, first, again } = repeated;
  const isOneGroup = groupName(run, first.step.node) === groupName(run, again.step.node);
  const isRenumbered = new Set(requestsFor(run, write).map(({ args }) => args)).size > 1 && isOneGroup;
  if (isRenumbered || keyChangesOf(trail).log.committedFor(write).length < 2) return undefined;
  return { kind: 'twice', event: again.step.event, write, first, again };
}

function followsWrongRestore({ run, divergences }: Trail, { event }: Link): boolean {
  const group = groupName(run, run.step(event)?.node ?? -1);
  const isBefore = (restore: RecordedStep | undefined) =>
    restore !== undefined && restore.event <= event && groupName(run, restore.node) === group;
  return divergences.some(({ odd }) => isBefore(odd.restore));
}
