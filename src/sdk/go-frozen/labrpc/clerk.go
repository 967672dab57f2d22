package labrpc

import "MODULE/labsnode"

// Clerk is a client of a key/value service. What its Put and Append return is nobody's business.
type Clerk struct {
	Get         func(key string) string
	Put, Append func(key string, value string)
}

// CallClerk carries out one operation that the harness asks for.
func CallClerk(clerk Clerk, method, args string) string {
	values := node.Values(args)
	key := values[0].(string)
	switch method {
	case "get":
		return node.Quote(clerk.Get(key))
	case "put":
		clerk.Put(key, values[1].(string))
	case "append":
		clerk.Append(key, values[1].(string))
	}
	return "null"
}
