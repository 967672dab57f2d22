import type { Property } from '../lab-test/failure.ts';

export const mutualExclusion: Property = {
  name: 'mutual exclusion',
  kind: 'safety',
  statement: 'at most one client holds a lock (key/value server lab)',
  hint: 'acquire the lock by a put with the version at which you saw it free; only OK means that you hold it, and after ErrMaybe the value tells who does',
};

export const locksAreFree: Property = {
  name: 'a free lock is taken',
  kind: 'liveness',
  statement: 'when a lock is released, one of the waiting clients gets it (key/value server lab)',
};

export const memoryless: Property = {
  name: 'no memory of clients',
  kind: 'performance',
  statement: 'the server’s memory does not grow with the number of clients (key/value server lab)',
  hint: 'versions make a table of clients unnecessary: a duplicate put carries a stale version',
};
