import * as fc from 'fast-check';
import { expect } from 'vitest';
import { applyChange, contentOf, noVariables } from '../../../src/failures/own-code/variable.ts';
import { checkProperty } from '../../property.ts';

const changes = fc.array(fc.tuple(fc.constantFrom('.Key', '.Value', '.IsAppend'), fc.constantFrom('1', '2', null)));

function after(all) {
  const root = noVariables();
  const fields = {};
  for (const [name, value] of all) {
    applyChange(root, [[name], value, -1], 1);
    fields[name] = value;
  }
  return { content: contentOf(root), fields: Object.entries(fields).filter(([, value]) => value !== null) };
}

checkProperty(
  'a struct’s content depends on its fields, and not on the changes that have led to them',
  fc.property(changes, (all) => {
    const { content, fields } = after(all);
    expect(after(fields.toReversed()).content).toBe(content);
    for (const [name] of fields) expect(after([...all, [name, '3']]).content).not.toBe(content);
  }),
);
