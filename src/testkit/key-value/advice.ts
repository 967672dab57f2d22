/** What a hint says about each rule that the lemmas of every store can show to be broken. */
export const STORE_ADVICE = {
  'services.linearizability/restore-snapshot':
    'a snapshot holds the whole state after the entry at its index, including the duplicate table; restore it on restart, and whenever Raft delivers one',
  'services.exactly-once/same-number':
    'a clerk numbers an operation once, and sends every retry with that number, also to another server or group',
  'replicated.progress/stop-waiting':
    'a request must not wait forever: if the term changes, or a snapshot or another entry takes its index, reply that this server is not the leader',
} as const;
