import chalk from 'chalk';
import { fitScreen, type Paragraph, type Rank, type Screen } from '../../base/fit-screen.ts';
import { withQuotes } from '../../base/packed-text.ts';
import { shownLine, shownText } from '../../base/shown-text.ts';
import type { ShownCode } from '../../failures/root-cause/shown-code.ts';
import type { Guess } from '../../failures/slice/suspect.ts';
import { certaintyWords } from '../../testkit/lab-test/certainty.ts';
import { besideHeadline } from '../../testkit/lab-test/headline-of.ts';
import { witnessLines } from '../../testkit/lab-test/observations/specifications.ts';
import { wasStopped } from '../../testkit/lab-test/only-repeats.ts';
import { type RunFailure, TEST_PASSES, thrownIn } from '../../testkit/lab-test/test-run.ts';
import { raisedAt, showScenarioLine } from '../../testkit/lab-test/user-scenario.ts';
import { type Hint, hintText, worded } from '../../testkit/lab-test/worded.ts';
import type { CodeParagraph } from '../excerpt-paragraphs.ts';
import { unlistedRule } from '../losses.ts';
import { codeParagraphs } from '../quoted-code.ts';
import { type NameLine, placeOf, quoteOf, shortNames } from './format-code.ts';

/** The orders up to which the rows belong to the subjects of the first excerpts. */
const ORDER_MAX = { first: 1, second: 3, third: 5 } as const;
const QUOTE_CHARS_MAX = 400;

/** Everything that `labs explain` takes from a recorded run, before it is fitted to a window. It is plain data. */
export interface Story {
  isRecorded: boolean;
  /** True if the record has statements and variables. */
  hasCode?: boolean;
  /** The history, the waits and the last output. */
  paragraphs: readonly Paragraph[];
  /** Lines are named without the folders that these files share. */
  files: readonly string[];
  /** Undefined for a run that passed. */
  code: ShownCode | undefined;
  /** The words of the step that the history marks as the mistake. An excerpt need not repeat them. */
  markedStep?: string | undefined;
  /** Takes the place of the failure's own. It leaves out the wrong step, which has a marked row. */
  advice?: Pick<RunFailure, 'hint' | 'usualCauses'>;
  hintNamesStep?: boolean;
  /** Where the code is, if that takes the place of guesses. */
  stall?: readonly Paragraph[] | undefined;
  /** The options of `labs explain` that are worth trying next. */
  closerLook?: string | undefined;
}

/** The name under which the story for one screen is kept. Its marks have their colours already. */
export function storyTopic(): string {
  return chalk.level > 0 ? 'coloured story' : 'story';
}

/** The outcome of a run, as the last rows of its explanation tell it. */
export interface Verdict {
  failure: RunFailure | null;
  /** The words for a run that has passed, perhaps with a warning. */
  passes?: string | undefined;
  /** The hints that the course allows. */
  hints?: readonly Hint[];
  /** True in `labs demo`, which names the planted line itself, and whose reader has not seen the test or its rules. */
  isPlanted?: boolean;
}

/** The lines of `labs explain`: the history, the excerpts, further guesses, and the verdict. */
export function formatExplanation(verdict: Verdict, story: Story, screen: Screen): string[] {
  const quotes = quotesOf(verdict.isPlanted ? [] : (story.code?.guesses ?? []), shortNames(story.files));
  const lines = quotesGuess(story.code) ? 'Other lines' : 'Guesses, from the lines';
  const guesses = section(`${lines} that the failure depends on:`, quotes);
  const stalls = section(
    Number.isFinite(screen.rows) && story.code?.excerpts.length ? 'Other waits:' : 'The waits:',
    story.stall ?? [],
  );
  const code = story.code ? excerptRows(story.code, story.markedStep, screen) : [];
  return fitScreen([...story.paragraphs, ...code, ...stalls, ...guesses, ...verdictOf(verdict, story)], screen);
}

/** Tells whether a screen marks its code as a guess. The step above and the lines below then need no such mark. */
export function quotesGuess(code: ShownCode | undefined): boolean {
  return code?.excerpts[0]?.certainty === 'guess';
}

function excerptRows(code: ShownCode, markedStep: string | undefined, { columns }: Screen): Paragraph[] {
  const excerpts = code.excerpts.map(({ lead, ...each }) => ({
    ...each,
    ...(lead && lead !== markedStep && { lead }),
  }));
  const hasTitle = code.table?.position !== 0;
  const [shared = '', ...differing] = new Set(excerpts.map((each) => certaintyWords('code', each)));
  const isCertaintyTold = hasTitle && differing.length === 0;
  const setting = { paint: chalk, columns, titlesAll: true, isFitted: false, isCertaintyTold };
  const all = codeParagraphs({ ...code, excerpts }, setting);
  const rows = all.filter(({ text, role }) => text !== '' && !(role === 'table' && code.mistake && !code.cause.stall));
  // A story is cut to fit, so it would take every row from the line that it leads to.
  for (const row of rows)
    if (row.rank !== 'rest') row.rank = row.role === 'table' && code.table?.isStory ? 'proof' : rankOf(row);
  if (!hasTitle) {
    // The table has a title. `labs test` has had room for only the first excerpts, so each one gets its main line here.
    for (const row of rows)
      if (row.rank !== 'rest' && row.role !== 'table') row.rank = row.role ? 'value' : row.isMain ? 'proof' : 'line';
    return rows;
  }
  const doubt = isCertaintyTold && shared !== '' ? ` (${shared})` : '';
  return section(`${code.cause.stall ? 'Where the code is' : 'The code'}${doubt}:`, rows);
}

/** `labs test` has shown the lines around the subjects, and the later excerpts, so these give way to the history. */
function rankOf({ order = 0, role }: CodeParagraph): Rank {
  if (role === 'table') return order < ORDER_MAX.second ? 'seen' : 'proof';
  if (role === 'around') return 'detail';
  if (role === 'values') return order < ORDER_MAX.first ? 'proof' : order < ORDER_MAX.second ? 'change' : 'context';
  if (order <= ORDER_MAX.second) return order === 0 ? 'seen' : 'proof';
  return order <= ORDER_MAX.third ? 'line' : 'context';
}

export function section(title: string, rows: readonly Paragraph[], refersTo?: Paragraph['refersTo']): Paragraph[] {
  const heading: Paragraph = { head: '', text: title, paint: 'bold', rank: 'rest', refersTo };
  for (const row of rows) if (row.under === undefined || !rows.includes(row.under)) row.under = heading;
  const isSure = rows.some(({ rank }) => rank === 'seen' || rank === 'proof' || rank === 'line');
  return rows.length === 0
    ? []
    : [heading, ...rows, { head: '', text: '', rank: isSure ? 'detail' : 'rest', under: heading }];
}

/** Each guess has its values below it, and is shown only together with the likelier ones. */
function quotesOf(guesses: readonly Guess[], name: NameLine): Paragraph[] {
  let under: Paragraph | undefined;
  return guesses.flatMap((guess, place): Paragraph[] => {
    const [text, values] = [shownLine(quoteOf(guess, name), QUOTE_CHARS_MAX), shownLine(guess.values, QUOTE_CHARS_MAX)];
    under = { head: '  ', text, rank: place < 2 ? 'proof' : 'line', order: ORDER_MAX.third, isWhole: true, under };
    // The outcome of a compound condition says little without the operand that has decided.
    const rank = place === 0 || /&&|\|\|/.test(guess.text) ? 'value' : 'context';
    return values === '' ? [under] : [under, { head: '      ', text: values, paint: 'cyan', rank, rowsMax: 1, under }];
  });
}

/** No story tells why some operations contradict each other, so the checker's reason gets a row of its own. */
function anomalyOf({ observation, actual, rootCause }: RunFailure): { reason: string; witness: string } | undefined {
  // A refuted observation has lost its words.
  if (observation?.kind !== 'anomaly' || actual === '' || rootCause?.isRefuted) return undefined;
  const shown = (text: string) => shownText(withQuotes(text));
  return { reason: shown(observation.reason), witness: shown(witnessLines(observation.witness).join('\n')) };
}

function verdictOf({ failure, passes, hints = [], isPlanted }: Verdict, story: Story): Paragraph[] {
  const { place } = story.code ?? {};
  const passed: Paragraph[] = passes === undefined ? [] : [{ head: '', text: passes, rank: 'verdict' }];
  if (failure === null) return passed;
  const explained = { ...failure, ...(story.code && { rootCause: story.code.cause }) };
  const { reason = '', witness } = anomalyOf(explained) ?? {};
  const words = worded({ ...explained, ...(witness !== undefined && { actual: witness }) });
  const { message, expected, actual, shortRun = '', stack, conditions = '' } = words;
  const headOf = (label: string) => `  ${label.padEnd(conditions === '' ? 10 : 12)}`;
  const row = (label: string, text: string, rank: Rank, rowsMax = 2): Paragraph[] =>
    text === '' ? [] : [{ head: headOf(label), text, rank, rowsMax, isWhole: label === 'hint' || label === '' }];
  const isOfTester = failure.property === TEST_PASSES;
  const hasStep = story.hintNamesStep;
  const general = hintText(hints.filter(({ isGeneral }) => isGeneral));
  const specific = hintText(hints.filter(({ isGeneral }) => !isGeneral));
  const isTold = wasStopped({ failure }) && story.stall !== undefined;
  // The message of a crash has the error, unless that is long or has remarks.
  const isCrash = thrownIn(failure) !== undefined && actual.length <= message.length;
  const wanted = row('expected', expected, isCrash || isTold ? 'rest' : 'context');
  return [
    ...passed,
    { head: '', text: message, paint: 'boldRed', rank: 'verdict', rowsMax: 3 },
    ...row('rule', (!isPlanted && unlistedRule(failure)) || '', 'verdict'),
    ...wanted,
    ...row('reason', reason, 'verdict', 6),
    ...row(
      'actual',
      isOfTester ? besideHeadline(actual, message) : actual,
      isCrash || isTold ? 'rest' : hasStep && hints.length > 0 ? 'context' : 'value',
    ).map((each) => ({ ...each, under: wanted[0] })),
    ...row('place', raisedAt(failure) || place === undefined ? '' : placeOf(place), 'verdict'),
    ...row('where', stack, isCrash && story.hasCode && place ? 'context' : isOfTester ? 'seen' : 'proof', 4),
    ...row('scenario', failure.scenario && !isPlanted ? showScenarioLine(failure.scenario) : '', 'verdict'),
    ...row('short run', shortRun, 'verdict', 4),
    ...row('conditions', conditions, 'context'),
    // General advice gives way to everything that was seen.
    ...row('hint', specific, 'proof', hasStep ? 4 : 3),
    ...row(specific === '' ? 'hint' : '', general, 'detail', 3),
  ];
}
