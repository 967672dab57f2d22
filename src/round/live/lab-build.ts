import { readFileSync } from 'node:fs';
import { keyOf } from '../../report/server/lru-cache.ts';
import type { ResultCache } from '../../runner/execution/result-cache.ts';
import type { LoadedSubmission } from '../../runner/submission/loaded-submission.ts';
import { orNothing } from '../../runner/submission/or-nothing.ts';

/** The code of one lab at one moment. */
export interface LabBuild {
  submission: LoadedSubmission;
  cache: ResultCache | undefined;
  /** Names the program that runs. Files that the lab does not use have no part in it, nor have comments in TypeScript. */
  code: string;
  /** Names the program together with its sources. */
  id: string;
  /** Path → text. An earlier run shows the lines that it ran. */
  texts: ReadonlyMap<string, string>;
}

export function labBuild(submission: LoadedSubmission, cache?: ResultCache): LabBuild {
  const texts = new Map<string, string>();
  for (const path of submission.inputs) {
    // If a file has been deleted since the build, the next build is on its way.
    orNothing(() => texts.set(path, submission.texts?.get(path) ?? readFileSync(path, 'utf8')));
  }
  const code = keyOf(submission.entries.map(({ name }) => [name, submission.digestOf(name)]));
  return { submission, cache, code, id: keyOf(code, [...texts]), texts };
}
