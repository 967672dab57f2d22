package shardkv

import (
	"bytes"

	"6.824/kvraft"
	"6.824/labgob"
	"6.824/rsm"
	"6.824/shardctrler"
)

// machine is the replicated state of a group: its configuration, the shards that it holds, and those that it has yet
// to hand over.
type machine struct {
	Config shardctrler.Config
	// Owners has the group that each shard was assigned to last: a shard that nobody serves for a while stays there.
	Owners  [shardctrler.NShards]int
	Held    map[int]*kvraft.Store // by shard; those of this group whose data is here
	Leaving []departure
}

// departure is a shard that this group has given away, until the new owner has it for certain.
type departure struct {
	ShardMove
	Store   *kvraft.Store // does not change any more
	Servers []string      // of the new owner
}

// groupMachine keeps the id out of the snapshot, because MIT's labgob panics when it decodes into a lower-case field.
type groupMachine struct {
	gid int
	machine
}

func newMachine(gid int) *groupMachine {
	return &groupMachine{gid, machine{Held: map[int]*kvraft.Store{}}}
}

func (m *groupMachine) Apply(op rsm.Operation) rsm.Reply {
	switch op := op.(type) {
	case kvraft.GetArgs:
		return m.access(key2shard(op.Key), op)
	case kvraft.PutAppendArgs:
		return m.access(key2shard(op.Key), op)
	case adoptConfig:
		m.adopt(op.Config)
	case InstallShardArgs:
		m.install(op)
		if !m.hasReceived(op.ShardMove) {
			return rsm.Reply{Err: ErrNotReady}
		}
	case dropShard:
		m.drop(op.ShardMove)
	}
	return rsm.Reply{Err: rsm.OK}
}

// access serves shard by shard: one that is still missing keeps nobody waiting for the others. Only here is it
// certain whether the group has the shard: it may have gone since the request came in.
func (m *groupMachine) access(shard int, op rsm.Operation) rsm.Reply {
	if m.Config.Shards[shard] != m.gid || m.Held[shard] == nil {
		return rsm.Reply{Err: ErrWrongGroup}
	}
	return m.Held[shard].Apply(op)
}

// adopt goes over to the next configuration, but finishes one before the next: a shard to give away later must have
// arrived first. The same configuration may be in the log twice, proposed by two leaders.
func (m *groupMachine) adopt(config shardctrler.Config) {
	if config.Num != m.Config.Num+1 || !m.isComplete() {
		return
	}
	for shard, owner := range config.Shards {
		if owner == 0 {
			continue
		}
		if store := m.Held[shard]; store != nil && owner != m.gid {
			m.Leaving = append(m.Leaving, departure{ShardMove{config.Num, shard}, store, config.Groups[owner]})
			delete(m.Held, shard)
		}
		if owner == m.gid && m.Owners[shard] == 0 {
			m.Held[shard] = kvraft.NewStore() // was never assigned before: there is no data to wait for
		}
		m.Owners[shard] = owner
	}
	m.Config = config
}

// isComplete tells whether all shards of this group have arrived.
func (m *groupMachine) isComplete() bool {
	for shard := range m.Config.Shards {
		if m.isAwaited(shard) {
			return false
		}
	}
	return true
}

func (m *groupMachine) isAwaited(shard int) bool {
	return m.Config.Shards[shard] == m.gid && m.Held[shard] == nil
}

// install ignores late copies of what arrived long ago. It copies the data, which is also in the log.
func (m *groupMachine) install(args InstallShardArgs) {
	if args.ConfigNum == m.Config.Num && m.isAwaited(args.Shard) {
		m.Held[args.Shard] = args.Store.Clone()
	}
}

// hasReceived tells whether the shard is safe here, whatever happens to its previous owner.
func (m *groupMachine) hasReceived(move ShardMove) bool {
	return move.ConfigNum < m.Config.Num || move.ConfigNum == m.Config.Num && !m.isAwaited(move.Shard)
}

// drop makes a new list: others may be reading the old one.
func (m *groupMachine) drop(move ShardMove) {
	var rest []departure
	for _, departure := range m.Leaving {
		if departure.ShardMove != move {
			rest = append(rest, departure)
		}
	}
	m.Leaving = rest
}

func (m *groupMachine) Encode() []byte {
	var b bytes.Buffer
	labgob.NewEncoder(&b).Encode(&m.machine)
	return b.Bytes()
}

func (m *groupMachine) Restore(snapshot []byte) {
	*m = *newMachine(m.gid)
	labgob.NewDecoder(bytes.NewReader(snapshot)).Decode(&m.machine)
}
