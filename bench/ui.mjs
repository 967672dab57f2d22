// The student's page of `labs ui raft` with the reference: the time from a save to the first verdict, the time until
// an undone change has its verdicts back, and the memory of all processes. The requests are those of a page with a run
// in view. The browser itself is not measured.
import { spawn, spawnSync } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { packagePath } from '../dist/base/package-path.js';
import { memoryBytes, processTree } from './process-tree.mjs';
import { sized } from './sized.mjs';

const LANGUAGES = [
  { name: 'TypeScript', reference: 'labs', file: 'raft/leader.ts', line: (number) => `globalThis.saved = ${number};` },
  { name: 'Go', reference: 'go', file: 'src/raft/raft.go', line: (number) => `func init() { println(${number}) }` },
];
const IN_VIEW = { test: '2A/initial-election', seed: 1 };
const SAVES = sized(5, 2);
/** Times for which the other tests run: between two saves, and at the end. */
const BETWEEN_MS = sized(700, 0);
const WORK_MS = sized(8_000, 0);

export async function run() {
  for (const language of sized(LANGUAGES, LANGUAGES.slice(0, 1))) {
    if (language.name === 'Go' && spawnSync('go', ['version']).status !== 0) {
      console.log('Go: skipped, there is no go command');
      continue;
    }
    const folder = mkdtempSync(join(tmpdir(), 'labs-bench-'));
    cpSync(packagePath('reference', language.reference), folder, { recursive: true });
    const args = [packagePath('bin', 'labs.js'), 'ui', 'raft', '--course', '2022', '--no-open'];
    const child = spawn(process.execPath, args, { cwd: folder, stdio: ['ignore', 'pipe', 'inherit'] });
    try {
      console.log(`${language.name}: ${await measure(child, join(folder, language.file), language.line)}`);
    } finally {
      child.kill();
      await once(child, 'close');
      rmSync(folder, { recursive: true });
    }
  }
}

async function measure(child, file, line) {
  const page = await connect(child);
  const original = readFileSync(file, 'utf8');
  // Go's own cache must not know the code from an earlier measurement.
  const first = Date.now();
  await page.ask('focus', IN_VIEW);
  await page.until(hasVerdict);

  let peakBytes = 0;
  const sampling = setInterval(() => {
    peakBytes = Math.max(
      peakBytes,
      processTree(child.pid).reduce((sum, pid) => sum + memoryBytes(pid), 0),
    );
  }, 200).unref();
  const [saves, undos] = [[], []];
  for (let count = 0; count < SAVES; count++) saves.push(await save(page, file, `${original}${line(first + count)}\n`));
  for (const back of sized([2, 1, 2], [2]))
    undos.push(await save(page, file, `${original}${line(first + SAVES - back)}\n`));
  if (page.state.status.change.restored === 0) throw new Error('an undone change was run again');
  await sleep(WORK_MS);
  clearInterval(sampling);
  return `first verdict ${spread(saves)}, undone change ${spread(undos)}, at most ${Math.round(peakBytes / 1e6)} MB`;
}

/** @returns the time until the run in view has a verdict about the new text, ms. */
async function save(page, file, text) {
  await sleep(BETWEEN_MS);
  const { build } = await page.until(hasVerdict);
  const startMs = performance.now();
  writeFileSync(file, text);
  await page.until((test) => test.build !== build);
  const shown = page.ask('run', IN_VIEW);
  await page.until(hasVerdict);
  const ms = performance.now() - startMs;
  await shown;
  await page.ask('compare', [{ ...IN_VIEW, code: 'earlier' }, IN_VIEW]);
  return ms;
}

function hasVerdict({ seeds: [{ state, isOld }] }) {
  return state !== 'open' && !isOld;
}

async function connect(child) {
  const [greeting] = await once(child.stdout, 'data');
  const url = new URL(/http:[\w/.:-]+/.exec(greeting)[0]);
  const [events] = await once(get(`${url}events`), 'response');
  const state = {};
  const news = new EventEmitter();
  // The connection breaks when the server ends.
  const lines = createInterface(events).on('error', () => {});
  lines.on(
    'line',
    (line) => line.startsWith('data: ') && news.emit('state', Object.assign(state, JSON.parse(line.slice(6)))),
  );
  await once(news, 'state');
  return {
    state,
    async ask(action, request) {
      const response = await fetch(url + action, {
        method: 'POST',
        headers: { origin: url.origin },
        body: JSON.stringify(request),
      });
      if (!response.ok) throw new Error(await response.text());
    },
    async until(holds) {
      while (!holds(state[`test ${IN_VIEW.test}`])) {
        if (state.status.problems.length > 0) throw new Error(JSON.stringify(state.status.problems));
        await once(news, 'state');
      }
      return state[`test ${IN_VIEW.test}`];
    },
  };
}

/** The median, and the range. */
function spread(times) {
  const seconds = times.toSorted((a, b) => a - b).map((ms) => (ms / 1000).toFixed(2));
  return `${seconds[seconds.length >> 1]} s (${seconds[0]} to ${seconds.at(-1)})`;
}
