import { tests as offeredToNewLeader } from './offered-to-new-leader.ts';

export const SERVICES_10 = [offeredToNewLeader];
