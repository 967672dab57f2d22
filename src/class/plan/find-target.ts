import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { shellWord } from '../../base/shell-word.ts';
import { COURSES } from '../../labs/courses/registry.ts';
import { openConfig } from '../../round/plan/open-config.ts';
import { submittedIn } from '../../round/plan/scenarios/origins.ts';
import { assignmentsOf, findAssignment } from '../../runner/config/assignments.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { partsCalled } from '../../runner/config/names.ts';
import { submissionPlaces } from '../config/staff-config.ts';
import { courseOfSpec } from '../record/grade-spec.ts';
import { RunFolder } from '../run/run-folder.ts';
import type { Term } from '../term/conclude-run.ts';
import { TermFolder } from '../term/term-folder.ts';
import type { GradeOptions } from './grade-options.ts';

/** The place into which `labs grade` grades. */
export interface Target {
  /** Path of the run folder. */
  path: string;
  /** The run that is there already. */
  saved: RunFolder | undefined;
  assignment: string | undefined;
  /** Undefined for a run outside a term, and for a shard. */
  term: Term | undefined;
  config: LoadedConfig;
}

/** @throws LabsError for options that do not go with an assignment, or with the folder. */
export function findTarget(paths: readonly string[], options: GradeOptions): Target {
  const { out, fresh, parts, shard } = options;
  const configFor = (run?: RunFolder) =>
    openConfig({
      isSandboxed: true,
      origins: submittedIn(submissionPlaces(paths, options)),
      path: options.config,
      course: options.course,
      handout: options.handout,
      machine: options.machine,
      realClock: options.realClock,
      choice: { race: options.race ?? run?.spec.race },
      savedHandout: run?.handout,
      courseOf: () => run && courseOfSpec(run.spec).id,
      names: 'lenient',
    });
  const planned = configFor();
  const named = options.assignment === undefined ? undefined : findAssignment(planned, options.assignment).id;
  if (named === undefined && TermFolder.find(out) !== undefined) {
    const ids = assignmentsOf(planned).map(({ id }) => id);
    throw new LabsError('no-assignment', `${out} is the folder of a term, but no assignment is named`, {
      hint: `add --assignment with ${ids.length > 0 ? `one of ${ids.join(', ')}` : 'an id, and --config with the term’s config'}`,
    });
  }
  // A shard has a folder of its own, and `--out TERM/ID` names the run itself.
  const isTerm = named !== undefined && shard === undefined && RunFolder.find(out)?.spec.assignment !== named;
  const path = isTerm ? join(out, named) : out;
  const existing = RunFolder.find(path);
  const assignment = named ?? existing?.spec.assignment;
  if (assignment !== undefined && parts !== undefined)
    throw unfit('--parts', `the config has its parts, in assignments.${assignment}.parts`);
  if (assignment !== undefined && fresh && shard === undefined)
    throw unfit(
      '--fresh',
      `\`labs regrade ${path}\` repeats all tests; to start again, move that folder out of the term’s`,
    );
  const saved = fresh ? undefined : existing;
  const config = configFor(saved);
  const folder = isTerm ? TermFolder.prepare(out) : saved && TermFolder.of(saved);
  if (folder !== undefined) findAssignment(config, assignment ?? '');
  return { path, saved, assignment, config, term: folder && { folder, config } };
}

/** @throws LabsError if there is nothing to grade, or a path is clearly no submission. */
export function checkPaths(paths: readonly string[], { saved }: Target, options: GradeOptions): void {
  if (paths.length === 0 && options.roster === undefined && !(saved && existsSync(saved.journalPath))) {
    throw new LabsError('no-submission', 'no submissions were named', {
      hint: 'name folders with submissions (labs grade DIR…), or a roster that has their paths (--roster FILE)',
    });
  }
  const [only = ''] = paths;
  if (paths.length === 1 && ['run.json', 'journal.jsonl'].every((name) => existsSync(join(only, name)))) {
    throw new LabsError('no-submission', `${only} holds the results of a class, not submissions`, {
      hint: `to resume that run: labs grade --out ${shellWord(only)}`,
    });
  }
  // `labs test 2A 2B` takes spaces, but in `--parts 2A 2B` the second part would be a submission.
  const stray = paths.filter((path) => !existsSync(path) && COURSES.some((each) => partsCalled(each, path).length > 0));
  if (stray.length === 0) return;
  throw new LabsError('no-submission', `${stray[0]} is a part, but labs grade expects submissions there`, {
    hint: `name the parts with commas between them: --parts ${[options.parts ?? [], stray].flat().join(',')}`,
  });
}

function unfit(option: string, hint: string): LabsError {
  return new LabsError('bad-option', `${option} cannot be used with an assignment of a term`, { hint });
}
