import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/** The CPU time of this process's children that have ended. Linux counts it in hundredths of a second. */
export function childrenCpuSeconds() {
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ')[1].split(' ');
  return (Number(fields[13]) + Number(fields[14])) / 100;
}

/** The CPU time of a command and its processes. */
export function cpuSeconds(command, args, options) {
  const before = childrenCpuSeconds();
  execFileSync(command, args, { ...options, stdio: 'ignore' });
  return childrenCpuSeconds() - before;
}
