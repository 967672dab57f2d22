import { expect, test } from 'vitest';
import { hasGo } from '../../go/has-go.ts';
import { IN_GO, IN_TYPESCRIPT } from '../round/selfcheck/planted-bugs/bugs.ts';
import { renamedLines } from './renamed-lines.ts';

const BUGS = new Map([...IN_TYPESCRIPT, ...IN_GO]);

// `tests/long/release/renamed-bugs` tries every sixth bug.
for (const name of ['typescript/R21', 'go/vote-never-forgotten']) {
  test.skipIf(name.startsWith('go/') && !hasGo())(`${name} shows the same first lines with other names`, async () => {
    const { lines, renamed } = await renamedLines(BUGS.get(name));
    expect(lines.length).toBeGreaterThan(0);
    expect(renamed).toEqual(lines);
  });
}
