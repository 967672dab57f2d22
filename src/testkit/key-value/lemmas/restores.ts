import { mistake } from '../../../failures/obligations/key-event.ts';
import type { Obligation } from '../../../failures/obligations/obligation.ts';
import { overlaps } from '../../../failures/own-code/variable.ts';
import { keyChangesOf } from '../../../failures/store/key-changes.ts';
import { linkOf } from '../../../failures/store/link-of.ts';
import { wrongRestoreOf } from '../../../failures/store/wrong-restore.ts';
import { pathsOfClerk } from '../../../failures/trail/find-variables.ts';
import { describeMismatch, mismatchOf } from '../../../failures/trail/replicas.ts';
import type { Trail } from '../../../failures/trail/trail.ts';
import type { Action } from '../../lab-test/actions/action.ts';

/** After a restore, a server has the same value for the key as the others, and remembers the same of its clerks. */
export const restoresTheKey: Obligation<Trail> = (trail) => {
  const { run, code, question, key, operation, holdings, marks } = trail;
  const wrong = question.kind === 'wrong-value' && operation?.end !== undefined ? wrongRestoreOf(trail) : undefined;
  if (wrong === undefined || code === undefined || key === undefined || linkOf(trail) !== undefined) return undefined;
  const { divergence, restore } = wrong;
  const mismatch = mismatchOf(code, divergence, marks);
  const { repeated } = keyChangesOf(trail);
  const paths = [...holdings.map(({ path }) => path), ...(repeated ? pathsOfClerk(run, code, repeated.write) : [])];
  // Another variable may differ rightly.
  if (!paths.some((path) => overlaps(path, mismatch.path))) return undefined;
  const difference = describeMismatch(divergence, mismatch);
  const what: Action = { kind: 'restores-other-state', isRestart: restore.isRestart === true, difference };
  return [{ ...mistake(run, restore.event, what, 'services.linearizability/restore-snapshot'), effect: 'decode' }];
};
