/** What a hint says about each rule that the lemmas of the replicated state machine can show to be broken. */
export const RSM_ADVICE = {
  'rsm.replicas-agree':
    'execute every entry that Raft delivers exactly once, on followers too, even if no request is waiting for it',
} as const;
