import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import * as z from 'zod';
import { LabsError } from '../../base/errors.ts';
import { orElse } from '../../base/or-else.ts';
import { isOutside, realPath, shownPath } from '../../base/paths.ts';
import { readJsonText } from '../../base/read-input.ts';
import { findCourse, UNNAMED_COURSE } from '../../labs/courses/registry.ts';
import type { MitHandout } from '../../languages/handouts.ts';
import { HANDOUTS } from '../../languages/list.ts';
import { STAFF_ONLY } from '../../round/plan/scenarios/load-labs.ts';
import { CONFIG_NAME } from '../../runner/config/config-name.ts';
import { parseJson } from '../../runner/config/parse-json.ts';
import type { Language } from '../../sdk/lab.ts';

/** A folder to which labs can be added. Paths are real and absolute. */
export interface StudentWorkspace {
  folder: string;
  /** The text of its config, if it has one. */
  configText: string | undefined;
  /** The entries of that config's `labs`. */
  labs: readonly string[];
  /** The year of our labs; undefined if it has only a lecturer's. */
  course: string | undefined;
  language: Language;
  /** The folder of its modules or packages. */
  codeFolder: string;
  /** Present in MIT's handout for Go. */
  labTree: MitHandout | undefined;
}

const keys = z
  .object({ submission: z.string(), course: z.string(), labs: z.array(z.string()), handout: z.string() })
  .partial();

/**
 * The workspace in a folder, which has a config or MIT's handout. Its labs are not loaded, because a student may have broken them.
 *
 * @throws LabsError if the config cannot be read, or the folder is the staff's.
 */
export function findStudentWorkspace(given: string): StudentWorkspace | undefined {
  if (!existsSync(given)) return undefined;
  const folder = realPath(given);
  const path = join(folder, CONFIG_NAME);
  const configText = existsSync(path) ? readJsonText('config', path) : undefined;
  const config = keys.safeParse(orElse(() => parseJson(configText ?? '{}'), undefined)).data;
  if (config === undefined)
    throw new LabsError('bad-config', `${shownPath(path)} is not a valid config`, {
      hint: '`labs list` in that folder shows the mistake',
    });
  const submission = resolve(folder, config.submission ?? '.');
  const found = HANDOUTS.findMit(submission);
  const labTree = found && !isOutside(folder, found.root) && existsSync(join(found.root, 'labrpc')) ? found : undefined;
  if (configText === undefined && labTree === undefined) return undefined;
  const labs = config.labs ?? [];
  for (const lab of labs) refuseStaffFiles(resolve(folder, lab), folder);
  if (config.handout !== undefined || isOutside(folder, submission))
    throw new LabsError('bad-option', `${shownPath(path)} has the key "handout", or code outside of its folder`, {
      hint: 'name a student’s workspace, or a new folder',
    });
  const implied = () => labTree?.courseId() ?? UNNAMED_COURSE;
  return {
    folder,
    configText,
    labs,
    course: config.course ?? (config.labs ? undefined : implied()),
    language: labTree || existsSync(join(submission, 'go.mod')) ? 'go' : 'typescript',
    codeFolder: labTree?.root ?? submission,
    labTree,
  };
}

export function ourLabsIn(course: StudentWorkspace['course']): string[] {
  return course === undefined ? [] : [...new Set(findCourse(course).tests.map(({ entry }) => entry.name))];
}

/** @throws LabsError if a lab inside of a workspace has files that students must not get. */
export function refuseStaffFiles(lab: string, workspace: string): void {
  const secret = [...STAFF_ONLY, 'hidden.ts'].map((name) => join(lab, name)).find(existsSync);
  if (secret === undefined || isOutside(workspace, lab)) return;
  throw new LabsError('bad-option', `${shownPath(workspace)} has ${shownPath(secret)}, which students must not get`, {
    hint: 'name a student’s workspace, or a new folder',
  });
}
