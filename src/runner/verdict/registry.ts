import { DURING_RUN, type Named } from '../../testkit/lab-test/during-run.ts';
import { RUN_RULINGS } from './run-rulings.ts';
import { SUBMISSION_RULINGS } from './submission-rulings.ts';
import { TEST_RULINGS } from './test-rulings.ts';

/** All rulings, in the order in which they apply. */
export const RULINGS: Readonly<Record<string, readonly Named[]>> = {
  'a run in progress': Object.entries(DURING_RUN).map(([name, reason]) => ({ name, reason })),
  'a run': RUN_RULINGS.filter(({ name }) => !(name in DURING_RUN)),
  'a test': TEST_RULINGS,
  'a submission': SUBMISSION_RULINGS,
};

/** A ruling's name with its reason. A later version may have stored a name that this one lacks. */
export function describeRuling(name: string): string {
  const reason = Object.values(RULINGS).flatMap((list) => list.find((ruling) => ruling.name === name)?.reason ?? []);
  return [name, ...reason].join(': ');
}
