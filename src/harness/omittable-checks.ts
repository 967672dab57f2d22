/**
 * Checks that our stricter tests make, and that most of our versions of the course's tests leave out. They may cost points
 * there only after a trial on the class of public solutions.
 *
 * - `learned messages`: the checks also read messages whose names differ from those of Figure 2 and of the lab.
 * - `ErrMaybe`: a put returns ErrMaybe only if its outcome is unknown.
 * - `instructions`: code in TypeScript is held to our instructions, and not only to the course's pages.
 */
export const OMITTABLE_CHECKS = ['learned messages', 'ErrMaybe', 'instructions'] as const;

export type OmittableCheck = (typeof OMITTABLE_CHECKS)[number];
