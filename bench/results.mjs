// npm run bench -- results FOLDER measures the figures of docs/reference/results.md, and writes them into that page.
// README.md describes the folder.
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { Command, Option } from 'commander';
import { EXIT, LabsError } from '../src/base/errors.ts';
import { packagePath } from '../src/base/package-path.ts';
import { temporaryFolder } from '../src/base/temporary-folder.ts';
import { chosenClone, userPath } from './bugs/chosen-clone.mjs';
import { histories } from './results/histories.mjs';
import { withMachine } from './results/machine.mjs';
import { sourceLink, withGroup } from './results/page.mjs';
import { readSample, referenceSample } from './results/sample.mjs';
import { speed } from './results/speed.mjs';
import { typescript } from './results/typescript.mjs';
import { sized } from './sized.mjs';

/**
 * Measures one group of figures, and returns its paragraphs.
 *
 * @callback Group
 * @param {import('./results/sample.mjs').Sample} sample
 * @param {import('./bugs/labs-process.mjs').Labs} labs
 * @returns {Promise<string[]>}
 */

/** @type {Record<string, Group>} */
const GROUPS = { speed, typescript, histories };
const PAGE = packagePath('docs', 'reference', 'results.md');
const SAMPLES = packagePath('bench', 'samples.md');

export async function run(words) {
  const names = Object.keys(GROUPS);
  await new Command('npm run bench -- results')
    .argument('[folder]', 'folder of solutions, with a sample.json; only speed needs it')
    .addOption(
      new Option('--only <group...>', 'groups of figures to measure and rewrite').choices(names).default(names),
    )
    .exitOverride(({ exitCode }) => process.exit(exitCode && EXIT.usage))
    .action(benchmark)
    .parseAsync(words, { from: 'user' });
}

async function benchmark(folder, options) {
  const labs = { clone: chosenClone(), scratch: temporaryFolder('labs-results-') };
  if (labs.clone !== resolve(packagePath())) {
    throw new LabsError('bad-environment', `the page is about this version, not about ${labs.clone}`, {
      hint: 'unset LABS_BENCH_BASELINE',
    });
  }
  if (folder === undefined && options.only.includes('speed') && sized(true, false)) {
    throw new LabsError('bad-option', 'the group speed needs a folder of students’ code', {
      hint: 'name a sample, as bench/README.md describes, or choose other groups with --only',
    });
  }
  const sample = folder === undefined ? referenceSample(labs.scratch) : readSample(userPath(folder));
  // A damaged page is refused before the measuring, not after it.
  for (const name of options.only) withGroup(readFileSync(PAGE, 'utf8'), name, []);
  // The figures are about the default commands, which run the handout's own tests. Nothing is downloaded.
  delete process.env.LABS_NO_ORIGINALS;
  Object.assign(process.env, { GOPROXY: 'off', GOTOOLCHAIN: 'local' });
  for (const name of options.only) {
    const paragraphs = await withMachine(() => GROUPS[name](sample, labs));
    console.log(`\n${paragraphs.join('\n\n')}\n`);
    if (sized(false, true)) continue;
    rewrite(PAGE, name, paragraphs);
    if (name === 'speed') rewrite(SAMPLES, name, [sample.subjects.map(sourceLink).join(', ')]);
  }
}

function rewrite(page, name, paragraphs) {
  writeFileSync(page, withGroup(readFileSync(page, 'utf8'), name, paragraphs));
}
