import chalk from 'chalk';
import { showNumber } from '../../base/show-number.ts';
import type { KeyEvent } from '../../failures/diagnose/key-event.ts';
import { changesOnTrail } from '../../failures/diagnose/trail/focus.ts';
import { CHANGES_MAX, interestIn } from '../../failures/explain/interest-in.ts';
import type { Story } from '../../failures/explain/story.ts';
import type { CodeOfRun, Execution } from '../../failures/own-code/code-of-run.ts';
import { excerptOf, inReadingOrder } from '../../failures/own-code/excerpt.ts';
import { namesReadIn } from '../../failures/own-code/syntax.ts';
import { type Difference, describeDifference } from '../../failures/own-code/variable-history.ts';
import { field, shorten } from '../../failures/record/describe-step.ts';
import type { RecordedRun } from '../../failures/record/recorded-run.ts';
import type { RecordedStep } from '../../labs/lab-test/observed-run/run-record.ts';
import { hanging, placeOf, valuesUsed, wordsOf } from './format-code.ts';

/** The values are those of so many statements, the most telling ones. */
const READ_STATEMENTS_MAX = 6;
/** Room for the values that stand under the statements. */
const VALUES_CHARS = 200;
const REQUEST = /^(args?|req\w*)$/i;
const REPLY = /^(reply|resp\w*|res)$/i;

/** The place of a step in a story. */
interface Place {
  keyEvent: KeyEvent | undefined;
  indent: string;
  /** The number of statements to show. */
  most: number;
}

/** The student's code below a step: the statements that have made the wrong thing, their changes, and the values that they used. */
export function formatExcerpt(story: Story, code: CodeOfRun, whole: RecordedStep, place: Place): string[] {
  const { keyEvent, indent, most } = place;
  const { trail } = story.followed ?? {};
  const onTrail = trail ? changesOnTrail(trail, code, whole) : [];
  if (most === 0) return formatChanges(code, onTrail, indent);
  const { step, interest } = interestIn(story, code, whole, keyEvent);
  const excerpt = excerptOf(code, interest, most);
  const isNamed = ({ site }: Difference) => interest.criteria.some((each) => each.statement === code.statementAt(site));
  const changes = (
    onTrail.some(isNamed) ? onTrail : [...code.variables.differencesIn(step).filter(isNamed), ...onTrail]
  ).slice(0, CHANGES_MAX);
  const statements = excerpt.slice(0, READ_STATEMENTS_MAX).map(({ statement }) => statement);
  const position = Math.max(
    0,
    ...(interest.criteria.length > 0 ? interest.criteria : excerpt).map((each) =>
      each.step === step ? each.position : 0,
    ),
  );
  const root = code.variablesBefore({ step, position });
  const boot = code.variables.bootOf(step.node, step.event);
  const readings = valuesUsed(code, root, {
    statements,
    marks: trail?.isJob ? [] : (trail?.marks ?? []),
    except: changes,
  });
  const values = readings.map(({ name, value, writer, declared = '', element }) => {
    const place =
      writer.event > boot && element === undefined
        ? placeOf(code.statementAt(writer.site)).replace(/.*[/\\]/, '')
        : declared;
    return `${name} = ${value}${place && ` [${place}]`}`;
  });
  return [
    ...formatExecutions(code, excerpt, step, indent),
    ...formatChanges(code, changes, indent),
    ...formatValues([...messageFieldsIn(story.run, code, step, excerpt), ...values], indent),
  ];
}

/** Statements with their places. The file is named where it changes, and the time where it is not that of the step. */
export function formatExecutions(
  code: CodeOfRun,
  executions: readonly Execution[],
  told: RecordedStep,
  indent: string,
): string[] {
  return inReadingOrder(executions).map((each, position, list) => {
    const statement = { ...each.statement, line: each.line };
    const place = statement.file === list[position - 1]?.statement.file ? statement.line : placeOf(statement);
    const time = each.step.atMs === told.atMs ? '' : `  (at ${showNumber(each.step.atMs)} ms)`;
    return hanging(indent, `${place}: ${wordsOf(code, each, code.quote(statement))}${time}`);
  });
}

function formatChanges(code: CodeOfRun, changes: readonly Difference[], indent: string): string[] {
  return changes.slice(0, CHANGES_MAX).map((change) => {
    const place = placeOf(code.statementAt(change.site));
    return chalk.cyan(hanging(`${indent}  `, `${describeDifference(change)}${place && `  [${place}]`}`));
  });
}

function formatValues(values: readonly string[], indent: string): string[] {
  const shown: string[] = [];
  for (const text of values) if ([...shown, text].join(', ').length <= VALUES_CHARS) shown.push(text);
  return shown.length === 0 ? [] : [chalk.cyan(hanging(`${indent}  `, `with ${shown.join(', ')}`))];
}

/** The fields of the step's request or reply that some statements read, with their values. */
function messageFieldsIn(run: RecordedRun, code: CodeOfRun, step: RecordedStep, list: readonly Execution[]): string[] {
  const message = run.messageOf(step);
  if (message === undefined) return [];
  const names = list.flatMap((each) => (each.step === step ? namesReadIn(code.wholeTextOf(each.statement)) : []));
  const texts = names.flatMap(({ base, fields: [name] }) => {
    const isReply = REPLY.test(base) && message.returned === step.event;
    const value =
      name && field(run.value(REQUEST.test(base) ? message.args : isReply ? message.value : undefined), name);
    return value === undefined || typeof value === 'object' ? [] : `${base}.${name} = ${shorten(value)}`;
  });
  return [...new Set(texts)];
}
