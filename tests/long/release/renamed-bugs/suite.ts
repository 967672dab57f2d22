import { expect, test } from 'vitest';
import { hasGo } from '../../../go/has-go.ts';
import type { Shard } from '../../../shard.ts';
import { renamedLines } from '../../failures/renamed-lines.ts';
import { IN_GO, IN_TYPESCRIPT, type NamedBug } from '../../round/selfcheck/planted-bugs/bugs.ts';

/** The bugs whose renamed copies get other lines. In R02, only its name tells that a number on the disk is the vote. */
const NEEDS_NAMES = [
  'typescript/R02',
  'typescript/R62',
  // Its renamed copy plays another run, and fails another check.
  'typescript/Q04',
  // In so short a run, the values of an AppendEntries fit two readings, and only the names decide.
  'go/commits-old-term',
  'heartbeats/a-leader-waits-for-all-followers-before-it-sends-again',
];

const everySixth = (bugs: NamedBug[]) => bugs.filter((_, at) => at % 6 === 0);

export function defineTests(shard: Shard): void {
  for (const [name, bug] of shard([IN_TYPESCRIPT, IN_GO].flatMap(everySixth))) {
    const canRun = bug.solution === 'typescript' || hasGo();
    test.skipIf(!canRun)(`${name} shows the same first lines with every identifier renamed`, async () => {
      const { lines, renamed } = await renamedLines(bug);
      if (NEEDS_NAMES.includes(name)) expect(renamed).not.toEqual(lines);
      else expect(renamed).toEqual(lines);
    });
  }
}
