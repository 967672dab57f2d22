/** The program that reads one submission in a sandbox, in whatever form it was handed in, or unpacks a download. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { answerRequest } from '../../base/sandbox/sandboxed-script.ts';
import type { ReadAnswer } from './read-in-sandbox.ts';
import { readUpload, type Upload } from './read-upload.ts';
import { unreadable } from './submission-files.ts';
import { type Download, unpackDownload } from './unpack-download.ts';

async function read(upload: Upload): Promise<ReadAnswer> {
  const scratch = mkdtempSync(join(tmpdir(), 'labs-unpacked-'));
  const absentRepositories = new Set<string>();
  try {
    const onAbsentRepository = (folder: string) => absentRepositories.add(folder);
    const { files, links: _, ...facts } = await readUpload({ ...upload, onAbsentRepository }, scratch);
    return {
      ...facts,
      files: [...files].map(([name, content]) => [name, content.toString('base64')]),
      absentRepositories: [...absentRepositories],
    };
  } catch (error) {
    throw error instanceof LabsError ? error : unreadable(error);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

void answerRequest((request: Upload | Download) => ('into' in request ? unpackDownload(request) : read(request)));
