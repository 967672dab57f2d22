import type { Property } from './failure.ts';
import type { LabTest } from './lab-test.ts';

/** The part of a test's definition that is the same in every lab. */
export interface TestDefinition {
  name: string;
  title: string;
  /** The name in the course's suite, without `Test` and the part, where ours is another one: `CrashWorker`. */
  goName?: string;
  property: Property;
  /** The usual causes in this test's scenario, in place of the property's own. */
  hint?: string;
  /** Does the network lose and delay messages from the start? */
  isUnreliable?: boolean;
  isExtra?: boolean;
  /** Faults besides an unreliable network, for people to read. */
  faults?: readonly string[];
  limits?: LabTest['limits'];
  /** See {@link LabTest.edition}. */
  edition?: number;
}

/** Makes the part of a test that is the same in every lab. */
export function describeTest(definition: TestDefinition): Omit<LabTest, 'entry' | 'prepare'> {
  const {
    name,
    title,
    goName,
    property,
    hint,
    limits,
    edition,
    isUnreliable = false,
    isExtra = false,
    faults = [],
  } = definition;
  return {
    name,
    id: name,
    title,
    ...(goName === undefined ? {} : { goName }),
    property,
    ...(hint === undefined ? {} : { hint }),
    ...(limits === undefined ? {} : { limits }),
    ...(edition === undefined ? {} : { edition }),
    faults: isUnreliable ? ['unreliable network', ...faults] : faults,
    isExtra,
  };
}
