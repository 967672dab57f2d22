import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { STYLE_BUGS } from '../../reference/styles/bugs/index.ts';
import { RAFT_STYLES } from '../../reference/styles/bugs/style-bug.ts';
import { packagePath } from '../../src/base/package-path.ts';
import { testsOf } from '../../src/labs/courses/course.ts';
import { findCourse } from '../../src/labs/courses/registry.ts';
import { expandParts } from '../../src/runner/config/names.ts';
import { writePatched } from '../../src/runner/submission/source-patch.ts';
import { folderWith } from '../cli/labs.ts';
import { inStyle } from './in-style.ts';

test('every further check of Raft and of the key/value service has a planted bug, except the swarms, which need none', () => {
  const course = findCourse('2026');
  const named = new Set(STYLE_BUGS.map(({ test: name }) => name));
  const checks = expandParts(course, ['3', '4'])
    .flatMap((part) => testsOf(course, part))
    .filter(({ isExtra, name }) => isExtra && (!name.endsWith('swarm') || named.has(name)));
  expect(named).toEqual(new Set(checks.map(({ name }) => name)));
});

test.each(RAFT_STYLES)('every bug fits the style %s', (style) => {
  const folder = inStyle(style);
  for (const bug of STYLE_BUGS) expect(() => writePatched(folder, bug[style] ?? [])(), bug.bug).not.toThrow();
});

test('a style that there is not is refused', () => {
  const args = [packagePath('scripts', 'go-since-2025.mjs'), folderWith({}), 'bugs'];
  expect(spawnSync(process.execPath, args, { encoding: 'utf8' })).toMatchObject({
    status: 2,
    stderr: "there is no style 'bugs'; expected some of event-loop, heartbeats, services\n",
  });
});
