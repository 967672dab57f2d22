import { groupBy } from '../../base/group-by.ts';
import type { Application } from '../../sdk/programs/applications.ts';
import type { TextFile } from './texts.ts';

/**
 * Runs an application without coordinator and workers (Go: `mrsequential`). It shares the application with the
 * submission, and nothing else.
 *
 * @returns the sorted lines `key result` that a job must write.
 */
export function sequentialRun(application: Application, files: readonly TextFile[]): string[] {
  const pairs = files.flatMap(({ name, content }) => application.map(name, content));
  const lines = [...groupBy(pairs, ({ key }) => key)].map(([key, alike]) => {
    const values = alike.map(({ value }) => value);
    return `${key} ${application.reduce(key, values)}`;
  });
  return lines.sort();
}
