import type { RandomStream } from '../../../base/random.ts';
import type { Workload } from '../workload.ts';

const WORDS = ['map', 'shuffle', 'reduce', 'join', 'cache', 'lost', 'again'];
const NODES = 12;

/** Small jobs over their own data: word counts, and a graph that takes several rounds (lectures 1 and 15). */
export const jobs: Workload = {
  id: 'jobs',
  title: 'small batch jobs: word counts, and computations on graphs',
  steps: ['call batch-job'],
  usualRequests: 100,
  next: ({ random }) => [{ op: 'call', object: 'batch-job', input: jobOf(random) }],
};

function jobOf(random: RandomStream) {
  if (random.chance(0.5)) {
    const line = () => Array.from({ length: 5 }, () => random.pick(WORDS)).join(' ');
    return { program: 'wordCount', input: { lines: Array.from({ length: 8 }, line) } };
  }
  const link = () => [random.int(1, NODES), random.int(1, NODES)];
  return { program: 'smallestBefore', input: { links: Array.from({ length: NODES }, link), steps: 3 } };
}
