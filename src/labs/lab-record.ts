import type { Contract } from '../base/contract.ts';
import type { Lemmas } from '../failures/lemmas.ts';
import type { Parts } from '../sdk/scenario.ts';
import type { LabEntry } from '../testkit/lab-test/lab-entry.ts';
import type { LabTest } from '../testkit/lab-test/lab-test.ts';
import type { Offer } from '../testkit/servers/playground.ts';

/** All that the rest of the source knows of a lab. */
export interface LabRecord {
  /** Its modules. A module's stub, its page of instructions and its types in the SDK have the module's name. */
  entries: readonly LabEntry[];
  /** That of its last module, which builds on those of the others. */
  contract: Contract;
  parts: readonly LabPart[];
  /** Those of a part are in the order in which they run. */
  tests: readonly { all: readonly LabTest[] }[];
  /** The parts for which users can write scenarios. */
  scenarios?: Partial<Record<keyof Parts, Offer>>;
  /** The generic scenario of each part, named `PART/search`. */
  searches: readonly LabTest[];
  /** The constants of a year's tests that the instructions may quote. A file of tests keeps its own in `limits.ts`. */
  limits?: (year: number) => Readonly<Record<string, number>>;
  /** Loads what explains its failures, which neither a worker nor a command whose tests pass needs. */
  lemmas?: () => Promise<Lemmas>;
}

/** A part of a lab. Courses give it numbers of their own (`courses`). */
export interface LabPart {
  /** Lab and part in words, which are the same in every course: `raft/log`. The names of its tests begin with them. */
  name: string;
  title: string;
  /** Number of seeds that `labs test` runs each test with: as many as take a second or two on two cores. */
  seeds: number;
}
