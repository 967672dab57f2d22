import type { Property } from '../lab-test/failure.ts';

export const ownResult: Property = {
  name: 'every submission has its own result',
  kind: 'safety',
  statement:
    'submit() returns what doOp() returned for this very request, once it is committed (replicated state machine lab)',
};

export const submissionsReturn: Property = {
  name: 'submissions return',
  kind: 'liveness',
  statement:
    'submit() returns when its request has been executed, or can no longer commit at this server (replicated state machine lab)',
};

export const replicasAgree: Property = {
  name: 'replicas agree',
  kind: 'safety',
  statement: 'every replica executes every committed request, once and in log order (replicated state machine lab)',
  hint: 'call doOp() for every entry that Raft delivers, on followers too, even if no request is waiting for it; after a restart, restore the snapshot first',
};
