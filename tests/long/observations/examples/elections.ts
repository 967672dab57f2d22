import type { Examples } from '../example.ts';

export const examples: Examples = {
  'two-leaders': 'R09',
};
