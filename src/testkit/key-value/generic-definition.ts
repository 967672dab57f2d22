import { linearizability } from '../../contract/services.ts';
import type { FaultCounts } from '../lab-test/require-minimum.ts';

/** The sizes and disturbances in which the tests of one scenario differ. */
export interface GenericOptions {
  clients: number;
  servers: number;
  isExtra?: boolean;
  isUnreliable?: boolean;
  /** Are the servers split again and again while clients work? */
  partitions?: boolean;
  /** Absent: no snapshots. */
  maxRaftState?: number;
}

/** A way in which servers go down in a test. */
interface Restarts {
  /** The words for it in the test's title. */
  title: string;
  /** A run with fewer faults has tested nothing. */
  least: FaultCounts;
}

interface Surroundings {
  restarts: readonly Restarts[];
  hasRandomKeys: boolean;
  /** A slow but correct service does as much. */
  least: { operationsPerClient: number; partitions: number };
}

/** Defines a variation of a scenario, all but its `run`, under the title that the Go suite prints. */
export function genericDefinition(options: GenericOptions, { restarts, hasRandomKeys, least }: Surroundings) {
  const { clients, servers, isExtra = false, isUnreliable = false, partitions = false, maxRaftState } = options;
  return {
    title: genericTitle(options, { restarts: restarts.map(({ title }) => title), hasRandomKeys }),
    property: linearizability,
    isLong: true,
    servers,
    isUnreliable,
    isExtra,
    ...(maxRaftState === undefined ? {} : { maxRaftState }),
    minimum: {
      operations: clients * least.operationsPerClient,
      faults: Object.assign(
        {},
        ...restarts.map((each) => each.least),
        partitions ? { partition: least.partitions } : {},
      ),
    },
  };
}

/** The title that the Go suite prints for a variation of the scenario. */
export function genericTitle(
  { clients, isUnreliable, partitions, maxRaftState }: GenericOptions,
  { restarts, hasRandomKeys }: { restarts: readonly string[]; hasRandomKeys: boolean },
): string {
  const words = [
    ...(isUnreliable ? ['unreliable net'] : []),
    ...restarts,
    ...(partitions ? ['partitions'] : []),
    ...(maxRaftState === undefined ? [] : ['snapshots']),
    ...(hasRandomKeys ? ['random keys'] : []),
    clients > 1 ? 'many clients' : 'one client',
  ];
  return words.join(', ');
}
