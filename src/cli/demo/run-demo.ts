import { cpSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import chalk from 'chalk';
import { LabsError } from '../../base/errors.ts';
import { EXIT } from '../../base/exit-code.ts';
import { makeEmptyFolder } from '../../base/make-folder.ts';
import { packagePath } from '../../base/package-path.ts';
import { referencePath } from '../../base/reference-path.ts';
import { shellWord } from '../../base/shell-word.ts';
import { suggest } from '../../base/suggest.ts';
import { CONFIG_NAME } from '../../config/config-name.ts';
import { findTest } from '../../config/names.ts';
import { tokenOf } from '../../execution/token.ts';
import { COURSES, findCourse } from '../../labs/courses/registry.ts';
import type { LabBug } from '../../selfcheck/planted-bug.ts';
import { bugsOf } from '../../selfcheck/planted-bug.ts';
import { writePatched } from '../../submission/source-patch.ts';
import { runExplain } from '../explain/run-explain.ts';
import { labsCommand } from '../labs-command.ts';
import { openBrowser } from '../open-browser.ts';
import { checkOutput } from '../output-file.ts';
import { runTests } from '../run-tests/run-tests.ts';

/** A correct program, a bug for it, and the test that finds the bug. */
interface Demo {
  folder: string;
  course: string;
  bug: Pick<LabBug, 'bug' | 'patches' | 'scenario'>;
}

/** The program is the solution of no lab, so students may see it. */
const STALE_READ: Demo = {
  folder: packagePath('templates', 'demo'),
  course: 'maelstrom',
  bug: {
    bug: 'A key/value store has a primary and two backups. The planted bug: a backup answers reads from its own copy.',
    patches: [
      { file: 'lin-kv.js', find: 'if (self === primary)', replace: "if (self === primary || request.type === 'read')" },
    ],
    scenario: 'maelstrom/lin-kv',
  },
};

const STALE_READ_IN_GO: Demo = {
  ...STALE_READ,
  folder: packagePath('templates', 'demo-go'),
  bug: {
    ...STALE_READ.bug,
    patches: [
      { file: 'store.go', find: 'if self == primary', replace: 'if self == primary || request.Type == "read"' },
    ],
  },
};

/** The options as commander delivers them. */
export interface DemoOptions {
  html: string;
  open: boolean;
  exercise?: string;
  go?: boolean;
}

/**
 * Shows on a broken copy of a correct program what a student sees of a failure: `labs test`, `labs explain` and the page of
 * the run. Returns the exit code.
 *
 * @param id of a planted bug of the references. @throws LabsError when these are not installed.
 */
export async function runDemo(id: string | undefined, { html, open, exercise, go }: DemoOptions): Promise<number> {
  if (go && id !== undefined) {
    throw new LabsError('unknown-bug', `--go has only the default bug, but got '${id}'`, {
      hint: `leave out --go or '${id}'`,
    });
  }
  const staleRead = go ? STALE_READ_IN_GO : STALE_READ;
  const demo = id === undefined ? staleRead : await findBug(id);
  if (exercise !== undefined) return writeExercise(demo, exercise);
  checkOutput(html);
  const { bug, course } = demo;
  // The copy stays, so that the commands that are printed work afterwards.
  const submission = mkdtempSync(join(tmpdir(), 'labs-demo-'));
  plant(demo, submission);
  console.log(`${chalk.bold(bug.bug)}\n`);
  for (const { file, find, replace } of bug.patches) {
    console.log(`  ${file}\n${marked('-', find, chalk.red)}\n${marked('+', replace, chalk.green)}\n`);
  }
  const seed = '1';
  const test = findTest(findCourse(course), bug.scenario);
  const token = tokenOf({ test: { ...test, id: bug.scenario }, seed: Number(seed) });
  const which = `--course ${course} --submission ${submission}`;
  console.log(chalk.dim(`$ labs test ${bug.scenario} ${which}`));
  const status = await runTests([bug.scenario], { course, submission, seed, seeds: '1', reporter: 'text' });
  if (status === EXIT.passed) return EXIT.harness;
  console.log(chalk.dim(`\n$ labs explain ${token} ${which} --html ${html}`));
  await runExplain(token, { course, submission, html });
  if (open && process.stdout.isTTY) await openBrowser(pathToFileURL(html).href);
  return EXIT.passed;
}

/** Finds a planted bug, and the latest course that has its test. */
async function findBug(id: string): Promise<Demo> {
  const ids: string[] = [];
  for (const course of COURSES.toReversed()) {
    const bugs = (await bugsOf(course)).filter(({ control }) => control === undefined);
    const bug = bugs.find((candidate) => candidate.id === id);
    if (bug !== undefined) return { folder: referencePath('labs'), bug, course: course.id };
    ids.push(...bugs.map((candidate) => candidate.id));
  }
  throw new LabsError('unknown-bug', `there is no planted bug '${id}'`, { hint: suggest(id, [...new Set(ids)]) });
}

/** Writes the broken program for the user to debug, and does not reveal the bug. */
function writeExercise(demo: Demo, folder: string): number {
  makeEmptyFolder(folder);
  plant(demo, folder);
  writeFileSync(join(folder, CONFIG_NAME), `${JSON.stringify({ version: 1, course: demo.course }, null, 2)}\n`);
  console.log(`Wrote a program with one bug to ${folder}. Find it:\n`);
  console.log(`  cd ${shellWord(folder)}\n  ${labsCommand(folder)} test ${demo.bug.scenario}`);
  return EXIT.passed;
}

/** Copies the correct program into a folder, and puts the bug into the copy. */
function plant({ folder: original, bug: { patches } }: Demo, folder: string): void {
  cpSync(original, folder, { recursive: true });
  writePatched(folder, patches);
}

function marked(sign: string, code: string, colour: (text: string) => string): string {
  const lines = code.split('\n').map((line) => `  ${sign} ${line}`);
  return colour(lines.join('\n'));
}
