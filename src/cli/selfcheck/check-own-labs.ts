import { existsSync } from 'node:fs';
import { join } from 'node:path';
import chalk from 'chalk';
import { EXIT, LabsError } from '../../base/errors.ts';
import { uniqueBy } from '../../base/group-by.ts';
import { shownPath } from '../../base/paths.ts';
import { noteNoEffect, printNotes } from '../../base/print-notes.ts';
import { suggest } from '../../base/suggest.ts';
import { installedGo } from '../../class/executors/go-release.ts';
import { progressPrinter } from '../../report/with-progress.ts';
import { parseCount, parseJobs } from '../../round/plan/parse-count.ts';
import { type Check, type CheckedLab, type CheckOptions, checkOwnLab } from '../../round/selfcheck/check-own-lab.ts';
import { describeShortcut, SHORTCUT_IDS, SHORTCUTS } from '../../round/selfcheck/check-shortcuts.ts';
import { readLabBugs } from '../../round/selfcheck/read-lab-bugs.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { folderFor, LANGUAGE_NAMES, languagesOf } from '../../runner/submission/languages.ts';
import type { Language } from '../../sdk/lab.ts';
import type { SelfcheckCommandOptions } from './options.ts';

/** Runs `labs selfcheck` for the labs of a config, and returns the exit code. @param ids of bugs and shortcuts; none: everything. */
export async function checkOwnLabs(
  ids: readonly string[],
  config: LoadedConfig,
  given: SelfcheckCommandOptions,
): Promise<number> {
  noteNoEffect(given.page, '--page', 'with labs of your own');
  noteNoEffect(given.partSeeds, '--part-seeds', 'with labs of your own');
  const labs = withoutAbsentGo(labsOf(config, given.language));
  const known = [...labs.flatMap(({ bugs }) => bugs.map(({ id }) => id)), SHORTCUTS, ...SHORTCUT_IDS];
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
    shortcutSeeds: parseCount('--seeds', given.seeds ?? '1', 10_000),
    onProgress: progressPrinter(),
  };
  const print = given.reporter === 'text' ? console.log : () => {};
  const width = Math.max(...['solution', ...known].map(({ length }) => length));
  const checks: (Check & { lab: string; language: Language })[] = [];
  for (const lab of labs) {
    const { name, language } = lab;
    const bugs = lab.bugs.filter(({ id }) => ids.length === 0 || ids.includes(id));
    // A shortcut is the same in every language.
    const isFirst = labs.find((each) => each.name === name) === lab;
    const shortcuts = SHORTCUT_IDS.filter(
      (id) => isFirst && (ids.length === 0 || ids.includes(id) || ids.includes(SHORTCUTS)),
    );
    if (ids.length > 0 && bugs.length + shortcuts.length === 0) continue;
    print(language === 'typescript' ? name : `${name} in ${LANGUAGE_NAMES[language]}`);
    for await (const check of checkOwnLab({ ...lab, bugs, shortcuts }, options, ids.length > 0)) {
      print(`  ${markOf(check)} ${check.id.padEnd(width)}  ${check.summary}`);
      for (const line of check.shortcut ? describeShortcut(check.shortcut) : check.problems) print(`      ${line}`);
      for (const id of check.nearLimit ?? [])
        print(
          `      ${id} comes near the checker’s limit, so wrong code may get no verdict: read more often between its concurrent writes`,
        );
      checks.push({ lab: name, language, ...check });
    }
  }
  const judged = checks.filter(({ shortcut }) => shortcut === undefined);
  const passed = judged.filter(({ isOk }) => isOk).length;
  if (judged.length > 0) print(`\n${passed} of ${judged.length} checks pass`);
  if (given.reporter === 'json') process.stdout.write(`${JSON.stringify({ version: 1, checks }, null, 2)}\n`);
  return passed === judged.length ? EXIT.passed : EXIT.failed;
}

function markOf({ isOk, shortcut }: Check): string {
  if (shortcut) return shortcut.earned === shortcut.points ? chalk.yellow('!') : chalk.dim('·');
  return isOk ? chalk.green('✓') : chalk.red('✗');
}

/** @throws LabsError for a lab without a solution or stubs, for a wrong bugs.json, and for a language that no lab has. */
function labsOf({ scenarioFiles = [], course }: LoadedConfig, only: Language | undefined): CheckedLab[] {
  const labs = uniqueBy(scenarioFiles, ({ labFolder }) => labFolder).flatMap(({ lab, labFolder }) => {
    if (!lab || !labFolder) return [];
    const tests = course.tests.filter(({ entry }) => entry.name === lab.name);
    const ids = tests.map(({ id }) => id);
    const languages = languagesOf(lab).filter((language) => language === (only ?? language));
    return languages.map((language) => {
      const folder = folderFor(labFolder, language);
      const missing = ['solution', 'stubs'].map((name) => join(folder, name)).find((path) => !existsSync(path));
      if (missing !== undefined) {
        throw new LabsError('bad-lab', `labs selfcheck needs the folder ${shownPath(missing)}`, {
          hint: 'this command is for the authors of a lab: see `labs help own-lab`. Students run `labs test`',
        });
      }
      return { name: lab.name, language, folder, tests, bugs: readLabBugs(folder, ids), shortcuts: [] };
    });
  });
  if (labs.length > 0) return labs;
  throw new LabsError('bad-option', `none of your labs has '${only}' among its languages`, {
    hint: 'leave out --language',
  });
}

/** Somebody who has only Node can still check a lab's other language. */
function withoutAbsentGo(labs: readonly CheckedLab[]): readonly CheckedLab[] {
  const others = labs.filter(({ language }) => language !== 'go');
  const hasOther = ({ name }: CheckedLab): boolean => others.some((other) => other.name === name);
  if (others.length === labs.length || !labs.every(hasOther) || installedGo() !== undefined) return labs;
  printNotes('note', ['Go is not installed, so the code in Go is not checked']);
  return others;
}
