import * as z from 'zod';
import { orElse } from '../../base/or-else.ts';
import { COURSE_IDS } from '../../labs/courses/registry.ts';
import { MACHINES } from '../../testkit/lab-test/original.ts';
import { SUITES } from '../../testkit/lab-test/policy.ts';

/** Gradescope's words for the time at which students see a test's result. */
export const VISIBILITIES = ['visible', 'after_due_date', 'after_published', 'hidden'] as const;

function whole(least: number, most: number): z.ZodInt {
  return z.int().min(least).max(most);
}

const nonEmpty = z.string().min(1);
const partNames = z.array(z.string()).min(1);
const seed = whole(0, 4_294_967_295);
const points = z.number().min(0).max(1000);

const part = z.strictObject({
  title: z.string().optional().describe('Title of the part in reports. Default: the course’s title for it.'),
  points: points.describe(
    'Total points of the part. Must equal the sum of its tests’ points, not counting optional tests.',
  ),
  requires: z.array(z.string()).default([]).describe('Parts that this part builds on. This does not affect scores.'),
  optional: z.array(z.string()).default([]).describe('Challenge tests, whose points are a bonus.'),
  tests: z
    .record(z.string(), points)
    .describe('Points for each test. Name the tests as you would on the command line.'),
});

const limit = {
  memoryMb: whole(64, 16_384).describe(
    'Heap limit of a worker process, in MB. The processes of a Go test may use twice as much.',
  ),
  stepCpuMs: whole(500, 600_000).describe(
    'CPU time that one event may take, in ms. Five times as much real time is allowed.',
  ),
  cpuS: whole(1, 86_400).describe('CPU time that the student’s code may use in one run, in seconds.'),
};

const limits = z.strictObject({
  memoryMb: limit.memoryMb.default(512),
  stepCpuMs: limit.stepCpuMs.default(3_000),
  cpuS: limit.cpuS.default(120),
});

/** The rule by which the runs of a test, one per seed, become its points. */
export const ruleSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('all') }).describe('All points when every run passes, otherwise none.'),
  z
    .strictObject({ kind: z.literal('k-of-n'), k: z.int().min(1).describe('Number of runs that have to pass.') })
    .describe('All points when at least k runs pass, otherwise none.'),
  z.strictObject({ kind: z.literal('proportional') }).describe('Points in proportion to the runs that pass.'),
]);

function isTimeZone(timeZone: string): boolean {
  return orElse(() => Boolean(new Intl.DateTimeFormat('en', { timeZone })), false);
}

/** A time with its offset, also as people type it: `2026-10-01 23:59 -0400`. */
const TIME = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)(:\d\d(?:\.\d+)?)? ?(?:Z|([+-]\d\d):?(\d\d))$/;

function inIsoForm(text: string): string {
  // The digests of stored runs depend on the text of a deadline.
  if (isIsoTime(text)) return text;
  return text.replace(
    TIME,
    (_, date, clock, seconds = ':00', hours, minutes) =>
      `${date}T${clock}${seconds}${hours === undefined ? 'Z' : `${hours}:${minutes}`}`,
  );
}

function isIsoTime(text: string): boolean {
  return z.iso.datetime({ offset: true }).safeParse(text).success;
}

const noTime = {
  abort: true,
  error: ({ input }: { input?: unknown }) =>
    `expected a date, a time and its offset, such as 2026-10-01T23:59:00-04:00, but got '${input}'`,
};

const deadline = z.string().regex(TIME, noTime).overwrite(inIsoForm).refine(isIsoTime, noTime);

const latePolicy = z.strictObject({
  deadline: deadline
    .optional()
    .describe(
      'Deadline, such as 2026-10-01T23:59:00-04:00. If you use `assignments`, set the deadlines there instead.',
    ),
  timeZone: z
    .string()
    .refine(isTimeZone, 'expected the name of a time zone, such as America/New_York')
    .optional()
    .describe(
      'Time zone of the class, such as America/New_York. Used to count calendar days, and to read times that have no zone.',
    ),
  graceMinutes: z
    .number()
    .min(0)
    .max(10_080)
    .default(0)
    .describe('Minutes after the deadline that still count as on time.'),
  lateDays: whole(0, 365).default(0).describe('Days that a student may be late without a penalty, across all labs.'),
  penaltyPerDay: z
    .number()
    .min(0)
    .max(1)
    .default(0.1)
    .describe(
      'Fraction of the points lost per day once the free late days are used up. Part of a day counts as a day.',
    ),
  maxDays: whole(0, 365)
    .optional()
    .describe('Number of days after which a late submission gets no points. Default: no limit.'),
});

const { graceMinutes, penaltyPerDay, maxDays } = latePolicy.shape;

const suite = z
  .enum(SUITES)
  .optional()
  .describe(
    'Which tests run and count: `course` for the course’s tests without our stricter checks, `extra` for our stricter tests, or `all` (the default).',
  );

const handout = nonEmpty
  .optional()
  .describe('Folder of a Go handout, relative to this file. The course’s tests are then graded instead of ours.');

const studentFiles = z
  .array(nonEmpty)
  .min(1)
  .optional()
  .describe(
    'Which files to take from the student, such as `kv/*.go`. All other files come from the handout. Optional for MIT’s labs.',
  );

const assignment = z.strictObject({
  title: nonEmpty.optional().describe('Name in the gradebook. Default: the id.'),
  parts: partNames.describe('Parts or labs to grade in this assignment.'),
  deadline: deadline.describe('Deadline, such as 2026-10-01T23:59:00-04:00.'),
  suite: suite.describe('Replaces `suite` for this assignment.'),
  studentFiles: studentFiles.describe('Replaces `studentFiles` for this assignment.'),
  latePolicy: z
    .strictObject({
      graceMinutes: graceMinutes.unwrap().optional().describe('Grace period of this assignment.'),
      penaltyPerDay: penaltyPerDay.unwrap().optional().describe('Daily penalty of this assignment.'),
      maxDays,
    })
    .optional()
    .describe('Values that differ from `grade.latePolicy`.'),
});

/** An id is the name of a folder beside the term's own files. */
const assignmentId = z.string().regex(/^(?!(?:report|history|lock)$)[a-z\d][a-z\d_-]{0,63}$/);

const grade = z.strictObject({
  parts: partNames.optional().describe('Parts to grade. Default: all parts that have points.'),
  seeds: z
    .array(seed)
    .min(1)
    .max(1_000)
    .optional()
    .describe('Grading seeds that students may know. Default: the seeds chosen by `seed` and `seeds`.'),
  heldOutSeeds: whole(0, 1_000)
    .default(0)
    .describe(
      'Number of held-out seeds per test. They are derived from the course’s secret, so students cannot know them.',
    ),
  rule: ruleSchema.default({ kind: 'all' }).describe('How a test’s runs are turned into points.'),
  limits: z.strictObject(limit).partial().default({}).describe('Values that replace `limits` during grading.'),
  partCpuS: whole(1, 86_400)
    .optional()
    .describe(
      'CPU time that a submission may use per part, in seconds. Each run gets an equal share, but at least 60 s and at most `limits.cpuS`. Not used with `handout`. Default: no limit.',
    ),
  latePolicy: latePolicy.optional().describe('Penalties for late submissions. Default: none.'),
});

/** The schema of `grading.config.json`, for the course and for a student's workspace. */
export const configSchema = z.strictObject({
  $schema: z.string().optional(),
  version: z
    .literal(1, 'expected 1, the version of the format; write "version": 1')
    .describe('Version of this format.'),
  course: z.enum(COURSE_IDS).optional().describe('Year of the labs. Default: detected from the Go handout.'),
  labs: z
    .array(nonEmpty)
    .min(1)
    .optional()
    .describe(
      'Folders of your own labs, relative to this file. Their parts follow those of `course`; without that key, they are the whole course. Not used with `handout`.',
    ),
  title: z.string().optional().describe('Title of reports. Default: the course’s name, or `The handout’s tests`.'),
  submission: z.string().default('.').describe('The folder with the code to grade, relative to this file.'),
  packages: nonEmpty
    .optional()
    .describe(
      'Folder with the `package.json` and `package-lock.json` of the npm packages that grading offers, relative to this file.',
    ),
  handout,
  studentFiles,
  solution: nonEmpty
    .optional()
    .describe(
      'The staff’s solution, relative to this file. It has to pass before a class is graded or an autograder is exported.',
    ),
  scenarios: z
    .array(
      z.strictObject({
        file: nonEmpty.describe('A `*.scenario.ts` file, relative to this file.'),
        points: points.describe('Points for each scenario in the file, on top of its part’s points.'),
      }),
    )
    .optional()
    .describe('The staff’s scenarios, each as `{ "file": "late.scenario.ts", "points": 2 }`. Not used with `handout`.'),
  hidden: z
    .array(nonEmpty)
    .optional()
    .describe(
      'Tests or test files of the `handout`, `scenarios` or `labs` to hide. Students see only each test’s name and whether it passed. `*` matches any text.',
    ),
  hiddenVisibility: z
    .enum(VISIBILITIES)
    .optional()
    .describe(
      'When Gradescope shows students the results of `hidden` tests. The default is `visible`: at once. With any other value, the students’ pages, Moodle’s feedback and the other autograders leave these tests out.',
    ),
  originals: z
    .boolean()
    .optional()
    .describe('Set to false to skip the course’s tests in `labs test`, `labs ci` and `labs ui`.'),
  timeoutS: whole(1, 86_400)
    .optional()
    .describe('Time limit for each of the course’s tests, in seconds of virtual time. Default: 600.'),
  machine: z
    .enum(MACHINES)
    .optional()
    .describe(
      'Where the course’s tests run. `--machine` and `LABS_MACHINE` take precedence. Default: `native` where it exists.',
    ),
  realClock: z
    .union([z.boolean(), z.array(nonEmpty)])
    .optional()
    .describe('The course’s tests to run as plain Go: folders of packages, names as in `hidden`, or true for all.'),
  entries: z
    .record(z.string(), z.string())
    .default({})
    .describe('Path to each lab’s code in the submission. Needed only if the code is not named after the lab.'),
  seed: seed.default(1).describe('Seed of the first run of every test.'),
  seeds: whole(1, 100_000)
    .optional()
    .describe('Number of seeds per test. The default depends on the part and the language.'),
  suite,
  strict: z
    .boolean()
    .optional()
    .describe(
      'Also fail a test for mistakes that the course tolerates, or checks only in a later part. Normally these are warnings.',
    ),
  race: z
    .boolean()
    .optional()
    .describe(
      'If true, a data race in Go fails the test. If false, the race detector is off. Without this key, a race is a warning.',
    ),
  waive: z
    .array(z.string())
    .optional()
    .describe('The ids of rules that are only warnings in your course, such as `mapreduce.clean-output`.'),
  limits: limits.prefault({}).describe('Limits on real memory and CPU time.'),
  hints: z
    .enum(['off', 'rule', 'scenario'])
    .default('rule')
    .describe(
      'How much help an error gives. `off` shows only what happened. `rule` adds the mistake and the rule that it breaks. `scenario` also names the shortest test that fails in the same way.',
    ),
  ci: z
    .strictObject({
      parts: partNames
        .optional()
        .describe('Parts or labs that must pass. Default: those of `assignments`, or else all.'),
    })
    .prefault({})
    .describe('Settings of `labs ci`.'),
  parts: z
    .record(z.string(), part)
    .default({})
    .describe('Points for each part, by its number or name. Parts that you leave out keep their default points.'),
  grade: grade.prefault({}).describe('Settings of `labs grade`.'),
  assignments: z
    .record(assignmentId, assignment, {
      error: ({ code }) =>
        code === 'invalid_key'
          ? 'expected an id of small letters, digits, - and _, such as lab3, but not report, history or lock'
          : undefined,
    })
    .optional()
    .describe(
      'The term’s assignments, each under an id such as `lab3`. They share the late days of `grade.latePolicy`.',
    ),
});

export type Config = z.infer<typeof configSchema>;

/** The schema as a JSON Schema for editors, the contents of `grading.schema.json`. */
export function configJsonSchema(): object {
  return z.toJSONSchema(configSchema, { io: 'input' });
}

/** The limits that `grade.limits` lowers. */
export function loweredLimits({ grade, limits }: Pick<Config, 'grade' | 'limits'>): (keyof Config['limits'])[] {
  return (['memoryMb', 'stepCpuMs', 'cpuS'] as const).filter((key) => (grade.limits[key] ?? limits[key]) < limits[key]);
}
