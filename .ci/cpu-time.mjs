// A setup file for Vitest that appends the CPU time of each file of tests to the file that LABS_FILE_TIMES names.
// A process runs one file at a time. Linux adds a child's time to its parent's when the child has ended.
import { appendFileSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { afterAll, expect } from 'vitest';

const MS_PER_TICK = 10;

/** The sum of `utime`, `stime`, `cutime` and `cstime` in proc(5). */
function cpuMs() {
  const stat = readFileSync('/proc/self/stat', 'utf8');
  const afterName = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return afterName.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks) * MS_PER_TICK, 0);
}

const startMs = cpuMs();
const file = relative('.', expect.getState().testPath);
afterAll(() => appendFileSync(process.env.LABS_FILE_TIMES, `${cpuMs() - startMs} ${file}\n`));
