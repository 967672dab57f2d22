import { bank } from './bank.ts';
import { eventualCounter } from './eventual-counter.ts';
import { eventualSet } from './eventual-set.ts';
import { longFork } from './long-fork.ts';
import { totalQueue } from './total-queue.ts';
import { idGenerator } from './unique-ids.ts';
import type { JepsenWorkload } from './workload.ts';

/** Every workload with a check of its own. A history is of the first one that recognizes it. */
export const JEPSEN_WORKLOADS: readonly JepsenWorkload[] = [
  idGenerator,
  bank,
  longFork,
  totalQueue,
  eventualCounter,
  eventualSet,
];
