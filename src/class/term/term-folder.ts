import { existsSync, mkdirSync, readdirSync, renameSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { makeFolder } from '../../base/make-folder.ts';
import { readJsonText } from '../../base/read-input.ts';
import { refuseNewer } from '../../base/refuse-newer.ts';
import { RunFolder } from '../run/run-folder.ts';
import { type TermDocument, termSchema } from './term-document.ts';

export const TERM_NAME = 'term.json';

/**
 * The folder of a term. The run that counts for an assignment is the folder with the assignment's id, and the runs that it
 * replaced are in `history`. `term.json`, `grades.csv` and `report` are made from the runs.
 */
export class TermFolder {
  readonly path: string;

  private constructor(path: string) {
    this.path = resolve(path);
  }

  /** The term in a folder; undefined if there is none. */
  static find(path: string): TermFolder | undefined {
    return existsSync(join(path, TERM_NAME)) ? new TermFolder(path) : undefined;
  }

  /** The term for which a run counts; undefined for a run that stands alone, a shard, or a copy. */
  static of(run: RunFolder): TermFolder | undefined {
    return counts(run) ? TermFolder.find(dirname(run.path)) : undefined;
  }

  /** Opens or makes the folder of a term. @throws LabsError if that would overwrite anything. */
  static prepare(path: string): TermFolder {
    const other = ['run.json', 'grades.csv', 'report'].find((name) => existsSync(join(path, name)));
    if (other !== undefined && TermFolder.find(path) === undefined) {
      throw new LabsError(
        'not-empty',
        `${path} is not the grading folder of a school term: it has ${other}, but no ${TERM_NAME}`,
        {
          hint: 'with --assignment, --out names the one folder for all assignments of the term',
        },
      );
    }
    makeFolder(path, 'name another place with --out');
    return new TermFolder(path);
  }

  /** The runs that count. */
  runs(): RunFolder[] {
    return readdirSync(this.path)
      .flatMap((name) => RunFolder.find(join(this.path, name)) ?? [])
      .filter(counts);
  }

  /** The size of an assignment's journal; 0 if there is none. */
  journalBytes(id: string): number {
    return statSync(join(this.path, id, 'journal.jsonl'), { throwIfNoEntry: false })?.size ?? 0;
  }

  /** @throws LabsError if `term.json` cannot be read, or a run has changed since it was written. */
  readDocument(): TermDocument {
    const path = join(this.path, TERM_NAME);
    const hint = `\`labs term\` counts the late days and rebuilds the file: labs term ${this.path}`;
    let document: TermDocument;
    try {
      const value: unknown = JSON.parse(readJsonText('file of a class run', path));
      refuseNewer(path, value, 1);
      document = termSchema.parse(value);
    } catch (cause) {
      if (cause instanceof LabsError) throw cause;
      throw new LabsError('bad-grades', `${path} does not hold the grades of a school term`, { hint, cause });
    }
    const recorded = new Map(document.assignments.map(({ id, journalBytes }) => [id, journalBytes]));
    const ids = [...recorded.keys(), ...this.runs().map((run) => basename(run.path))];
    const changed = ids.find((id) => this.journalBytes(id) !== (recorded.get(id) ?? 0));
    if (changed === undefined) return document;
    throw new LabsError(
      'stale-term',
      `assignment ${changed} has changed since the school term’s grades were computed`,
      { hint },
    );
  }

  /** A free place in `history` for a run that is to replace that of an assignment. */
  draftPath(id: string): string {
    return this.#freePlaces(id)[1];
  }

  /** Makes a run the one that counts. Returns it, and the new place of the one that counted before. */
  replace(id: string, draft: RunFolder): { run: RunFolder; keptAt: string | undefined } {
    const path = join(this.path, id);
    const keptAt = existsSync(path) ? this.#freePlaces(id)[0] : undefined;
    mkdirSync(join(this.path, 'history'), { recursive: true });
    if (keptAt !== undefined) renameSync(path, keptAt);
    renameSync(draft.path, path);
    return { run: RunFolder.open(path), keptAt };
  }

  #freePlaces(id: string): [string, string] {
    const free: string[] = [];
    for (let number = 1; ; number++) {
      const path = join(this.path, 'history', `${id}-${number}`);
      if (!existsSync(path)) free.push(path);
      const [first, second] = free;
      if (first !== undefined && second !== undefined) return [first, second];
    }
  }
}

function counts({ path, spec, shard }: RunFolder): boolean {
  return spec.assignment === basename(path) && shard === undefined;
}
