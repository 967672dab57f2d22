import * as fc from 'fast-check';
import { expect } from 'vitest';
import { inAscii } from '../../../src/base/in-ascii.ts';
import { checkProperty } from '../../property.ts';

checkProperty(
  'JSON keeps its value, and has only plain characters',
  fc.property(fc.string({ unit: 'binary' }), (text) => {
    const json = inAscii(JSON.stringify(text));
    expect(json).toMatch(/^[ -~]*$/);
    expect(JSON.parse(json)).toBe(text);
  }),
);
