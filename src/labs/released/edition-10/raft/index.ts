import { tests as laterTerm } from './later-term.ts';
import { tests as startInFlight } from './start-in-flight.ts';
import { tests as swarm } from './swarm.ts';

export const RAFT_10 = [laterTerm, startInFlight, swarm];
