import * as fc from 'fast-check';
import { expect } from 'vitest';
import { known } from '../../../src/base/assert.ts';
import { groupBy } from '../../../src/base/group-by.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { causesOf } from '../../../src/report/causes.ts';
import { makeDocument } from '../../../src/report/document.ts';
import { judge } from '../../../src/report/judgement.ts';
import { surplusNotes } from '../../../src/report/surplus-notes.ts';
import { outcomesOf } from '../../../src/report/test-outcome.ts';
import { verdictLines } from '../../../src/report/verdict-lines.ts';
import { makePlan } from '../../../src/round/plan/make-plan.ts';
import { runContext } from '../../../src/round/plan/plan.ts';
import type { ScheduleRules } from '../../../src/runner/execution/schedule/rules.ts';
import { schedule } from '../../../src/runner/execution/schedule/schedule.ts';
import {
  type FinishedRun,
  isPending,
  type PlannedRun,
  type RunResult,
  skippedResult,
} from '../../../src/runner/verdict/run-result.ts';
import { judgeOriginalRun } from '../../../src/runner/verdict/run-rulings.ts';
import type { LabTest } from '../../../src/testkit/lab-test/lab-test.ts';
import type { RunFailure } from '../../../src/testkit/lab-test/test-run.ts';
import { checkProperty } from '../../property.ts';
import {
  COURSE_NAMES,
  OURS,
  originals,
  PIPE,
  runWith,
  SEARCHING,
  TERMINAL,
} from '../../unit/runner/execution/scheduled.ts';

const context = runContext(makePlan('list', [], { course: '2026', submission: packagePath('reference', 'labs') }));

const HANDOUT_NAMES = [...COURSE_NAMES.slice(0, 2), 'TestWithoutPort3A'];

type Saying = 'good' | 'bad' | 'nothing' | 'doubt' | 'stopped';
type Result = FinishedRun & { says?: Saying | undefined };

/** How a run can end, and what that says about the code in the course's test and in ours. */
interface End extends Pick<RunResult, 'status'>, Pick<RunFailure, 'cause'> {
  original?: Saying;
  ours: Saying;
}

const ENDS = {
  pass: { status: 'passed', original: 'good', ours: 'good' },
  failure: { status: 'failed', original: 'bad', ours: 'bad' },
  hang: { status: 'timeout', original: 'bad', ours: 'bad' },
  memory: { status: 'oom', original: 'nothing', ours: 'bad' },
  cpu: { status: 'timeout', cause: 'cpu-limit', original: 'nothing', ours: 'bad' },
  doubt: { status: 'inconclusive', original: 'nothing', ours: 'doubt' },
  repeats: { status: 'inconclusive', cause: 'repeats', ours: 'stopped' },
  unbuilt: { status: 'build-error', original: 'bad', ours: 'bad' },
} satisfies Record<string, End>;

const COMMANDS = fc.record({
  rules: fc.constantFrom<ScheduleRules>(PIPE, SEARCHING, TERMINAL, { stopsAt: 'any' }, {}),
  machine: fc.constantFrom('native', 'wasm'),
  seeds: fc.constantFrom([1], [1, 2, 3]),
  builds: fc.constantFrom('all', 'all', 'all', 'originals', 'nothing'),
  /** The few runs that do not pass. */
  others: fc.array(
    fc.record({
      test: fc.nat(7),
      seed: fc.constantFrom(1, 1, 2, 3),
      end: fc.constantFrom<End>(...Object.values(ENDS)),
    }),
    { maxLength: 5 },
  ),
  events: fc.constantFrom(1_000, 15_000, 60_000),
  picks: fc.array(fc.nat(), { minLength: 7, maxLength: 7 }),
  interruptedAfter: fc.option(fc.nat(20), { freq: 2 }),
});

type Command = typeof COMMANDS extends fc.Arbitrary<infer Value> ? Value : never;

/** Plays a command whose runs end in any order. */
function play({ rules, machine, seeds, builds, others, events, picks, interruptedAfter }: Command) {
  const handout = originals(HANDOUT_NAMES, machine);
  const ours = OURS.filter(({ test }) => test.kind !== 'search');
  const plan = [...ours, ...handout.flatMap(({ test }) => seeds.map((seed) => ({ test, seed })))];
  const tests = [...new Set([...handout, ...ours].map(({ test }) => test))];
  const resultOf = (plannedRun: PlannedRun): Result => {
    const { test, seed } = plannedRun;
    const side = test.original ? 'original' : 'ours';
    const isBuilt = builds === 'all' || (builds === 'originals' && side === 'original');
    const drawn = others.find((each) => tests[each.test] === test && each.seed === seed && each.end[side]);
    const { status, cause, [side]: says }: End = isBuilt ? (drawn?.end ?? ENDS.pass) : ENDS.unbuilt;
    return { plannedRun, run: judgeOriginalRun(test, runWith(status, events, cause && { cause })), work: events, says };
  };
  const ended = new Map<PlannedRun, Result>();
  for (;;) {
    const { due, results, surplus } = schedule(plan, ended, {
      ...rules,
      addsSeeds: seeds.length === 1 ? rules.addsSeeds : undefined,
    });
    if (due.length === 0 || ended.size === interruptedAfter) {
      const last = [...results.values()].map(
        (each): Result => (isPending(each.run) ? skippedResult(each.plannedRun, 'interrupted') : each),
      );
      return { results: last, ended: [...ended.values()], surplus, isInterrupted: due.length > 0 };
    }
    const next = known(due[known(picks[ended.size % picks.length], 'pick') % due.length], 'due run');
    ended.set(next, resultOf(next));
  }
}

/** The right answer for a test, from what its runs say. */
function modelOf(results: readonly Result[]) {
  const said = results.map(({ says }) => says);
  if (said.includes('bad')) return { verdict: 'failed', exitCode: 1 };
  if (said.includes('doubt')) return { verdict: 'undecided', exitCode: 4 };
  if (said.includes('stopped')) return { verdict: 'skipped', exitCode: 4 };
  if (said.includes('good')) return { verdict: 'passed', exitCode: 0 };
  const hasPort = results.some(({ plannedRun }) => plannedRun.test.ports?.length);
  const isInterrupted = results.some(({ run }) => run.skipReason === 'interrupted');
  if (said.includes('nothing') && !hasPort && !isInterrupted) return { verdict: 'undecided', exitCode: 4 };
  // Our version gives the points, so a test of the course that has one can do without a verdict.
  return { verdict: 'skipped', exitCode: said.every((each) => each === 'nothing') ? 0 : 4 };
}

checkProperty(
  'verdicts, ticks and exit codes follow the model, with interruptions, limits, build errors and further seeds',
  fc.property(COMMANDS, (command) => {
    const { results, isInterrupted } = play(command);
    const document = makeDocument(results, context);
    const nameOf = ({ id, title, original }: LabTest) => (original ? title : id);
    const byName = groupBy(results, ({ plannedRun }) => nameOf(plannedRun.test));
    const model = [...byName].map(([name, own]) => ({ name, ...modelOf(own) }));
    const { tests, exitCode } = judge(document);
    const verdictsOf = (some: readonly { name: string; verdict: string }[]) =>
      Object.fromEntries(some.map(({ name, verdict }) => [name, verdict]));
    expect(verdictsOf(tests)).toEqual(verdictsOf(model));
    expect(exitCode).toBe([1, 4, 0].find((code) => model.some((each) => each.exitCode === code)));

    const saidBy = (id: string) =>
      results.flatMap(({ plannedRun, says }) => (plannedRun.test.id === id ? (says ?? []) : []));
    const passes = (id: string) =>
      saidBy(id).includes('good') && saidBy(id).every((says) => ['good', 'nothing'].includes(says));
    for (const { id, verdict } of outcomesOf(document))
      expect([verdict === 'passed', verdict === 'failed'], id).toEqual([passes(id), saidBy(id).includes('bad')]);

    const ofHandout = results.filter(({ plannedRun }) => plannedRun.test.original);
    const passing = [...new Set(ofHandout.map(({ plannedRun }) => plannedRun.test.id))].filter(passes).length;
    const lines = verdictLines(document.parts, causesOf(document));
    const first = known(lines[0], 'verdict line');
    expect(Number(/: (\d) of 3 pass/.exec(first.text)?.[1] ?? 0)).toBe(passing);
    expect(first.state === 'passed').toBe(passing === 3 && !isInterrupted && ofHandout.every(({ says }) => says));
    if (isInterrupted) expect(lines.map(({ state }) => state)).not.toContain('passed');
  }),
  400,
);

checkProperty(
  '--bail leaves out a run only after a failure',
  fc.property(COMMANDS, (command) => {
    const { results } = play({ ...command, rules: { stopsAt: 'any' } });
    const hasBailed = results.some(({ run }) => run.skipReason === 'bail');
    expect(!hasBailed || results.some(({ says }) => says === 'bad')).toBe(true);
  }),
  100,
);

checkProperty(
  'a failure beyond the budget is in the report, or has a note with its replay line',
  fc.property(COMMANDS, (command) => {
    const { results, ended, surplus } = play({ ...command, rules: { addsSeeds: 'to all' } });
    const document = makeDocument(results, context);
    const notes = surplusNotes(surplus, document, context).join();
    const failing = outcomesOf(document).flatMap(({ id, verdict }) => (verdict === 'failed' ? id : []));
    const unreported = ended.filter(({ says, plannedRun }) => says === 'bad' && !failing.includes(plannedRun.test.id));
    for (const { plannedRun } of unreported) expect(notes).toContain(`labs replay ${plannedRun.test.id}@`);
    expect(notes === '').toBe(unreported.length === 0);
  }),
  200,
);
