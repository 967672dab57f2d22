import * as z from 'zod';

export const measureSchema = z.strictObject({
  name: z.string(),
  value: z.number(),
  isHigherBetter: z.literal(true).exactOptional().describe('Absent if a lower value is better.'),
});

/** A number that a test has reported about a run. It decides no verdict. */
export type Measure = z.infer<typeof measureSchema>;
