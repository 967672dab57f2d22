import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/** The CPU time of a command and its processes. Linux counts the time of a process's children in hundredths of a second. */
export function cpuSeconds(command, args, options) {
  const used = () => {
    const fields = readFileSync('/proc/self/stat', 'utf8').split(') ')[1].split(' ');
    return (Number(fields[13]) + Number(fields[14])) / 100;
  };
  const before = used();
  execFileSync(command, args, { ...options, stdio: 'ignore' });
  return used() - before;
}
