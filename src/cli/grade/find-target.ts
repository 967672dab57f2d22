import { join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { courseOfSpec } from '../../class/record/grade-spec.ts';
import { RunFolder } from '../../class/run/run-folder.ts';
import { TermFolder } from '../../class/term/term-folder.ts';
import { assignmentsOf, findAssignment } from '../../config/assignments.ts';
import type { LoadedConfig } from '../../config/load-config.ts';
import { openConfig } from '../../plan/open-config.ts';
import type { Term } from './conclude-run.ts';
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
export function findTarget(options: GradeOptions): Target {
  const { out, fresh, parts, shard } = options;
  const configFor = (run?: RunFolder) =>
    openConfig({
      isSandboxed: true,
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

function unfit(option: string, hint: string): LabsError {
  return new LabsError('bad-option', `${option} cannot be used with an assignment of a term`, { hint });
}
