/** The older names in tokens, run files and corpora. `src/class/record/migration.ts` has the older forms of a run folder. */

/** Today's id of a stored test. The searches have taken the place of `any-faults`. */
export function migratedTestId(stored: string): string {
  return stored.replace(/\/any-faults$/, '/search');
}
