import { availableParallelism, totalmem } from 'node:os';
import { systemText } from '../../base/sandbox/process-tree.ts';

/** The limits of a machine or container; Infinity where there is none. */
export interface Room {
  cores: number;
  memoryBytes: number;
  /** Linux counts threads as processes. */
  threads: number;
}

/** A job is a worker, its watchdog and a sandboxed child, or a compiler. */
const JOB_BYTES = 500_000_000;
const JOB_THREADS = 60;
/** The share of a machine's memory that is there for jobs. A laptop has an editor and a browser open, too. */
const OWN_SHARE = 0.5;

/** The number of jobs that fit. Gradescope's default container has half a core and 768 MB, Autolab's 100 processes. */
export function usualJobs({ cores, memoryBytes, threads }: Room = roomHere()): number {
  return Math.max(1, Math.floor(Math.min(Math.ceil(cores), memoryBytes / JOB_BYTES, threads / JOB_THREADS)));
}

/** Node reports the host's cores for a container that has less than one. */
function roomHere(): Room {
  const cgroup = (name: string) => systemText(`/sys/fs/cgroup/${name}`);
  const [quota, period] = (
    cgroup('cpu.max') || `${cgroup('cpu/cpu.cfs_quota_us')} ${cgroup('cpu/cpu.cfs_period_us')}`
  ).split(' ');
  const processes = /^Max processes +(\d+)/m.exec(systemText('/proc/self/limits'))?.[1];
  return {
    cores: Math.min(availableParallelism(), limit(Number(quota) / Number(period))),
    memoryBytes: Math.min(limit(process.constrainedMemory()), totalmem() * OWN_SHARE),
    threads: Math.min(limit(Number(processes)), limit(Number(cgroup('pids.max')))),
  };
}

function limit(value: number): number {
  return value > 0 ? value : Number.POSITIVE_INFINITY;
}
