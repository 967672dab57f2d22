import { expect, test } from 'vitest';
import { sharedValues } from '../../../../src/failures/prints/passes.ts';
import { READING } from '../../../../src/harness/nodes/variables/reading.ts';

const pass = (values) => ({
  readings: new Map(
    Object.entries(values).map(([name, text]) => [
      { kind: 'value', text: name, rank: 0 },
      { kind: READING.value, text },
    ]),
  ),
});
const FIRST = pass({ peer: '1', term: '4' });

test.each([
  ['one round has all its values', [FIRST], ['peer', 'term']],
  ['two rounds have those on which they agree', [FIRST, pass({ peer: '2', term: '4' })], ['term']],
  ['rounds that were not all read have none', [FIRST, { ...FIRST, isTooMany: true }], []],
])('%s', (_, passes, names) => {
  expect(sharedValues(passes, undefined).map(({ expression }) => expression)).toEqual(names);
});
