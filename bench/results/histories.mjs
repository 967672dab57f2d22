import { checkHistories } from '../large-histories.mjs';
import { sized } from '../sized.mjs';
import { megabytes, seconds, table } from './page.mjs';

const SIZE_MB = sized(20, 0.1);

/** @type {import('../results.mjs').Group} */
export async function histories() {
  const rows = [];
  for await (const { name, cpuS, peakBytes, exitCode, stderr } of checkHistories(SIZE_MB)) {
    if (exitCode !== 0) throw new Error(`labs check ends with ${exitCode} for a correct history: ${stderr}`);
    rows.push([`\`${name}\`, ${SIZE_MB} MB`, seconds(cpuS), megabytes(peakBytes)]);
  }
  return [table(['history', 'CPU time', 'memory'], rows)];
}
