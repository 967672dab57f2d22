import * as z from 'zod';

const counts = z.strictObject({
  failed: z.int().min(0),
  runs: z.int().min(0).describe('Runs with a verdict, including the further seeds that only the comparison has.'),
});

const test = z.strictObject({
  id: z.string(),
  age: z
    .enum(['new', 'rare', 'unknown', 'old'])
    .describe(
      '`new`: the change fails significantly more often. `rare`: the base has not failed, perhaps by chance. `unknown`: the base could not run the test, or not with its own npm packages. `old`: the base fails, too.',
    ),
  change: counts,
  base: counts,
  reason: z
    .string()
    .optional()
    .describe('Why the base could not run the test. A `rare` failure has it if some of its runs were not made.'),
  isNewlyRequired: z.boolean().describe('True if the base does not require the test.'),
  setup: z.array(z.string()).describe('Commands to run at the top of a clone before the test’s replay lines.'),
});

/** What `labs ci --base` adds to a report. */
export const baseSchema = z.strictObject({
  commit: z.string(),
  tests: z.array(test).describe('The required tests that fail, even if plain Go does not confirm that.'),
  weakened: z.array(z.string()).describe('A sentence for each rule of the base that the change would weaken.'),
});

export type RunCounts = z.infer<typeof counts>;

export type ComparedTest = z.infer<typeof test>;
