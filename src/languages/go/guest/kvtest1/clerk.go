// Package kvtest has what solutions use of the course's tests of key/value services.
package kvtest

import (
	"fmt"
	"time"

	"MODULE/kvsrv1/rpc"
	"MODULE/labsnode"
	"MODULE/tester1"
)

// ElectionTimeout is the time in which a new leader has to be there.
const ElectionTimeout = 1 * time.Second

// IKVClerk is a client of a service whose puts name versions.
type IKVClerk interface {
	Get(string) (string, rpc.Tversion, rpc.Err)
	Put(string, string, rpc.Tversion) rpc.Err
}

func RandValue(n int) string { return tester.Randstring(n) }

// LabsCall carries out one operation that the harness asks for.
func LabsCall(clerk IKVClerk, method, args string) string {
	values := node.Values(args)
	key := values[0].(string)
	switch method {
	case "get":
		value, version, err := clerk.Get(key)
		return fmt.Sprintf(`{"value":%s,"version":%d,"err":%s}`, node.Quote(value), version, node.Quote(string(err)))
	case "put":
		return node.Quote(string(clerk.Put(key, values[1].(string), rpc.Tversion(values[2].(int)))))
	}
	panic("a clerk has no method " + method)
}
