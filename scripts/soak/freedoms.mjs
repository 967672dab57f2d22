/**
 * What the course's pages or our instructions leave open, each with a design of the soak that uses it. A test that demands more than
 * the contract then fails that design.
 *
 * @type {{ freedom: string, leftOpenBy: ('pages' | 'instructions')[], design: string }[]}
 */
export const FREEDOMS = [
  ['The coordinator gives the workers’ files their final names.', ['pages'], 'coordinator-renames'],
  ['A leader has one call underway to each follower.', ['pages'], 'one-call-at-a-time'],
  ['New entries wait for the next heartbeat, in the Raft lab.', ['pages'], 'heartbeats'],
  ['One goroutine handles all events of a server, and has one AppendEntries underway.', ['pages'], 'event-loop'],
  ['Election timeouts are as long as a second.', ['pages', 'instructions'], 'pre-vote'],
  ['A server asks for pre-votes before it stands.', ['pages', 'instructions'], 'pre-vote'],
  ['A leader without a majority steps down.', ['pages', 'instructions'], 'check-quorum'],
  ['A new leader appends an entry that uses up no index.', ['pages', 'instructions'], 'no-ops'],
  ['A server gives up a call after a short time.', ['pages', 'instructions'], 'impatient'],
  ['A request waits at a leader in a minority until the partition heals.', ['pages'], 'waits-at-old-leader'],
  ['A clerk asks who leads before it sends a write.', ['pages', 'instructions'], 'asks-who-leads'],
  [
    'A request is executed although its server has answered ErrWrongLeader.',
    ['pages', 'instructions'],
    'late-refusals',
  ],
  ['Any server refuses a put with an outdated version.', ['pages', 'instructions'], 'early-refusals'],
  ['A client pauses before it retries, or looks at a lock again.', ['pages', 'instructions'], 'unhurried'],
  [
    'A group finishes its handovers before it takes the next configuration.',
    ['pages', 'instructions'],
    'one-config-at-a-time',
  ],
  ['A group serves only clerks that know its own configuration.', ['pages'], 'one-config-at-a-time'],
  ['A group pauses all operations during a change, outside challenge 2.', ['pages'], 'pauses-during-change'],
  ['A group pauses while it waits for a shard, outside challenge 2.', ['pages', 'instructions'], 'pauses-for-shards'],
  [
    'A group fetches its shards, and then tells the old owner to delete them.',
    ['pages', 'instructions'],
    'pulls-shards',
  ],
  ['A controller moves one shard after the other.', ['pages', 'instructions'], 'one-by-one'],
].map(([freedom, leftOpenBy, design]) => ({ freedom, leftOpenBy, design }));
