import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { LabsError } from '../../base/errors.ts';
import { shownLine } from '../../base/shown-text.ts';
import type { Problem } from '../../report/pages/student-data.ts';
import type { Project } from './project.ts';

/** A place as build errors (`raft/raft.go:40:5: …`) and stacks name it. One at the beginning of a line may have spaces. */
const PLACE = /((?:^[^\s():][^\n():]*(?=\.\w+:\d+:\d+: )|[^\s():]+)\.(?:[cm]?[tj]sx?|go|json):\d+(?::\d+)?)/m;

type Places = Pick<Project, 'folder' | 'editor'>;

/** An error as the page shows it. */
export function problemOf(error: unknown, places: Places): Problem {
  const isUsers = error instanceof LabsError;
  const [message = '', ...lines] = (
    isUsers ? error.message : `labs itself is at fault\n${(error as Error).stack}`
  ).split('\n');
  // An error in Go only names its line, and one in TypeScript shows it.
  const shown = lines.some((line) => line.includes('│')) ? lines : lines.flatMap((line) => withExcerpt(line, places));
  return {
    message: message.replace(/^the submission /, 'your code '),
    details: linked(shown.join('\n').trim(), places),
    hint: (isUsers && error.hint) || '',
  };
}

/** Cuts a text into pieces, of which those that name a line open it in the editor. */
export function linked(text: string, places: Places): Problem['details'] {
  return text.split(PLACE).map((piece, at) => {
    const place = at % 2 === 1 ? placeCalled(piece, places) : undefined;
    return place === undefined
      ? { text: piece }
      : { text: piece, link: [editorLink(places.editor, place.path), ...place.numbers].join(':') };
  });
}

/** The address that opens a path in the editor. `:LINE` may follow. */
export function editorLink(editor: string, path: string): string {
  return `${editor}://file${pathToFileURL(path).pathname}`;
}

function placeCalled(text: string, { folder }: Places): { path: string; numbers: number[] } | undefined {
  const [file, ...numbers] = text.split(':');
  const path = file && [resolve(file), resolve(folder, file)].find(existsSync);
  return path ? { path, numbers: numbers.map(Number) } : undefined;
}

function withExcerpt(line: string, places: Places): string[] {
  const place = placeCalled(PLACE.exec(line)?.[0] ?? '', places);
  if (place === undefined) return [line];
  const [number = 0] = place.numbers;
  return [line, `  ${number} │ ${shownLine(readFileSync(place.path, 'utf8').split('\n')[number - 1] ?? '')}`];
}
