import { oneServerLab } from '../../testkit/key-value/labs.ts';
import { withFurtherChecks } from '../../testkit/lab-test/checks.ts';
import { KvsrvCluster } from './cluster.ts';
import { KVSRV_ENTRY } from './entry.ts';

/** The key/value server with versions. */
export const KVSRV = oneServerLab(KVSRV_ENTRY, KvsrvCluster);

/** For the course's tests, whose scenario alone gives the course's verdict. */
export const KVSRV_COURSE = withFurtherChecks(KVSRV);
