import type { Level } from '../level.ts';
import { sequentialConsistency } from './sequential-consistency.ts';

export const strongSessionSerializability: Level = {
  id: 'strong-session-serializability',
  title: 'strong session serializability',
  promise: 'serializability, and a transaction comes after the earlier ones of its client',
  takes: ['registers', 'lists', 'transactions'],
  check: sequentialConsistency.check,
};
