import { LabsError } from '../../base/errors.ts';
import { noEffect } from '../../base/print-notes.ts';
import { findSubmission } from '../../languages/find-submission.ts';
import { HANDOUTS } from '../../languages/list.ts';
import { gradedPart } from '../../report/graded-part.ts';
import type { OpenRequest } from '../../round/plan/open-config.ts';
import { machineWithClock, openConfig } from '../../round/plan/open-config.ts';
import type { ConfigOptions } from '../../round/plan/options.ts';
import { parseCount } from '../../round/plan/parse-count.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { LAB_ENTRIES } from '../../runner/submission/lab-entries.ts';
import { sumPoints } from '../../runner/verdict/points.ts';
import { isHidden, partOf } from '../../testkit/lab-test/lab-test.ts';
import type { MachineName, Original } from '../../testkit/lab-test/original.ts';
import type { Presets } from '../../testkit/lab-test/policy.ts';
import { checkHandoutOptions } from '../intake/take-handout.ts';
import type { Solution } from '../trials/find-solutions.ts';
import { findSolutions } from '../trials/find-solutions.ts';
import { type AutograderSettings, autograderSettings } from './autograder-settings.ts';
import { describeMachine, type GradingSystem, likelyMachine } from './describe-machine.ts';
import { PLATFORMS } from './platform-limits.ts';
import { withoutHiddenTests } from './without-hidden-tests.ts';

const MINUTES_MAX = 1_440;

/** The options as commander delivers them. */
export interface AutograderOptions extends Omit<ConfigOptions, keyof Presets> {
  allowWeakerSandbox?: boolean;
  solution?: string;
  timeout?: string;
  out: string;
}

/** What `labs export` is going to put into an autograder. The stages after the plan see no options. */
export interface AutograderPlan extends AutograderSettings {
  system: GradingSystem;
  /** The platform's limit for a job. */
  minutes: number;
  /** The staff's solutions, which have to pass first. */
  solutions: Solution[];
  /** The handout's tests in these parts; undefined without a handout. */
  originals: Original[] | undefined;
  /** The request that has opened the config. */
  request: OpenRequest;
  allowsWeakerSandbox: boolean;
  notes: string[];
}

export function planAutograder(
  system: GradingSystem,
  names: readonly string[],
  options: AutograderOptions,
): AutograderPlan {
  const { config: path, course, handout, studentFiles, realClock, solution, timeout, allowWeakerSandbox } = options;
  const machine = machineWithClock(options.machine, realClock);
  const courseOf = () => findSubmission(process.cwd(), { labs: LAB_ENTRIES }).courseId;
  const request = { path, skipsOurs: true, course, courseOf, handout, studentFiles, machine, realClock, solution };
  const whole = autograderSettings(names, request);
  // Its job runs in the student's repository.
  const settings = system === 'classroom50' ? withoutHiddenTests(whole) : whole;
  const { config, parts } = settings;
  const minutes = timeout === undefined ? PLATFORMS[system].minutes : parseCount('--timeout', timeout, MINUTES_MAX);
  const solutions = findSolutions(solution, config);
  checkHandoutOptions(
    solutions.map(({ path }) => path),
    options,
    config,
  );
  const originals = config.handout?.originals.filter(({ id }) => parts.includes(partOf(id)));
  const notes = [
    ...HANDOUTS.describeLeftOut(config.leftOut, originals),
    ...noEffect(machine && originals === undefined, '--machine', 'without a handout'),
    ...noEffect(course && originals !== undefined, '--course', 'with a handout, whose tests are graded'),
    ...noEffect(allowWeakerSandbox && originals === undefined, '--allow-weaker-sandbox', 'without a handout'),
  ];
  const allowsWeakerSandbox = allowWeakerSandbox === true && originals !== undefined;
  return { ...settings, system, minutes, solutions, originals, request, allowsWeakerSandbox, notes };
}

/** The machine on which an autograder runs a handout's tests. */
export interface PlannedMachine {
  /** Undefined if the staff have not named one. */
  named: MachineName | undefined;
  /** Undefined without a handout. */
  about: ReturnType<typeof describeMachine> | undefined;
  /** The config with which the solutions are tried on that machine. */
  config: LoadedConfig;
}

/** @throws LabsError if the tests cannot run there. */
export function planMachine(plan: AutograderPlan): PlannedMachine {
  const { system, request, assignment, written, originals, solutions, allowsWeakerSandbox } = plan;
  // This computer's default is not passed on: the autograder runs on Linux, wherever it was exported.
  const named = request.machine || process.env.LABS_MACHINE ? HANDOUTS.machines.wanted(request.machine) : undefined;
  const choice = { system, machine: named ?? written.machine, allowsWeakerSandbox };
  const about = originals && describeMachine(choice, originals);
  const config =
    originals && solutions.length > 0
      ? openConfig({ ...request, choice: { assignment }, machine: likelyMachine(choice) })
      : plan.config;
  return { named, about, config };
}

/** @throws LabsError if no test is left. A platform would take a report without tests for a score of 0. */
export function withheldWarnings({ system, config, parts }: AutograderPlan): string[] {
  if (system === 'gradescope' || (config.hiddenVisibility ?? 'visible') === 'visible') return [];
  const tests = parts.flatMap((id) => gradedPart(id, config).tests);
  const withheld = tests.filter(({ id }) => config.course.tests.some((test) => test.id === id && isHidden(test)));
  if (withheld.length === 0) return [];
  const points = sumPoints(withheld.map((test) => test.points));
  const message = `only Gradescope can withhold verdicts, so this autograder’s reports and scores leave out the hidden tests, which have ${points} of the points`;
  const hint = 'run `labs grade` for the final grades, or remove "hiddenVisibility" from the config';
  if (withheld.length === tests.length) throw new LabsError('no-points', `${message}; no test is left`, { hint });
  return [`${message}; ${hint}`];
}
