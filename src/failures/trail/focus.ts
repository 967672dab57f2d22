import type { KeyEvent } from '../obligations/key-event.ts';
import { storedConfiguration, type Trail } from './trail.ts';

const FOCI_MAX = 2;

/** The steps that have decided the failure, the most important first: the mistake, and the origin of the wrong result. */
export function fociOf(trail: Trail, keyEvents: readonly KeyEvent[]): { event: number }[] {
  const marked = keyEvents.filter(({ role, isCause }) => role === 'mistake' || isCause);
  const events = marked.length > 0 ? marked.toReversed().map(({ event }) => event) : originsOf(trail);
  const steps = [...new Set(events)].flatMap((event) => trail.run.step(event) ?? []);
  // The last step of a run that hangs is no nearer to its cause than any other.
  const last = trail.failure.kind === 'liveness' ? undefined : trail.run.step(keyEvents.at(-1)?.event);
  return (steps.length === 0 && last ? [last] : steps).slice(0, FOCI_MAX).map(({ event }) => ({ event }));
}

function originsOf(trail: Trail): (number | undefined)[] {
  const { run, failure, operation, answer, requests } = trail;
  if (trail.isJob) return [];
  const move = requests.findLast(({ from, err }) => !run.isClient(from) && err && err !== 'ErrWrongLeader');
  if (operation === undefined) return [move?.replied, move?.returned];
  const isMoved = answer?.err === 'ErrWrongGroup';
  return [answer?.replied, isMoved ? (move?.returned ?? storedConfiguration(trail, failure.event)?.sent) : undefined];
}
