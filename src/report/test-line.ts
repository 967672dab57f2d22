import type { ChalkInstance } from 'chalk';
import { showNumber } from '../base/show-number.ts';
import { joinToken } from '../runner/execution/token.ts';
import type { TestReport } from './document.ts';
import { testName } from './test-name.ts';
import type { TestOutcome } from './test-outcome.ts';

export const LABELS: Record<TestReport['status'], string> = {
  passed: 'ok',
  failed: 'FAIL',
  timeout: 'TIMEOUT',
  livelock: 'LIVELOCK',
  crashed: 'CRASH',
  oom: 'MEMORY',
  'build-error': 'BUILD',
  skipped: 'skipped',
  inconclusive: 'UNKNOWN',
  'harness-error': 'ERROR',
};

/** The kind of a test as people read it; undefined where all are of one kind. A port needs a word only beside its original. */
export function kindWord({ suite, portOf, isScenario }: TestReport): string | undefined {
  if (isScenario) return 'scenario';
  return suite && { course: portOf === undefined ? '' : 'ours', extra: 'stricter', handout: 'course' }[suite];
}

/** A terminal in which a person reads the report. */
export interface Terminal {
  columns: number;
  /** Absent if the window does not tell its height. */
  rows?: number | undefined;
  /** The words that start `labs` there. */
  labs: string;
  /** Lengths of the longest name or replay token, and of the longest title among the tests. */
  tokenWidth: number;
  titleWidth: number;
}

/** Width of a test's label with the spaces around it. */
const LABEL_WIDTH = 11;
/** A title that is cut to fewer characters says nothing. */
const TITLE_WIDTH_MIN = 16;
/** A longer name pushes its own title aside, instead of all titles. */
const NAME_WIDTH_MAX = 32;

/** The cells of a test's line. */
interface Line {
  status: TestReport['status'];
  /** The {@link kindWord}. */
  kind: string | undefined;
  name: string;
  /** Replaces a name that does not fit. */
  token: string;
  title: string;
  /** The figures of a test that passes, or the replay line in a pipe. */
  tail: string;
}

/**
 * The line of a test: how it passed, or how to see its first failure again. A test that only a stricter check fails has
 * two: the course's verdict, and the failure.
 */
export function testLine(outcome: TestOutcome, paint: ChalkInstance, terminal?: Terminal): string {
  const { id, suite, status, failure, figures, realClock } = outcome.shown;
  const name = testName(outcome.shown);
  const title = outcome.title === name ? '' : outcome.title;
  const token = failure === null || realClock !== undefined ? id : joinToken(outcome.shown);
  const replay = terminal === undefined && failure !== null ? `  ${failure.replay}` : '';
  const own = {
    status,
    kind: suite && kindWord(outcome.shown),
    name: name === id ? token : name,
    token,
    title,
    tail: replay,
  };
  const lines: Line[] = [];
  if (failure === null) lines.push({ ...own, tail: figuresOf(outcome) });
  else if (outcome.isFurtherFailure) {
    // biome-ignore lint/plugin: this line shows the course's verdict, and the next one has the run's status.
    lines.push({ ...own, status: 'passed', name, token: id, tail: '' });
    lines.push({ ...own, kind: 'stricter', name: token, title: failure.property });
  } else lines.push(name === id || terminal === undefined ? own : { ...own, title: `${token}  ${title}` });
  const texts = lines.map((line) => lineText(line, paint, terminal));
  const below = [...new Set([figures ?? [], outcome.asides].flat())];
  return [...texts, ...below.map((text) => ' '.repeat(LABEL_WIDTH) + paint.dim(text))].join('\n');
}

function lineText({ status, kind, name, token, title, tail }: Line, paint: ChalkInstance, terminal?: Terminal): string {
  const colour = status === 'passed' ? paint.green : status === 'skipped' ? paint.dim : paint.red;
  const kindCell = kind === undefined ? '' : kind.padEnd(9);
  const label = `  ${colour(LABELS[status].padEnd(8))} ${paint.dim(kindCell)}`;
  if (terminal === undefined) {
    const nameCell = kind === undefined ? '' : `${name.padEnd(NAME_WIDTH_MAX)}  `;
    return `${label}${nameCell}${title.padEnd(56)}${paint.dim(tail)}`.trimEnd();
  }
  const { columns, tokenWidth, titleWidth } = terminal;
  const left = columns - LABEL_WIDTH - kindCell.length;
  const nameCell = name.padEnd(Math.min(tokenWidth, NAME_WIDTH_MAX));
  const room = left - nameCell.length - 2;
  if (room < TITLE_WIDTH_MIN) return label + (status === 'passed' && name.length <= left ? name : token);
  const head = `${label}${nameCell}  `;
  const titleCell = title.padEnd(titleWidth);
  if (titleCell.length + tail.length <= room) return `${head}${titleCell}${paint.dim(tail)}`.trimEnd();
  return head + (title.length > room ? `${title.slice(0, room - 1)}…` : title);
}

/** The number of seeds with which a test passes. A single run has the figures that the Go labs print. */
function figuresOf({ shown: test, runs, passed, uncounted }: TestOutcome): string {
  if (runs > 1) return `  ${passed - uncounted} of ${runs - uncounted} seeds`;
  const time = `${(test.virtualMs / 1000).toFixed(1)} s`.padStart(8);
  // A handout's own tester keeps its counts to itself.
  if (test.status === 'passed' && test.peers + test.rpcs === 0) return time;
  return [
    time,
    `${test.peers} peers`.padStart(9),
    ` ${showNumber(test.rpcs)} RPCs`.padStart(12),
    ` ${showNumber(test.bytes)} B`.padStart(13),
    ` ${showNumber(test.commits)} commits`.padStart(14),
  ].join('');
}
