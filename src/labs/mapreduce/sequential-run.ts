import type { Application } from '../../sdk/programs/applications.ts';
import type { TextFile } from './texts.ts';

/**
 * Runs an application without coordinator and workers (Go: `mrsequential`). It shares the application with the
 * submission, and nothing else.
 *
 * @returns the sorted lines `key result` that a job must write.
 */
export function sequentialRun(application: Application, files: readonly TextFile[]): string[] {
  const values = new Map<string, string[]>();
  for (const { name, content } of files) {
    for (const { key, value } of application.map(name, content)) {
      const known = values.get(key);
      if (known === undefined) values.set(key, [value]);
      else known.push(value);
    }
  }
  return [...values].map(([key, all]) => `${key} ${application.reduce(key, all)}`).sort();
}
