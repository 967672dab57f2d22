import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import chalk from 'chalk';
import { known } from '../../base/assert.ts';
import { EXIT, LabsError } from '../../base/errors.ts';
import { labsCommand } from '../../base/labs-command.ts';
import { makeEmptyFolder } from '../../base/make-folder.ts';
import { checkOutput } from '../../base/output-file.ts';
import { packagePath } from '../../base/package-path.ts';
import { referencePath } from '../../base/reference-path.ts';
import { shellWord } from '../../base/shell-word.ts';
import { suggest } from '../../base/suggest.ts';
import { addGoDeclarations } from '../../class/workspaces/add-go-module.ts';
import { addLabTypes } from '../../class/workspaces/workspace-files.ts';
import { COURSES } from '../../labs/courses/registry.ts';
import { bugsOf, type LabBug } from '../../round/selfcheck/planted-bug.ts';
import { CONFIG_NAME } from '../../runner/config/config-name.ts';
import { writePatched } from '../../runner/submission/source-patch.ts';
import type { Language } from '../../sdk/lab.ts';
import { openBrowser } from '../open-browser.ts';
import { runExplain } from '../screens/explanation/run-explain.ts';

/** A correct program, a bug for it, and the test that finds the bug. */
interface Demo {
  folder: string;
  /** The keys of the program's config that name its tests. */
  config: { course: string } | { title: string; labs: string[] };
  bug: Pick<LabBug, 'bug' | 'patches' | 'scenario'>;
  /** Adds the tests to the folder of the config, and the declarations of their types to that of the program. */
  complete?(folders: Folders): void;
}

interface Folders {
  home: string;
  submission: string;
}

const AUCTION_PATCHES = {
  typescript: {
    file: 'auction.ts',
    find: "return call(primary, 'GetHighest', {});",
    replace: 'return { amount: copy };',
  },
  go: {
    file: 'auction/auction.go',
    find: 'reply.Amount = call(b.primary, "Primary.GetHighest", 0)',
    replace: 'reply.Amount = b.localCopy()',
  },
};

/** A stale read in a lab of its own. The program is the solution of no course's lab, so students may see it. */
function auction(language: Language): Demo {
  return {
    folder: packagePath('templates', 'demo', language),
    config: { title: 'the demo', labs: ['auction'] },
    bug: {
      bug: 'In this auction, clerks (clients) send bids to a primary, which copies them to a backup. We plant a bug: the backup answers from its own copy.',
      patches: [AUCTION_PATCHES[language]],
      scenario: 'auction/late-copy',
    },
    complete({ home, submission }) {
      cpSync(packagePath('templates', 'demo', 'lab.ts'), join(home, 'auction', 'lab.ts'));
      (language === 'go' ? addGoDeclarations : addLabTypes)(submission);
    },
  };
}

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
  const demo = id === undefined ? auction(go ? 'go' : 'typescript') : await findBug(id);
  if (exercise !== undefined) return writeExercise(demo, exercise);
  checkOutput(html);
  const { bug } = demo;
  // The copy stays, so that the commands on the page work afterwards.
  const home = mkdtempSync(join(tmpdir(), 'labs-demo-'));
  // A lab counts only if it does not lie among the files of a submission that is named from another folder.
  const submission = join(home, 'code');
  plant(demo, { home, submission });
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
  const code = { cwd: submission, submission, config: join(home, CONFIG_NAME) };
  const status = await runExplain(bug.scenario, { ...code, html, head: [...head, last] });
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
    if (bug !== undefined) return { folder: referencePath('labs'), bug, config: { course: course.id } };
    ids.push(...bugs.map((candidate) => candidate.id));
  }
  throw new LabsError('unknown-bug', `there is no planted bug '${id}'`, { hint: suggest(id, [...new Set(ids)]) });
}

/** Writes the broken program for the user to debug, and does not reveal the bug. */
function writeExercise(demo: Demo, folder: string): number {
  makeEmptyFolder(folder);
  plant(demo, { home: folder, submission: folder });
  console.log(`Wrote a program with one bug to ${folder}. Find it:\n`);
  console.log(`  cd ${shellWord(folder)}\n  ${labsCommand(folder)} test ${demo.bug.scenario}`);
  return EXIT.passed;
}

/** Copies the correct program into a folder, and puts the bug into the copy. */
function plant({ folder, config, bug, complete }: Demo, folders: Folders): void {
  cpSync(folder, folders.submission, { recursive: true });
  complete?.(folders);
  writeFileSync(join(folders.home, CONFIG_NAME), `${JSON.stringify({ version: 1, ...config }, null, 2)}\n`);
  writePatched(folders.submission, bug.patches);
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
