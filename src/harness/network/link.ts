/** The properties of one direction between two nodes. Absent values come from the network's profile. */
export interface Link {
  /** Is the sender's end enabled (Go: `Enable`)? Over a disabled end neither request nor reply of an RPC arrives. */
  isEnabled: boolean;
  /** Messages in this direction are lost, requests and replies alike: a one-way partition. */
  isCut: boolean;
  latencyMs: readonly [number, number] | undefined;
  /** Probability that a request arrives twice. */
  duplicateProbability: number;
  /** The delay of the second copy. */
  duplicateDelayMs: readonly [number, number];
  /** Probability that a request is held back, and for how long: requests overtake each other. */
  holdProbability: number;
  holdDelayMs: readonly [number, number];
}

export const ORDINARY_LINK: Readonly<Link> = {
  isEnabled: true,
  isCut: false,
  latencyMs: undefined,
  duplicateProbability: 0,
  duplicateDelayMs: [0, 0],
  holdProbability: 0,
  holdDelayMs: [0, 0],
};

/** The change that repairs a poor link. */
export const USUAL_QUALITY = { latencyMs: undefined, duplicateProbability: 0, holdProbability: 0 } as const;

/** Tells whether a link is slow, or holds back or duplicates requests. */
export function isPoor({ latencyMs, duplicateProbability, holdProbability }: Link): boolean {
  return latencyMs !== undefined || duplicateProbability + holdProbability > 0;
}
