package node

import (
	"reflect"
	"runtime"
)

// followed is the result of a constructor. It is kept even if nobody records, so that the same memory is freed.
type followed struct {
	goValue
	// Of the outline that labs has.
	hash uint64
}

var (
	servers           [256]followed
	serverCount       int
	hasTooManyServers bool
	// A ring of the last receivers of RPCs.
	watched      [64]interface{}
	watchedCount int
)

// Watch lets a failure show what a pointer holds at the end of the process.
func Watch(_ string, value interface{}) {
	if isVirtual {
		watched[watchedCount%len(watched)] = value
		watchedCount++
	}
}

func tellWatched() {
	beginNote("watched")
	for i := range watched {
		writeWhole(valueIn(&watched[(watchedCount+i)%len(watched)]), display)
	}
	sendNote()
}

// serverIn takes the address of a result, and returns the struct that it points to. Only a constructor has such a result.
func serverIn(result goValue) goValue {
	if result.kind() != reflect.Ptr {
		return goValue{}
	}
	if result = result.content(); result.kind() == reflect.Interface {
		result = result.content()
	}
	if result.kind() != reflect.Ptr || result.element.kind() != reflect.Struct || !runtime.LabsIsInHeap(result.address()) {
		return goValue{}
	}
	return result.content()
}

func followResult(result goValue) {
	server := serverIn(result)
	if server.goType == nil || indexOf(server) >= 0 {
		return
	}
	if serverCount == len(servers) {
		hasTooManyServers = true
		return
	}
	servers[serverCount] = followed{goValue: server}
	serverCount++
}

func unfollow(receiver goValue) {
	if receiver.kind() != reflect.Ptr {
		return
	}
	if i := indexOf(receiver.content()); i >= 0 {
		serverCount--
		servers[i] = servers[serverCount]
		servers[serverCount] = followed{}
	}
}

func indexOf(server goValue) int {
	for i := range servers[:serverCount] {
		if servers[i].goValue == server {
			return i
		}
	}
	return -1
}

// lookAtServers sends the outlines that have changed.
func lookAtServers() {
	for i := range servers[:serverCount] {
		server := &servers[i]
		address := interface{}(uintptr(server.at))
		beginNote("outline")
		start := note.length
		writeWhole(valueIn(&address), identity)
		writeWhole(server.goValue, outline)
		if hash := hashOf(note.bytes[start:note.length]); hash != server.hash {
			server.hash = hash
			sendNote()
		}
	}
}

// hashOf is FNV-1a.
func hashOf(bytes []byte) uint64 {
	hash := uint64(14695981039346656037)
	for _, b := range bytes {
		hash = (hash ^ uint64(b)) * 1099511628211
	}
	return hash
}
