import { type ServiceScenario, serviceLab } from '../../testkit/key-value/labs.ts';
import { withFurtherChecks } from '../../testkit/lab-test/checks.ts';
import { Kvraft1Cluster } from './cluster.ts';
import { KVRAFT1_ENTRY } from './entry.ts';

export type Kvraft1Scenario = ServiceScenario<Kvraft1Cluster>;

/** The key/value service with versions. */
export const KVRAFT1 = serviceLab(KVRAFT1_ENTRY, Kvraft1Cluster);

/** For the course's tests, whose scenario alone gives the course's verdict. */
export const KVRAFT1_COURSE = withFurtherChecks(KVRAFT1);
