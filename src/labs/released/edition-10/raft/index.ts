import { tests as laterTerm } from './later-term.ts';
import { tests as startInFlight } from './start-in-flight.ts';

export const RAFT_10 = [laterTerm, startInFlight];
