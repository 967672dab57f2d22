// npm run bench -- bugs [FOLDER…] measures whether a default `labs test` reports a bug, and whether `labs explain` quotes
// its line. It needs no labels, and runs on Linux. README.md describes the folders and the options.
// LABS_BENCH_BASELINE names a built clone of another version, which is then measured in place of this one.
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Command } from 'commander';
import { wholeNumber } from '../scripts/whole-number.mjs';
import { EXIT } from '../src/base/errors.ts';
import { temporaryFolder } from '../src/base/temporary-folder.ts';
import { chosenClone, userPath } from './bugs/chosen-clone.mjs';
import { formatResult, formatTotals } from './bugs/format-results.mjs';
import { measureMutants, measurePair } from './bugs/measure.mjs';
import { readSubjects } from './bugs/read-subjects.mjs';
import { writeReferenceSubjects } from './bugs/reference-subjects.mjs';
import { ResultsFile } from './bugs/results-file.mjs';
import { sized } from './sized.mjs';

export async function run(words) {
  await new Command('npm run bench -- bugs')
    .argument('[folder...]', 'folders of solutions or pairs, each with a bench.json (default: the Go reference)')
    .option('--mutants <n>', 'mutants of each solution', wholeNumber(0), sized(10, 1))
    .option('--seed <n>', 'seed with which the mutants are drawn', wholeNumber(0), 1)
    .option('--base-seed <n>', 'seed of the first run of each test; use a file of results for each', wholeNumber(0))
    .option('--cpu-limit <seconds>', 'CPU time after which a command is cut off', wholeNumber(1), 300)
    .option('--results <file>', 'file for the results, which is continued if it exists (default: a new one)')
    .exitOverride(({ exitCode }) => process.exit(exitCode && EXIT.usage))
    .action(benchmark)
    .parseAsync(words, { from: 'user' });
}

async function benchmark(folders, options) {
  const labs = {
    clone: chosenClone(),
    cpuLimitS: options.cpuLimit,
    baseSeed: options.baseSeed,
    scratch: temporaryFolder('labs-bugs-'),
  };
  const subjects = readSubjects(folders.length > 0 ? folders.map(userPath) : [writeReferenceSubjects(labs.scratch)]);
  const path = userPath(options.results ?? join(sized(tmpdir(), labs.scratch), `labs-bugs-${Date.now()}.jsonl`));
  const file = new ResultsFile(path, labs.clone);
  console.log(`measuring ${labs.clone}; the results are in ${path}`);
  const results = [];
  for (const subject of subjects) {
    const measured = subject.fixed ? [measurePair(labs, subject, file)] : measureMutants(labs, subject, file, options);
    for await (const result of measured) {
      results.push(result);
      console.log(formatResult(result).join('\n'));
    }
  }
  console.log(formatTotals(results).join('\n'));
  if (results.some(({ outcome }) => outcome === 'error')) process.exitCode = EXIT.failed;
}
