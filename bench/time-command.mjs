import { packagePath } from '../src/base/package-path.ts';
import { childrenCpuSeconds } from './cpu-seconds.mjs';
import { WatchedProcess } from './watched-process.mjs';

/** The words that start this version. */
export const LABS = [process.execPath, packagePath('bin', 'labs.js')];

/**
 * @typedef {object} Timed
 * @property {number} realS
 * @property {number} cpuS
 * @property {number} peakBytes the memory of the largest process.
 * @property {number | null} exitCode
 * @property {string[]} lines the standard output.
 * @property {string} stderr
 */

/**
 * Runs a command to its end. No other child of this process may end meanwhile.
 *
 * @param {string[]} words
 * @param {{ cwd: string, env?: NodeJS.ProcessEnv }} options
 * @returns {Promise<Timed>}
 */
export async function timeCommand(words, options) {
  const [startMs, startCpuS] = [performance.now(), childrenCpuSeconds()];
  const command = new WatchedProcess(words, options);
  const lines = [];
  for await (const line of command.lines()) lines.push(line);
  // The samples miss the last moment, and the kernel's sum misses the processes for which nobody has waited.
  const cpuS = Math.max(command.cpuS, childrenCpuSeconds() - startCpuS);
  const { peakBytes, exitCode, stderr } = command;
  return { realS: (performance.now() - startMs) / 1_000, cpuS, peakBytes, exitCode, lines, stderr };
}
