import { execFileSync } from 'node:child_process';
import { availableParallelism, cpus, loadavg } from 'node:os';
import { median } from '../median.mjs';

const SAMPLE_MS = 5_000;

/**
 * Measures a group, and adds a paragraph about the machine and its load in that time.
 *
 * @param {() => Promise<string[]>} measure
 */
export async function withMachine(measure) {
  const go = execFileSync('go', ['env', 'GOVERSION'], { encoding: 'utf8' }).trim().replace('go', 'Go ');
  const loads = [loadavg()[0]];
  const sampler = setInterval(() => loads.push(loadavg()[0]), SAMPLE_MS);
  const paragraphs = await measure().finally(() => clearInterval(sampler));
  const [cores, load] = [availableParallelism(), median(loads)];
  const machine = `${cores} cores of ${cpus()[0].model.trim()}, Linux, Node ${process.versions.node}, ${go}`;
  const state =
    load > cores
      ? `**The cores were busy** (load average ${load.toFixed(1)}), which makes times longer.`
      : `The load average was ${load.toFixed(1)}.`;
  return [...paragraphs, `Measured on ${new Date().toISOString().slice(0, 10)}: ${machine}.\n${state}`];
}
