import { readFileSync } from 'node:fs';

/** The CPU time of this process's children that have ended. Linux counts it in hundredths of a second. */
export function childrenCpuSeconds() {
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ')[1].split(' ');
  return (Number(fields[13]) + Number(fields[14])) / 100;
}
