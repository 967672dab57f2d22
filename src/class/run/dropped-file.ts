import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { LabsError } from '../../base/errors.ts';
import { readJsonText } from '../../base/read-input.ts';
import type { DroppedUpload } from '../intake/dropped-uploads.ts';
import type { RunFolder } from './run-folder.ts';

/** It has real names, even in an anonymous run. No mark depends on it until the next download. */
const DROPPED_FILE = 'dropped.private.json';

const droppedSchema = z.array(z.object({ id: z.string(), digest: z.string(), reason: z.enum(['forgotten', 'path']) }));

export function writeDropped(folder: RunFolder, dropped: readonly DroppedUpload[]): void {
  if (dropped.length > 0) folder.write(DROPPED_FILE, `${JSON.stringify(dropped, null, 2)}\n`, 0o600);
}

export function readDropped(folder: RunFolder): DroppedUpload[] {
  const path = join(folder.path, DROPPED_FILE);
  try {
    return existsSync(path) ? droppedSchema.parse(JSON.parse(readJsonText('file of a class run', path))) : [];
  } catch (cause) {
    throw new LabsError('broken-run', `cannot read the dropped uploads in ${path}: ${(cause as Error).message}`, {
      hint: 'restore the file from a copy, or delete it; these uploads then need review when they are passed again',
      cause,
    });
  }
}
