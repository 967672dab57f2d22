import { readdirSync, readFileSync } from 'node:fs';

/** The process ids of a process and its descendants, as /proc shows them. */
export function processTree(root) {
  const parents = new Map();
  for (const pid of pids()) {
    const parent = parentOf(pid);
    if (parent !== undefined) parents.set(pid, parent);
  }
  const isInside = (pid) => pid === root || (parents.has(pid) && isInside(parents.get(pid)));
  return [...parents.keys()].filter(isInside);
}

/** The process ids of a session. Orphans stay in it, unlike in a tree. */
export function processSession(leader) {
  return pids().filter((pid) => statOf(pid)?.[3] === leader);
}

/** The process ids whose command line has this argument. */
export function processesWith(argument) {
  return pids().filter((pid) => textOf(`/proc/${pid}/cmdline`).split('\0').includes(argument));
}

/** The most memory that a process has had so far. */
export function peakBytes(pid) {
  return 1024 * Number(/^VmHWM:\s+(\d+)/m.exec(textOf(`/proc/${pid}/status`))?.[1] ?? 0);
}

function textOf(path) {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

function pids() {
  try {
    return readdirSync('/proc')
      .filter((name) => /^\d+$/.test(name))
      .map(Number);
  } catch {
    return [];
  }
}

function parentOf(pid) {
  return statOf(pid)?.[1];
}

/** The numbers of /proc/PID/stat from the third field on; undefined if the process has ended. */
function statOf(pid) {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    return stat
      .slice(stat.lastIndexOf(')') + 2)
      .split(' ')
      .map(Number);
  } catch {
    return undefined;
  }
}

/** CPU time of a process and of its children that have ended. Linux counts it in hundredths of a second. */
export function usedCpuSeconds(pid) {
  return (statOf(pid)?.slice(11, 15) ?? []).reduce((sum, ticks) => sum + ticks, 0) / 100;
}

/** The same without its children. */
export function ownCpuSeconds(pid) {
  return (statOf(pid)?.slice(11, 13) ?? []).reduce((sum, ticks) => sum + ticks, 0) / 100;
}

/** Memory of a process. Memory that several processes share (the program itself) is divided among them. */
export function memoryBytes(pid) {
  try {
    const [, kilobytes] = /^Pss:\s+(\d+) kB/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8'));
    return Number(kilobytes) * 1024;
  } catch {
    return 0;
  }
}
