import { isAbsolute, sep } from 'node:path';
import { shownPath } from '../../../base/shown-path.ts';

/** A package's folder as an argument of `go test`, which takes a bare name for an import path. */
export function packageWord(folder: string): string {
  const path = shownPath(folder);
  return path === '.' || isAbsolute(path) ? path : `./${path.replaceAll(sep, '/')}`;
}
