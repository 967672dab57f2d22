import { existsSync } from 'node:fs';
import { join } from 'node:path';
import chalk from 'chalk';
import { LabsError } from '../../base/errors.ts';
import { EXIT } from '../../base/exit-code.ts';
import { noteNoEffect } from '../../base/print-notes.ts';
import { shownPath } from '../../base/shown-path.ts';
import { suggest } from '../../base/suggest.ts';
import type { LoadedConfig } from '../../config/load-config.ts';
import { parseCount, parseJobs } from '../../plan/parse-count.ts';
import { progressPrinter } from '../../report/with-progress.ts';
import { type Check, type CheckedLab, type CheckOptions, checkOwnLab } from '../../selfcheck/check-own-lab.ts';
import { readLabBugs } from '../../selfcheck/read-lab-bugs.ts';
import type { SelfcheckCommandOptions } from './options.ts';

/** Runs `labs selfcheck` for the labs of a config, and returns the exit code. @param ids of bugs; none: everything. */
export async function checkOwnLabs(
  ids: readonly string[],
  config: LoadedConfig,
  given: SelfcheckCommandOptions,
): Promise<number> {
  noteNoEffect(given.page, '--page', 'with labs of your own');
  noteNoEffect(given.partSeeds, '--part-seeds', 'with labs of your own');
  const labs = labsOf(config);
  const known = [...labs.values()].flatMap(({ bugs }) => bugs.map(({ id }) => id));
  const unknown = ids.find((id) => !known.includes(id));
  if (unknown !== undefined)
    throw new LabsError('unknown-bug', `no bugs.json of your labs has the id '${unknown}'`, {
      hint: suggest(unknown, known),
    });
  const options: CheckOptions = {
    config,
    jobs: parseJobs(given.jobs),
    seeds: given.seeds ? parseCount('--seeds', given.seeds, 10_000) : (config.seeds ?? (({ seeds }) => seeds)),
    solutionSeeds: parseCount('--reference-seeds', given.referenceSeeds, 100_000, 0),
    onProgress: progressPrinter(),
  };
  const print = given.reporter === 'text' ? console.log : () => {};
  const width = Math.max(...['solution', ...known].map(({ length }) => length));
  const checks: (Check & { lab: string })[] = [];
  for (const [name, lab] of labs) {
    const bugs = lab.bugs.filter(({ id }) => ids.length === 0 || ids.includes(id));
    print(name);
    for await (const check of checkOwnLab({ ...lab, bugs }, options, ids.length > 0)) {
      print(`  ${check.isOk ? chalk.green('✓') : chalk.red('✗')} ${check.id.padEnd(width)}  ${check.summary}`);
      for (const problem of check.problems) print(`      ${problem}`);
      checks.push({ lab: name, ...check });
    }
  }
  const passed = checks.filter(({ isOk }) => isOk).length;
  print(`\n${passed} of ${checks.length} checks pass`);
  if (given.reporter === 'json') process.stdout.write(`${JSON.stringify({ version: 1, checks }, null, 2)}\n`);
  return passed === checks.length ? EXIT.passed : EXIT.failed;
}

/** By their names. @throws LabsError for a lab without a solution or stubs, and for a wrong bugs.json. */
function labsOf({ scenarioFiles = [], course }: LoadedConfig): Map<string, CheckedLab> {
  const labs = new Map<string, CheckedLab>();
  for (const { lab, labFolder: folder } of scenarioFiles) {
    if (!lab || !folder) continue;
    const missing = ['solution', 'stubs'].map((name) => join(folder, name)).find((path) => !existsSync(path));
    if (missing !== undefined) {
      throw new LabsError('bad-lab', `labs selfcheck needs the folder ${shownPath(missing)}`, {
        hint: 'this command is for the authors of a lab: see `labs help own-lab`. Students run `labs test`',
      });
    }
    const tests = course.tests.filter(({ entry }) => entry.name === lab.name);
    const ids = tests.map(({ id }) => id);
    labs.set(lab.name, { folder, tests, bugs: readLabBugs(folder, ids) });
  }
  return labs;
}
