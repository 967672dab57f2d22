import { existsSync } from 'node:fs';
import { relative } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { listNames } from '../../base/first-names.ts';
import { groupBy } from '../../base/group-by.ts';
import { shownPath } from '../../base/paths.ts';
import type { PlannedRun } from '../../runner/verdict/run-result.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { USUAL_TIMEOUT_MS } from '../../testkit/lab-test/original.ts';
import type { PlannedTest } from '../plan/plan.ts';
import { labTreeOf } from '../plan/workspace.ts';
import { changedTesterFiles, isTestFile } from './tester-files.ts';
import { changedScenarioFiles, playsTheSame, type Side } from './with-code.ts';

/** Rules whose values have an order, the most lenient first. */
const LENIENT_FIRST: Readonly<Record<string, readonly unknown[]>> = {
  checks: ['course', undefined, 'strict'],
  race: [false, undefined, true],
  'further seeds': [false, true],
};

/** Says what the plan of one side asks for, and that of the other side does not. */
export class PlanComparison {
  /** The files of the course's tests and tester that differ, as paths of the checkout. */
  readonly testerFiles: readonly string[];
  readonly #own: Side;
  readonly #other: Side;

  constructor(own: Side, other: Side) {
    this.#own = own;
    this.#other = other;
    this.testerFiles = changedTesterFiles(own.plan, own.tree, other.tree);
  }

  /**
   * Tells whether the other side makes all runs of a test, under the same rules. A stricter rule does not count as the same:
   * a lower limit can end a run before it fails.
   */
  isCovered(planned: PlannedTest): boolean {
    const twin = this.#twinOf(planned);
    // Our ports use some of the tester's packages, too.
    const hasOtherFiles = this.testerFiles.some((path) => planned.test.original !== undefined || !isTestFile(path));
    if (twin === undefined || hasOtherFiles || !playsTheSame(planned.test, twin.test)) return false;
    return lostRuns(planned, twin).length === 0 && this.#changedRules(planned, twin).length === 0;
  }

  /** Tells whether the other side's plan alone gives all required tests the same verdicts and points. */
  isAllCovered(): boolean {
    const { tests, workspace } = this.#own.plan;
    if (!isDeepStrictEqual(workspace.config.grade.rule, this.#other.plan.workspace.config.grade.rule)) return false;
    return tests.every(
      (each) => !each.isRequired || (this.isCovered(each) && this.#twinOf(each)?.points === each.points),
    );
  }

  /** A sentence for each rule that the other side drops, loosens, or replaces with one that need not be as strict. */
  weakenedRules(): string[] {
    const { plan, tree } = this.#own;
    const required = plan.tests.filter(({ isRequired }) => isRequired);
    const losses = required.flatMap((planned) => this.#lossesOf(planned).map((loss) => ({ loss, planned })));
    const ofTests = [...groupBy(losses, ({ loss }) => loss)].map(([loss, own]) => {
      const tests = own.map(({ planned }) => planned);
      return `${namesOf(tests, required)}: ${loss}`;
    });
    const ofFiles = [...this.testerFiles, ...changedScenarioFiles(this.#own)].map((path) => {
      const verb = !existsSync(tree.pathOf(path)) ? 'added' : existsSync(path) ? 'edited' : 'deleted';
      return `${shownPath(path)}: this file of the tests is ${verb}`;
    });
    return [...ofTests, ...ofFiles];
  }

  #lossesOf(planned: PlannedTest): string[] {
    const twin = this.#twinOf(planned);
    if (!twin?.isRequired) return ['no longer required'];
    if (planned.test.scenario?.points !== undefined && twin.test.scenario?.points === undefined)
      return ['no longer named under "scenarios"'];
    const lost = lostRuns(planned, twin);
    const seeds = lost.flatMap(({ seed, variation }) => (variation === undefined ? String(seed) : []));
    const noun = seeds.length === 1 ? 'seed' : 'seeds';
    const runs = seeds.length === 0 ? 'some schedules' : `${noun} ${listNames(seeds)}`;
    const shown = (value: unknown) => JSON.stringify(value) ?? 'the default';
    return [
      ...(lost.length === 0 ? [] : [`no longer run with ${runs}`]),
      ...this.#changedRules(planned, twin)
        .filter((rule) => !isStricter(rule))
        .map(({ name, from, to }) => `${name}: ${shown(to)} instead of ${shown(from)}`),
    ];
  }

  #twinOf({ test }: PlannedTest): PlannedTest | undefined {
    return this.#other.plan.tests.find((each) => each.test.id === test.id);
  }

  #changedRules(planned: PlannedTest, twin: PlannedTest): ChangedRule[] {
    const own = rulesOf(planned, this.#own);
    const other = rulesOf(twin, this.#other);
    return Object.keys({ ...own, ...other })
      .map((name) => ({ name, from: own[name], to: other[name] }))
      .filter(({ from, to }) => !isDeepStrictEqual(from, to));
  }
}

interface ChangedRule {
  name: string;
  from: unknown;
  to: unknown;
}

/** All in a plan that a test's verdict depends on, besides its runs and the files. Every number is a limit. */
function rulesOf({ test }: PlannedTest, { plan: { workspace, settings }, tree }: Side): Record<string, unknown> {
  const { config, submission } = workspace;
  const place = (path: string | undefined) => path && (relative('', tree.checkoutPathOf(path)) || '.');
  const labTree = labTreeOf(submission);
  // `course` and `race` say the same, and the tester's files are compared one by one.
  const { year: _year, races: _races, ...variation } = test.variation ?? {};
  const { digest: _digest, ...original } = test.original ?? {};
  return {
    ...variation,
    ...(test.original && { timeoutS: USUAL_TIMEOUT_MS / 1000, ...original, 'further seeds': settings.rules.addsSeeds }),
    ...config.limits,
    course: config.course.id,
    race: submission.language === 'Go' && config.race,
    language: submission.language,
    'folder of the code': place(labTree?.root ?? submission.folder),
    'package of Raft': labTree?.folderOf('raft'),
    [`entries.${test.entry.name}`]: config.entries[test.entry.name],
    ...(test.entry.observesRaft && { 'entries.raft': config.entries.raft }),
    handout: place(config.handout?.folder),
    studentFiles: config.handout?.studentFiles,
  };
}

function isStricter({ name, from, to }: ChangedRule): boolean {
  if (typeof from === 'number' && typeof to === 'number') return to < from;
  const order = LENIENT_FIRST[name] ?? [];
  return order.indexOf(to) > order.indexOf(from);
}

function lostRuns(planned: PlannedTest, twin: PlannedTest): PlannedRun[] {
  const keyOf = ({ seed, variation }: PlannedRun) => JSON.stringify([seed, variation]);
  const kept = new Set(twin.runs.map(keyOf));
  return planned.runs.filter((run) => !kept.has(keyOf(run)));
}

/** A part stands for its tests if all of its required ones are meant. */
function namesOf(tests: readonly PlannedTest[], required: readonly PlannedTest[]): string {
  return [...groupBy(tests, ({ test }) => partOf(test.id))]
    .flatMap(([part, own]) => {
      const isWhole = own.length === required.filter(({ test }) => partOf(test.id) === part).length;
      return isWhole && own.length > 1 ? `part ${part}` : own.map(({ test }) => test.id);
    })
    .join(', ');
}
