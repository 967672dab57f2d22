package labrpc

import (
	"fmt"

	"MODULE/labsnode"
)

// Clerk is the program of a key/value service's client. What its Put and Append return is nobody's business.
func Clerk(get func(key string) string, put, appendTo func(key, value string)) node.Program {
	return node.Program{Call: func(method, args string) string {
		values := node.Values(args)
		key := values[0].(string)
		switch method {
		case "get":
			return node.Quote(get(key))
		case "put":
			put(key, values[1].(string))
		case "append":
			appendTo(key, values[1].(string))
		}
		return "null"
	}}
}

// Replica is a program that tells the state of its Raft, and nothing else.
func Replica(getState func() (int, bool), services ...interface{}) node.Program {
	return node.Program{
		RPC:   Serve(services...),
		State: getState,
		Call: func(method, _ string) string {
			term, isLeader := getState()
			return fmt.Sprintf(`{"term":%d,"isLeader":%t}`, term, isLeader)
		},
	}
}
