import { sep } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { shownPath } from '../../base/paths.ts';
import { type StackMap, showPlace } from './stack-map.ts';

/** A build in a copy of the code must name the user's own files, because the copy is gone when the command ends. */

type Home = (file: string) => string;

/** @param top that of the copy. */
export function errorAtHome({ code, message, hint, exitCode, places }: LabsError, top: string, home: Home): LabsError {
  const placed = places.reduce(
    (text, { file }) => text.replaceAll(`${shownPath(file)}:`, () => `${shownPath(home(file))}:`),
    message,
  );
  return new LabsError(code, placed.replaceAll(top + sep, '').replaceAll(shownPath(top) + sep, ''), {
    hint,
    exitCode,
    places: places.map((place) => ({ ...place, file: home(place.file) })),
  });
}

export function stacksAtHome(map: StackMap, home: Home, showFrom: string): StackMap {
  return {
    mapStack(stack) {
      const { frames, places } = map.mapStack(stack);
      const pairs = places.map((place) => [place, { ...place, file: home(place.file) }] as const);
      const renamed = (frame: string) =>
        pairs.reduce(
          (text, [from, to]) => text.replace(showPlace(from, showFrom), () => showPlace(to, showFrom)),
          frame,
        );
      return { frames: frames.map(renamed), places: pairs.map(([, to]) => to) };
    },
  };
}
