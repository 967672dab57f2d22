import { NodesDied } from '../harness/nodes/process/nodes-died.ts';

/** Reading the CPU time is a system call. */
const CHECK_EVERY = 256;

/**
 * Limits the CPU time of the simulator, from now on. The sandbox limits only the nodes, which can cause more work than they do.
 * Each side has the whole limit, because the two together take longer than the single process of `labs test`.
 *
 * @returns a check to call at every event, which throws NodesDied once the time is used up.
 */
export function ownCpuLimit(cpuS: number): () => void {
  const start = process.cpuUsage();
  let events = 0;
  return () => {
    if (++events % CHECK_EVERY !== 0) return;
    const { user, system } = process.cpuUsage(start);
    if (user + system > 1e6 * cpuS)
      throw new NodesDied(Promise.resolve({ kind: 'out-of-cpu-time', cpuS, isOfSimulator: true }));
  };
}
