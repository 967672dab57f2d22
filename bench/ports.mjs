// npm run bench -- ports PARTS FOLDER… holds our versions of the course's tests against the originals, on the solutions in
// these copies of the handout and on faulty and slow copies of them. README.md describes the options.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { Command } from 'commander';
import { wholeNumber } from '../scripts/whole-number.mjs';
import { EXIT, LabsError } from '../src/base/errors.ts';
import { temporaryFolder } from '../src/base/temporary-folder.ts';
import { findLabTree } from '../src/languages/go/build/go-target.ts';
import { chosenClone, userPath } from './bugs/chosen-clone.mjs';
import { writeReferenceSubjects } from './bugs/reference-subjects.mjs';
import { compare, formatComparisons, summary } from './ports/compare.mjs';
import { mutantCopies, slowCopies, UNCHANGED, writeCopy } from './ports/copies.mjs';
import { inOrderOfLot, pairsOf } from './ports/pairs-of.mjs';
import { testersOf } from './ports/testers.mjs';

const list = (text) => text.split(',');

export async function run(words) {
  await new Command('npm run bench -- ports')
    .argument('[parts]', 'parts, labs or tests, with commas between them', 'raft')
    .argument('[folder...]', 'handouts in Go with a solution and the course’s tests (default: the Go reference)')
    .option('--mutants <n>', 'mutants of each solution', wholeNumber(0), 0)
    .option('--delays <ms,…>', 'delays of the slow copies', (text) => list(text).map(wholeNumber(1)), [])
    .option('--files <path,…>', 'files to change, relative to the folder (default: the student’s of the labs)', list)
    .option('--tests <n>', 'tests that are drawn for each copy (default: all)', wholeNumber(1))
    .option('--skip <regexp>', 'leave out the originals whose names match')
    .option('--only <copy,…>', 'run only these copies, and keep the last one in the folder of the results', list)
    .option('--seed <n>', 'seed with which mutants and tests are drawn', wholeNumber(0), 1)
    .option('--seeds <n>', 'most runs of a test whose verdicts differ', wholeNumber(1), 5)
    .option('--cpu-limit <seconds>', 'CPU time for each test, after which a command is cut off', wholeNumber(1), 120)
    .option('--results <folder>', 'folder for the verdicts, which are not run again (default: a temporary one)')
    .exitOverride(({ exitCode }) => process.exit(exitCode && EXIT.usage))
    .action(benchmark)
    .parseAsync(words, { from: 'user' });
}

async function benchmark(parts, folders, options) {
  const clone = chosenClone();
  const scratch = temporaryFolder('labs-ports-');
  const results = options.results === undefined ? scratch : userPath(options.results);
  mkdirSync(results, { recursive: true });
  const testers = testersOf({ clone, cpuLimitS: options.cpuLimit, scratch }, results);
  const all = [];
  for (const folder of folders.length > 0
    ? folders.map(userPath)
    : [join(writeReferenceSubjects(scratch), 'solution')]) {
    const place = join(options.only === undefined ? scratch : results, 'copy');
    for await (const { copy, comparisons } of compareCopies(testers, { folder, parts, place }, options)) {
      console.log(formatComparisons(folder, copy, comparisons).join('\n'));
      all.push(...(comparisons ?? []));
    }
  }
  console.log(`all: ${summary(all)}`);
}

/** The comparisons of a solution, or of its copies if any are asked for. A mutant that does not compile is replaced. */
async function* compareCopies(testers, { folder, parts, place }, options) {
  const labTree = findLabTree(folder);
  if (labTree === undefined) throw new LabsError('bad-subject', `'${folder}' is no handout in Go`);
  const pairs = pairsOf(labTree, list(parts)).filter(({ name }) => !(options.skip && name.match(options.skip)));
  if (pairs.length === 0) throw new LabsError('bad-subject', `'${folder}' has none of the course's tests of ${parts}`);
  const subject = { folder, labs: [...new Set(pairs.map(({ lab }) => lab))], files: options.files };
  const compareCopy = (copy) => {
    const drawn = inOrderOfLot(pairs, options.seed, copy.id).slice(0, options.tests);
    return compare(testers, writeCopy(folder, copy, place), drawn, options.seeds);
  };
  const isWanted = ({ id }) => options.only?.includes(id) ?? true;
  const isAlone = options.mutants === 0 && options.delays.length === 0;
  for (const copy of (isAlone ? [UNCHANGED] : slowCopies(subject, options.delays)).filter(isWanted)) {
    yield { copy, comparisons: await compareCopy(copy) };
  }
  let left = options.mutants;
  for (const copy of left > 0 ? mutantCopies(subject, options.seed).filter(isWanted) : []) {
    const comparisons = await compareCopy(copy);
    if (comparisons === undefined) continue;
    yield { copy, comparisons };
    if (--left === 0) return;
  }
}
