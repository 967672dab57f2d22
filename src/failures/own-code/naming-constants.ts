import type { Change } from '../../harness/nodes/variables/changes.ts';
import type { RunRecord } from '../../labs/lab-test/observed-run/run-record.ts';
import type { OwnCode } from './own-code.ts';

/** Go's declarations of constants, alone or in a list. */
const DECLARATION = /^const (?:\([^)]{0,5000}\)|\w+)/gm;

/**
 * Memory has 2 where the student wrote `Leader`. A statement such as `rf.state = Leader` tells the name of that number in that
 * field.
 *
 * @param textAt the text of a site's statement. @returns a function that adds the name to a change: `2 (Leader)`.
 */
export function namingConstants(
  { steps }: RunRecord,
  { sources }: OwnCode,
  textAt: (site: number) => string,
): (change: Change) => Change {
  const declarations = Object.values(sources).flatMap(
    (text) => text.replaceAll(/\/\/.*/g, '').match(DECLARATION) ?? [],
  );
  const constants = new Set(
    declarations.flatMap((text) => text.replace(/^const/, '').match(/(?<=^[ \t(]{0,20})\w+/gm) ?? []),
  );
  const keyOf = ([path, value]: Change) =>
    typeof value === 'string' && /^-?\d+$/.test(value) ? `${path.join('')} ${value}` : '';
  const [names, sites] = [new Map<string, string>(), new Set<number>()];
  for (const { changes = [] } of constants.size === 0 ? [] : steps) {
    for (const change of changes) {
      const [path, , site] = change;
      if (sites.has(site)) continue;
      const [, field, name = ''] = /(\w+) ?[=:] *(\w+),?(?: *\/\/.*)?$/.exec(textAt(site).slice(0, 200)) ?? [];
      const isNamed = constants.has(name) && `.${field}` === path.at(-1);
      if (isNamed && keyOf(change) !== '') names.set(keyOf(change), name);
      sites.add(site);
    }
  }
  const fields = new Set([...names.keys()].map((key) => /\.\w+(?= \S+$)/.exec(key)?.[0]));
  return (change) => {
    const name = fields.has(change[0].at(-1)) ? names.get(keyOf(change)) : undefined;
    return name === undefined ? change : [change[0], `${change[1]} (${name})`, change[2]];
  };
}
