/** What a hint says about each rule that the lemmas of every store can show to be broken. */
export const STORE_ADVICE = {
  'services.linearizability/restore-snapshot':
    'a snapshot holds the whole state after the entry at its index, including the duplicate table; restore it on restart, and whenever Raft delivers one',
  'services.exactly-once/same-number':
    'a clerk numbers an operation once, and sends every retry with that number, also to another server or group',
  'services.exactly-once/own-number':
    'every clerk needs an id that no other has, such as a large random number, and a new request number for each write',
  'services.exactly-once/at-apply':
    'a retry may be in the log twice: when you apply a write, skip it unless its number is above its client’s last one, and never forget that number, not even in a snapshot',
  'services.exactly-once/move-table':
    'a clerk may retry at a shard’s new owner, so the duplicate table moves with the shard, and the new owner keeps the higher number of each client',
  'services.acknowledged-writes-last/keep-trying':
    'neither a failed call nor a refusal is a success: a clerk retries until a server replies that the write is done',
  'services.acknowledged-writes-last/own-entry':
    'another leader may commit a different command at the index that start() returned: before you reply, compare the applied entry with yours, by its term or by an id that no other request has',
  'services.acknowledged-writes-last/after-apply':
    'an appended entry may still be lost: report success only after the request’s own entry has been applied, and otherwise make the clerk retry',
  'services.acknowledged-writes-last/only-duplicates':
    'a write needs no new entry only if this very request has been executed: keep a number for each client, and change it only when you apply an entry',
  'services.acknowledged-writes-last/execute':
    'skip a committed write only if this very request has been executed before; if you refuse a write, tell its clerk, and do not record it as executed',
  'services.acknowledged-writes-last/after-handover':
    'a group stops serving a shard at the log entry that gives it away: copy the shard no earlier, and check that you serve a key when you apply a write, not only when it arrives',
  'services.acknowledged-writes-last/before-arrival':
    'a group serves a new shard only once its keys have arrived: check that when you apply a write, and refuse the write until then',
  'replicated.progress/stop-waiting':
    'a request must not wait forever: if the term changes, or a snapshot or another entry takes its index, reply that this server is not the leader',
} as const;
