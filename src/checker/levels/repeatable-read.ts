import type { Level } from '../level.ts';
import { serializability } from './serializability.ts';

export const repeatableRead: Level = {
  id: 'repeatable-read',
  title: 'repeatable read',
  promise: 'serializability except for predicate reads, which these histories do not have',
  takes: ['registers', 'lists', 'transactions'],
  check: serializability.check,
};
