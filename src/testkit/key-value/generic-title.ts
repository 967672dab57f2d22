/** The sizes and disturbances in which the tests of one scenario differ. */
export interface GenericOptions {
  clients: number;
  servers: number;
  isUnreliable?: boolean;
  /** Are the servers split again and again while clients work? */
  partitions?: boolean;
  /** Absent: no snapshots. */
  maxRaftState?: number;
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
