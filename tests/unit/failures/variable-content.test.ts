import * as fc from 'fast-check';
import { expect } from 'vitest';
import { applyChange, asValue, noVariables } from '../../../src/failures/own-code/variable.ts';
import { showEnds } from '../../../src/failures/store/key-history.ts';
import { areEqual, showChange } from '../../../src/harness/nodes/variables/value.ts';
import { checkProperty } from '../../property.ts';

const changes = fc.array(fc.tuple(fc.constantFrom('.Key', '.Value', '.IsAppend'), fc.constantFrom('1', '2', null)));

function after(all) {
  const root = noVariables();
  const fields = {};
  for (const [name, value] of all) {
    applyChange(root, [[name], value, -1], 1);
    fields[name] = value;
  }
  return { value: asValue(root), fields: Object.entries(fields).filter(([, value]) => value !== null) };
}

checkProperty(
  'a struct’s content depends on its fields, and not on the changes that have led to them',
  fc.property(changes, (all) => {
    const { value, fields } = after(all);
    const reversed = after(fields.toReversed()).value;
    expect(areEqual(value, reversed)).toBe(true);
    expect(new Set(showChange(value, reversed, 70)).size).toBe(1);
    expect(showEnds(value, reversed)).toEqual(['{}', '{}']);
    for (const [name] of fields) {
      const changed = after([...all, [name, '3']]).value;
      expect(areEqual(value, changed)).toBe(false);
      expect(new Set(showChange(value, changed, 70)).size).toBe(2);
    }
  }),
);

checkProperty(
  'the order of a list’s elements counts',
  fc.property(fc.uniqueArray(fc.string(), { minLength: 2 }), (items) => {
    const listOf = (each) => ({ kind: 'list', keys: [], items: each });
    expect(areEqual(listOf(items), listOf([...items]))).toBe(true);
    expect(areEqual(listOf(items), listOf(items.toReversed()))).toBe(false);
  }),
);
