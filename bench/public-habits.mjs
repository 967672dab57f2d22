/**
 * Habits of public solutions, written anew as changes of the Go reference, with the tests that come closest to them:
 * `[habit, lab, tests, changes, seeds, tests that are too hard for it]`.
 *
 * @param isForWholeLab leaves out the checks that hold only in those tests.
 */
export const publicHabits = (isForWholeLab) => [
  [
    'a worker tries a call again, with longer and longer pauses',
    'mapreduce',
    ['lost-reply', 'unreliable'],
    {
      'mr/worker.go': ['!call(', '!callAgain('],
      'mr/again.go': `package mr

import "time"

func callAgain(method string, args, reply any) bool {
	for pause := 100 * time.Millisecond; pause < 2*time.Second; pause *= 2 {
		if call(method, args, reply) {
			return true
		}
		time.Sleep(pause)
	}
	return false
}
`,
    },
  ],
  [
    'a worker tries a call again every second, until dialing fails as in the handout',
    'mapreduce',
    ['lost-reply'],
    {
      'mr/worker.go': [
        'if !call("Coordinator.NextTask", task, &next) {\n\t\t\treturn',
        'for !call("Coordinator.NextTask", task, &next) {\ntime.Sleep(time.Second)',
        '"sort"',
        '"sort"; "time"',
      ],
      'mr/rpc.go': ['\t\treturn false', 'log.Fatal("dialing:", err)', '"net/rpc"', '"log"; "net/rpc"'],
    },
  ],
  [
    'a worker asks for every word whether two files exist',
    'mapreduce',
    ['wc'],
    {
      'mr/worker.go': [
        '% task.NReduce\n',
        `% task.NReduce
		os.Stat("stop")
		os.Stat(intermediateName(task.Number, reduce))
		if ${!isForWholeLab} && time.Since(began) > taskTimeout { // Other tests of the lab hold workers up.
			panic("this task has gone to another worker")
		}
`,
        '\tparts :=',
        'began := time.Now(); parts :=',
        '"sort"',
        '"sort"; "time"',
      ],
    },
  ],
  [
    'intermediate files begin with mr-out, and the coordinator removes them in the end',
    'mapreduce',
    ['wc', 'straggler'],
    {
      'mr/worker.go': ['"mr-%d-%d"', '"mr-out-%d-%d"'],
      'mr/coordinator.go': [
        'return isDone(c.maps) && isDone(c.reduces)',
        `for i := 0; isDone(c.reduces) && i < len(c.maps)*len(c.reduces); i++ {
		os.Remove(intermediateName(i/len(c.reduces), i%len(c.reduces)))
	}
	return isDone(c.reduces)`,
      ],
    },
    1,
    // A worker may exit before the files are removed. The course's script then reads them, too, unless -race delays that exit.
    ['mapreduce/early-exit', 'mapreduce/indexer'],
  ],
  [
    'temporary files are in the folder of the system, and have the names of output and of the host',
    'mapreduce',
    ['crash-in-write'],
    {
      'mr/worker.go': [
        'file, err := os.CreateTemp(".", "tmp-"+name+"-")',
        'host, err := os.Hostname()\ncheck(err)\nfile, err := os.CreateTemp("", name+"-"+host+"-*")',
      ],
    },
  ],
  [
    'election timeouts are those of the paper, drawn anew every 10 ms, and only heartbeats repair a log',
    'raft',
    ['log/stale-campaigner', 'election/split-votes', 'snapshots/snapshot-install'],
    {
      'raft/election.go': [
        '400 * time',
        '150 * time',
        '800 * time',
        '300 * time',
        '>= rf.electionTimeout',
        '>= randomElectionTimeout()',
        'time.Until(rf.lastHeard.Add(rf.electionTimeout))',
        '10 * time.Millisecond',
      ],
      'raft/replication.go': [
        '100 * time',
        '125 * time',
        '\trf.replicate(peer)\n',
        '',
        'if peer != rf.me {',
        'if rf.replicate(peer); peer != rf.me {',
      ],
      'raft/raft.go': ['rf.replicate(peer)', '_ = peer'],
    },
    3,
    // Leaders change too often on a lossy network. The course's own tester finds no agreement either, in 3 of 40 runs of the
    // first test, 10 of 120 of the second, and 6 of 1,154 of the third.
    [
      'raft/persistence/figure-8-unreliable',
      'raft/snapshots/snapshot-install-unreliable',
      'raft/snapshots/snapshot-install-unreliable-crash',
    ],
  ],
  [
    'a context ends a call after 200 ms',
    'raft',
    ['election/late-requests', 'persistence/figure-8-unreliable'],
    {
      'raft/election.go': ['rf.peers[peer].Call(', 'callBriefly(rf.peers[peer], '],
      'raft/replication.go': ['rf.peers[peer].Call(', 'callBriefly(rf.peers[peer], '],
      'raft/briefly.go': `package raft

import (
	"context"
	"time"

	"6.824/labrpc"
)

func callBriefly[R any](peer *labrpc.ClientEnd, method string, args any, reply *R) bool {
	limit, cancel := context.WithTimeout(context.Background(), 200*time.Millisecond)
	defer cancel()
	var own R
	done := make(chan bool, 1)
	go func() { done <- peer.Call(method, args, &own) }()
	select {
	case <-limit.Done():
		return false
	case ok := <-done:
		*reply = own
		return ok
	}
}
`,
    },
  ],
  [
    'a candidate repeats a request that failed, also when its term is over',
    'raft',
    ['election/one-voter', 'election/late-requests'],
    {
      'raft/election.go': [
        'if !rf.peers[peer].Call("Raft.RequestVote", args, reply) {\n\t\treturn',
        'for left := 2; !rf.peers[peer].Call("Raft.RequestVote", args, reply); left-- {\nif left == 0 { return }',
      ],
    },
  ],
  [
    'a new leader appends a no-op entry',
    'raft',
    ['log/rejoin', 'persistence/figure-8-commit'],
    {
      'raft/replication.go': [
        'go rf.sendHeartbeats(',
        'rf.log.append(Entry{Term: rf.currentTerm}); rf.persist(); go rf.sendHeartbeats(',
      ],
    },
    1,
    // These tests of the course expect fixed indices, also in the original.
    ['basic-agree', 'rpc-bytes', 'follower-failure', 'leader-failure', 'fail-no-agree'].map(
      (name) => `raft/log/${name}`,
    ),
  ],
  [
    'a server hands its snapshot to the service after a restart',
    'raft',
    ['snapshots/snapshot-init', 'snapshots/snapshot-all-crash'],
    { 'raft/raft.go': ['= lastIncludedIndex, lastIncludedIndex', '= lastIncludedIndex, 0'] },
  ],
  [
    'new entries wait for the next heartbeat',
    'raft',
    ['log/leader-again', 'log/start-in-flight', 'persistence/figure-8-commit'],
    { 'raft/raft.go': ['rf.replicate(peer)', '_ = peer'] },
  ],
  [
    'the applier looks for work every 15 ms, and GetState takes a lock for readers',
    'raft',
    ['log/slow-service', 'snapshots/snapshot-in-turn'],
    {
      'raft/raft.go': [
        'rf.canApply.Wait()',
        'rf.mu.Unlock(); time.Sleep(15 * time.Millisecond); rf.mu.Lock()',
        'sync.Mutex',
        'sync.RWMutex',
        'rf.mu.Lock()\n\tdefer rf.mu.Unlock()\n\treturn rf.currentTerm',
        'rf.mu.RLock()\n\tdefer rf.mu.RUnlock()\n\treturn rf.currentTerm',
      ],
    },
  ],
  [
    'a package uses a type and a constant of a tester that does not compile here',
    'raft',
    ['election/initial-election'],
    {
      'raft/config.go': `package raft

import "6.824/labrpc"

const Servers = 3

type Inc struct{ By int }

type config struct{ net *labrpc.OnlyInTheCourse }
`,
      'raft/uses.go': 'package raft\n\nvar _ = Inc{By: Servers}\n',
    },
  ],
];
