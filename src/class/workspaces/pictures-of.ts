import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { orNothing } from '../../runner/submission/or-nothing.ts';

/** `![text](target)` or `[text](target)`, the definition `[label]: target`, and the attribute of a tag. */
const TARGETS = [
  /\]\(\s*(?:<([^>\n]+)>|((?:[^\s()]|\([^\s()]*\))+))/g,
  /^ {0,3}\[[^\]\n]+\]:\s*(?:<([^>\n]+)>|(\S+))/gm,
  /\b(?:src|srcset|href)\s*=\s*(?:"([^"]+)"|'([^']+)')/gi,
];
const CODE = /^ *(```|~~~)[\s\S]*?^ *\1|`[^`\n]+`/gm;
export const PICTURE = /\.(png|jpe?g|gif|svg|webp|avif|bmp|pdf)$/i;
/** An address with a scheme, or a path from the top of some site. */
const ELSEWHERE = /^([a-z][a-z\d+.-]*:|\/)/i;

/** The paths of the local pictures that a page of Markdown shows or links to. They need not exist. */
export function picturesOf(page: string): string[] {
  const text = readFileSync(page, 'utf8').replaceAll(CODE, '');
  const paths = TARGETS.flatMap((pattern) => [...text.matchAll(pattern)])
    .map(([, enclosed, bare]) => (enclosed ?? bare ?? '').replace(/[?#].*/, ''))
    .filter((target) => PICTURE.test(target) && !ELSEWHERE.test(target))
    .map((target) => resolve(dirname(page), orNothing(() => decodeURIComponent(target)) ?? target));
  return [...new Set(paths)];
}
