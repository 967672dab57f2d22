import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import chalk from 'chalk';
import { known } from '../../base/assert.ts';
import { EXIT, LabsError } from '../../base/errors.ts';
import { makeEmptyFolder } from '../../base/make-folder.ts';
import { packagePath } from '../../base/package-path.ts';
import { referencePath } from '../../base/reference-path.ts';
import { shellWord } from '../../base/shell-word.ts';
import { suggest } from '../../base/suggest.ts';
import { CONFIG_NAME } from '../../config/config-name.ts';
import { findTest } from '../../config/names.ts';
import { tokenOf } from '../../execution/token.ts';
import { COURSES, findCourse } from '../../labs/courses/registry.ts';
import { bugsOf, type LabBug } from '../../selfcheck/planted-bug.ts';
import { writePatched } from '../../submission/source-patch.ts';
import { runExplain } from '../explain/run-explain.ts';
import { labsCommand } from '../labs-command.ts';
import { openBrowser } from '../open-browser.ts';
import { checkOutput } from '../output-file.ts';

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
    bug: 'We plant a bug in a primary/backup store: backups answer reads themselves.',
    patches: [
      { file: 'lin-kv.ts', find: 'if (self === primary)', replace: "if (self === primary || request.type === 'read')" },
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
 * Shows on a broken copy of a correct program what a student sees of a failure: the bug and its explanation on one
 * screen, and the page of the run. Returns the exit code.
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
  // The copy stays, so that the commands on the page work afterwards.
  const submission = mkdtempSync(join(tmpdir(), 'labs-demo-'));
  plant(demo, submission);
  const test = findTest(findCourse(course), bug.scenario);
  const token = tokenOf({ test: { ...test, id: bug.scenario }, seed: 1 });
  const head = [
    chalk.bold(bug.bug),
    ...bug.patches.flatMap(({ file, find, replace }) => [
      `  ${file}`,
      marked('-', find, chalk.red),
      marked('+', replace, chalk.green),
    ]),
    `labs runs the test ${bug.scenario}, and explains why it fails:`,
    '',
  ];
  console.log(head.join('\n'));
  const last = plantedLine(demo);
  // The config and the scenarios in the user's folder are not about this program.
  const code = { cwd: submission, submission, course, scenarios: false } as const;
  const status = await runExplain(token, { ...code, html, head: [...head, last] });
  if (status === EXIT.passed) return EXIT.harness;
  console.log(chalk.bold(last));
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

/** The first line that the bug changes, for comparison with the lines that the explanation quotes. */
function plantedLine({ folder, bug }: Demo): string {
  const { file, find, replace } = known(bug.patches[0], 'patch of the bug');
  const text = readFileSync(join(folder, file), 'utf8');
  const [before, after] = [find.split('\n'), replace.split('\n')];
  const common = before.findIndex((line, place) => line !== after[place]);
  const offset = common < 0 ? before.length : common;
  const line = text.slice(0, text.indexOf(find)).split('\n').length + offset;
  return `planted at ${file}:${line}: ${after[offset]?.trim() || 'a line is missing'}`;
}

function marked(sign: string, code: string, colour: (text: string) => string): string {
  const lines = code.split('\n').map((line) => `  ${sign} ${line}`);
  return colour(lines.join('\n'));
}
