import { cutMiddle } from '../../../../base/cut-middle.ts';
import { shortName } from './format.ts';

const canvas = document.createElement('canvas').getContext('2d');

/** The width of a text in the page's font, px. @param style weight and size: `bold 12px`. */
export function widthOf(text: string, style: string): number {
  if (canvas === null) return 0;
  canvas.font = `${style} system-ui, -apple-system, "Segoe UI", sans-serif`;
  return canvas.measureText(text).width;
}

/** The text, without as much of its middle as it has to lose. Names differ at their end. */
export function fitText(text: string, width: number, style: string): string {
  let chars = Math.min(text.length, Math.floor(width / 3));
  while (chars > 2 && widthOf(cutMiddle(text, chars), style) > width) chars--;
  return cutMiddle(text, Math.max(2, chars));
}

/** A node's name in one or two lines: whole if it fits, or else abbreviated. */
export function fitName(name: string, width: number, style: string): string[] {
  const split = (text: string): string[][] =>
    [...text.matchAll(/ /g)].map(({ index }) => [text.slice(0, index), text.slice(index + 1)]);
  const short = shortName(name);
  // `s3` says as much as `server 3`, and saves a line.
  const forms = /^(server|client) \d+$/.test(name)
    ? [[name], [short]]
    : [[name], ...split(name), [short], ...split(short)];
  const fitting = forms.find((lines) => lines.every((line) => widthOf(line, style) <= width));
  return fitting ?? (split(short).at(-1) ?? [short]).map((line) => fitText(line, width, style));
}
