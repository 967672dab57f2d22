import { LabsError } from '../../src/base/errors.ts';

/**
 * Replaces the text between the two marks of a group.
 *
 * @param {string} page
 * @param {string} name
 * @param {string[]} paragraphs
 */
export function withGroup(page, name, paragraphs) {
  const [first, last] = [`<!-- measured: ${name} -->`, `<!-- end: ${name} -->`];
  const [start, end] = [page.indexOf(first), page.indexOf(last)];
  if (start < 0 || end < start) {
    throw new LabsError('bad-page', `the page has no place for the group '${name}'`, {
      hint: `add the lines ${first} and ${last}`,
    });
  }
  return [page.slice(0, start) + first, ...paragraphs, page.slice(end)].join('\n\n');
}

/** @param {string[]} head @param {(string | number)[][]} rows */
export function table(head, rows) {
  return [head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |`).join('\n');
}

/** Such as `3 of 5`. @template T @param {T[]} all @param {(each: T) => unknown} counts */
export const share = (all, counts) => `${all.filter(counts).length} of ${all.length}`;

/** @param {number} timeS */
export const seconds = (timeS) => `${timeS.toFixed(timeS < 10 ? 1 : 0)} s`;

/** @param {number} bytes */
export const megabytes = (bytes) => `${Math.round(bytes / 1e6)} MB`;

/** A link to the commit. @param {import('../bugs/read-subjects.mjs').Subject} subject */
export function sourceLink({ name, source }) {
  if (source === undefined) return name;
  const [repository, commit] = source.split('@');
  return `[${repository}@${commit.slice(0, 7)}](https://github.com/${repository}/commit/${commit})`;
}
