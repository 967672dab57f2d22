import { known } from '../../base/assert.ts';
import { groupBy, uniqueBy } from '../../base/group-by.ts';
import type { Variation } from '../../harness/variation.ts';
import { RAFT_ENTRY } from '../../labs/raft/entry.ts';
import type { Problem, RunName } from '../../report/pages/student-data.ts';
import { LruCache } from '../../report/server/lru-cache.ts';
import type { ScheduleRules } from '../../runner/execution/schedule/rules.ts';
import { type Schedule, schedule } from '../../runner/execution/schedule/schedule.ts';
import type { Search } from '../../runner/execution/search/search.ts';
import { VERDICTS } from '../../runner/verdict/points.ts';
import {
  type FinishedRun,
  isLuckTrial,
  isPending,
  LIMITS,
  type PlannedRun,
  type RunResult,
  type SkipReason,
  skippedResult,
} from '../../runner/verdict/run-result.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import { isSearch, type LabTest, partOf } from '../../testkit/lab-test/lab-test.ts';
import { wantsExplanation } from '../explain-round.ts';
import type { NotBegun } from '../plan/not-begun.ts';
import type { LabBuild } from './lab-build.ts';

/** Number of verdicts that are kept, of today's code and of earlier code. */
const VERDICTS_MAX = 10_000;

export interface Lab {
  entry: LabEntry;
  /** The last code that built, and the code before that. */
  build?: LabBuild;
  earlier?: LabBuild | undefined;
  /** `absent`: the folder has no code for this lab. */
  problem?: Problem | 'absent' | undefined;
  /** The runs whose code is still the stub. If that is the whole lab, it is absent. */
  notBegun?: NotBegun | undefined;
  /** Has a file been saved since the last build began? */
  isStale: boolean;
}

/** A test with its seeds. */
export interface Row {
  test: LabTest;
  part: string;
  lab: Lab;
  plannedRuns: PlannedRun[];
  /** The seeds that were added on the page, and the finds of its search. */
  unplanned: Slot[];
  /** The runs that have a square. */
  slots: Slot[];
  /** Of a port: the handout's own version of the test, which the page shows beside it. */
  own?: Row | undefined;
  /** Of a test of the handout: the lab of our tests for the same code, if the page has any. */
  ourLab?: Lab | undefined;
  /** Of a search: the runs beyond its slots, and the code that they have tried. Only a find gets a slot. */
  search?: { code: string; runs: Search; begun: number; noted: number; counted: number };
}

export interface Slot {
  row: Row;
  seed: number;
  /** Absent for the run that follows from test and seed alone. */
  variation?: Variation;
  seeksRaces?: boolean;
  /** Was the seed added on the page, or are goroutines held in its run? Then it counts for no points. */
  isExtra: boolean;
  /** The last run. It stays until there is a newer one, so that a save does not clear the score. */
  run?: RunResult | undefined;
  /** The build that it ran. */
  build?: Pick<LabBuild, 'code' | 'id'> | undefined;
  /** The same run as a report shows it, once its causes were sought. It may have been shrunk. */
  explained?: FinishedRun | undefined;
  work?: number | undefined;
  /** Present if the scheduler leaves the run out. */
  skipReason?: SkipReason | undefined;
}

/**
 * All tests with their seeds, and their verdicts. A run is a function of code, test and seed. So verdicts are kept by
 * the code that they are about, and an undone change brings them back without a run.
 */
export class ResultGrid {
  readonly rows: readonly Row[];
  /** The lab that the student has changed last comes first. */
  labs: readonly Lab[] = [];
  readonly watched: Set<string>;
  /** The run in view. */
  focus: RunName | null = null;
  /** Parts that the student has asked for. They wait for no other part. */
  readonly #chosen: Set<string>;
  readonly #verdicts = new LruCache<Pick<Slot, 'run' | 'build' | 'work' | 'explained'>>(VERDICTS_MAX);
  readonly #rules: ScheduleRules;
  readonly #rowsById = new Map<string, Row>();
  readonly #slots = new Map<PlannedRun, Slot>();
  #schedule: Pick<Schedule, 'due' | 'results'> & { rows: Row[] } = { due: [], results: new Map(), rows: [] };

  constructor(plannedRuns: readonly PlannedRun[], chosen: readonly string[] | undefined, rules: ScheduleRules = {}) {
    this.#rules = rules;
    this.rows = [...groupBy(plannedRuns, ({ test }) => test)].map(([test, runs]) => this.#addRow(test, runs));
    for (const row of this.rows) {
      row.own = this.rows.find(({ test }) => test.ports?.includes(row.test));
      row.ourLab = this.rows.find(({ test, part }) => test.entry === row.test.lab && part === row.part)?.lab;
    }
    this.#chosen = new Set(chosen);
    this.watched = new Set(chosen ?? this.rows.map(({ part }) => part));
  }

  find(id: string | undefined): Row | undefined {
    return this.rows.find(({ test }) => test.id === id);
  }

  watch(part: string, isOn: boolean): void {
    for (const parts of [this.watched, this.#chosen]) {
      if (isOn) parts.add(part);
      else parts.delete(part);
    }
  }

  addSeeds(test: string, count: number): void {
    const row = this.find(test);
    if (row === undefined) return;
    const first = Math.max(...[...row.plannedRuns, ...row.slots].map(({ seed }) => seed)) + 1;
    for (let seed = first; seed < first + count; seed++) this.add({ row, seed, isExtra: true });
  }

  add(slot: Slot): void {
    slot.row.unplanned.push(slot);
    slot.row.slots.push(slot);
  }

  /** Gives a lab new code. @returns the number of verdicts that are known for it. */
  adopt(lab: Lab, build: LabBuild): number {
    if (lab.build?.code !== build.code) lab.earlier = lab.build;
    lab.build = build;
    lab.problem = undefined;
    let restored = 0;
    const slots = [...this.#slots.values(), ...this.rows.flatMap(({ unplanned }) => unplanned)];
    for (const slot of slots.filter((each) => each.row.lab === lab && !isOf(each, build))) {
      const kept = this.#verdicts.get(keyOf(slot, build.id)) ?? this.#verdicts.get(keyOf(slot, build.code));
      if (kept === undefined) continue;
      Object.assign(slot, kept);
      restored++;
    }
    return restored;
  }

  /** @param work absent for a run that was repeated with a record. */
  note(slot: Slot, build: LabBuild, run: RunResult, work?: number): void {
    const isKnown = isOf(slot, build);
    slot.work = work ?? (isKnown ? slot.work : undefined) ?? run.events;
    slot.explained = isKnown && slot.run?.status === run.status ? slot.explained : undefined;
    // Faults are many, and only an explanation needs them.
    slot.run = wantsExplanation({ run }) ? run : { ...run, losses: [], holds: [], faults: [], nodes: [] };
    slot.build = { code: build.code, id: build.id };
    this.#keep(slot, build);
  }

  /** Gives a slot the explanation of a build's run, unless a save has brought a newer run meanwhile. */
  noteExplained(slot: Slot, build: LabBuild, explained: FinishedRun): void {
    if (!isOf(slot, build)) return;
    slot.explained = explained;
    this.#keep(slot, build);
  }

  /**
   * Part → the reason for which it does not run: it is not begun, or no test passes of a part that it builds on. A hundred
   * failures of a stub would only say that it is a stub.
   */
  waits(): ReadonlyMap<string, string> {
    const passing = new Set(
      this.rows.filter(({ slots }) => slots.some(({ run }) => run?.status === 'passed')).map(({ part }) => part),
    );
    const parts = [...new Map(this.rows.filter(({ ourLab }) => !ourLab).map(({ part, lab }) => [part, lab]))].filter(
      ([part, lab]) => this.watched.has(part) && lab.problem !== 'absent',
    );
    const waits = new Map<string, string>();
    for (const [place, [part, lab]] of parts.entries()) {
      const earlier = (entry: LabEntry) => parts.slice(0, place).filter(([, other]) => other.entry === entry);
      // A service needs elections and a log, the first two parts of Raft.
      const needed = [...(lab.entry.observesRaft ? earlier(RAFT_ENTRY).slice(0, 2) : []), ...earlier(lab.entry)];
      const [lacking] = needed.find(([other]) => !passing.has(other)) ?? [];
      if (this.#chosen.has(part)) continue;
      if (lab.notBegun?.plannedRuns.some(({ test }) => partOf(test.id) === part)) waits.set(part, 'not begun');
      else if (lacking !== undefined) waits.set(part, `after ${lacking}`);
    }
    return waits;
  }

  /** The tests that run by themselves, those of the lab that was changed last first. */
  activeRows(): Row[] {
    const waits = this.waits();
    const isDue = (row: Row) =>
      this.watched.has(row.part) && !waits.has(row.part) && !isStub(row.ourLab) && row.ourLab?.problem !== 'absent';
    const rows = this.rows.filter((row) => row.test.id === this.focus?.test || isDue(row));
    const rankOf = (row: Row) => 2 * this.labs.indexOf(row.ourLab ?? row.lab) + Number(!comesFirst(row));
    const ranks = new Map(rows.map((row) => [row, rankOf(row)]));
    return rows.sort((a, b) => (ranks.get(a) ?? 0) - (ranks.get(b) ?? 0));
  }

  /** The runs that are due: what the student has just asked for or seen fail, then the scheduler's, and then the other added seeds. */
  due(): Slot[] {
    const { rows, due } = this.#schedule;
    const inView =
      rows.find(({ test }) => test.id === this.focus?.test)?.slots.filter(({ seed }) => seed === this.focus?.seed) ??
      [];
    const unplanned = rows.flatMap((row) => row.unplanned.filter(({ skipReason }) => !skipReason));
    const all = [
      ...inView,
      ...unplanned.filter((slot) => hasFailed(slot) || slot.run === undefined),
      ...due.map((each) => this.#slotOf(each)),
      ...unplanned,
    ];
    return [...new Set(all)].filter((slot) => !isCurrent(slot));
  }

  /** The results of today's code, as `labs test` would have them, and those of the runs that the student has asked for. */
  results(): FinishedRun[] {
    const { rows, results } = this.#schedule;
    const scheduled = [...results].map(
      ([planned, result]): FinishedRun => ({ ...result, ...resultOf(this.#slotOf(planned), planned) }),
    );
    const slots = new Set([...results.keys()].map((planned) => this.#slotOf(planned)));
    const others = rows.flatMap((row) => row.slots.filter((slot) => !slots.has(slot) && !slot.skipReason));
    return [...scheduled, ...others.map((slot) => resultOf(slot) ?? skippedResult(plannedRunOf(slot), 'pending'))];
  }

  /** Asks the scheduler after a change, and gives each of its runs a square. */
  reschedule(): void {
    const rows = this.activeRows().filter(({ lab }) => lab.problem === undefined);
    const ended = new Map<PlannedRun, FinishedRun>();
    for (const [planned, slot] of this.#slots) {
      const result = resultOf(slot, planned);
      if (result !== undefined) ended.set(planned, result);
    }
    const history = { hasFailed: (each: PlannedRun) => hasFailed(this.#slotOf(each)), workPerFailure: () => 0 };
    const current = schedule(
      rows.flatMap(({ plannedRuns }) => plannedRuns),
      ended,
      { ...this.#rules, history },
    );
    const byTest = groupBy(current.results, ([{ test }]) => test);
    for (const row of rows) {
      const scheduled = (byTest.get(row.test) ?? []).flatMap(([planned, { run }], place) => {
        const slot = this.#slotOf(planned);
        slot.skipReason = isPending(run) ? undefined : run.skipReason;
        return isLuckTrial(planned) || (run.skipReason === 'budget' && place > 0 && !isCurrent(slot)) ? [] : slot;
      });
      for (const slot of row.unplanned)
        slot.skipReason = hasReachedLimit(row) && !isCurrent(slot) ? 'limit' : undefined;
      // A run of today's code that the page has shown keeps its square.
      const slots = [...scheduled, ...row.unplanned, ...row.slots.filter(isCurrent)];
      row.slots = uniqueBy(slots, ({ seed }) => seed);
    }
    this.#schedule = { ...current, rows };
  }

  #keep(slot: Slot, ran: LabBuild): void {
    const { run, build, work, explained } = slot;
    this.#verdicts.set(keyOf(slot, versionOf(slot, ran)), { run, build, work, explained });
  }

  #slotOf(plannedRun: PlannedRun): Slot {
    const kept = this.#slots.get(plannedRun);
    if (kept !== undefined) return kept;
    const { test, isAdded = false, ...run } = plannedRun;
    const slot = {
      row: known(this.#rowsById.get(test.id), `row of ${test.id}`),
      ...run,
      isExtra: isAdded || run.variation !== undefined,
    };
    this.#slots.set(plannedRun, slot);
    return slot;
  }

  #addRow(test: LabTest, runs: PlannedRun[]): Row {
    const lab = this.labs.find(({ entry }) => entry === test.entry) ?? { entry: test.entry, isStale: true };
    if (!this.labs.includes(lab)) this.labs = [...this.labs, lab];
    // The other seeds of a search wait until nothing else is due.
    const plannedRuns = isSearch(test) ? runs.slice(0, 1) : runs;
    const row: Row = { test, part: partOf(test.id), lab, plannedRuns, unplanned: [], slots: [] };
    this.#rowsById.set(test.id, row);
    row.slots = plannedRuns.map((each) => this.#slotOf(each));
    return row;
  }
}

export function isStub(lab: Lab | undefined): boolean {
  return lab?.notBegun !== undefined && lab.notBegun.plannedRuns.length > 0 && !lab.notBegun.hasStopped;
}

/** Is it a test of the handout that is built before our tests? */
export function comesFirst(row: Row): boolean {
  return row.ourLab !== undefined && row.test.entry.machine === 'native';
}

/** Is the slot's verdict about today's code? */
export function isCurrent(slot: Slot): boolean {
  const { build, problem } = slot.row.lab;
  return build !== undefined && isOf(slot, build) && problem === undefined;
}

function isOf(slot: Slot, build: LabBuild): boolean {
  return slot.build !== undefined && versionOf(slot, slot.build) === versionOf(slot, build);
}

/** The name of all builds for which a slot's run holds. A comment changes no verdict, but moves the lines that a failure names. */
function versionOf({ run }: Slot, { code, id }: Pick<LabBuild, 'code' | 'id'>): string {
  return run !== undefined && wantsExplanation({ run }) ? id : code;
}

export function hasFailed({ run }: Slot): boolean {
  return run !== undefined && VERDICTS[run.status] === 'failed';
}

/** Has a run of today's code taken too long? The other seeds are skipped then, as in `labs test`. */
export function hasReachedLimit({ slots }: Row): boolean {
  return slots.some((slot) => slot.run !== undefined && isCurrent(slot) && LIMITS.includes(slot.run.status));
}

/** The planned run that a slot runs. */
export function plannedRunOf({
  row,
  seed,
  variation,
  seeksRaces = false,
}: Pick<Slot, 'row' | 'seed' | 'variation' | 'seeksRaces'>): PlannedRun {
  const { variation: _, ...first } = known(row.plannedRuns[0], 'run of a row');
  return { ...first, seed, ...(variation && { variation }), seeksRaces, stopsRepeats: true };
}

/** A slot's run for a report. A further seed counts as one that the scheduler has added. */
export function resultOfSlot(slot: Slot, run: RunResult): FinishedRun {
  return { plannedRun: { ...plannedRunOf(slot), ...(slot.isExtra && { isAdded: true }) }, run };
}

/** Undefined unless the slot has a run of today's code. */
function resultOf(slot: Slot, plannedRun = plannedRunOf(slot)): FinishedRun | undefined {
  const { run, explained, work = 0 } = slot;
  return run && isCurrent(slot) ? { plannedRun, run: explained?.run ?? run, work } : undefined;
}

function keyOf({ row, seed, variation }: Slot, version: string): string {
  return `${version} ${row.test.name} ${seed} ${JSON.stringify(variation)}`;
}
