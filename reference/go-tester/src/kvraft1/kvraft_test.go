package kvraft

import (
	"fmt"
	"testing"
	"time"

	"6.824/kvsrv1/rpc"
	"6.824/kvtest1"
	"6.824/tester1"
)

const (
	putsPerRound = 5
	roundTimeout = 30 * time.Second
)

// putAndGet writes a key that only this clerk uses, and reads each value back.
func putAndGet(ck kvtest.IKVClerk, key string, from rpc.Tversion) error {
	for version := from; version < from+putsPerRound; version++ {
		written := fmt.Sprint("value ", version+1)
		if err := ck.Put(key, written, version); err != rpc.OK && err != rpc.ErrMaybe {
			return fmt.Errorf("Put(%q) with version %d returned %v", key, version, err)
		}
		if value, current, err := ck.Get(key); err != rpc.OK || value != written || current != version+1 {
			return fmt.Errorf("Get(%q) returned %q, %d, %v after a Put of %q", key, value, current, err, written)
		}
	}
	return nil
}

// runRound runs concurrent clients, which go on from the versions of the round before.
func runRound(t *testing.T, group *tester.Group, clients int, round rpc.Tversion) {
	t.Helper()
	results := make(chan error, clients)
	for i := 0; i < clients; i++ {
		ck := MakeClerk(group.MakeClient(), group.Names)
		key := fmt.Sprint("k", i)
		go func() { results <- putAndGet(ck, key, round*putsPerRound) }()
	}
	timeout := time.After(roundTimeout)
	for i := 0; i < clients; i++ {
		select {
		case err := <-results:
			if err != nil {
				t.Fatal(err)
			}
		case <-timeout:
			t.Fatalf("the clients did not finish within %v", roundTimeout)
		}
	}
}

func TestBasic4B(t *testing.T) {
	runRound(t, tester.StartGroup(t, "kvraft1d", 3, tester.Reliable), 1, 0)
}

func TestUnreliable4B(t *testing.T) {
	runRound(t, tester.StartGroup(t, "kvraft1d", 3, tester.Unreliable), 3, 0)
}

func TestPersistOneClient4B(t *testing.T) {
	group := tester.StartGroup(t, "kvraft1d", 3, tester.Reliable)
	runRound(t, group, 1, 0)
	group.Restart(0, 1, 2)
	runRound(t, group, 1, 1)
}
