import { known } from '../../base/assert.ts';
import type { PlannedRun } from '../../execution/plan.ts';
import { LIMITS } from '../../execution/run-plan.ts';
import type { RunResult } from '../../execution/run-result.ts';
import type { Search } from '../../execution/search/search.ts';
import { affordableRuns } from '../../execution/spare-runs.ts';
import type { Variation } from '../../harness/variation.ts';
import { RAFT_ENTRY } from '../../labs/raft/entry.ts';
import type { Problem, RunName } from '../../pages/student-data.ts';
import { VERDICTS } from '../../report/points.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import { isSearch, type LabTest, partOf, repeatsTest } from '../../testkit/lab-test/lab-test.ts';
import { LruCache } from '../lru-cache.ts';
import type { LabBuild } from './lab-build.ts';

/** Number of verdicts that are kept, of today's code and of earlier code. */
const VERDICTS_MAX = 10_000;

/** Above the rank of any seed of another test. */
const REPEAT_RANK = 1_000_000;

export interface Lab {
  entry: LabEntry;
  /** The last code that built, and the code before that. */
  build?: LabBuild;
  earlier?: LabBuild | undefined;
  /** `absent`: the folder has no code for this lab. */
  problem?: Problem | 'absent' | undefined;
  /** Present if the lab is absent because it is still a stub: the place to start, in words. */
  start?: string | undefined;
  /** The parts that are still as the hand-out has them, although the lab is begun. */
  notBegun?: ReadonlySet<string>;
  /** Has a file been saved since the last build began? */
  isStale: boolean;
}

/** A test with its seeds. */
export interface Row {
  test: LabTest;
  part: string;
  lab: Lab;
  slots: Slot[];
  /** Of a test of the handout: its spare runs, of which those within the budget are among the slots. */
  spare: Slot[];
  /** Of a port: the handout's own version of the test. */
  own?: Row | undefined;
  /** Of a search: the runs beyond its slots, and the code that they have tried. Only a find gets a slot. */
  search?: { code: string; runs: Search; begun: number; noted: number; counted: number };
}

export interface Slot {
  row: Row;
  seed: number;
  /** Absent for the run that follows from test and seed alone. */
  variation?: Variation;
  seeksRaces?: boolean;
  isBesidePorts?: true;
  isSpare?: true;
  /** Was the seed added on the page, or are goroutines held in its run? Then it counts for no points. */
  isExtra: boolean;
  /** The last run, and the code that it ran. It stays until there is a newer one, so that a save does not clear the score. */
  run?: RunResult;
  code?: string;
}

/**
 * All tests with their seeds, and their verdicts. A run is a function of code, test and seed. So verdicts are kept by
 * the code that they are about, and an undone change brings them back without a run.
 */
export class ResultGrid {
  readonly rows: readonly Row[];
  /** The lab that the student has changed last comes first. */
  labs: readonly Lab[];
  readonly watched: Set<string>;
  /** The run in view. */
  focus: RunName | null = null;
  /** Parts that the student has asked for. They wait for no other part. */
  readonly #chosen: Set<string>;
  readonly #verdicts = new LruCache<RunResult>(VERDICTS_MAX);

  constructor(plannedRuns: readonly PlannedRun[], chosen: readonly string[] | undefined) {
    this.labs = [...new Set(plannedRuns.map(({ test }) => test.entry))].map((entry) => ({ entry, isStale: true }));
    const rows = new Map<LabTest, Row>();
    for (const { test, ...plannedRun } of plannedRuns) {
      const row = rows.get(test) ?? { test, part: partOf(test.id), lab: this.#labOf(test), slots: [], spare: [] };
      if (plannedRun.isSpare) row.spare.push({ row, ...plannedRun, isExtra: true });
      // The other seeds of a search wait until nothing else is due.
      else if (!isSearch(test) || row.slots.length === 0)
        row.slots.push({ row, ...plannedRun, isExtra: plannedRun.variation !== undefined });
      rows.set(test, row);
    }
    this.rows = [...rows.values()];
    const ofHandout = this.rows.filter(isBesidePorts);
    for (const row of this.rows) row.own = ofHandout.find(({ test }) => repeatsTest(row.test, test));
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

  addSeeds(row: Row, count: number): void {
    const first = Math.max(row.slots.at(-1)?.seed ?? 0, row.spare.at(-1)?.seed ?? 0) + 1;
    for (let seed = first; seed < first + count; seed++) row.slots.push({ row, seed, isExtra: true });
  }

  /** Gives a lab new code. @returns the number of verdicts that are known for it. */
  adopt(lab: Lab, build: LabBuild): number {
    if (lab.build?.code !== build.code) lab.earlier = lab.build;
    lab.build = build;
    lab.problem = undefined;
    let restored = 0;
    for (const slot of this.rows.flatMap((row) => (row.lab === lab ? [...row.slots, ...row.spare] : []))) {
      const run = slot.code === build.code ? undefined : this.#verdicts.get(keyOf(slot, build));
      if (run === undefined) continue;
      this.note(slot, build, run);
      restored++;
    }
    return restored;
  }

  note(slot: Slot, build: LabBuild, run: RunResult): void {
    slot.run = this.#verdicts.set(keyOf(slot, build), { ...run, losses: [], holds: [], faults: [], nodes: [] });
    slot.code = build.code;
    if (slot.isBesidePorts && !slot.isExtra) this.#fitSpareRuns(slot.row.part);
  }

  /** Gives the handout's tests of a part the same spare runs as `labs test`, once their first runs have ended. */
  #fitSpareRuns(part: string): void {
    const rows = this.rows.filter((row) => row.part === part && row.spare.length > 0 && !this.#isUnbegun(row));
    const firsts = rows.flatMap(({ test, slots: [slot] }) =>
      slot?.run && isCurrent(slot) ? { plannedRun: { test, seed: slot.seed }, run: slot.run } : [],
    );
    if (firsts.length < rows.length) return;
    const affordable = affordableRuns(
      rows.flatMap(({ spare }) => spare.map(plannedRunOf)),
      firsts,
    );
    for (const row of rows) {
      const others = row.slots.filter(({ isSpare }) => !isSpare);
      const bought = row.spare.filter(({ seed }) =>
        affordable.some((each) => each.test === row.test && each.seed === seed),
      );
      row.slots = others.toSpliced(1, 0, ...bought);
    }
  }

  /** The labs of the ports of a test of the handout, or else those of its part. */
  #labsBeside(row: Row): Lab[] {
    const ports = this.rows.filter(({ own }) => own === row);
    const others =
      ports.length > 0 ? ports : this.rows.filter((each) => each.part === row.part && !isBesidePorts(each));
    return others.map(({ lab }) => lab);
  }

  #isUnbegun(row: Row): boolean {
    return this.#labsBeside(row).every(({ start, problem }) => start !== undefined || problem === 'absent');
  }

  /**
   * Part → the reason for which it does not run: it is not begun, or no test passes of a part that it builds on. A hundred
   * failures of a stub would only say that it is a stub.
   */
  waits(): ReadonlyMap<string, string> {
    const passing = new Set(
      this.rows.filter(({ slots }) => slots.some(({ run }) => run?.status === 'passed')).map(({ part }) => part),
    );
    const parts = [
      ...new Map(this.rows.filter((row) => !isBesidePorts(row)).map(({ part, lab }) => [part, lab])),
    ].filter(([part, lab]) => this.watched.has(part) && lab.problem !== 'absent');
    const waits = new Map<string, string>();
    for (const [place, [part, lab]] of parts.entries()) {
      const earlier = (entry: LabEntry) => parts.slice(0, place).filter(([, other]) => other.entry === entry);
      // A service needs elections and a log, the first two parts of Raft.
      const needed = [...(lab.entry.observesRaft ? earlier(RAFT_ENTRY).slice(0, 2) : []), ...earlier(lab.entry)];
      const [lacking] = needed.find(([other]) => !passing.has(other)) ?? [];
      if (this.#chosen.has(part)) continue;
      if (lab.notBegun?.has(part)) waits.set(part, 'not begun');
      else if (lacking !== undefined) waits.set(part, `after ${lacking}`);
    }
    return waits;
  }

  /** The tests that run by themselves, those of the lab that was changed last first. */
  activeRows(): Row[] {
    const waits = this.waits();
    const isOpen = ({ test, lab, slots: [first] }: Row) =>
      !isSearch(test) && first !== undefined && (lab.isStale || !isCurrent(first));
    const open = new Set(this.rows.filter((row) => !isBesidePorts(row) && isOpen(row)).map(({ part }) => part));
    const isHeld = (row: Row) => this.#isUnbegun(row) || (!comesFirst(row) && open.has(row.part));
    const isDue = (row: Row) =>
      this.watched.has(row.part) && !waits.has(row.part) && !(isBesidePorts(row) && isHeld(row));
    const rows = this.rows.filter((row) => row.test.id === this.focus?.test || isDue(row));
    const labOf = (row: Row) => (isBesidePorts(row) ? this.#labsBeside(row)[0] : row.lab);
    const rankOf = (row: Row) => 2 * this.labs.indexOf(labOf(row) ?? row.lab) + Number(!comesFirst(row));
    const ranks = new Map(rows.map((row) => [row, rankOf(row)]));
    return rows.sort((a, b) => (ranks.get(a) ?? 0) - (ranks.get(b) ?? 0));
  }

  /**
   * The runs that are due: the one in view, those that have failed or may explain a failure, the course's tests, one seed of each
   * other test, the other seeds, and last the ports that repeat a passed test.
   */
  due(): Slot[] {
    const { test, seed } = this.focus ?? {};
    const ranked = this.activeRows().flatMap((row) => {
      if (row.lab.problem !== undefined || hasReachedLimit(row)) return [];
      const rankOf = (slot: Slot, place: number): number => {
        if (row.test.id === test && slot.seed === seed) return 0;
        const ofHandout = row.own?.slots.filter(isCurrent) ?? [];
        if (hasFailed(slot) || (place === 0 && ofHandout.some(hasFailed))) return 1;
        if (row.test.id === test && (!slot.isExtra || slot.run === undefined)) return 2;
        const givesVerdict = !row.test.isExtra && !(row.own && comesFirst(row.own));
        if (place === 0 && givesVerdict) return 3;
        if (slot.isSpare) return 4;
        const isRepeat = ofHandout.length > 0 && slot.variation === undefined;
        return (isRepeat ? REPEAT_RANK : 5) + place;
      };
      return row.slots.flatMap((slot, place) => (isCurrent(slot) ? [] : [{ slot, rank: rankOf(slot, place) }]));
    });
    return ranked.sort((a, b) => a.rank - b.rank).map(({ slot }) => slot);
  }

  #labOf({ entry }: LabTest): Lab {
    return known(
      this.labs.find((lab) => lab.entry === entry),
      `lab ${entry.name}`,
    );
  }
}

/** Is it a test of the handout that runs before our tests? In WebAssembly, ours are cheaper. */
export function comesFirst(row: Row): boolean {
  return isBesidePorts(row) && row.test.entry.machine === 'native';
}

/** Is it a test of the handout in a part that also has ports? */
export function isBesidePorts({ slots }: Row): boolean {
  return slots[0]?.isBesidePorts === true;
}

/** Is the slot's verdict about today's code? */
export function isCurrent({ code, row: { lab } }: Slot): boolean {
  return code !== undefined && code === lab.build?.code && lab.problem === undefined;
}

export function hasFailed({ run }: Slot): boolean {
  return run !== undefined && VERDICTS[run.status] === 'failed';
}

/** Has a run of today's code taken too long? The other seeds are skipped then, as in `labs test`. */
export function hasReachedLimit({ slots }: Row): boolean {
  return slots.some((slot) => slot.run !== undefined && isCurrent(slot) && LIMITS.includes(slot.run.status));
}

/** The planned run that a slot runs. */
export function plannedRunOf({ row: { test }, seed, variation, seeksRaces }: Slot): PlannedRun {
  return { test, seed, ...(variation && { variation }), ...(seeksRaces && { seeksRaces }), stopsRepeats: true };
}

function keyOf({ row, seed }: Slot, { code }: LabBuild): string {
  return `${code} ${row.test.name} ${seed}`;
}
