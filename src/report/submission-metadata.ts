import * as z from 'zod';
import type { SubmissionMetadata } from './format.ts';

const dates = z.object({ due_date: z.unknown().optional(), late_due_date: z.unknown().optional() });

/**
 * The fields of Gradescope's `submission_metadata.json` that are read. The older and the newer form of the file agree
 * in them.
 */
const metadataSchema = z.object({
  created_at: z.unknown().optional(),
  assignment: dates.optional(),
  /** The students who have submitted, each with the dates of their section or their extension. */
  users: z.array(z.object({ assignment: dates.optional().catch(undefined) })).catch([]),
});

/** A group has the dates of the member whose due date is the latest. @throws ZodError when the value does not have that form. */
export function parseSubmissionMetadata(value: unknown): SubmissionMetadata {
  const { created_at, assignment, users } = metadataSchema.parse(value);
  const timesOf = (own: typeof assignment) => ({
    dueAtMs: timeOf(own?.due_date),
    lateDueAtMs: timeOf(own?.late_due_date),
  });
  const [latest = timesOf(assignment)] = users
    .map((user) => timesOf(timeOf(user.assignment?.due_date) === null ? assignment : user.assignment))
    .sort((a, b) => (b.dueAtMs ?? 0) - (a.dueAtMs ?? 0) || (b.lateDueAtMs ?? 0) - (a.lateDueAtMs ?? 0));
  return { createdAtMs: timeOf(created_at), ...latest };
}

/** Reads a time. An unreadable time counts as unknown: lateness is only reported, so it must not stop the grading. */
function timeOf(value: unknown): number | null {
  const timeMs = typeof value === 'string' ? Date.parse(value) : Number.NaN;
  return Number.isNaN(timeMs) ? null : timeMs;
}
