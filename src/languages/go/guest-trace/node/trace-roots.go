package node

import (
	"reflect"
	"runtime"
)

// A root is the result of a constructor. After each statement that may have written to it, the fields in question are walked
// again. So a change belongs to that statement.
type root struct {
	goValue
	isAnnounced, isStale bool
	states               [fieldsMax]fieldState
}

type fieldState struct {
	// The number of its value when it was last walked.
	part uint64
	// The site that may have written to it since then.
	writer uint64
}

const (
	fieldsMax = 128
	// These stand in place of a writer's site.
	nobody, somebody = 0, 1
	// The later writes of a loop are looked at together, at the next note or before another statement that writes.
	looksPerSite = 4
)

var (
	roots         [256]root
	rootCount     int
	hasStaleRoots bool
	// By the hash of a site: the looks that it has had since the last note.
	looks [256]uint8
)

// Follow is put after the statement of a constructor that defines its result. It takes the variable's address.
//
//go:noinline
func Follow(site uint64, result interface{}) {
	if isTracing() {
		if own := rootFor(valueIn(&result)); own != nil {
			own.touch(0, len(own.fields), site)
			runtime.LabsOnSystemStack(lookAtRoots)
		}
	}
}

// KeepRaft takes the addresses of the results of Raft's constructor, whose own note announces them.
//
//go:noinline
func KeepRaft(results ...interface{}) {
	if len(results) > 0 {
		Follow(somebody, results[0])
	}
}

// announce makes roots of the result of any other constructor.
func announce(v goValue) {
	if v.kind() == reflect.Slice && v.element.kind() == reflect.Interface {
		for list, i := *(*goList)(v.at), 0; i < list.length; i++ {
			announce(goValue{at: list.first}.part(v.element, uintptr(i)*v.element.size))
		}
	} else if own := rootFor(v); own != nil && !own.isAnnounced {
		own.isAnnounced = true
		// The other roots now only point to it.
		for i := 0; records && i < rootCount; i++ {
			roots[i].touch(0, len(roots[i].fields), somebody)
		}
		Enter("root", uintptr(own.at), own.name())
	}
}

// Forget is put into Kill.
//
//go:noinline
func Forget(receiver interface{}) {
	if own := rootOf(valueIn(&receiver)); own != nil {
		own.remove()
	}
}

func (r *root) remove() {
	rootCount--
	*r = roots[rootCount]
	roots[rootCount] = root{}
}

// rootFor makes a root of the struct that a value leads to, unless it is one. It returns nil if it cannot.
func rootFor(v goValue) *root {
	for v.kind() == reflect.Ptr || v.kind() == reflect.Interface {
		v = v.content()
	}
	if v.kind() != reflect.Struct || rootOf(v) != nil || len(v.fields) > fieldsMax || !runtime.LabsIsInHeap(v.at) {
		return rootOf(v)
	}
	if rootCount == len(roots) {
		commonestRoot().drop()
	}
	roots[rootCount].goValue = v
	rootCount++
	return rootOf(v)
}

// commonestRoot returns the last root of the most common type. A client may make a new clerk for each operation, and no
// server should have to make room for these.
func commonestRoot() (found *root) {
	for i, most := rootCount-1, 0; i >= most; i-- {
		count := 0
		for j := range roots[:i+1] {
			if roots[j].goType == roots[i].goType {
				count++
			}
		}
		if count > most {
			found, most = &roots[i], count
		}
	}
	return found
}

// drop removes a root that may still change, and tells the host that its value is unknown from now on.
func (r *root) drop() {
	if isTracing() {
		changes.number(nilValue)
		changes.number(uint64(uintptr(r.at)))
		changes.number(somebody)
		changes.number(unreadValue)
	}
	r.remove()
}

func rootOf(v goValue) *root {
	if v.kind() == reflect.Ptr {
		v = v.content()
	}
	for i := range roots[:rootCount] {
		if roots[i].goValue == v {
			return &roots[i]
		}
	}
	return nil
}

// Write is Line for a statement that may write.
//
//go:noinline
func Write(site uint64) bool {
	if hasStaleRoots && isTracing() && *looksOf(site) < looksPerSite {
		runtime.LabsOnSystemStack(lookAtRoots)
	}
	return Line(site)
}

// Wrote is put after a statement, for each of its targets. The target begins with base.field, and isWhole says that it ends there.
// A write through another variable may reach any field of the function's receiver, or of any root if that is none.
//
//go:noinline
func Wrote(site uint64, base interface{}, field string, isWhole bool, receiver interface{}) bool {
	if rootCount == 0 || !isTracing() {
		return true
	}
	holder := valueIn(&base)
	if holder.kind() == reflect.Ptr && holder.element.kind() == reflect.Ptr {
		holder = holder.content()
	}
	index := indexOfField(holder, field)
	if own := rootOf(holder); own != nil && index >= 0 {
		own.touch(index, index+1, site)
	} else if index >= 0 && isWhole && isOutsideRoots(holder) {
		return true
	} else {
		own := rootOf(valueIn(&receiver))
		for i := range roots[:rootCount] {
			if each := &roots[i]; own == nil || own == each {
				each.touch(0, len(each.fields), site)
			}
		}
	}
	if count := looksOf(site); *count < looksPerSite {
		*count++
		runtime.LabsOnSystemStack(lookAtRoots)
	}
	return true
}

func looksOf(site uint64) *uint8 { return &looks[site/2%uint64(len(looks))] }

// indexOfField takes a struct or a pointer to one. It returns -1 if there is no such field.
func indexOfField(holder goValue, name string) int {
	t := holder.goType
	if t.kind() == reflect.Ptr {
		t = t.element
	}
	for i := 0; t.kind() == reflect.Struct && i < len(t.fields); i++ {
		if t.fields[i].name() == name {
			return i
		}
	}
	return -1
}

// isOutsideRoots is true for a struct in a local variable, and for one of a type that no root has, such as a reply.
func isOutsideRoots(holder goValue) bool {
	return holder.kind() == reflect.Struct || typeOwners[numberOf(holder.element)] == neverSeen
}

func (r *root) touch(from, to int, site uint64) {
	for i := from; i < to; i++ {
		if state := &r.states[i]; state.writer == nobody || state.writer == site {
			state.writer = site
		} else {
			state.writer = somebody
		}
	}
	r.isStale = true
	hasStaleRoots = true
}

// lookAtRoots runs on the system stack. It waits for the end of a write to a map.
func lookAtRoots() {
	if !hasStaleRoots || walksMaps && !runtime.LabsMayWalkMaps() {
		return
	}
	hasStaleRoots = false
	// Values are written to the note, which may be waiting to be sent.
	note, changes = changes, note
	for i := range roots[:rootCount] {
		if own := &roots[i]; own.isStale {
			runtime.LabsAside(own.look)
		}
	}
	note, changes = changes, note
}

// look adds the new parts of each stale field. If it has changed, the root's address, the writer and the root's number follow.
func (r *root) look() {
	r.isStale = false
	for i, field := range r.fields {
		state := &r.states[i]
		if state.writer == nobody {
			continue
		}
		partsLeft = partsMax
		if part := numberOfPart(r.part(field.typ, field.offset), 0); part != state.part {
			state.part = part
			for _, each := range r.states[:len(r.fields)] {
				addNumber(each.part)
			}
			whole := closePart(r.goValue, 0, true, 0)
			note.number(nilValue)
			note.number(uint64(uintptr(r.at)))
			note.number(state.writer)
			note.number(whole)
		}
		state.writer = nobody
	}
}
