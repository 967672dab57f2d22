import { LabsError } from '../../base/errors.ts';

/** The number that Canvas adds to a file that is handed in again: `raft-1.ts`, `lab2.tar-1.gz`. */
const AGAIN = /-\d+(?=\.[^.]+$)/;
const SCRIPT = /\.[cm]?[jt]s$/;

/**
 * The uploads of a student without the numbers that Canvas has added to their names. A number that an import mentions
 * is the student's own.
 *
 * @throws LabsError when a source file is there in two versions.
 */
export function withoutCanvasNumbers(files: ReadonlyMap<string, Buffer>): Map<string, Buffer> {
  const scripts = [...files].filter(([name]) => SCRIPT.test(name)).map(([, content]) => content);
  const isImported = (name: string) =>
    [...`.'"`].some((end) => scripts.some((script) => script.includes(`./${name.replace(/\.[^.]+$/, '')}${end}`)));
  const renamed = new Map<string, Buffer>();
  for (const [name, content] of files) {
    const plain = name.includes('/') || !AGAIN.test(name) || isImported(name) ? name : name.replace(AGAIN, '');
    const isTaken = plain !== name && (files.has(plain) || renamed.has(plain));
    if (isTaken && (SCRIPT.test(name) || name.endsWith('.go'))) {
      throw new LabsError(
        'several-versions',
        `${plain} was submitted twice, once as ${name}, and it is unclear which one to grade`,
      );
    }
    renamed.set(isTaken ? name : plain, content);
  }
  return renamed;
}
