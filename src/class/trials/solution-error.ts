import { LabsError } from '../../base/errors.ts';
import { firstNames } from '../../base/first-names.ts';
import { shownLine, shownText } from '../../base/shown-text.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { sumPoints } from '../../runner/verdict/points.ts';
import { realClockLine } from '../../runner/verdict/referee.ts';
import { isAtLimitOfMachine } from '../../runner/verdict/repeats.ts';
import { STEPS_END } from '../../testkit/lab-test/failure.ts';
import { isScenario, partOf } from '../../testkit/lab-test/lab-test.ts';
import { showScenarioLine } from '../../testkit/lab-test/user-scenario.ts';
import { type GradeSpec, machineOfSpec, testOfSpec } from '../record/grade-spec.ts';
import type { SolutionFailure } from './solution-trial.ts';

interface Setting {
  spec: GradeSpec;
  config: LoadedConfig;
}

/** Students' code may well need this many times what the solution needs. */
const HEADROOM = 4;

/** The error that ends a command before the first student, with the cause of each failure and the lines of config that help. */
export function solutionError(failures: readonly SolutionFailure[], setting: Setting): LabsError {
  const unbuilt = failures.find(({ run }) => run.failure?.kind === 'build' || run.status === 'harness-error')?.run
    .failure;
  if (unbuilt) {
    return new LabsError(
      'bad-solution',
      `your solution cannot be run: ${shownText([...new Set([unbuilt.message, unbuilt.actual])].join('\n'))}`,
      {
        hint: 'it is read and built like a submission, so only the students’ files are taken from it',
      },
    );
  }
  const count = `${failures.length} ${failures.length === 1 ? 'test' : 'tests'}`;
  const lines = firstNames(failures.map(causeOf));
  return new LabsError('bad-solution', [`your solution does not pass ${count}:`, ...lines].join('\n  '), {
    hint: remedies(failures, setting).join('\n'),
  });
}

function causeOf({ testId, seed, run, seeds, failedSeeds, plain }: SolutionFailure): string {
  const withSeeds = seeds === 1 ? `with seed ${seed}` : `with ${failedSeeds} of ${seeds} seeds, such as ${seed}`;
  const asPlain = plain && (plain.status === 'passed' ? ', although it passes as plain Go' : ', and as plain Go');
  const line = run.failure?.scenario ? `\n    ${showScenarioLine(run.failure.scenario)}` : '';
  return `${testId}, ${run.realClock ? 'on the real clock' : withSeeds}${asPlain ?? ''}: ${shownLine(run.failure?.message ?? run.status)}${line}`;
}

function remedies(failures: readonly SolutionFailure[], setting: Setting): string[] {
  const { spec, config } = setting;
  const atLimit = failures.filter(({ run }) => isAtLimitOfMachine(run));
  const ofSimulation = failures.filter((each) => !atLimit.includes(each) && each.plain?.status === 'passed');
  const ofScenarios = failures.filter(({ testId }) => isScenario(testOfSpec(spec, testId)));
  const others = failures.filter((each) => ![atLimit, ofSimulation, ofScenarios].some((some) => some.includes(each)));
  const packages = ofSimulation.flatMap(({ testId }) => testOfSpec(spec, testId).original?.package ?? []);
  const already = Array.isArray(config.realClock) ? config.realClock : [];
  const isLate = others.some(({ run }) => run.status === 'timeout');
  return [
    atLimit.length > 0 && `raise the limit in the config: ${limitsLine(atLimit, setting)}`,
    packages.length > 0 &&
      `unless your solution has a rare bug, let plain Go grade, with this line in the config: ${realClockLine([...already, ...packages])}`,
    others.some(({ run }) => run.realClock !== undefined && run.status !== 'inconclusive') &&
      'on the real clock, a busy machine can fail a test: use an idle one',
    isLate &&
      spec.handout &&
      config.timeoutS &&
      `if it only needs more time, set "timeoutS": ${HEADROOM * config.timeoutS}`,
    others.length > 0 &&
      machineOfSpec(spec) === 'wasm' &&
      'if it passes `go test`, avoid WebAssembly with "machine": "native"',
    others.some(({ run, testId }) => run.courseStatus === 'passed' || testOfSpec(spec, testId).isExtra) &&
      'to count only what the course checks, set "suite": "course"',
    ofScenarios.length > 0 && 'correct the solution or the scenario, or remove its file from "scenarios"',
    others.length > 0 && `correct the solution or the test, or give the test no points: ${pointsLine(others, setting)}`,
  ].filter((line) => typeof line === 'string');
}

function limitsLine(failures: readonly SolutionFailure[], { spec, config: { grade } }: Setting): string {
  const keys = failures.map(({ run }) =>
    run.status === 'oom' ? 'memoryMb' : run.failure?.property === STEPS_END ? 'stepCpuMs' : 'cpuS',
  );
  const line = `"limits": ${JSON.stringify(Object.fromEntries(keys.map((key) => [key, HEADROOM * spec.limits[key]])))}`;
  const isShared = keys.includes('cpuS') && grade.partCpuS !== undefined && spec.handout === undefined;
  return `${line}${keys.some((key) => key in grade.limits) ? ' under "grade"' : ''}${isShared ? ', and remove grade.partCpuS' : ''}`;
}

/** The whole entries of the parts, because their points have to add up. */
function pointsLine(failures: readonly SolutionFailure[], { spec }: Setting): string {
  const ids = failures.map(({ testId }) => testId);
  const parts = spec.parts
    .filter((part) => ids.some((id) => partOf(id) === part.id))
    .map(({ id: part, tests }) => {
      const nameOf = ({ id }: { id: string }) => {
        const { original } = testOfSpec(spec, id);
        return original ? `${original.package}/${original.name}` : id;
      };
      const left = tests
        .filter(({ id }) => !isScenario(testOfSpec(spec, id)))
        .map((test) => (ids.includes(test.id) ? { ...test, points: 0 } : test));
      const optional = left.filter(({ isOptional }) => isOptional).map(nameOf);
      const points = sumPoints(left.map((test) => (test.isOptional ? 0 : test.points)));
      return [
        part,
        {
          points,
          tests: Object.fromEntries(left.map((test) => [nameOf(test), test.points])),
          ...(optional.length > 0 && { optional }),
        },
      ];
    });
  return `"parts": ${JSON.stringify(Object.fromEntries(parts))}`;
}
