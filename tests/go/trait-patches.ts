import type { Changes } from './changed-reference.ts';

/** A test of a year, its verdict with that year's own tester and native Go 1.26, and what `labs` says besides. */
type Run = readonly [year: number, test: string, native: 'passes' | 'fails', says?: RegExp];

interface TraitPatch {
  name: string;
  /** Paths in `raft` mean `raft1` since 2025. */
  changes: Changes;
  runs: readonly Run[];
  /** The test passes here, with a warning. */
  isForgiven?: true;
  seeksRaces?: true;
}

const CALL = '"Raft.RequestVote", args, reply)';
const TICKER = '\tgo rf.ticker()';
const VOTES = '\tvotes := 1';
const APPLIER = 'func (rf *Raft) applier() {';
const before = (text: string, code: string) => [text, `${code}\n${text}`] as const;
const appliesFirst = (fields: string): Changes => ({
  'raft/raft.go': [APPLIER, `${APPLIER}\nrf.applyCh <- ApplyMsg{${fields}}`],
});

/** Two goroutines use the bytes of a buffer, one after the other, with nothing to order them. */
const racing = (first: string, second: string): Changes => ({
  'raft/raft.go': before(
    TICKER,
    `w := new(bytes.Buffer)
labgob.NewEncoder(w).Encode(make([]byte, 600))
data := w.Bytes()
go func() { ${first} }()
go func() { time.Sleep(time.Millisecond); ${second} }()`,
  ),
});
const RACES = { seeksRaces: true, runs: [[2022, 'TestInitialElection2A', 'fails', /data race/]] } as const;

export const TRAIT_PATCHES: readonly TraitPatch[] = [
  {
    name: 'the arguments are a pointer to a pointer',
    changes: { 'raft/election.go': [CALL, '"Raft.RequestVote", &args, reply)'] },
    runs: [
      [2025, 'TestInitialElection3A', 'fails', /of type \*\*raft.RequestVoteArgs, but .*election.go:75/],
      [2026, 'TestInitialElection3A', 'passes'],
    ],
  },
  {
    name: 'the arguments are a value of another struct',
    changes: {
      'raft/election.go': [
        CALL,
        '"Raft.RequestVote", ballot(*args), reply)',
        ...before('// requestVote asks', 'type ballot RequestVoteArgs'),
      ],
    },
    runs: [
      [2025, 'TestInitialElection3A', 'fails', /of type raft.ballot, but the handler takes \*raft.RequestVoteArgs/],
      [2026, 'TestInitialElection3A', 'passes'],
    ],
  },
  {
    name: 'a handler takes an interface',
    changes: {
      'raft/election.go': [
        '(args *RequestVoteArgs, reply *RequestVoteReply) {',
        '(given any, reply *RequestVoteReply) {\nargs := given.(*RequestVoteArgs)',
      ],
    },
    runs: [
      [2025, 'TestInitialElection3A', 'passes'],
      [2026, 'TestInitialElection3A', 'fails', /the handler takes interface/],
    ],
  },
  {
    name: 'the reply is nil',
    changes: { 'raft/election.go': before('\treply := &', 'rf.peers[peer].Call("Raft.RequestVote", args, nil)') },
    runs: [[2022, 'TestInitialElection2A', 'fails', /passes nil for the reply/]],
  },
  {
    name: 'a field of the reply is unsigned only for the caller',
    changes: {
      'raft/election.go': before(
        '\treply := &',
        'rf.peers[peer].Call("Raft.RequestVote", args, &struct{ Term uint }{})',
      ),
    },
    runs: [[2022, 'TestInitialElection2A', 'fails', /passes a reply of type/]],
  },
  {
    name: 'a reply has a lower-case number',
    changes: { 'raft/election.go': ['type RequestVoteReply struct {', 'type RequestVoteReply struct {\nreason int'] },
    runs: [
      [
        2022,
        'TestInitialElection2A',
        'fails',
        /lower-case field reason of raft.RequestVoteReply.*capitalize.*election.go/,
      ],
      [2026, 'TestInitialElection3A', 'fails', /lower-case field reason/],
    ],
  },
  {
    name: 'lower-case fields are where labgob does not look',
    changes: {
      'raft/election.go': [
        ...['type RequestVoteArgs struct {', 'type RequestVoteArgs struct {\nreason int'],
        ...[
          'type RequestVoteReply struct {',
          'type RequestVoteReply struct {\nreasons []int\nInner struct { N, n int }',
        ],
      ] as [string, string, string, string],
    },
    runs: [[2022, 'TestInitialElection2A', 'passes']],
  },
  {
    name: 'a handler takes a struct with a lower-case string by value',
    changes: {
      'raft/election.go': [
        ...before('\treply := &', 'rf.peers[peer].Call("Raft.Greet", Greeting{}, new(int))'),
        ...before(
          '// requestVote asks',
          'type Greeting struct {\nN int\ntext string\n}\nfunc (rf *Raft) Greet(_ Greeting, _ *int) {}',
        ),
      ],
    },
    runs: [[2022, 'TestInitialElection2A', 'fails', /lower-case field text of raft.Greeting.*election.go/]],
  },
  {
    name: 'saved state is decoded into a struct with a lower-case number',
    changes: {
      'raft/raft.go': before(TICKER, 'labgob.NewDecoder(new(bytes.Buffer)).Decode(&struct{ Term, base int }{})'),
    },
    runs: [[2022, 'TestInitialElection2A', 'fails', /lower-case field base .*raft.go/]],
  },
  {
    name: 'a debugging port and its connection wait at Kill',
    changes: {
      'raft/debug.go': `package raft
import ("log"; "net")
func init() {
	port, _ := net.Listen("tcp", "127.0.0.1:0")
	go func() {
		own, _ := net.Dial("tcp", port.Addr().String())
		log.Fatal(own.Read(make([]byte, 1)))
	}()
	go func() {
		for {
			connection, err := port.Accept()
			if err != nil { log.Fatal(err) }
			defer connection.Close()
		}
	}()
}`,
    },
    runs: [[2022, 'TestInitialElection2A', 'passes']],
  },
  {
    name: 'Make sends on applyCh',
    changes: { 'raft/raft.go': before(TICKER, 'applyCh <- ApplyMsg{}') },
    runs: [
      [2020, 'TestInitialElection2A', 'passes'],
      [2021, 'TestInitialElection2A', 'fails', /does not return.*applyCh/],
      [2022, 'TestBasic3A', 'fails', /does not return.*applyCh/],
    ],
  },
  {
    name: 'index 0 is applied',
    changes: appliesFirst('CommandValid: true'),
    runs: [
      [2021, 'TestSnapshotBasic2D', 'passes'],
      [2022, 'TestBasicAgree2B', 'passes'],
      [2022, 'TestSnapshotBasic2D', 'fails', /applied index 0/],
    ],
  },
  {
    name: 'an empty snapshot is applied',
    changes: appliesFirst('SnapshotValid: true'),
    runs: [
      [2022, 'TestBasicAgree2B', 'passes'],
      [2022, 'TestSnapshotBasic2D', 'fails', /snapshot/],
    ],
  },
  {
    name: 'CondInstallSnapshot refuses',
    changes: { 'raft/snapshot.go': ['\treturn true', '\treturn false'] },
    runs: [
      [2022, 'TestSnapshotInstall2D', 'fails', /skipped/],
      [2024, 'TestSnapshotInstall3D', 'passes'],
    ],
  },
  {
    name: 'Kill panics',
    changes: { 'raft/raft.go': ['rf.dead.Store(true)', 'panic("killed")'] },
    isForgiven: true,
    runs: [
      [2025, 'TestInitialElection3A', 'fails', /after Kill/],
      [2026, 'TestInitialElection3A', 'passes'],
    ],
  },
  {
    name: 'types are registered after Raft has read its log',
    changes: {
      'kvraft1/server.go': [
        'labgob.Register(rpc.PutArgs{})',
        '',
        ...before('\treturn []any{kv', 'for _, each := range []any{rpc.PutArgs{}} { labgob.Register(each) }'),
      ],
    },
    runs: [
      [2025, 'TestPersistOneClient4B', 'passes'],
      [2026, 'TestPersistOneClient4B', 'fails', /before it starts Raft/],
    ],
  },
  {
    name: 'the time of the last contact is a package variable',
    changes: {
      'raft/raft.go': ['rf.lastHeard', 'lastHeard'],
      'raft/election.go': ['rf.lastHeard', 'lastHeard', ...before('type RequestVoteArgs', 'var lastHeard time.Time')],
    },
    isForgiven: true,
    runs: [
      [2025, 'TestManyElections3A', 'fails', /package variable lastHeard.*election.go:14/],
      [2026, 'TestManyElections3A', 'passes'],
    ],
  },
  {
    name: 'package variables are harmless, and a type is registered with both gob and labgob',
    changes: {
      'raft/election.go': before(VOTES, 'rf.account()'),
      'raft/account.go': `package raft

import ("encoding/gob"; "fmt"; "math/rand"; "sync"; "sync/atomic"; "time"; "6.824/labgob")

var (
	guard    sync.Mutex
	ids      int64
	majority int
	latest   time.Time
	terms    = map[int]int{}
	source   = rand.New(rand.NewSource(1))
)

func (rf *Raft) account() int {
	gob.Register(Entry{})
	labgob.Register(Entry{})
	guard.Lock()
	defer guard.Unlock()
	if latest.IsZero() { latest = time.Now() }
	fmt.Println(time.Since(latest))
	latest, majority, terms[rf.me] = time.Now(), len(rf.peers)/2+1, rf.currentTerm
	return int(atomic.AddInt64(&ids, 1)) + majority + terms[rf.me] + source.Intn(9)
}
`,
    },
    runs: [[2022, 'TestManyElections2A', 'passes']],
  },
  {
    name: 'the clerks inside servers take their ids from a package variable',
    changes: {
      'shardctrler/client.go': ['rsm.NewOpId()', 'rsm.OpId{ClientId: nextId()}'],
      'shardctrler/ids.go': `package shardctrler
import "sync/atomic"
var clerks int32
func nextId() int64 { return int64(atomic.AddInt32(&clerks, 1)) }
`,
    },
    runs: [[2022, 'TestJoinLeave', 'passes']],
  },
  {
    name: 'the ticker sleeps, and then asks whether its deadline is past',
    changes: {
      'raft/election.go': before(
        'for !rf.killed() {',
        `for !rf.killed() {
  wait := randomElectionTimeout().Truncate(time.Millisecond)
  rf.mu.Lock(); rf.resetElectionTimer(); rf.mu.Unlock()
  time.Sleep(wait)
  rf.mu.Lock()
  if rf.role != leader && time.Since(rf.lastHeard) > wait { rf.startElection() }
  rf.mu.Unlock()
}`,
      ),
    },
    runs: [[2022, 'TestReElection2A', 'passes']],
  },
  {
    name: 'the seed of the election timeouts is the millisecond',
    changes: { 'raft/election.go': ['rand.Int63n', 'rand.New(rand.NewSource(time.Now().UnixMilli())).Int63n'] },
    runs: [[2026, 'TestReElection3A', 'passes']],
  },
  {
    name: 'the fields of the persister have other names',
    changes: { 'raft/persister.go': ['raftstate', 'kept', 'ps.snapshot', 'ps.image', '\tsnapshot ', '\timage '] },
    runs: [[2022, 'TestSnapshotAllCrash2D', 'passes']],
  },
  {
    name: 'the persister keeps its bytes in an array',
    changes: {
      'raft/persister.go': ['ps.raftstate', 'ps.all[0]', 'ps.snapshot', 'ps.all[1]', '\tsnapshot  ', '\tall [2]'],
    },
    runs: [[2022, 'TestSnapshotAllCrash2D', 'passes']],
  },
  {
    name: 'a buffer is used again with a persister that does not copy',
    changes: {
      'raft/persister.go': ['append([]byte(nil), data...)', 'data'],
      'raft/raft.go': [
        ...before('\tlastCall ', 'buffer []byte'),
        'rf.persister.SaveRaftState(rf.encodeState())',
        'if !rf.killed() { rf.buffer = append(rf.buffer[:0], rf.encodeState()...); rf.persister.SaveRaftState(rf.buffer) }',
      ],
    },
    runs: [[2020, 'TestPersist12C', 'passes']],
  },
  {
    name: 'the persister has an added method',
    changes: {
      'raft/persister.go': before('func clone', 'func (ps *Persister) Keep(b []byte) { ps.raftstate = clone(b) }'),
      'raft/raft.go': ['SaveRaftState', 'Keep'],
    },
    isForgiven: true,
    runs: [[2022, 'TestPersist12C', 'fails', /added method Keep.*raft.go:148/]],
  },
  {
    name: 'the persister keeps its snapshot for nil',
    changes: {
      'raft/persister.go': ['ps.snapshot = clone(snapshot)', 'if snapshot != nil { ps.snapshot = clone(snapshot) }'],
      'raft/raft.go': ['SaveRaftState(rf.encodeState())', 'SaveStateAndSnapshot(rf.encodeState(), nil)'],
    },
    isForgiven: true,
    runs: [[2022, 'TestSnapshotAllCrash2D', 'fails', /nil snapshot keeps the old one/]],
  },
  {
    name: 'gob encodes bytes that another goroutine changes',
    changes: racing('labgob.NewEncoder(new(bytes.Buffer)).Encode(data)', 'data[300]++'),
    ...RACES,
  },
  {
    name: 'an RPC sends bytes that another goroutine changes',
    changes: racing(
      'peers[me].Call("Raft.InstallSnapshot", &InstallSnapshotArgs{Term: -1, Data: data}, &InstallSnapshotReply{})',
      'data[300]++',
    ),
    ...RACES,
  },
  {
    name: 'gob decodes bytes that another goroutine changes',
    changes: racing('labgob.NewDecoder(bytes.NewBuffer(data)).Decode(new([]byte))', 'data[300]++'),
    ...RACES,
  },
  {
    name: 'gob writes over bytes that another goroutine reads',
    changes: racing('w.Reset(); labgob.NewEncoder(w).Encode(make([]byte, 500))', 'log.Print(data[300])'),
    ...RACES,
  },
];

/** The changes and the layout for `changedReference`. */
export function inYear({ changes }: TraitPatch, year: number): [Changes, 'until 2024' | 'since 2025'] {
  if (year < 2025) return [changes, 'until 2024'];
  const moved = Object.entries(changes).map(([path, change]) => [path.replace(/^raft\//, 'raft1/'), change]);
  return [Object.fromEntries(moved), 'since 2025'];
}
