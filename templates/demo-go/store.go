// A key/value store on three nodes. The primary executes every request, and sends its writes to the backups.
// No backup ever takes over.
package main

var (
	store   = map[int]int{}
	self    string
	primary string
	backups []string
)

// serve handles a client's request.
func serve(client string, request Body) {
	if self == primary {
		reply(client, request, execute(request))
		return
	}
	send(primary, Fields{"type": "forward", "client": client, "request": request})
}

// execute applies a read, a write or a compare-and-set to this node's store.
func execute(request Body) Fields {
	value, exists := store[request.Key]
	if !exists && request.Type != "write" {
		return Fields{"type": "error", "code": 20, "text": "no such key"}
	}
	switch request.Type {
	case "read":
		return Fields{"type": "read_ok", "value": value}
	case "write":
		write(request.Key, request.Value)
		return Fields{"type": "write_ok"}
	case "cas":
		if value != request.From {
			return Fields{"type": "error", "code": 22, "text": "another value"}
		}
		write(request.Key, request.To)
		return Fields{"type": "cas_ok"}
	}
	return Fields{"type": "error", "code": 10, "text": "not supported"}
}

func write(key, value int) {
	store[key] = value
	for _, backup := range backups {
		send(backup, Fields{"type": "replicate", "key": key, "value": value})
	}
}
