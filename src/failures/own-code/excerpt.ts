import { groupBy } from '../../base/group-by.ts';
import { OUTCOME } from '../../harness/nodes/variables/line-log.ts';
import type { RecordedStep } from '../../labs/lab-test/observed-run/run-record.ts';
import { isFirstBoot } from '../record/recorded-run.ts';
import type { CodeOfRun, Execution } from './code-of-run.ts';
import { callOf, isBefore, type Use } from './dependences.ts';
import { dynamicSlice, onlyPasses } from './dynamic-slice.ts';
import { isOfRaft, type Statement } from './own-code.ts';
import { callsIn } from './syntax.ts';

/** The thing that an excerpt is about. */
export interface Interest {
  /** The executions that have made it, or decided about it. */
  criteria: readonly Use[];
  /** Steps whose other statements outside Raft may fill the room, the one that is told last. */
  steps?: readonly RecordedStep[];
  /** Matches lines that name it. */
  words?: RegExp;
}

/** Lines that neither decide nor compute anything. */
const PLUMBING =
  /^(defer )?[\w.]*(lock|print[fln]*|console\.\w+|labgob\.Register|Broadcast|Signal)\(|^((for|select|switch) \{|[\])}]+[;,]?|for !\w+\.killed\(\) \{|func .*\bkilled\(\) bool.*|var \w+ [\w.[\]*]+|\w+ := &?[\w.]+\{\})$/i;
const OF_HAND_OUT = /\bpersister\.go$/;
const NO_ERROR = /^if err != nil \{$/;
/** A branch is unusual if the typical statement of the same excerpt runs in so many times as many steps. */
const UNUSUAL_FACTOR = 6;
const WEIGHT = {
  criterion: 20,
  inSlice: 12,
  perDistance: -2,
  isBeside: 5,
  isAccessor: -4,
  isLabel: -2,
  isInitial: -3,
  isUnusual: 3,
  names: 1,
  decides: 2,
  isInStep: 1,
  answers: 1,
};
/** A line that weighs less is not worth reading. */
const WEIGHT_MIN = 3;
const SMALL_FUNCTION_MAX = 3;

/**
 * The statements that say most about a thing, the most telling first: those that it depends on most directly, those that
 * name it, conditions, and branches that few other steps of the run take.
 *
 * @see Jones & Harrold 2005, spectrum-based fault localization.
 */
export function excerptOf(code: CodeOfRun, { criteria, steps = [], words }: Interest, most: number): Execution[] {
  const slice = dynamicSlice(code, criteria);
  // A missing statement has no dependences, but is usually missing near the wrong one, in what it calls, or near the call of a small function.
  const isSmall = ({ statement }: Use) => code.statementsBeside(statement).length <= SMALL_FUNCTION_MAX;
  const callers = criteria.filter(isSmall).flatMap((use) => callOf(code, use) ?? []);
  const callees = criteria.flatMap(({ statement, step }) => {
    const names = callsIn(code.wholeTextOf(statement));
    return code
      .ranIn(step)
      .filter(
        (each) =>
          names.includes(code.functionNameOf(each.statement)) && isOfRaft(each.statement) === isOfRaft(statement),
      );
  });
  const functions = new Set([...criteria, ...callers, ...callees].map(({ statement }) => statement.function));
  const isWanted = (statement: Statement) =>
    functions.has(statement.function) || (steps.length > 0 && !isOfRaft(statement));
  const lines = new Map<string, Execution & { distance?: number }>();
  for (const step of new Set([...steps, ...criteria.map(({ step }) => step)])) {
    for (const [position, ran] of code.ranIn(step).entries()) {
      const execution = { ...ran, step, position, line: ran.statement.line };
      // Of a line that runs several times, the rarest outcome is shown.
      const known = lines.get(nameOf(execution));
      const isRarer = !known?.outcome || code.timesRunning(ran) < code.timesRunning(known);
      if (isWanted(ran.statement) && (known === undefined || (ran.outcome !== OUTCOME.none && isRarer)))
        lines.set(nameOf(execution), execution);
    }
  }
  for (const { use, distance } of slice.toReversed()) lines.set(nameOf(use), { ...use, distance });
  const all = [...lines.values()].filter((each) => each.distance === 0 || isTelling(code, each));
  const typical = all.map((each) => code.timesRunning(each)).sort((a, b) => a - b)[all.length >> 1] ?? 0;
  const told = criteria[0]?.step ?? steps.at(-1);
  const weighed = all.map((each) => {
    const { statement, outcome, step, distance } = each;
    const [text, times] = [code.textOf({ file: statement.file, line: each.line }), code.timesRunning(each)];
    const isBeside = Number(functions.has(statement.function));
    const byDistance = distance === undefined ? 0 : WEIGHT.inSlice + WEIGHT.perDistance * distance + isBeside;
    const byLooks =
      WEIGHT.isBeside * isBeside +
      WEIGHT.decides * Number(outcome !== OUTCOME.none || /^if /.test(text)) +
      WEIGHT.answers * Number(/\breturn\b|reply\S* = /.test(text));
    const weight =
      (distance === 0 ? WEIGHT.criterion : Math.max(byDistance, byLooks)) +
      WEIGHT.isAccessor * Number(isAccessor(code, each)) +
      WEIGHT.isLabel * Number(outcome === OUTCOME.none && /^(case|switch|for)\b/.test(text)) +
      WEIGHT.isInitial * Number(step !== told && isFirstBoot(step)) +
      WEIGHT.isUnusual * Number(times > 0 && step.told !== 'boot' && times * UNUSUAL_FACTOR <= typical) +
      WEIGHT.names * Number(words?.test(text) ?? false) +
      WEIGHT.isInStep * Number(step === told);
    return { each, weight, times };
  });
  const ranked = weighed
    .reverse()
    .filter(({ weight }) => weight >= WEIGHT_MIN)
    .sort((a, b) => b.weight - a.weight || a.times - b.times)
    .map(({ each }) => each);
  // A statement is quoted with all its lines.
  const isInside = (part: Execution, { statement: { file }, line }: Execution) =>
    part.statement.file === file && part.line > line && code.syntaxOf(file).linesFrom(line).includes(part.line);
  const best = ranked.slice(0, most);
  return ranked.filter((each) => each === best[0] || !best.some((whole) => isInside(each, whole))).slice(0, most);
}

/** The statements that have computed the local variables of a statement, when it last ran up to a step. */
export function originsOf(code: CodeOfRun, statement: Statement, step: RecordedStep): Execution[] {
  const last = code.lastBefore({ step, position: Number.POSITIVE_INFINITY }, [statement]);
  const origins = dynamicSlice(code, last === undefined ? [] : [last], 'value')
    .map(({ use }) => use)
    // A call that passes a variable on has not computed it.
    .filter(({ text = '' }) => !/^[&*]?[a-z]\w*$/.test(text))
    .filter((each) => each.statement !== statement && isTelling(code, each) && !isAccessor(code, each));
  return [...groupBy(origins, nameOf).values()].map(([first]) => first!);
}

/** Function by function in the order in which they began to run, and by lines within each. */
export function inReadingOrder(executions: readonly Execution[]): Execution[] {
  const inTime = executions.toSorted((a, b) => Number(isBefore(b, a)) - Number(isBefore(a, b)));
  return [...groupBy(inTime, ({ statement }) => statement.function).values()].flatMap((own) =>
    own.sort((a, b) => a.line - b.line),
  );
}

function isTelling(code: CodeOfRun, { statement, outcome }: Execution): boolean {
  const text = code.textOf(statement);
  if (OF_HAND_OUT.test(statement.file)) return false;
  return !PLUMBING.test(text) && !onlyPasses(code, statement) && !(outcome === OUTCOME.no && NO_ERROR.test(text));
}

function isAccessor(code: CodeOfRun, { statement }: Execution): boolean {
  return code.statementsBeside(statement).length === 1 && /\breturn\b|=> /.test(code.textOf(statement));
}

function nameOf({ statement, line }: Execution): string {
  return `${statement.file}:${line}`;
}
