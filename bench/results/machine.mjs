import { execFileSync } from 'node:child_process';
import { availableParallelism, cpus } from 'node:os';
import { setTimeout } from 'node:timers/promises';

const SAMPLE_MS = 3_000;
/** An idle computer uses less than this part of a core. */
const IDLE_CORES = 0.25;

/**
 * Measures a group, and adds a paragraph about the machine. Other work is looked for before and after, because the benchmark itself fills the cores.
 *
 * @param {() => Promise<string[]>} measure
 */
export async function withMachine(measure) {
  const go = execFileSync('go', ['env', 'GOVERSION'], { encoding: 'utf8' }).trim().replace('go', 'Go ');
  const before = await busyCores();
  const paragraphs = await measure();
  const isBusy = Math.max(before, await busyCores()) > IDLE_CORES;
  const machine = `${availableParallelism()} cores of ${cpus()[0].model.trim()}, Linux, Node ${process.versions.node}, ${go}`;
  const warning = isBusy ? '\n**The cores were busy**, which makes times longer.' : '';
  return [...paragraphs, `Measured on ${new Date().toISOString().slice(0, 10)}: ${machine}.${warning}`];
}

/** @returns {Promise<number>} the average number of cores that are in use for the next few seconds. */
async function busyCores() {
  const busyMs = () => cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys + times.irq, 0);
  const startMs = busyMs();
  await setTimeout(SAMPLE_MS);
  return (busyMs() - startMs) / SAMPLE_MS;
}
