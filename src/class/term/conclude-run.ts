import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { known } from '../../base/assert.ts';
import { shownPath } from '../../base/paths.ts';
import { openConfig } from '../../round/plan/open-config.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import type { ClassDocument } from '../grades/class-document.ts';
import { type GradedClass, type MarkChange, markChanges } from '../grades/mark-changes.ts';
import { courseOfSpec } from '../record/grade-spec.ts';
import { type RunFolder, whileLocked } from '../run/run-folder.ts';
import { settleTerm } from './settle-term.ts';
import { TERM_NAME, type TermFolder } from './term-folder.ts';
import { termWarnings } from './term-warnings.ts';

/** A term with the config that lists its assignments. */
export interface Term {
  folder: TermFolder;
  config: LoadedConfig;
}

/** The state in which a command leaves a run. */
export interface Conclusion {
  folder: RunFolder;
  document: ClassDocument;
  /** Undefined if there were no marks before. */
  changes: MarkChange[] | undefined;
  /** The files of the run's term, for people. */
  termFiles?: string;
  warnings: string[];
}

/** Does work on a run while no other command can change its term. */
export async function inTerm<T>(term: Term | undefined, work: () => Promise<T>): Promise<T> {
  return whileLocked(term?.folder.path, async () => {
    if (term && !existsSync(join(term.folder.path, TERM_NAME))) await settleTerm(term.folder, term.config);
    return work();
  });
}

/** Brings the rest of a run's term up to date, and finds all marks that the command has changed. */
export async function concludeRun(
  folder: RunFolder,
  { before, after, term }: { before: GradedClass | undefined; after: GradedClass; term: Term | undefined },
): Promise<Conclusion> {
  if (term === undefined)
    return { folder, document: after.document, changes: before && markChanges(before, after), warnings: [] };
  // The hand-outs may have decided the course in the meantime.
  const config = termConfig(term.config.path, folder);
  const { classes, changes } = await settleTerm(term.folder, config);
  const { assignment = '' } = folder.spec;
  const settled = known(classes.get(assignment), `class of ${assignment}`);
  const others = changes.filter((change) => change.assignment !== assignment);
  return {
    folder,
    document: settled.document,
    changes:
      before === undefined && others.length === 0
        ? undefined
        : [...(before ? markChanges(before, settled) : []), ...others],
    termFiles: termFiles(term.folder),
    warnings: termWarnings(classes, config),
  };
}

export function termFiles({ path }: TermFolder): string {
  return `the term: ${shownPath(join(path, 'grades.csv'))}, report/index.html`;
}

/** The config of a term, for the course and the handout of one of its runs. */
export function termConfig(path: string | undefined, { spec, handout }: RunFolder): LoadedConfig {
  return openConfig({ path, course: courseOfSpec(spec).id, savedHandout: handout, names: 'lenient', runsNoTest: true });
}
