import { readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { known } from '../../../../src/base/assert.ts';
import type { Sandbox } from '../../../../src/base/sandbox/sandbox.ts';
import { makeClassDocument } from '../../../../src/class/grades/make-class-document.ts';
import { type GradedClass, type MarkChange, markChanges } from '../../../../src/class/grades/mark-changes.ts';
import { collectClass } from '../../../../src/class/intake/collect-class.ts';
import { findCommit } from '../../../../src/class/intake/find-commit.ts';
import type { FoundSubmission } from '../../../../src/class/intake/found-submission.ts';
import { readExtensions } from '../../../../src/class/people/extensions.ts';
import { readRoster } from '../../../../src/class/people/roster.ts';
import type { RegradeOptions } from '../../../../src/class/plan/regrade-options.ts';
import { regradeSpec } from '../../../../src/class/plan/regrade-spec.ts';
import { ClassResults } from '../../../../src/class/record/class-results.ts';
import type { GradeSpec } from '../../../../src/class/record/grade-spec.ts';
import { type ClassEntry, checkRecord } from '../../../../src/class/record/journal-record.ts';
import { unitsOf } from '../../../../src/class/record/units.ts';
import { makeSpec } from '../../../../src/class/run/make-spec.ts';
import { matchStudents } from '../../../../src/class/term/match-students.ts';
import { inOrderOfDeadlines, spendLateDays } from '../../../../src/class/term/spend-late-days.ts';
import { assignmentsOf } from '../../../../src/runner/config/assignments.ts';
import { type LoadedConfig, loadConfig } from '../../../../src/runner/config/load-config.ts';
import { folderWith } from '../../../cli/labs.ts';
import { type Files, writeFiles } from '../../../hand-ins.ts';
import { recordOf, run } from '../grades/small-class.ts';

/** Part 3A with 4 points. */
const POINTS = { '3A': { points: 4, tests: { '3A/initial-election': 2, '3A/re-election': 2 } } };

/** The arguments of one `labs grade`. Tables are given by their texts. */
export interface Start {
  /** The contents of the folder of submissions. Code is a word: `good…` earns 4 points, and any other 2. */
  files?: Files;
  rosters?: readonly string[];
  extensions?: readonly string[];
  forget?: string;
  keepTime?: string;
}

/**
 * A term on paper. It reads real tables and folders, and applies the real rules, but it keeps its runs in memory and looks
 * the verdicts up. A run whose id is no assignment stands alone.
 */
export class PaperTerm {
  /** The warnings of the last start, and the changes of the last command. */
  warnings: string[] = [];
  changes: MarkChange[] = [];
  readonly #folder = folderWith({});
  readonly #runs = new Map<string, GradedClass>();
  #config!: LoadedConfig;

  constructor(settings: object) {
    this.configure(settings);
  }

  configure(settings: object): void {
    const config = { version: 1, course: '2026', seeds: 1, parts: POINTS, ...settings };
    writeFileSync(join(this.#folder, 'grading.config.json'), JSON.stringify(config));
    this.#config = loadConfig(this.#folder);
  }

  async grade(id: string, { files, rosters = [], extensions = [], forget, keepTime }: Start): Promise<void> {
    const { spec = this.#specOf(id), entries = [] } = this.#runs.get(id) ?? {};
    const rows = spec.assignment === undefined ? undefined : { assignments: assignmentsOf(this.#config), current: id };
    const table = (name: string, text: string) => join(writeFiles(this.#folder, { [name]: text }), name);
    const submissions = join(this.#folder, 'in');
    rmSync(submissions, { recursive: true, force: true });
    const collected = await collectClass(
      {
        paths: files === undefined ? [] : [writeFiles(submissions, files)],
        rosters: rosters.map((text, i) => readRoster(table(`roster-${i}.csv`, text), spec.latePolicy, rows)),
        extensions: extensions.map((text, i) => readExtensions(table(`more-${i}.csv`, text), spec.latePolicy, rows)),
        before: entries.filter((entry) => entry.id !== forget),
        keepingTime: entries.filter((entry) => entry.id === keepTime),
        policy: spec.latePolicy,
        entries: {},
        codeFolder: join(this.#folder, 'code'),
        sandbox: {} as Sandbox,
      },
      async (source) => ({ digest: codeIn(source), leftOut: [], ...commitIn(source) }),
    );
    this.warnings = collected.warnings;
    this.#store(id, spec, collected.entries);
  }

  regrade(id: string, options: Partial<RegradeOptions>): void {
    const { spec: old, entries } = known(this.#runs.get(id), `run ${id}`);
    const today = this.#specOf(id);
    const { spec, warnings } = regradeSpec({ old, today, config: this.#config }, { reporter: 'text', ...options });
    this.warnings = warnings;
    this.#store(id, spec, entries);
  }

  /** Id → score, `?` for a question, or `-` for no submission. Empty if there is no such run. */
  marks(id: string): Record<string, number | '?' | '-'> {
    const grades = this.#runs.get(id)?.document.submissions ?? [];
    return Object.fromEntries(grades.map((each) => [each.id, each.score ?? (each.status === 'missing' ? '-' : '?')]));
  }

  question(id: string, student: string): string | undefined {
    return this.#runs.get(id)?.document.submissions.find((grade) => grade.id === student)?.question;
  }

  #specOf(id: string): GradeSpec {
    const assignment = assignmentsOf(this.#config).find((each) => each.id === id);
    return makeSpec({ config: this.#config, parts: ['3A'], assignment, host: 'process', secret: undefined });
  }

  #store(id: string, spec: GradeSpec, entries: readonly ClassEntry[]): void {
    const before = new Map(this.#runs);
    if (spec.assignment === undefined) this.#runs.set(id, graded(spec, entries));
    else {
      const classes = inOrderOfDeadlines(
        assignmentsOf(this.#config).map((assignment) => {
          const { spec: own, entries: people = [] } =
            assignment.id === id ? { spec, entries } : (before.get(assignment.id) ?? {});
          return { ...assignment, spec: own, entries: people };
        }),
      );
      const { before: spent } = spendLateDays(classes, matchStudents(classes.map((each) => each.entries)));
      for (const [index, each] of classes.entries()) {
        const counted = each.entries.map((entry, place) => ({ ...entry, term: known(spent[index]?.[place], 'days') }));
        if (each.spec !== undefined) this.#runs.set(each.id, graded(each.spec, counted));
      }
    }
    this.changes = [...before].flatMap(([name, old]) => markChanges(old, known(this.#runs.get(name), 'run')));
  }
}

function codeIn({ uploads }: FoundSubmission): string {
  return uploads.map(({ path }) => readFileSync(statSync(path).isFile() ? path : join(path, 'raft.ts'), 'utf8')).join();
}

function commitIn({ uploads: [upload], clone }: FoundSubmission): Pick<ClassEntry, 'commit'> {
  const commit =
    upload &&
    statSync(upload.path).isDirectory() &&
    findCommit({ folder: upload.path, clone }, { all: new Map(), graded: new Map() });
  return commit ? { commit } : {};
}

/** The grades that follow from a journal with these students. */
function graded(spec: GradeSpec, students: readonly ClassEntry[]): GradedClass {
  const record: unknown = JSON.parse(JSON.stringify({ type: 'class', entries: students }));
  checkRecord(record);
  const units = unitsOf(spec, students).flatMap((unit) => {
    const passes = unit.submissionDigest.startsWith('good') || unit.testId === '3A/initial-election';
    return passes ? recordOf(unit, run('passed')) : [1, 2].map(() => recordOf(unit, run('failed')));
  });
  const results = new ClassResults([record, ...units]);
  return { spec, entries: results.entries, document: makeClassDocument(spec, results) };
}

/** The settings of a config with a single deadline. A late day costs a quarter. */
export function due(day: string, more: object = {}): object {
  const deadline = `${day}T23:59:00-04:00`;
  return { grade: { latePolicy: { deadline, timeZone: 'America/New_York', penaltyPerDay: 0.25, ...more } } };
}

/** A folder for each of these names, with its code. */
export function folders(code: Readonly<Record<string, string>>): Files {
  return Object.fromEntries(Object.entries(code).map(([name, text]) => [`${name}/raft.ts`, text]));
}

export function times(...rows: string[]): string {
  return ['id,submitted_at', ...rows].join('\n');
}
