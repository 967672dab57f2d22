import { groupsOf } from '../../../base/group-by.ts';
import { showNumber, showTimes } from '../../../base/show-number.ts';
import { type Facts, msBetween, stepsOf } from '../../../failures/obligations/obligation.ts';
import type { Question } from '../../../failures/obligations/question.ts';
import { isCondition } from '../../../failures/own-code/code-of-run.ts';
import { nameOf } from '../../../failures/record/describe-step.ts';
import { timeOf } from '../../../failures/record/row.ts';
import type { Criterion } from '../../../failures/slice/focus.ts';
import { eventBeforeEnd, lastEventOf, PATIENCE_MS, type Wait } from '../../../failures/waits/wait.ts';
import type { Task } from '../../../testkit/lab-test/observations/job-state.ts';
import type { RecordedRun } from '../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedMessage } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { TASK_TIMEOUT_MS } from '../task-log.ts';
import { coordinatorOf, givingsOf, idleRequestsOf, lastDone, partingFrom, surplusReport } from './job-steps.ts';
import { isOpen, replyOf, showMessage, showTask, type TaskAttempt, taskAttemptsOf, twinsOf } from './task-attempts.ts';

const END = Number.POSITIVE_INFINITY;
/** Two attempts may be those of a straggler and of its successor. */
const ATTEMPTS_MIN = 3;

/** What has stopped in a job that hangs. The workers that keep asking for a task are only a symptom. */
export function jobWaits(facts: Facts): Wait[] {
  const { run } = facts;
  if (taskAttemptsOf(run).length === 0) return [];
  if (!run.statusAt(coordinatorOf(run), END).isUp) return lingeringWorker(facts);
  const found =
    overdueTask(facts) ?? repeatedTask(facts) ?? countedTwice(facts) ?? notDone(facts) ?? noFurtherTask(facts);
  return found ? [{ node: coordinatorOf(run), ...found }] : [];
}

type Found = Pick<Wait, 'text' | 'criteria'> | undefined;

function lingeringWorker({ run, question: { observation } }: Facts): Wait[] {
  const node = run.record.nodes.findIndex(
    ({ name }) => observation?.kind === 'no-exit' && name === observation.nodes[0],
  );
  const exit = run.record.stops.find((stop) => stop.node === coordinatorOf(run));
  if (node < 0 || exit === undefined) return [];
  const sends = run.record.messages.findLast(({ from, failed = 0 }) => from === node && failed > exit.event);
  const text = `still runs, although the coordinator ended at ${showNumber(exit.atMs, 0)} ms`;
  return [{ node, text, criteria: [{ event: lastEventOf(run, node), isBlocked: true }], sends }];
}

/** A task whose time is long over, while another worker asks for work. */
function overdueTask(facts: Facts): Found {
  const { run } = facts;
  const { observation } = facts.question;
  const due = eventBeforeEnd(run, TASK_TIMEOUT_MS + PATIENCE_MS);
  const isOverdue = (attempt: TaskAttempt) =>
    isOpen(run, attempt, END) && twinsOf(run, attempt).every(({ given }) => given.sent <= due);
  const overdue = taskAttemptsOf(run).filter(isOverdue);
  const attempt = overdue.find(({ node }) => run.name(node) === taskIn(observation)?.node) ?? overdue[0];
  if (attempt === undefined) return undefined;
  const { node, given, kind, report } = attempt;
  const isLate = ({ replied }: RecordedMessage) => msBetween(run, given.sent, replied) > TASK_TIMEOUT_MS;
  const request = idleRequestsOf(run).findLast((each) => each.from !== node && isLate(each));
  if (request === undefined) return undefined;
  const text = `gave ${showTask(run, attempt)} to ${run.name(node)} at ${timeOf(run, given.sent)}, and has not reassigned it`;
  const heartbeat = run.record.messages.findLast((each) => each.from === node && each.replied && isLate(each));
  const [, , site] = run.step(heartbeat?.arrived)?.changes?.[0] ?? [];
  if (report === undefined && heartbeat?.arrived !== undefined && site !== undefined)
    return {
      text: `${text}, while that worker keeps sending ${nameOf(heartbeat)}`,
      criteria: [{ event: heartbeat.arrived, site }],
    };
  return { text, criteria: [lastTimeCheck(facts, given.sent) ?? refusalOf(facts, request, kind)] };
}

/** The unfinished task that the test has named. */
function taskIn(observation: Question['observation']): Task | undefined {
  if (observation?.kind === 'job-late') return observation.progress.lastMap;
  return observation?.kind === 'not-reassigned' ? observation.stalled : undefined;
}

/** The last condition after an event in which the coordinator looks at the clock. */
function lastTimeCheck({ run, code }: Facts, since: number): Criterion | undefined {
  if (code === undefined) return undefined;
  const checks = new Set(
    code.code.statements.filter((each) => {
      const stmt = code.stmtOf(each);
      return stmt?.kind === 'if' && code.program.does(stmt, 'clock');
    }),
  );
  for (const step of checks.size === 0 ? [] : stepsOf(run, coordinatorOf(run), since).toReversed()) {
    const check = code.ranIn(step).findLast((each) => isCondition(each) && checks.has(each.statement));
    if (check !== undefined) return { event: step.event, site: code.siteOf(check.statement) };
  }
  return undefined;
}

function refusalOf(facts: Facts, { replied, arrived = 0 }: RecordedMessage, kind: TaskAttempt['kind']): Criterion {
  const event = replied ?? arrived;
  return { event, ...partingFrom(facts, event, givingsOf(facts.run, kind)) };
}

/** A task that is finished again and again, so its report has no effect. */
function repeatedTask(facts: Facts): Found {
  const { run } = facts;
  const finished = taskAttemptsOf(run).filter(
    ({ report, files }) => report?.arrived !== undefined && files.some(({ isChange }) => isChange),
  );
  const tasks = groupsOf(finished, ({ task }) => task);
  const repeated = tasks.find((own) => own.length >= ATTEMPTS_MIN && isGivenLately(run, own));
  if (repeated === undefined) return undefined;
  const event = repeated[0].report?.arrived ?? 0;
  const usual = tasks.flatMap(([{ report }, again]) => (again ? [] : (report?.arrived ?? [])));
  return {
    text: `keeps giving out ${showTask(run, repeated[0])}, which workers have finished ${showTimes(repeated.length)}`,
    criteria: [{ event, ...partingFrom(facts, event, usual) }],
  };
}

function isGivenLately(run: RecordedRun, attempts: readonly TaskAttempt[]): boolean {
  return attempts.some(({ given }) => msBetween(run, given.sent) < 2 * TASK_TIMEOUT_MS);
}

function countedTwice(facts: Facts): Found {
  const [{ event, site, action, role } = {}] = surplusReport(facts, END);
  if (event === undefined || site === undefined || role !== 'mistake' || action?.kind !== 'counts-second-report')
    return undefined;
  return { text: `has counted a second report of ${action.task}: ${action.change}`, criteria: [{ event, site }] };
}

function notDone(facts: Facts): Found {
  const step = facts.question.observation?.kind === 'no-exit' ? lastDone(facts, END) : undefined;
  const text = `has not returned true from ${facts.run.method('done')}(), although the output is complete`;
  return step && { text, criteria: [{ event: step.event, method: 'done' }] };
}

function noFurtherTask(facts: Facts): Found {
  const { run } = facts;
  const last = taskAttemptsOf(run).at(-1);
  const request = idleRequestsOf(run).at(-1);
  if (last === undefined || request?.replied === undefined || isGivenLately(run, [last])) return undefined;
  // A worker that has asked long ago may have been stuck in a task, or have ended, since then.
  if (request.replied < eventBeforeEnd(run, TASK_TIMEOUT_MS)) return undefined;
  const reply = `it replies ${showMessage(run, replyOf(request))} to ${run.name(request.from)}`;
  return {
    text: `keeps its workers idle: ${reply}`,
    criteria: [refusalOf(facts, request, last.kind)],
  };
}
