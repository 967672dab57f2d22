package raft

import (
	"testing"
	"time"
)

func TestInitialElection3A(t *testing.T) {
	c := startTestCluster(t)
	if term := c.status(c.awaitLeader()).Term; term < 1 {
		t.Fatalf("the first leader has term %d", term)
	}
}

func TestReElection3A(t *testing.T) {
	c := startTestCluster(t)
	first := c.awaitLeader()
	c.Disconnect(first)
	c.awaitLeader()
	c.Reconnect(first)

	alone := (c.awaitLeader() + 1) % 3
	c.Disconnect(alone)
	time.Sleep(2 * time.Second)
	if c.status(alone).IsLeader {
		t.Fatalf("server %d became leader without a majority", alone)
	}
	c.Reconnect(alone)
	c.awaitLeader()
}

func TestBasicAgree3B(t *testing.T) {
	c := startTestCluster(t)
	for offset, command := range []string{"a", "b", "c"} {
		if index := c.commit(command); index != offset+1 {
			t.Fatalf("%q got index %d, not %d", command, index, offset+1)
		}
	}
}

func TestFailAgree3B(t *testing.T) {
	c := startTestCluster(t)
	c.commit("a")
	absent := (c.awaitLeader() + 1) % 3
	c.Disconnect(absent)
	c.commit("b")
	time.Sleep(time.Second)
	c.Reconnect(absent)
	c.commit("c")
}

// An old leader with a long, outdated log comes back while the new leader is away.
func TestRejoin3B(t *testing.T) {
	c := startTestCluster(t)
	c.commit("a")
	first := c.awaitLeader()
	c.Disconnect(first)
	c.propose(first, "x")
	c.propose(first, "y")
	c.commit("b")

	second := c.awaitLeader()
	c.Disconnect(second)
	c.Reconnect(first)
	c.commit("c")
	c.Reconnect(second)
	c.commit("d")
}

func TestPersist13C(t *testing.T) {
	c := startTestCluster(t)
	c.commit("a")
	c.Restart(0, 1, 2)
	c.commit("b")
	c.Restart(c.awaitLeader())
	c.commit("c")
}
