import type { Property } from '../../testkit/lab-test/failure.ts';

export const mutualExclusion: Property = {
  name: 'mutual exclusion',
  kind: 'safety',
  statement: 'at most one client holds a lock (key/value server lab)',
  hint: 'acquire() does not put with the version at which it saw the lock free; ErrMaybe is taken for success; two clients write the same value into the lock; release() frees another client’s lock',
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
  hint: 'the server keeps something for each client or request, although the version alone identifies a duplicate put',
};
