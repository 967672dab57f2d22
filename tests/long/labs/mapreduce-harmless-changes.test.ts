import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { byCoursePages } from '../../by-course-pages.ts';
import { runLab } from '../../unit/labs/mapreduce/small-submission.ts';

type Changes = Record<string, string>;

/** What a run costs, and what its page is about, by the course's rules. */
async function verdictOf(changes: Changes, name: string, seed: number) {
  const id = `mapreduce/${name}`;
  const { status, failure, findings = [] } = (await runLab(changes, [id], seed, {}, byCoursePages))[id] ?? {};
  return { status, rule: failure?.rule, kind: failure?.observation?.kind, warnings: findings.map(({ rule }) => rule) };
}

const TEMPORARY = "'tmp-' + env.pid + '-' + name";
const RENAMES = 'await env.files.rename(temporary, name);';

/** Designs with files that are no output, but whose names begin like it. The separator decides whether a name ends in one number. */
const DESIGNS: Record<string, (separator: string) => Changes> = {
  'a temporary file': (separator) => ({ [TEMPORARY]: `name + '${separator}' + env.pid` }),
  'a temporary file that a straggler leaves': (separator) => ({
    [TEMPORARY]: `name + '${separator}' + env.pid`,
    [RENAMES]: `if (!(await env.files.list()).includes(name)) ${RENAMES}`,
  }),
  'a file that is renamed twice': (separator) => ({
    [RENAMES]: `const ready = name + '${separator}' + env.pid;
      await env.files.rename(temporary, ready);
      await env.files.rename(ready, name);`,
  }),
  'a temporary file of a map task': (separator) => ({
    [TEMPORARY]: `name.startsWith('part') ? 'mr-out-7${separator}' + env.pid : ${TEMPORARY}`,
  }),
  'intermediate files that stay': (separator) => ({
    "'part-' + task.id": `'mr-out-7${separator}' + task.id`,
    "'part-' + i": `'mr-out-7${separator}' + i`,
  }),
};

test.each(Object.entries(DESIGNS))('the name of %s changes no verdict', async (_, design) => {
  const names = fc.constantFrom('crash-in-write', 'straggler');
  const [separators, firstNumbers] = [fc.stringMatching(/^\d{0,3}$/), fc.constantFrom(0, 1, 8)];
  await fc.assert(
    fc.asyncProperty(names, separators, firstNumbers, fc.nat(1_000), async (name, separator, first, seed) => {
      const numbered = { "'mr-out-' + task.id": `'mr-out-' + (${first} + task.id)` };
      const verdict = (text: string) => verdictOf({ ...numbered, ...design(text) }, name, seed);
      // Names of the same length take the same time to send.
      expect(await verdict(`1${separator}`)).toEqual(await verdict(`-${separator}`));
    }),
    { numRuns: 3 },
  );
});

test('a temporary file that a killed worker leaves is only a warning by the course’s rules', async () => {
  expect(await verdictOf({ [TEMPORARY]: 'name + env.pid' }, 'crash-in-write', 1)).toMatchObject({
    status: 'passed',
    warnings: ['mapreduce.clean-after-straggler'],
  });
});

const LEAVES = 'if (reply === undefined || reply.exit) return;';
const NO_VALUES = { 'i < nMap': 'i < 0' };
const NEVER_DONE = { "done: () => phase === 'done'": 'done: () => false' };

/** Bug, test, the rule that it breaks, and whether a worker's exit has a part in that. */
const BUGS: [string, Changes, string, string, boolean][] = [
  ['reduce tasks read nothing', NO_VALUES, 'straggler', 'sequential-equivalence', false],
  ['reduce tasks read nothing', NO_VALUES, 'late-report', 'sequential-equivalence', false],
  [
    'values get lost, and the job never ends',
    { ...NEVER_DONE, 'let i = 0; i < nMap': 'let i = 1; i < nMap' },
    'partition',
    'sequential-equivalence',
    false,
  ],
  [
    'idle workers leave',
    { 'if (task === undefined) return {};': 'if (task === undefined) return { exit: true };' },
    'late-map',
    're-execution',
    true,
  ],
];

test.each(BUGS)('if %s, the way in which workers exit changes no rule', async (_, bug, name, rule, isOfExit) => {
  const exits = fc.tuple(fc.constantFrom('', "console.error('no more tasks');"), fc.integer({ min: 1, max: 255 }));
  const usual = await verdictOf(bug, name, 1);
  expect(usual.rule).toBe(`mapreduce.${rule}`);
  await fc.assert(
    fc.asyncProperty(exits, async ([print, code]) => {
      const exit = { [LEAVES]: `if (reply === undefined || reply.exit) { ${print} process.exit(${code}); }` };
      expect(await verdictOf({ ...bug, ...exit }, name, 1)).toMatchObject(isOfExit ? { rule: usual.rule } : usual);
    }),
    { numRuns: 2 },
  );
});
