import { cpSync } from 'node:fs';
import { expect } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';
import { asValue, variableAt } from '../../src/failures/own-code/variable.ts';
import type { Value } from '../../src/harness/nodes/variables/value.ts';
import { folderWith } from '../cli/labs.ts';
import { pageDataOf, type SeenRun } from '../own-code/page-data.ts';

/** A value as Go's `%v` prints it. */
function printed(value: Value): string {
  if (typeof value === 'string') return value === 'nil' ? '<nil>' : value.replaceAll('"', '');
  const { kind, keys, items } = value;
  if (kind !== 'map') return (kind === 'list' ? '[_]' : '{_}').replace('_', () => items.map(printed).join(' '));
  return `map[${items.map((item, index) => `${keys[index]?.replace(/"|,|\w+: /g, '')}:${printed(item)}`).join(' ')}]`;
}

/** Runs `tests/go/values`, and compares each value that it prints with the one that is read from its memory. */
export async function expectValuesAsPrinted(): Promise<SeenRun> {
  const folder = folderWith({});
  cpSync(packagePath('tests', 'go', 'values'), folder, { recursive: true });
  const seen = await pageDataOf('1/echo@1', folder);
  const { record, code } = seen;
  const steps = record.steps.filter(({ prints }) => prints !== undefined);
  expect(steps.map(({ prints }) => prints?.length)).toEqual(Array(12).fill(41));
  for (const { node, event, prints = [] } of steps) {
    const root = code.variables.at(node, event);
    const read = prints.map(({ text }) => {
      const [name = ''] = text.split(' ');
      const variable = variableAt(root, code.variables.find(name.replace(/^len\(|\)$/g, ''))[0] ?? ['']);
      return `${name} ${variable && (name.startsWith('len(') ? variable.parts?.size : printed(asValue(variable)))}`;
    });
    expect(read).toEqual(prints.map(({ text }) => text));
  }
  return seen;
}
