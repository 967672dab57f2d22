import type { RecordedStep } from '../../../labs/lab-test/observed-run/run-record.ts';
import type { CodeOfRun } from '../../own-code/code-of-run.ts';
import type { Difference } from '../../own-code/variable-history.ts';
import { attemptsOf } from '../../record/requests.ts';
import { taskAttemptsOf } from '../../record/task-attempts.ts';
import type { KeyEvent } from '../key-event.ts';
import { stepsOf } from '../mistakes/detector.ts';
import { serviceChanges } from './holdings.ts';
import { storedConfiguration, type Trail } from './trail.ts';

/** A step whose statements are shown. */
export interface Focus {
  event: number;
  /** The step, and the earlier ones in which its node has worked on the same request or task. */
  steps: readonly RecordedStep[];
}

const FOCI_MAX = 2;
/** A clerk decides in its last steps. */
const CLIENT_STEPS_MAX = 6;

/** The steps that have decided the failure, the most important first: the mistake, and the origin of the wrong result. */
export function fociOf(trail: Trail, keyEvents: readonly KeyEvent[]): Focus[] {
  const marked = keyEvents.filter(({ role, isCause }) => role === 'mistake' || isCause);
  const events = marked.length > 0 ? marked.toReversed().map(({ event }) => event) : originsOf(trail);
  const steps = [...new Set(events)].flatMap((event) => trail.run.step(event) ?? []);
  // The last step of a run that hangs is no nearer to its cause than any other.
  const shown =
    steps.length > 0 || trail.failure.kind === 'liveness'
      ? steps
      : [trail.run.step(keyEvents.at(-1)?.event) ?? []].flat();
  return shown.slice(0, FOCI_MAX).map((step) => ({ event: step.event, steps: workBehind(trail, step) }));
}

type Events = (number | undefined)[];

function originsOf(trail: Trail): Events {
  const { run, failure, operation, answer, requests } = trail;
  if (trail.isJob) return [];
  const move = requests.findLast(({ from, err }) => !run.isClient(from) && err && err !== 'ErrWrongLeader');
  if (operation === undefined) return [move?.replied, move?.returned];
  const isMoved = answer?.err === 'ErrWrongGroup';
  return [answer?.replied, isMoved ? (move?.returned ?? storedConfiguration(trail, failure.event)?.sent) : undefined];
}

function workBehind({ run, requests, operation }: Trail, step: RecordedStep): RecordedStep[] {
  const { node, event } = step;
  const attempt = taskAttemptsOf(run).find(({ steps }) => steps.includes(step));
  if (attempt !== undefined) return attempt.steps;
  if (run.isClient(node)) {
    const own = attemptsOf(run).findLast((each) => each.node === node && each.call <= event - Number(!!step.returns));
    return stepsOf(run, node, (own?.call ?? event) - 1, event).slice(-CLIENT_STEPS_MAX);
  }
  const request = [...requests, ...(operation?.requests ?? [])].find(({ replied }) => replied === event);
  const begun = run.step(request?.arrived ?? step.returns?.[0]?.calledAt);
  return begun === undefined || begun === step ? [step] : [begun, step];
}

/** The changes that a step makes to the thing of a trail. A step that moves a shard also changes the variables around the key. */
export function changesOnTrail(
  { holdings, marks, requests, isJob }: Trail,
  code: CodeOfRun,
  step: RecordedStep,
): Difference[] {
  // An object that can be reached in two ways is shown once.
  const own = [
    ...new Map(holdings.filter((holding) => holding.step === step).map((each) => [each.whole, each])).values(),
  ];
  const isMove = requests.some(({ shard, replied }) => shard >= 0 && replied === step.event);
  if (!isMove || isJob) return own;
  const changes = code.variables.differencesIn({ ...step, changes: serviceChanges(code, step) });
  const isAround = (path: readonly string[]) =>
    path.includes(marks.at(-1) ?? '') && !path.some((segment) => segment.startsWith('["'));
  return [...own, ...changes.filter(({ path }) => isAround(path))];
}
