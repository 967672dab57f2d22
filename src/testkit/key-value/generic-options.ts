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
