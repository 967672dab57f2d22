import { join } from 'node:path';
import { noteNoEffect } from '../../base/print-notes.ts';
import type { GradedClass } from '../../class/grades/mark-changes.ts';
import { classIn, gradedClass } from '../../class/run/graded-class.ts';
import { mergeRuns } from '../../class/run/merge-runs.ts';
import { RunFolder } from '../../class/run/run-folder.ts';
import { concludeRun, inTerm, type Term, termConfig } from '../../class/term/conclude-run.ts';
import { TermFolder } from '../../class/term/term-folder.ts';
import { findAssignment } from '../../runner/config/assignments.ts';
import { printEnd } from '../screens/grading/conclude-plan.ts';

export interface MergeReportsOptions {
  out: string;
  config?: string;
  allowMissing?: boolean;
  reporter: string;
}

/** Runs `labs merge-reports` and returns the exit code. */
export async function runMergeReports(paths: readonly string[], options: MergeReportsOptions): Promise<number> {
  const { allowMissing = false } = options;
  const runs = paths.map((path) => RunFolder.open(path));
  const term = termFor(runs[0], options);
  noteNoEffect(options.config && term === undefined, '--config', 'on runs that are no assignment of a term');
  const out = join(options.out, runs[0]?.spec.assignment ?? '');
  return inTerm(term, async () => {
    const { folder, entries, document, missing, contradictions } = await mergeRuns({ paths, out, allowMissing });
    const after = gradedClass(folder, entries, document);
    if (missing.length > 0) console.error(`warning: ${missing.join(', ')} missing: their tests are incomplete`);
    for (const each of contradictions) {
      console.error(`nondeterminism: two runs of the same code with the same seed differ: ${each}`);
    }
    const whole = runs.filter(({ shard }) => shard === undefined).map((run) => classIn(run));
    return printEnd(await concludeRun(folder, { before: together(whole), after, term }), options);
  });
}

function termFor(run: RunFolder | undefined, options: MergeReportsOptions): Term | undefined {
  if (run?.spec.assignment === undefined) return undefined;
  const config = termConfig(options.config, run);
  findAssignment(config, run.spec.assignment);
  return { folder: TermFolder.prepare(options.out), config };
}

/** The marks that the students had in the runs with their submissions. A later student hides an earlier one of that id. */
function together(classes: readonly GradedClass[]): GradedClass | undefined {
  const [first] = classes;
  const marks = classes
    .flatMap(({ entries, document }) => document.submissions.map((grade, place) => ({ grade, entry: entries[place] })))
    .sort((a, b) => Number(b.grade.status === 'missing') - Number(a.grade.status === 'missing'));
  const [entries, submissions] = [marks.flatMap(({ entry }) => entry ?? []), marks.map(({ grade }) => grade)];
  return first && { spec: first.spec, entries, document: { ...first.document, submissions } };
}
