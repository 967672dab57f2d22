import { expect } from 'vitest';
import type { Check } from './check.ts';

export const ALL_BUGS: Check[] = [
  {
    title: 'an explanation does not refute its failure',
    bugs: 'all',
    verify: ({ isRefuted = false }) => expect(isRefuted).toBe(false),
  },
];
