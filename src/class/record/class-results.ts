import { IDLE_MACHINE } from '../../runner/verdict/plain-runs.ts';
import { countedRuns } from '../../runner/verdict/repeats.ts';
import { judgeSeed, type SeedFacts } from '../../runner/verdict/test-rulings.ts';
import type {
  BundledRecord,
  ClassEntry,
  JournalRecord,
  SolutionRecord,
  UnitRecord,
  UnitRun,
} from './journal-record.ts';

/** The current contents of a run's journal, by unit. */
export class ClassResults {
  /** The last of these records counts. */
  solution: SolutionRecord | undefined;
  bundled: BundledRecord | undefined;
  /** That of `grades.json`; undefined if the journal has gone on since the grades were recorded, or has no such record. */
  gradesDigest: string | undefined;
  runId = '';
  /** The class as it was last recorded. */
  entries: readonly ClassEntry[] = [];
  readonly #units = new Map<string, UnitRecord[]>();

  constructor(records: readonly JournalRecord[]) {
    for (const record of records) this.record(record);
  }

  record(record: JournalRecord): void {
    this.gradesDigest = record.type === 'grades' ? record.digest : undefined;
    switch (record.type) {
      case 'begin':
        this.runId = record.runId;
        break;
      case 'class':
        this.entries = record.entries;
        break;
      case 'unit': {
        // Two releases of Go may run a test differently, so one cannot confirm or contradict the other.
        const comparable = this.recordsOf(record.key).filter(
          ({ goVersion = record.goVersion }) => goVersion === (record.goVersion ?? goVersion),
        );
        this.#units.set(record.key, [...comparable, record]);
        break;
      }
      case 'solution':
        this.solution = record;
        break;
      case 'bundled':
        this.bundled = record;
        break;
      case 'resume':
        this.forgetUndecided();
        break;
    }
  }

  /** The records of all units. */
  get units(): UnitRecord[] {
    return [...this.#units.values()].flat();
  }

  /** The releases of Go behind the results; empty if there is no code in Go. */
  get goVersions(): string[] {
    return [...new Set(this.units.flatMap(({ goVersion }) => goVersion ?? []))].sort();
  }

  recordsOf(key: string): readonly UnitRecord[] {
    return this.#units.get(key) ?? [];
  }

  /** The runs of a unit, except those that a passing repeat has overruled. */
  runsOf(key: string): readonly UnitRun[] {
    const { runs, isLimitOverruled } = this.factsOf(key);
    return countedRuns(runs, isLimitOverruled);
  }

  /** What the judge needs to know about a unit. */
  factsOf(key: string): SeedFacts<UnitRun> {
    const records = this.recordsOf(key);
    const isLimitOverruled = records.some(({ overrulesLimit }) => overrulesLimit);
    return { runs: records.map(({ run }) => run), repeats: 'failures', isLimitOverruled };
  }

  /** Lets the units without a verdict run again. Go may have been installed since, or the machine may be less busy. */
  forgetUndecided(): void {
    for (const [key, records] of this.#units) {
      const sound = records.filter(
        ({ run }) =>
          run.status !== 'harness-error' &&
          run.failure?.property !== IDLE_MACHINE &&
          !(run.status === 'inconclusive' && run.failure?.kind === 'build'),
      );
      if (sound.length < records.length) this.#units.set(key, sound);
    }
  }

  /** The verdict on a unit, before the referee; undefined while the unit still has to run, for the first or second time. */
  verdictOf(key: string): UnitRun | undefined {
    return judgeSeed(this.factsOf(key)).run;
  }
}
