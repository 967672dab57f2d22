import { describe, expect, test } from 'vitest';
import { labs } from '../../cli/labs.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';

testOnlyPorts();

/** Each of these counters gives out the ids 1, 2, 3 and so on. */
const COUNTERS = `package kvraft

import (
	"fmt"
	"sync/atomic"
)

var (
	plain       int
	narrow      uint16
	old         int32
	typed       atomic.Int64
	even        int
	key         int
	taken       = map[int]bool{}
)

func ids() []int {
	plain++
	narrow += 1
	even += 2
	key++
	taken[key] = true
	return []int{plain, int(narrow), int(atomic.AddInt32(&old, 1)), int(typed.Add(1)), even / 2, key}
}

func takeIDs() {
	fmt.Println("ids", ids())
}
`;

describe.skipIf(!hasGo())('package counters in Go', () => {
  const changes = {
    'kvraft/counters.go': COUNTERS,
    'kvraft/server.go': ['replica := rsm.', 'takeIDs()\nreplica := rsm.'],
    'kvraft/client.go': ['write(args PutAppendArgs) {', 'write(args PutAppendArgs) {\ntakeIDs()'],
  } as const;

  test.each(['test', 'ci --strict-isolation'])(
    'give servers, restarted servers and clerks the ids of one process under labs %s',
    async (command) => {
      const line = `${command} 3A/persist-one-client --course 2022 --seeds 1 --jobs 1 --no-race -v --no-fold`;
      const { stdout, stderr, exitCode } = await labs(line.split(' '), { cwd: changedReference(changes) });
      const taken = stdout.match(/(?<=ids \[)[\d ]+/g) ?? [];
      expect(taken.length, (stdout + stderr).slice(-1_000)).toBeGreaterThan(20);
      expect(taken).toEqual(taken.map((_, at) => `${at + 1} `.repeat(6).trim()));
      expect(exitCode).toBe(0);
    },
  );
});
