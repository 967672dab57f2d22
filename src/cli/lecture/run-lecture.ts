import { createInterface } from 'node:readline';
import chalk from 'chalk';
import { EXIT, LabsError } from '../../base/errors.ts';
import { checkOutput, writeOutput } from '../../base/output-file.ts';
import { wrapText } from '../../base/wrap-text.ts';
import { type Asked, answerOf, isAnsweredWithoutRule } from '../../lectures/answer.ts';
import type { BlockTree } from '../../lectures/compare/block-tree.ts';
import { leaveOut } from '../../lectures/compare/bundle-system.ts';
import { type ChainCell, followersText, layOutChain } from '../../lectures/compare/chain-layout.ts';
import { timeText } from '../../lectures/compare/figures.ts';
import { loadSystemBugs } from '../../lectures/compare/system-bug.ts';
import { pageOf } from '../../lectures/page/page-of.ts';
import { type Slide, slidesPage } from '../../lectures/page/slides-page.ts';
import { playQuestion, recordQuestion, ruleOffOf } from '../../lectures/play-question.ts';
import { type Lecture, nameOf, type Question } from '../../lectures/question.ts';
import { questionsOf } from '../../lectures/questions-of.ts';
import { isRecorded, RECORDING_NOTE } from '../../lectures/recordings.ts';
import { LECTURES } from '../../lectures/registry.ts';
import { partiesOf, wordsOf } from '../../lectures/scene/scene.ts';
import { type ShortScene, sideBySide } from '../../lectures/scene/side-by-side.ts';

export interface LectureOptions {
  all?: true;
  withoutRule?: true;
  ask?: true;
  questions?: true;
  html?: string;
  slides?: string;
}

/** A question that is ready to be told. */
interface Telling extends Asked {
  /** Plays one of the two runs, and returns what was seen. A list of many answers shows no scenes. */
  play(isRuleOff: boolean): Promise<{ seen: string; scene?: ShortScene | undefined }>;
}

/** Plays questions of lectures, or lists them. Returns the exit code: failed if a system answers otherwise. */
export async function runLecture(name: string | undefined, options: LectureOptions): Promise<number> {
  const lectures = name === undefined ? LECTURES : questionsOf(name);
  const isPlayed = (options.all ?? options.ask ?? options.withoutRule ?? options.slides ?? options.html) !== undefined;
  if (options.questions) listQuestions(lectures);
  else if (name === undefined && !options.all) {
    if (options.ask || options.slides !== undefined) {
      throw new LabsError('bad-option', 'no lecture is named', {
        hint: 'name one, as in `labs lecture 10 --ask`, or add --all',
      });
    }
    listLectures(lectures);
    printNext('next:', '10', 'lists the questions of lecture 10');
  } else if (!isPlayed && lectures.every((lecture) => LECTURES.includes(lecture))) {
    listQuestions(lectures);
    printNext('next:', `${namesIn(lectures)[0]}`, 'shows the answer and its run');
    printNext('  or:', `${name} --all`, 'prints all the answers');
  } else {
    checkPages(lectures, options);
    const enter = options.ask && new EnterKey();
    return playAll(lectures, options, enter).finally(() => enter?.close());
  }
  return EXIT.passed;
}

function printNext(label: string, args: string, purpose: string): void {
  console.log(`${label} labs lecture ${args}   ${chalk.dim(`# ${purpose}`)}`);
}

async function playAll(
  lectures: readonly Lecture[],
  options: LectureOptions,
  enter: EnterKey | undefined,
): Promise<number> {
  const bugs = await loadSystemBugs();
  const slides: Slide[] = [];
  const outcomes: boolean[] = [];
  const showsRuns = enter !== undefined || lectures.every(({ questions }) => questions.length === 1);
  for (const lecture of lectures) {
    console.log(chalk.bold(`${titleOf(lecture)}\n`));
    try {
      for (const question of lecture.questions) {
        if (outcomes.length > 0) await enter?.before('the next question');
        const asked = { name: nameOf(lecture, question), question, ruleOff: ruleOffOf(question, bugs) };
        outcomes.push(
          await tell({ ...asked, play: await playerOf(asked, { ...options, showsRuns }, slides) }, options, enter),
        );
      }
    } catch (error) {
      if (lectures.length === 1) throw error;
      leaveOut(error);
    }
  }
  const title = lectures.length === 1 ? lectures.map(titleOf).join() : 'Questions of the lectures';
  if (options.slides !== undefined)
    writeOutput(options.slides, slidesPage(title, slides, options.withoutRule === true));
  return outcomes.includes(false) ? EXIT.failed : EXIT.passed;
}

/** Pages and scenes need both runs with all their events. Otherwise, a run is played when its outcome is wanted. */
async function playerOf(
  asked: Asked,
  options: LectureOptions & { showsRuns: boolean },
  slides: Slide[],
): Promise<Telling['play']> {
  const { html, slides: slidesFile, showsRuns } = options;
  const { question, ruleOff } = asked;
  if (!showsRuns && slidesFile === undefined)
    return async (isRuleOff) => ({ seen: await playQuestion(question, isRuleOff ? ruleOff : undefined) });
  const [kept, broken] = [await recordQuestion(question), await recordQuestion(question, ruleOff)];
  slides.push({
    ...asked,
    kept: { seen: kept.seen, scene: kept.scene },
    broken: { seen: broken.seen, scene: broken.scene },
  });
  if (html !== undefined) {
    const { renderRunPage } = await import('../../report/pages/render-run-page.ts');
    const isRuleOff = showsRuleOff(question, options);
    writeOutput(html, renderRunPage(pageOf(asked, [kept, broken], isRuleOff)));
  }
  return async (isRuleOff) => {
    const scenes = showsRuns ? sideBySide(question, kept.scene, broken.scene) : undefined;
    return { seen: (isRuleOff ? broken : kept).seen, scene: scenes?.[isRuleOff ? 1 : 0] };
  };
}

/** Chooses the run that the terminal tells first, and that the page of a run has. */
function showsRuleOff(question: Question, { withoutRule }: LectureOptions): boolean {
  return withoutRule ?? isAnsweredWithoutRule(question);
}

/** Prints a question and the run that answers it. @returns false if an outcome is not the one that was expected. */
async function tell(telling: Telling, options: LectureOptions, enter: EnterKey | undefined): Promise<boolean> {
  const { name, question } = telling;
  const isRuleOff = showsRuleOff(question, options);
  printQuestion(name, question);
  await enter?.before('the answer');
  const outcomes = [await printRun(telling, isRuleOff, false)];
  if (enter !== undefined || (isRuleOff && !options.withoutRule)) {
    await enter?.before(`the run ${isRuleOff ? 'with' : 'without'} the rule`);
    // Without a pause, a second scene would push the first one off the screen.
    const play = enter ? telling.play : async (isOff: boolean) => ({ seen: (await telling.play(isOff)).seen });
    outcomes.push(await printRun({ ...telling, play }, !isRuleOff, true));
  } else if (!isRuleOff) console.log(chalk.dim(`  without that rule: labs lecture ${name} --without-rule`));
  if (isRecorded(question)) console.log(chalk.dim(`  this is ${RECORDING_NOTE}`));
  console.log('');
  return !outcomes.includes(false);
}

function namesIn(lectures: readonly Lecture[]): string[] {
  return lectures.flatMap((lecture) => lecture.questions.map((question) => nameOf(lecture, question)));
}

/** @throws LabsError when the page of a run would have to show several questions, or a page cannot be written. */
function checkPages(lectures: readonly Lecture[], { html, slides }: LectureOptions): void {
  const names = namesIn(lectures);
  if (html !== undefined && names.length > 1) {
    throw new LabsError('bad-option', `--html shows only one lecture question, but ${names.length} are selected`, {
      hint: `name one, as in \`labs lecture ${names[0]} --html ${html}\`, or use --slides for all of them`,
    });
  }
  for (const path of [html, slides]) if (path !== undefined) checkOutput(path);
}

/** Paces a lecture by the Enter key. After the end of the input, nothing waits any more. */
class EnterKey {
  readonly #input = createInterface({ input: process.stdin, terminal: false });
  readonly #lines = this.#input[Symbol.asyncIterator]();

  /** Waits for the key. A terminal says meanwhile what the key will show. */
  async before(what: string): Promise<void> {
    const { stdin, stdout } = process;
    const isTerminal = stdin.isTTY && stdout.isTTY;
    if (isTerminal) stdout.write(chalk.dim(`  [Enter: ${what}]`));
    const { done } = await this.#lines.next();
    if (!isTerminal) return;
    stdout.moveCursor(0, done ? 0 : -1);
    stdout.cursorTo(0);
    stdout.clearLine(0);
  }

  close(): void {
    this.#input.close();
  }
}

/**
 * Plays a run, and prints its outcome with the reason.
 *
 * @param isSecond the run does not answer the question, but follows the one that does.
 * @returns false if the outcome is not the one that was expected.
 */
async function printRun(telling: Telling, isRuleOff: boolean, isSecond: boolean): Promise<boolean> {
  const { question, play } = telling;
  const { scene, ...played } = await play(isRuleOff);
  const { seen, rule, bug } = answerOf(telling, played.seen, isRuleOff);
  if (scene !== undefined) console.log(['', ...sceneLines(scene, isRuleOff), ''].join('\n'));
  const lead = isSecond ? `${isRuleOff ? 'without' : 'with'} that rule: ` : '';
  console.log(`  ${lead}${chalk.bold(isRuleOff ? chalk.red(seen) : chalk.green(seen))}`);
  if (!isSecond) console.log(chalk.dim(isRuleOff ? `  rule switched off: ${rule}` : `  because ${rule}`));
  if (bug !== undefined) console.log(chalk.dim(`  now: ${bug}`));
  const expected = isRuleOff ? question.anomaly : question.answer;
  if (seen !== expected) console.log(chalk.red(`  expected: ${expected}`));
  return seen === expected;
}

/** Prints one line for each lecture. */
function listLectures(lectures: readonly Lecture[]): void {
  const width = Math.max(...lectures.map(({ subject }) => subject.length));
  for (const { number, subject, title } of lectures)
    console.log(`${chalk.bold(`${String(number).padStart(2)}  ${subject.padEnd(width)}`)}  ${title}`);
}

/** Prints questions without their answers. */
function listQuestions(lectures: readonly Lecture[]): void {
  for (const lecture of lectures) {
    console.log(chalk.bold(`${titleOf(lecture)}\n`));
    for (const question of lecture.questions) printQuestion(nameOf(lecture, question), question);
    console.log('');
  }
}

function printQuestion(name: string, { question, figure = [] }: Question): void {
  console.log([`${chalk.bold(name)}\n  ${question}`, ...figure].join('\n    '));
}

function titleOf({ number, title }: Lecture): string {
  return `Lecture ${number}: ${title}`;
}

/** Width of a line, also where no terminal sets one. */
const COLUMNS_MAX = 120;
const CHAIN_COLUMNS_MAX = 12;

/** The run of a question for a terminal: the steps and the final states that its slide draws. */
function sceneLines({ rows, lanes, leftOut, chain }: ShortScene, isRuleOff: boolean): string[] {
  const states = lanes.filter(({ state }) => state.length > 0);
  const width = Math.max(0, ...[...rows.map(partiesOf), ...states.map(({ name }) => name)].map(({ length }) => length));
  const line = (mark: string, time: string, who: string, text: string) =>
    wrapText(`${mark} ${chalk.dim(time.padStart(8))}  ${who.padEnd(width)}  `, text, COLUMNS_MAX);
  const remarks = [
    ...(leftOut > 0 ? [`${rows.length} of ${rows.length + leftOut} steps`] : []),
    ...(rows.some(({ decides }) => decides) ? ['* the deciding step'] : []),
  ];
  return [
    `The run ${isRuleOff ? 'without' : 'with'} the rule${remarks.length === 0 ? '' : ` (${remarks.join('; ')})`}:`,
    ...rows.map((row) =>
      line(row.decides ? chalk.yellow('*') : ' ', timeText(Number(row.atMs.toFixed(3))), partiesOf(row), wordsOf(row)),
    ),
    ...states.map(({ name, state, isDown }, place) =>
      line(' ', place === 0 ? 'finally' : '', name, `${state.join(', ')}${isDown ? ' (crashed)' : ''}`),
    ),
    ...(chain === undefined ? [] : branchLines(chain)).map((text, place) =>
      line(' ', place === 0 ? 'blocks' : '', '', text),
    ),
  ];
}

/** A line for each branch: `3 ─ 4 (Y→Z) ─ +8 ─ 13: peers`. */
function branchLines(chain: BlockTree): string[] {
  const branches: ChainCell[][] = [];
  for (const cell of layOutChain(chain, CHAIN_COLUMNS_MAX)) {
    const branch = branches.at(-1);
    if (branch !== undefined && branch.at(-1) === cell.parent) branch.push(cell);
    else branches.push([cell]);
  }
  return branches.map((cells) => {
    const blocks = cells.map(({ text, payments }) =>
      payments.length === 0 ? text : `${text} (${payments.join(', ')})`,
    );
    return `${cells[0]?.parent === undefined ? '' : 'fork ─ '}${blocks.join(' ─ ')}: ${followersText(cells) || (cells.at(-1)?.isAbandoned ? 'abandoned' : 'a tie')}`;
  });
}
