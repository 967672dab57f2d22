import * as z from 'zod';
import { COURSE_IDS } from '../labs/courses/registry.ts';
import { SUITES } from '../testkit/lab-test/policy.ts';

const points = z.number().min(0).max(1000);

const part = z.strictObject({
  title: z.string().optional().describe('Shown beside the id; by default the course’s own title.'),
  points: points.describe('Points of the whole part: the sum of its tests’ points, without the optional ones.'),
  requires: z
    .array(z.string())
    .default([])
    .describe('Parts that this one builds on. Only for readers: it changes no score.'),
  optional: z.array(z.string()).default([]).describe('Challenge tests, whose points are a bonus.'),
  tests: z.record(z.string(), points).describe('Test, by its id or another name that the command line takes → points.'),
});

const limit = {
  memoryMb: z.int().min(64).max(16_384).describe('Heap limit of a worker process, in MB.'),
  stepCpuMs: z
    .int()
    .min(500)
    .max(600_000)
    .describe('CPU time that one event may take, in ms. Five times as much real time is allowed.'),
  cpuS: z.int().min(1).max(86_400).describe('CPU time that the servers of one run may use, in seconds.'),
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
  try {
    new Intl.DateTimeFormat('en', { timeZone });
    return true;
  } catch {
    return false;
  }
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
    .describe('Deadline with its time zone: 2026-10-01T23:59:00-04:00. With `assignments`, each has its own instead.'),
  timeZone: z
    .string()
    .refine(isTimeZone, 'expected the name of a time zone, such as America/New_York')
    .optional()
    .describe('Time zone of the class, such as America/New_York: for days of the calendar, and times without a zone.'),
  graceMinutes: z
    .number()
    .min(0)
    .max(10_080)
    .default(0)
    .describe('Minutes after the deadline that still count as on time.'),
  lateDays: z
    .int()
    .min(0)
    .max(365)
    .default(0)
    .describe('Days that a student may be late without a penalty, across all labs.'),
  penaltyPerDay: z
    .number()
    .min(0)
    .max(1)
    .default(0.1)
    .describe('Share of the points that each further day costs; partial days count.'),
  maxDays: z
    .int()
    .min(0)
    .max(365)
    .optional()
    .describe('Days after which a late submission gets no points; absent: no limit.'),
});

const { graceMinutes, penaltyPerDay, maxDays } = latePolicy.shape;

const suite = z
  .enum(SUITES)
  .optional()
  .describe(
    'Tests that run and count: those of the course as its tester judges them, the extra ones, or (default) all.',
  );

const handout = z
  .string()
  .min(1)
  .optional()
  .describe(
    'Folder of a handout in Go, relative to this file. Its own tests are run and graded, instead of our ports.',
  );

const studentFiles = z
  .array(z.string().min(1))
  .min(1)
  .optional()
  .describe(
    'Patterns of the files that are taken from a student and laid over the handout. MIT’s layouts have defaults.',
  );

const assignment = z.strictObject({
  title: z.string().min(1).optional().describe('Name in the gradebook; by default the id.'),
  parts: z.array(z.string()).min(1).describe('Parts or labs to grade, with the tests and points of `parts`.'),
  deadline: deadline.describe('Deadline with its time zone: 2026-10-01T23:59:00-04:00.'),
  suite,
  studentFiles: studentFiles.describe('Students’ files in this assignment.'),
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
  parts: z.array(z.string()).min(1).optional().describe('Parts to grade; by default all that have points here.'),
  seeds: z
    .array(z.int().min(0).max(4_294_967_295))
    .min(1)
    .max(1_000)
    .optional()
    .describe('Seeds that students may know; by default those of `seed` and `seeds`.'),
  heldOutSeeds: z
    .int()
    .min(0)
    .max(1_000)
    .default(0)
    .describe('Number of secret seeds for every test, derived from the course’s secret.'),
  rule: ruleSchema.default({ kind: 'all' }).describe('How a test’s runs are turned into points.'),
  limits: z.strictObject(limit).partial().default({}).describe('Limits for grading where they differ from `limits`.'),
  partCpuS: z
    .int()
    .min(1)
    .max(86_400)
    .default(600)
    .describe(
      'CPU time of a submission for one part, in seconds. Every run has an equal share, at least 20 s and at most `limits.cpuS`. It does not apply to a `handout`.',
    ),
  latePolicy: latePolicy.optional().describe('Late penalties; by default there are none.'),
});

/** The schema of `grading.config.json`, for the course and for a student's workspace. */
export const configSchema = z.strictObject({
  $schema: z.string().optional(),
  version: z.literal(1).describe('Version of this format.'),
  course: z.enum(COURSE_IDS).optional().describe('Year whose labs are taught; by default that of the handout in Go.'),
  title: z.string().optional().describe('Name of the class, for reports; by default the course’s own.'),
  submission: z.string().default('.').describe('The folder with the code to grade, relative to this file.'),
  handout,
  studentFiles,
  hidden: z
    .array(z.string().min(1))
    .optional()
    .describe(
      'Tests or test files of the `handout` that show students only names and verdicts; `*` stands for any text.',
    ),
  originals: z
    .boolean()
    .optional()
    .describe('false: `labs test`, `ci` and `ui` run only our ports, and not the Go tests in the student’s folder.'),
  timeoutS: z
    .int()
    .min(1)
    .max(86_400)
    .optional()
    .describe(
      'Virtual time that one of a handout’s own tests may take, in seconds, like `go test -timeout`; by default 600.',
    ),
  entries: z
    .record(z.string(), z.string())
    .default({})
    .describe('Lab → its module in the submission, where it is not named after the lab.'),
  seed: z.int().min(0).max(4_294_967_295).default(1).describe('Seed of the first run of every test.'),
  seeds: z
    .int()
    .min(1)
    .max(100_000)
    .optional()
    .describe('Number of seeds with which each test runs; by default it depends on the part and the language.'),
  suite,
  strict: z.boolean().optional().describe('Treat advice and the checks of later parts as failures.'),
  race: z
    .boolean()
    .optional()
    .describe(
      'In Go, true: a data race fails a test. false: the race detector is off. By default they are reported, and cost nothing.',
    ),
  limits: limits.prefault({}).describe('Limits on real memory and CPU time.'),
  hints: z
    .enum(['off', 'rule', 'scenario'])
    .default('rule')
    .describe(
      'How much a failure reveals: only the facts; also the mistake and its rule; or also the shortest test that fails alike.',
    ),
  ci: z
    .strictObject({
      parts: z.array(z.string()).min(1).optional().describe('Parts or labs that must pass; by default all of them.'),
    })
    .prefault({})
    .describe('Settings of `labs ci`.'),
  parts: z
    .record(z.string(), part)
    .default({})
    .describe('Part, by its number or name → its points; absent parts have the course’s points.'),
  grade: grade.prefault({}).describe('Settings of `labs grade`.'),
  assignments: z
    .record(assignmentId, assignment, {
      error: ({ code }) =>
        code === 'invalid_key'
          ? 'expected an id of small letters, digits, - and _, such as lab3, but not report, history or lock'
          : undefined,
    })
    .optional()
    .describe('Id → an assignment of the term. All of them share the late days of `grade.latePolicy`.'),
});

export type Config = z.infer<typeof configSchema>;

/** The schema as a JSON Schema for editors, the contents of `grading.schema.json`. */
export function configJsonSchema(): object {
  return z.toJSONSchema(configSchema, { io: 'input' });
}
