import { didYouMean } from '../../base/suggest.ts';
import type { LabRecord } from '../../labs/lab-record.ts';
import { contractsOf, LABS } from '../../labs/registry.ts';
import { ALL_LABS, noUncaughtError } from '../../testkit/contract/all-labs.ts';
import type { Problem } from './resolve-config.ts';

/** Code that breaks one of the other rules of all labs leaves no run that could go on. */
function isWaivable(id: string): boolean {
  return id === noUncaughtError.id || !ALL_LABS.rules.some((rule) => rule.id === id);
}

/** The mistakes in a config's `waive`. */
export function waiverProblems(waive: readonly string[] = [], labs: readonly LabRecord[] = LABS): Problem[] {
  const ids = contractsOf(labs).flatMap(({ rules }) => rules.map(({ id }) => id));
  return waive.flatMap((id, place) => {
    if (ids.includes(id) && isWaivable(id)) return [];
    const message = ids.includes(id)
      ? `the rule '${id}' cannot be waived: adjust the students’ scores instead`
      : `there is no rule '${id}': ${didYouMean(id, ids)}\`labs help rules\` lists their ids`;
    return { path: ['waive', place], message, changesScores: true };
  });
}
