import { expect, test } from 'vitest';
import { hasTesterOf2026 } from '../../../../src/languages/go/build/go-target.ts';
import { folderWith } from '../../../cli/labs.ts';

test.each([
  ['services must have a Kill', { 'tester1/group.go': 'type IService interface {\n\tKill()\n}\n' }, true],
  ['services are of any type', { 'tester1/group.go': '// No Kill() here.\ntype IService = any\n' }, false],
  ['the tester was not handed in', {}, true],
])('the year of the tester where %s', (_, files, isCalled) => {
  const root = folderWith(files);
  expect(hasTesterOf2026({ root, moduleFolder: root, raft: 'raft1', controller: 'shardctrler' })).toBe(!isCalled);
});
