// Correct designs that go on as late as their contract allows, written as changes of the references (`changeFiles`).

/** A group finishes its handovers before the next configuration, and serves only clerks that know its own one. */
export const ONE_CONFIG_AT_A_TIME = {
  'kvraft/common.go': [
    '\tKey string\n',
    '\tKey string\n\tConfig int\n',
    '\tIsAppend bool\n',
    '\tIsAppend bool\n\tConfig int\n',
  ],
  'shardkv/client.go': [
    'if reply := group.Call(',
    `switch args := args.(type) {
			case *kvraft.GetArgs:
				args.Config = ck.config.Num
			case *kvraft.PutAppendArgs:
				args.Config = ck.config.Num
			}
			if reply := group.Call(`,
  ],
  'shardkv/machine.go': [
    'key2shard(op.Key), op)',
    'key2shard(op.Key), op.Config, op)',
    'access(shard int, op',
    'access(shard, clerksConfig int, op',
    'if m.Config.Shards[shard] != m.gid ||',
    'if clerksConfig != m.Config.Num || m.Config.Shards[shard] != m.gid ||',
    '\treturn true\n',
    '\treturn len(m.Leaving) == 0\n',
  ],
};

/** A group serves nothing until all its shards have come and gone. */
export const PAUSES_DURING_CHANGE = {
  'shardkv/machine.go': [
    'if m.Config.Shards[shard] != m.gid ||',
    'if !m.isComplete() || m.Config.Shards[shard] != m.gid ||',
    '\treturn true\n',
    '\treturn len(m.Leaving) == 0\n',
  ],
};

/** The same in TypeScript, where a group that only gives shards away must keep serving. */
export const PAUSES_FOR_SHARDS = {
  'shardkv/shard-machine.ts': [
    'return this.isAssigned(shard) && this.held.has(shard);',
    'return this.isAssigned(shard) && this.hasAllItsShards();',
    'config.num === this.config.num + 1 &&',
    'config.num === this.config.num + 1 && this.leaving.length === 0 &&',
  ],
  'shardkv/reconfiguration.ts': [
    '!this.replica.isLeader() ||',
    '!this.replica.isLeader() || this.machine.departures.length > 0 ||',
  ],
};

/** A leader has at most one call underway to each follower, even if that is a heartbeat. */
export const ONE_CALL_AT_A_TIME = {
  'raft/replication.go': [
    'if peer != rf.me {\n',
    `if rf.replicate(peer); peer != rf.me && rf.underway[peer] == 0 {
				rf.lastCall++
				rf.underway[peer] = rf.lastCall
`,
  ],
};

/** A request waits for as long as its server believes that it leads, and the clerk waits for the reply. */
export const WAITS_AT_OLD_LEADER = {
  'rsm/rsm.go': [
    '= time.Second',
    '= 24 * time.Hour',
    '\treturn index, term, reply',
    '\tif !isLeader {\n\t\tterm = -1\n\t}\n\treturn index, term, reply',
  ],
};
