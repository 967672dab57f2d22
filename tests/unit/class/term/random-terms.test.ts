import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { folders, PaperTerm, type Start } from './paper-term.ts';

const SEED = 6824;
const HOUR_MS = 3_600_000;
const LABS = ['clones', 'moodle', 'gradescope'] as const;
const STUDENTS = ['ann', 'bob', 'cy'] as const;
type Lab = (typeof LABS)[number];
type Student = (typeof STUDENTS)[number];

/** Times are hours after the beginning of the term. */
interface Policy {
  deadlines: Record<Lab, number>;
  lateDays: number;
  penaltyPerDay: number;
  maxDays: number;
  graceMinutes: number;
}

interface Work {
  /** Unique in a term, and higher for later work. */
  number: number;
  isGood: boolean;
  hour: number;
}

/** A platform at one moment: each student's active submission, and the extensions that were granted there. */
interface Snapshot {
  works: Partial<Record<Student, Work>>;
  granted: Partial<Record<Student, number>>;
}

/** The facts about a run. `works` are those of the latest download that it has been given. */
interface Facts extends Snapshot {
  policy: Policy;
  days: Partial<Record<Student, number>>;
  excused: Set<Student>;
}

/** The rules, apart from all code of labs. */
function modelMarks(runs: Partial<Record<Lab, Facts>>, student: Student): Partial<Record<Lab, number | '-'>> {
  const graded = LABS.flatMap((lab) => (runs[lab] ? [{ lab, ...runs[lab] }] : []));
  const marks: Partial<Record<Lab, number | '-'>> = {};
  let used = 0;
  for (const { lab, policy, works, granted, days, excused } of graded.sort(
    (a, b) => a.policy.deadlines[a.lab] - b.policy.deadlines[b.lab],
  )) {
    const work = works[student];
    marks[lab] = '-';
    if (work === undefined) continue;
    const hours = work.hour - Math.max(policy.deadlines[lab] + 24 * (days[student] ?? 0), granted[student] ?? 0);
    const late = hours * 60 <= policy.graceMinutes ? 0 : Math.ceil(hours / 24);
    const free = Math.min(late, Math.max(0, policy.lateDays - used));
    if (!excused.has(student)) used += free;
    const share = late > policy.maxDays ? 0 : Math.max(0, 1 - (late - free) * policy.penaltyPerDay);
    marks[lab] = (work.isGood ? 4 : 2) * share;
  }
  return marks;
}

const at = (hour: number) => new Date(Date.UTC(2026, 8, 1) + hour * HOUR_MS).toISOString();
const withoutZone = (hour: number) => at(hour).slice(0, 16).replace('T', ' ');
const codeOf = ({ isGood, number }: Work) => `${isGood ? 'good' : 'half'} ${number}`;
const address = (student: Student) => `${student}@example.edu`;

function configOf({ deadlines, ...latePolicy }: Policy): object {
  const assignments = Object.fromEntries(LABS.map((lab) => [lab, { parts: ['3A'], deadline: at(deadlines[lab]) }]));
  return { assignments, grade: { latePolicy: { ...latePolicy, timeZone: 'UTC' } } };
}

/** The download of one moment with the table of another, each in the form of its platform. */
function startOf(lab: Lab, download: Snapshot, table: Snapshot): Start {
  const works = STUDENTS.flatMap((student, i) => {
    const work = download.works[student];
    return work === undefined ? [] : [{ student, i, ...work }];
  });
  const named = (nameOf: (work: (typeof works)[number]) => string) =>
    folders(Object.fromEntries(works.map((work) => [nameOf(work), codeOf(work)])));
  const rows = (header: string, row: (student: Student, time: string, i: number) => string) => [
    [
      header,
      ...STUDENTS.map((each, i) => row(each, table.works[each] ? withoutZone(table.works[each].hour) : '', i)),
    ].join('\n'),
  ];
  switch (lab) {
    case 'clones':
      return {
        files: named(({ student }) => `lab-octo-${student}`),
        rosters: rows('email,github_username,submitted_at', (each, time) => `${address(each)},octo-${each},${time}`),
      };
    case 'moodle':
      return {
        files: named(({ student, i }) => `${student} Lee_${i}_assignsubmission_file`),
        rosters: rows('Identifier,Full name,Email address,Status,Last modified (submission)', (each, time, i) => {
          const until = table.granted[each];
          const status = until === undefined ? '' : ` - Extension granted until: ${withoutZone(until)}`;
          return `Participant ${i},${each} Lee,${address(each)},Submitted for grading${status},${time}`;
        }),
      };
    case 'gradescope': {
      const documents = works.map(
        ({ student, number, hour }) =>
          `submission_${number}:\n  :submitters:\n  - :email: ${address(student)}\n  :created_at: ${at(hour)}\n`,
      );
      return {
        files: { ...named(({ number }) => `submission_${number}`), 'submission_metadata.yml': documents.join('...\n') },
        rosters: rows('Email,SID,Max Points,Submission Time', (each, time) => `${address(each)},,4,${time}`),
      };
    }
  }
}

const lab = fc.constantFrom(...LABS);
const student = fc.constantFrom(...STUDENTS);
const kind = <K extends string>(name: K) => fc.constant(name);

/** The deadlines never coincide, and may come in any order. */
const policies: fc.Arbitrary<Policy> = fc.record({
  deadlines: fc.record({
    clones: fc.constantFrom(240, 264, 336),
    moodle: fc.constantFrom(246, 294, 318),
    gradescope: fc.constantFrom(228, 276, 300),
  }),
  lateDays: fc.nat(4),
  penaltyPerDay: fc.constantFrom(0.125, 0.25, 0.5),
  maxDays: fc.constantFrom(3, 30),
  graceMinutes: fc.constantFrom(0, 120),
});

const submit = fc.record({
  kind: kind('submit'),
  lab,
  student,
  isGood: fc.boolean(),
  after: fc.integer({ min: 1, max: 110 }),
});
const steps = fc.oneof(
  { weight: 5, arbitrary: submit },
  {
    weight: 6,
    arbitrary: fc.record({ kind: kind('grade'), lab, table: fc.constantFrom('new', 'new', 'new', 'old', 'none') }),
  },
  fc.record({ kind: kind('extend'), lab, student, days: fc.nat(3), isExcused: fc.constantFrom(false, false, true) }),
  fc.record({ kind: kind('grant'), student, hour: fc.integer({ min: 240, max: 420 }) }),
  fc.record({ kind: kind('withdraw'), student }),
  fc.record({ kind: kind('answer'), lab, student }),
  fc.record({ kind: kind('configure'), policy: policies }),
  { weight: 2, arbitrary: fc.record({ kind: kind('regrade'), lab, recount: fc.boolean() }) },
);
type Step = typeof steps extends fc.Arbitrary<infer T> ? T : never;

/** The students, the platforms and the staff of one term. */
class Play {
  readonly term: PaperTerm;
  readonly runs: Partial<Record<Lab, Facts>> = {};
  #policy: Policy;
  #count = 0;
  readonly #platforms = new Map<Lab, Snapshot & { all: (Work & { student: Student })[]; lastTable?: Snapshot }>(
    LABS.map((each) => [each, { works: {}, granted: {}, all: [] }]),
  );

  constructor(policy: Policy) {
    this.#policy = policy;
    this.term = new PaperTerm(configOf(policy));
  }

  async take(step: Step): Promise<void> {
    const name = 'lab' in step ? step.lab : step.kind === 'grant' ? 'moodle' : 'gradescope';
    const [platform, run] = [this.#platforms.get(name), this.runs[name]];
    if (platform === undefined) return;
    this.term.changes = [];
    const own = 'student' in step ? platform.all.filter((work) => work.student === step.student) : [];
    switch (step.kind) {
      case 'submit': {
        const hour = (own.at(-1)?.hour ?? 240) + step.after;
        const work = { student: step.student, number: ++this.#count, isGood: step.isGood, hour };
        platform.all.push(work);
        platform.works[step.student] = work;
        return;
      }
      case 'withdraw':
        if (own[0] !== undefined) platform.works[step.student] = own[0];
        return;
      case 'grant':
        platform.granted[step.student] = step.hour;
        return;
      case 'configure':
        this.#policy = step.policy;
        return this.term.configure(configOf(step.policy));
      case 'grade': {
        if (Object.keys(platform.works).length === 0) return;
        const now = structuredClone({ works: platform.works, granted: platform.granted });
        // Somebody without any time counts as in time, with a warning. So the staff's first table has everybody's.
        const hasAll = STUDENTS.every((each) => !now.works[each] || platform.lastTable?.works[each]);
        const table = step.table !== 'new' && hasAll && platform.lastTable ? platform.lastTable : now;
        const start = startOf(name, now, table);
        await this.term.grade(name, table !== now && step.table === 'none' ? { ...start, rosters: [] } : start);
        platform.lastTable = table;
        const facts = run ?? { policy: this.#policy, days: {}, excused: new Set<Student>() };
        this.runs[name] = { ...facts, works: now.works, granted: table.granted };
        return;
      }
      case 'extend': {
        if (run === undefined) return;
        run.days[step.student] = step.days;
        run.excused[step.isExcused ? 'add' : 'delete'](step.student);
        const row = `${address(step.student)},${name},${step.days},${step.isExcused}`;
        return this.term.grade(name, {
          extensions: [
            `email,assignment,days,excused\n${row}\n${address('ann')},${LABS.find((other) => other !== name)},9,`,
          ],
        });
      }
      case 'answer': {
        const work = run?.works[step.student];
        if (work !== undefined)
          await this.term.grade(name, { rosters: [`email,submitted_at\n${address(step.student)},${at(work.hour)}`] });
        return;
      }
      case 'regrade':
        if (run === undefined) return;
        if (step.recount) run.policy = this.#policy;
        return this.term.regrade(name, step.recount ? { recount: true } : { students: 'ann' });
    }
  }
}

test(`each mark of a random term is that of the model or a question, and none changes untold (seed ${SEED})`, async () => {
  const seen = { marks: 0, reduced: 0, reviewItems: 0 };
  const terms = fc.property(
    policies,
    fc.array(submit, { minLength: 6, maxLength: 9 }),
    fc.array(steps, { minLength: 25, maxLength: 40 }),
    async (policy, first, rest) => {
      const play = new Play(policy);
      const all = () =>
        LABS.flatMap((each) => Object.entries(play.term.marks(each)).map((mark) => [each, ...mark] as const));
      for (const step of [...first, ...rest]) {
        const before = all();
        await play.take(step);
        for (const [name, id, mark] of all()) {
          const who = id.replace(/@.*/, '') as Student;
          const isOpen = mark === '?';
          if (isOpen) expect(play.term.question(name, id)).toBeDefined();
          else expect(mark, `${who} in ${name}`).toBe(modelMarks(play.runs, who)[name]);
          const old = before.find(([other, key]) => other === name && key === id)?.[2] ?? mark;
          const isTold = play.term.changes.some((told) => told.assignment === name && told.student.startsWith(id));
          if (old !== mark && !play.runs[name]?.excused.has(who))
            expect(isTold, `${who} in ${name} is told`).toBe(true);
          if (mark !== '-') seen[isOpen ? 'reviewItems' : mark === 4 || mark === 2 ? 'marks' : 'reduced']++;
        }
      }
    },
  );
  await fc.assert(terms, { seed: SEED, numRuns: 14 });
  // A grader that only asks questions would pass, too.
  expect(seen.reviewItems).toBeLessThan(seen.marks / 2);
  expect(Math.min(seen.reduced, seen.reviewItems)).toBeGreaterThan(seen.marks / 20);
});
