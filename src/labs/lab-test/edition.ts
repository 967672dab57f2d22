import { LabsError } from '../../base/errors.ts';
import { labsVersion } from '../../base/labs-version.ts';
import { EDITION, type Variation } from '../../harness/variation.ts';

/** The edition of a test that names none, and of a replay token that names none. */
export const UNMARKED_EDITION = 3;

/** A test or a lab. */
interface Edited {
  edition?: number;
}

/**
 * The edition of the scenario that a run plays: the one that is asked for, or the test's last one if that is earlier. So a
 * change of shared code reaches only the tests that name its edition.
 */
export function scenarioEditionOf(test: Edited, { edition = EDITION }: Variation = {}): number {
  return Math.min(edition, test.edition ?? UNMARKED_EDITION);
}

/** The edition of a run and of its token. It is later than that of the scenario if only the lab's nodes have changed. */
export function editionOf(test: Edited & { entry: Edited }, variation?: Variation): number {
  return Math.max(scenarioEditionOf(test, variation), scenarioEditionOf(test.entry, variation));
}

/** Tells whether a run must do without a change that came with this edition. */
export function isBeforeEdition(edition: number, variation: Variation): boolean {
  return (variation.edition ?? EDITION) < edition;
}

/** @param source the token or the file that names the edition. @throws LabsError if this version cannot play it. */
export function refuseNewerEdition(source: string, edition: number | undefined): void {
  if (edition === undefined || edition <= EDITION) return;
  throw new LabsError(
    'newer-format',
    `${source} needs edition ${edition} of the tests, but labs ${labsVersion()} has only those up to ${EDITION}`,
    { hint: 'a later version of labs wrote it: update labs' },
  );
}
