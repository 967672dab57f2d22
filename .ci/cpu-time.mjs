// A setup file for Vitest that appends the CPU time of each file of tests to the file that LABS_FILE_TIMES names.
// A process runs one file at a time. Linux adds a child's time to its parent's when the child has ended.
import { appendFileSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { afterAll, expect } from 'vitest';

const MS_PER_TICK = 10;

/** A file of a process in proc(5); empty if the process has ended. */
function procFile(pid, name) {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'utf8');
  } catch {
    return '';
  }
}

/** The sum of `utime`, `stime`, `cutime` and `cstime` of a process and of its running children. */
function cpuMs(pid = process.pid) {
  const stat = procFile(pid, 'stat');
  const afterName = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const ownMs = afterName.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks) * MS_PER_TICK, 0);
  const children = procFile(pid, `task/${pid}/children`).match(/\d+/g) ?? [];
  return children.reduce((sum, child) => sum + cpuMs(child), ownMs);
}

const startMs = cpuMs();
const file = relative('.', expect.getState().testPath);
afterAll(() => appendFileSync(process.env.LABS_FILE_TIMES, `${cpuMs() - startMs} ${file}\n`));
