import { BITCOIN_CLAIMS } from './bitcoin.ts';
import { COPS_CLAIMS } from './cops.ts';
import { FARM_CLAIMS } from './farm.ts';
import { OTHER_CLAIMS } from './other-systems.ts';
import type { PaperClaim } from './paper-claim.ts';
import { SPANNER_CLAIMS } from './spanner.ts';

/** All claims, in the order of the lectures. */
export const PAPER_CLAIMS: readonly PaperClaim[] = [
  ...SPANNER_CLAIMS,
  ...FARM_CLAIMS,
  ...COPS_CLAIMS,
  ...BITCOIN_CLAIMS,
  ...OTHER_CLAIMS,
].sort((a, b) => a.lecture - b.lecture);
