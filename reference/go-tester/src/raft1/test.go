package raft

import (
	"testing"
	"time"

	"6.824/tester1"
)

const (
	testPollInterval = 50 * time.Millisecond
	// After this time, a command that has not been applied is proposed again.
	testRetryInterval = 2 * time.Second
	testPatience      = 10 * time.Second
)

// testCluster is three servers, and what the test has seen of them.
type testCluster struct {
	*tester.Group
	t         *testing.T
	leaders   map[int]int // by term
	committed map[int]any // by index
}

func startTestCluster(t *testing.T) *testCluster {
	return &testCluster{tester.StartGroup(t, "raft1d", 3, tester.Reliable), t, map[int]int{}, map[int]any{}}
}

// status also checks election safety and state machine safety (Figure 3).
func (c *testCluster) status(server int) (status ServerStatus) {
	c.t.Helper()
	c.Ask(server, "TestServer.Status", true, &status)
	if status.IsLeader {
		if other, ok := c.leaders[status.Term]; ok && other != server {
			c.t.Fatalf("servers %d and %d both lead in term %d", other, server, status.Term)
		}
		c.leaders[status.Term] = server
	}
	for offset, message := range status.Applied {
		index := message.CommandIndex
		if index != offset+1 {
			c.t.Fatalf("server %d applied index %d after index %d", server, index, offset)
		}
		if earlier, ok := c.committed[index]; ok && earlier != message.Command {
			c.t.Fatalf("server %d applied %q at index %d, where %q was committed", server, message.Command, index, earlier)
		}
		c.committed[index] = message.Command
	}
	return status
}

// awaitLeader returns a leader whose term all connected servers share.
func (c *testCluster) awaitLeader() int {
	c.t.Helper()
	for start := time.Now(); time.Since(start) < testPatience; time.Sleep(testPollInterval) {
		found := -1
		terms := map[int]bool{}
		for _, server := range c.Connected() {
			status := c.status(server)
			terms[status.Term] = true
			if status.IsLeader {
				found = server
			}
		}
		if found >= 0 && len(terms) == 1 {
			return found
		}
	}
	c.t.Fatalf("no leader was elected within %v", testPatience)
	return -1
}

// propose returns the command's index, or 0 if the server is not the leader.
func (c *testCluster) propose(server int, command string) (index int) {
	c.t.Helper()
	c.Ask(server, "TestServer.Propose", command, &index)
	return index
}

// commit returns the command's index, once all connected servers have applied it.
func (c *testCluster) commit(command string) int {
	c.t.Helper()
	for start := time.Now(); time.Since(start) < testPatience; time.Sleep(testPollInterval) {
		index := c.propose(c.awaitLeader(), command)
		if index > 0 && c.awaitApplied(index) && c.committed[index] == command {
			return index
		}
	}
	c.t.Fatalf("the servers did not agree on %q within %v", command, testPatience)
	return 0
}

func (c *testCluster) awaitApplied(index int) bool {
	c.t.Helper()
	start := time.Now()
	for _, server := range c.Connected() {
		for len(c.status(server).Applied) < index {
			if time.Since(start) > testRetryInterval {
				return false
			}
			time.Sleep(testPollInterval)
		}
	}
	return true
}
