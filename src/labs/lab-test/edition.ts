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

/**
 * The switches for everything that the engine, the search and the step rules do differently in an edition. A change of a
 * single test needs none: its old scenario is in `src/labs/released`.
 */
export function behaviourOf({ edition = EDITION }: Edited) {
  return {
    /** Clerks in Go stay in one program. */
    sharesClerks: edition < 2,
    hasFinalPhase: edition >= 2,
    /** A client that hears nothing gets the answers to its other requests after a while. */
    endsDeafness: edition >= 2,
    /** Advice, and the checks of later parts, fail a test. */
    countsAdvice: edition < 3,
    /** A class run asks for the verdict of the course's tester, too. */
    hasCourseVerdict: edition >= 3,
    judgesWhileRunning: edition >= 3,
    /** Nodes in Go have Go's own collector, whose moments are a part of the run. */
    hasGoCollector: edition < 4,
    /** A failure that needs an overtaken copy of a request is advice. */
    excusesOvertakenCopies: edition >= 4,
    /** Two holders of a lock fail only a further check: the course's tester sees them by what they do to a key. */
    isSecondHolderFurtherCheck: edition >= 4,
    /** The nemesis aims at premises, and goes on from a broken rule to its harm. */
    aimsAtPremises: edition >= 4,
    /** The search of Raft ends a round at a broken rule, and leaves the server that broke it in a bare majority. */
    followsSuspects: edition < 4,
    /** The search of Raft expects that accepted commands are committed after the faults. */
    expectsCommitsAfterFaults: edition >= 4,
    /** The search of the sharded service has one clerk from its beginning to its end. */
    hasMainClerk: edition >= 4,
    /** The step rules allow for held servers, unsent entries, unsaved snapshots, and a commit index that starts at 1. */
    hasLenientRules: edition >= 4,
  };
}

export type Behaviour = ReturnType<typeof behaviourOf>;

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
