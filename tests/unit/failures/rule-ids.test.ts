import { expect, test } from 'vitest';
import { RULES } from '../../../src/failures/obligations/rules.ts';
import { ruleWithId } from '../../../src/labs/registry.ts';

test('step rules and obligations name the rules of the manual, except for the advice about Go’s unexported fields', () => {
  const ids = Object.keys(RULES).map((name) => name.split('/')[0]);
  expect(ids.filter((id) => ruleWithId(id) === undefined)).toEqual(['export-fields']);
});
