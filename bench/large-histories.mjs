// `labs check` on files of Jepsen, each ten times as large as the one before: CPU time and peak memory.
// LABS_MEGABYTES sets the largest size.
import { closeSync, openSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { RandomStream } from '../src/base/random.ts';
import { temporaryFolder } from '../src/base/temporary-folder.ts';
import { sized } from './sized.mjs';
import { LABS, timeCommand } from './time-command.mjs';

const LARGEST_MB = Number(process.env.LABS_MEGABYTES ?? sized(100, 0.1));
const CLIENTS = 10;
/** Jepsen takes a new key after some writes, so that lists stay short. */
const WRITES_PER_KEY = 32;

/** A workload → a function that draws an operation, and gives its name, its value, and the value of its `ok`. */
const WORKLOADS = {
  'list-append'(random) {
    const lists = Array.from({ length: 10 }, (_, key) => ({ key, values: [] }));
    const step = () => {
      const list = random.pick(lists);
      if (list.values.length === WRITES_PER_KEY) Object.assign(list, { key: list.key + lists.length, values: [] });
      if (random.chance(0.5)) return [`[:r ${list.key} nil]`, `[:r ${list.key} [${list.values.join(' ')}]]`];
      const append = `[:append ${list.key} ${list.values.push(list.values.length + 1)}]`;
      return [append, append];
    };
    return () => {
      const steps = Array.from({ length: random.int(1, 4) }, step);
      return ['txn', ...[0, 1].map((at) => `[${steps.map((texts) => texts[at]).join(' ')}]`)];
    };
  },
  'cas-register'(random) {
    let [count, value] = [0, 'nil'];
    return () => {
      const key = Math.floor(count / 200);
      if (count++ % 200 === 0) value = 'nil';
      if (random.chance(0.5)) return ['read', `[${key} nil]`, `[${key} ${value}]`];
      const old = value;
      value = `${random.int(0, 4)}`;
      const [f, text] = old !== 'nil' && random.chance(0.5) ? ['cas', `[${old} ${value}]`] : ['write', value];
      return [f, `[${key} ${text}]`, `[${key} ${text}]`];
    };
  },
};

function writeHistory(path, workload, bytes) {
  const random = new RandomStream(1, 'history');
  const draw = workload(random);
  const file = openSync(path, 'w');
  const open = new Map();
  let index = 0;
  for (let written = 0; written < bytes;) {
    let text = '';
    while (text.length < 100_000) {
      const process = random.int(0, CLIENTS - 1);
      const isCall = !open.has(process);
      const [f, called, returned] = open.get(process) ?? draw();
      if (!open.delete(process)) open.set(process, [f, called, returned]);
      const event = `:type :${isCall ? 'invoke' : 'ok'}, :process ${process}, :f :${f}, :value ${isCall ? called : returned}`;
      text += `{:index ${index}, :time ${1_000_003 * index++}, ${event}}\n`;
    }
    written += writeSync(file, text);
  }
  closeSync(file);
}

/** Checks a generated history of each workload. @param {number} megabytes */
export async function* checkHistories(megabytes) {
  const cwd = temporaryFolder('labs-bench-');
  for (const [name, workload] of Object.entries(WORKLOADS)) {
    writeHistory(join(cwd, 'history.edn'), workload, megabytes * 1e6);
    yield { name, ...(await timeCommand([...LABS, 'check', 'history.edn'], { cwd })) };
  }
}

export async function run() {
  for (const megabytes of [LARGEST_MB / 10, LARGEST_MB]) {
    for await (const { name, cpuS, peakBytes, lines, stderr } of checkHistories(megabytes)) {
      const cost = `${cpuS.toFixed(1)} s of CPU, ${Math.round(peakBytes / 1e6)} MB`;
      console.log(`${name}, ${megabytes} MB: ${cost}; ${lines.join('\n').replace('history.edn, ', '') || stderr}`);
    }
  }
}
