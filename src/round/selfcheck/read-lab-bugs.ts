import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { LabsError } from '../../base/errors.ts';
import { shownPath } from '../../base/paths.ts';
import { readJsonText } from '../../base/read-input.ts';
import { suggest } from '../../base/suggest.ts';
import { lineAt, parseJson } from '../../runner/config/parse-json.ts';
import { applyPatches } from '../../runner/submission/source-patch.ts';

const patchSchema = z.strictObject({ file: z.string(), find: z.string().min(1), replace: z.string() });
const bugSchema = z.strictObject({
  id: z.string().min(1),
  title: z.string(),
  test: z.string().optional(),
  patches: z.array(patchSchema).min(1),
});

export type OwnBug = z.infer<typeof bugSchema>;

/**
 * The planted bugs of a lecturer's lab.
 *
 * @param tests the ids that a bug may name; absent: any.
 * @throws LabsError for a malformed file, or a patch that does not fit the solution.
 */
export function readLabBugs(lab: string, tests?: readonly string[]): OwnBug[] {
  const path = join(lab, 'bugs.json');
  if (!existsSync(path)) return [];
  const text = readJsonText('config', path);
  let place: readonly PropertyKey[] | undefined;
  try {
    const { data: bugs, error } = z.array(bugSchema).safeParse(parseJson(text));
    if (bugs === undefined) {
      place = error.issues[0]?.path ?? [];
      throw new Error(
        [...place.filter((key) => typeof key === 'string').slice(-1), error.issues[0]?.message].join(': '),
      );
    }
    for (const [position, { id, test, patches }] of bugs.entries()) {
      place = [position];
      if (bugs.findIndex((other) => other.id === id) < position)
        throw new Error(`an earlier bug has the id '${id}', too`);
      if (test && tests?.includes(test) === false)
        throw new Error(`there is no test '${test}'; ${suggest(test, tests)}`);
      for (const { file } of patches) {
        const source = join(lab, 'solution', file);
        if (!existsSync(source)) throw new Error(`the solution has no file ${file}`);
        applyPatches(readFileSync(source, 'utf8'), file, patches);
      }
    }
    return bugs;
  } catch (cause) {
    const line = place && lineAt(text, place.slice(0, 1));
    throw new LabsError('bad-config', `${shownPath(path)}${line ? `:${line}` : ''}: ${(cause as Error).message}`, {
      hint: 'the file is a list of { id, title, patches: [{ file, find, replace }] }, and each `find` occurs once in its file below solution',
    });
  }
}
