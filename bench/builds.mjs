// The CPU time of first runs, and of runs after an edit, beside another version. It needs `perf` and `script`.
//   builds CLONE FOLDER… [--rows edit,cold,wasm,ci] [--edits 3]
// CLONE is a built clone of the other version. Each FOLDER is a solution of 2025 or 2026 that passes 3B.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { Command } from 'commander';
import { LabsError } from '../src/base/errors.ts';
import { groupBy } from '../src/base/group-by.ts';
import { packagePath } from '../src/base/package-path.ts';
import { RAFT, Workplace } from './builds/workplace.mjs';
import { median } from './median.mjs';
import { sized } from './sized.mjs';

const TEST = ['test', '3B', '--jobs', '1'];
const GO_TEST = ['go', 'test', './raft1', '-run', '3B', '-jobs', '1'];
const CI = ['ci', 'TestBasicAgree3B', '--seeds', '1', '--jobs', '1'];

/** @typedef {{ what: string, seconds: number[] }} Figure ours, and the time to compare it with. */

/** @type {Record<string, (places: Workplace[], edits: number) => AsyncGenerator<Figure>>} */
const ROWS = {
  async *edit(places, edits) {
    const commands = {
      'after an edit, labs go test': (place) => place.whole(GO_TEST),
      'after an edit, labs test until the course’s verdict': (place) => place.untilVerdict(TEST),
    };
    for (const [what, command] of Object.entries(commands)) {
      await inTurns(places, command);
      const rounds = [];
      while (rounds.length < edits) {
        for (const place of places) place.edit();
        rounds.push(await inTurns(places, command));
      }
      yield { what, seconds: places.map((_, at) => median(rounds.map((round) => round[at]))) };
    }
  },
  async *cold(places) {
    for (const place of places) place.emptyCaches();
    const seconds = await inTurns(places, (place) => place.untilVerdict(TEST));
    yield { what: 'with empty caches, until the course’s verdict', seconds };
    // The rest of `labs test` would only build WebAssembly, which `labs go test` does not use.
    yield {
      what: 'the first labs go test after that',
      seconds: await inTurns(places, (place) => place.whole(GO_TEST)),
    };
  },
  async *wasm(places) {
    for (const place of places) place.emptyCaches();
    const seconds = await inTurns(places, (place) => place.whole([...TEST, '--machine', 'wasm']));
    yield { what: 'with empty caches and --machine wasm', seconds };
  },
  async *ci([ours]) {
    ours.emptyCaches();
    const coldS = await ours.whole(CI);
    ours.keepOnlyActionCache();
    ours.edit();
    yield { what: 'labs ci with the restored cache, against empty caches', seconds: [await ours.whole(CI), coldS] };
  },
};

async function inTurns(places, measure) {
  const seconds = [];
  for (const place of places) seconds.push(await measure(place));
  return seconds;
}

/** @param {string[]} words */
function readArguments(words) {
  const command = new Command('builds')
    .arguments('<clone> <folders...>')
    .option('--rows <names>', 'what to measure', Object.keys(ROWS).join())
    .option('--edits <count>', 'number of edits, of which the median counts', '3')
    .parse(words, { from: 'user' });
  const [clone, ...folders] = command.args.map((path) => resolve(process.env.INIT_CWD ?? '.', path));
  const { rows, edits } = command.opts();
  const unknown = rows.split(',').find((name) => !Object.hasOwn(ROWS, name));
  if (unknown !== undefined)
    throw new LabsError('bad-option', `there is no row '${unknown}'`, {
      hint: `choose from ${Object.keys(ROWS).join(', ')}`,
    });
  if (!/^[1-9]\d*$/.test(edits))
    throw new LabsError('bad-option', `--edits expects a number above 0, but got '${edits}'`);
  const needed = [join(clone, 'dist', 'program'), ...folders.map((folder) => join(folder, 'src', RAFT))];
  const missing = needed.find((path) => !existsSync(path));
  if (missing !== undefined)
    throw new LabsError('bad-subject', `there is no ${missing}`, {
      hint: 'name a built clone, and then solutions of 2025 or 2026',
    });
  return { clone, folders, rows: rows.split(','), edits: Number(edits) };
}

/** This version beside itself, on the reference solution. */
function smallestArguments(work) {
  const folder = join(work, 'reference');
  execFileSync(process.execPath, [packagePath('scripts', 'go-since-2025.mjs'), folder, '--tester']);
  return { clone: packagePath(), folders: [folder], rows: ['edit'], edits: 1 };
}

/** @param {string[]} words */
export async function run(words) {
  const work = mkdtempSync(join(tmpdir(), 'labs-bench-'));
  try {
    const { clone, folders, rows, edits } = sized(false, true) ? smallestArguments(work) : readArguments(words);
    const ratios = [];
    for (const folder of folders) {
      for (const row of rows) {
        const places = [packagePath(), clone].map((each) => new Workplace(each, folder, work));
        for await (const { what, seconds } of ROWS[row](places, edits)) {
          const ratio = seconds[0] / seconds[1];
          const times = seconds.map((each) => `${each.toFixed(1)} s`).join(' against ');
          console.log(`${basename(folder)}: ${what}: ${times}, ${ratio.toFixed(2)}`);
          ratios.push({ what, ratio });
        }
        for (const place of places) place.remove();
      }
    }
    for (const [what, figures] of groupBy(ratios, (each) => each.what))
      console.log(`median: ${what}: ${median(figures.map(({ ratio }) => ratio)).toFixed(2)}`);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}
