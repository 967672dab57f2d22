import type { Property } from '../../testkit/lab-test/failure.ts';

export const ownResult: Property = {
  name: 'every submission has its own result',
  kind: 'safety',
  statement:
    'submit() returns what doOp() returned for this very request, once it is committed (replicated state machine lab)',
};

export const replicasAgree: Property = {
  name: 'replicas agree',
  kind: 'safety',
  statement: 'every replica executes every committed request, once and in log order (replicated state machine lab)',
  hint: 'doOp() is skipped on followers, or for entries that no request waits for; the snapshot is not restored after a restart; an entry is executed twice',
};

export const leaderKeepsWaiting: Property = {
  name: 'a leader keeps waiting',
  kind: 'liveness',
  statement:
    'submit() waits for its entry for as long as its server believes that it leads (replicated state machine lab)',
  hint: 'submit() gives up after a timeout, and not when the term has changed or another entry has appeared at its index',
};
