// Package lock believes no reply to a put: it reads who holds the lock until that is right.
package lock

import (
	"time"

	"6.824/kvtest1"
)

type Lock struct {
	ck    kvtest.IKVClerk
	name  string
	badge string
}

func MakeLock(ck kvtest.IKVClerk, lockname string) *Lock {
	return &Lock{ck: ck, name: lockname, badge: kvtest.RandValue(12)}
}

func (lk *Lock) Acquire() {
	for {
		switch holder, version, _ := lk.ck.Get(lk.name); holder {
		case lk.badge:
			return
		case "":
			lk.ck.Put(lk.name, lk.badge, version)
		default:
			time.Sleep(20 * time.Millisecond)
		}
	}
}

func (lk *Lock) Release() {
	for {
		holder, version, _ := lk.ck.Get(lk.name)
		if holder != lk.badge {
			return
		}
		lk.ck.Put(lk.name, "", version)
	}
}
