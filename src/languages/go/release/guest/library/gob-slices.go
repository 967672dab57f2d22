// Joins the package encoding/gob (src/languages/go/release/patches/gob.ts).
package gob

import (
	"reflect"
	"unsafe"
)

// Most solutions encode their whole log at every change. Here gob records the bytes of each element of the latest slices,
// with a copy of all memory that these bytes were made of. As far as that memory is still the same, it writes the recorded
// bytes. Strings and the values in interfaces never change, so it is enough to keep their addresses from being used again.

const (
	// Under `labs go test`, all servers may share a program.
	labsSlicesMax   = 16
	labsElementsMin = 8
)

// labsSlice is the record of a slice.
type labsSlice struct {
	// The elements themselves, their bytes, and the memory that they lead to.
	memory, bytes, copies []byte
	// The address of the slice's type.
	kind    unsafe.Pointer
	isInUse bool
	// One for each recorded element, and one for the end.
	marks []labsMark
	// One for each pointer, slice and map in the elements.
	parts []labsPart
	// The elements that are encoded every time: those with a marshaler, and those that may define a type.
	encoded []int
	// The types in the elements' interfaces.
	types []labsDynamic
	// The elements' pointers, which a copy in bytes hides from the collector.
	held []unsafe.Pointer
	// What gob reads of the elements, as the race detector takes it: pairs of an address and a size.
	reads []uint32
}

// labsMark has the lengths of a record's lists before an element.
type labsMark struct{ bytes, copies, parts, held, reads int }

// labsPart is memory that an element leads to. For a map, its copy holds the keys and values.
type labsPart struct{ element, address, copy, size, mapType int }

// labsDynamic is the type of a value in an interface, with the first element that has it.
type labsDynamic struct {
	element int
	ut      *userTypeInfo
}

// The instrumented module has a hook before every call of this function.
//
//go:nosplit
//go:noinline
func labsRace(signal, goroutine, address, size, caller uintptr) {}

// labsEncodeSlice is encodeArray for a slice. It keeps two flags in the unused fields of countState:
// sendZero within any slice of composite values, and fieldnum within one that has a record.
func (enc *Encoder) labsEncodeSlice(b *encBuffer, slice reflect.Value, op encOp, indir int, helper encHelper) {
	if helper != nil {
		enc.encodeArray(b, slice, op, indir, slice.Len(), helper)
		return
	}
	state, length := enc.newEncoderState(b), slice.Len()
	state.fieldnum, state.sendZero = -1, true
	state.encodeUint(uint64(length))
	flags := enc.countState
	wasInSlice := flags.sendZero
	flags.sendZero = true
	var record *labsSlice
	if length >= labsElementsMin && flags.fieldnum == 0 {
		record = labsRecordOf(slice)
	}
	if record == nil {
		for i := 0; i < length; i++ {
			labsEncodeElement(state, slice.Index(i), op, indir)
		}
	} else {
		// After an error the record stays in use, until it is the oldest.
		flags.fieldnum, record.isInUse = 1, true
		record.encode(state, slice, op, indir)
		flags.fieldnum, record.isInUse = 0, false
	}
	flags.sendZero = wasInSlice
	enc.freeEncoderState(state)
}

func labsEncodeElement(state *encoderState, element reflect.Value, op encOp, indir int) {
	if indir > 0 {
		if element = encIndirect(element, indir); !valid(element) {
			errorf("encodeArray: nil element")
		}
	}
	op(nil, state, element)
}

// labsNext is Next for the maps that gob encodes. Within a slice it draws no first entry, so that the same map has the same
// bytes, and it makes no difference to a run whether those were recorded.
func (enc *Encoder) labsNext(entries *reflect.MapIter) bool {
	if !enc.countState.sendZero {
		return entries.Next()
	}
	return labsNextUndrawn(entries)
}

func labsNextUndrawn(entries *reflect.MapIter) bool {
	aside := (*uint32)(unsafe.Pointer(uintptr(labsIsAsideAt)))
	wasAside := *aside
	*aside = 1
	hasNext := entries.Next()
	*aside = wasAside
	return hasNext
}

func labsView(at unsafe.Pointer, size int) []byte { return unsafe.Slice((*byte)(at), size) }

// labsMemoryOf returns the elements of a slice as bytes.
func labsMemoryOf(slice reflect.Value) []byte {
	return labsView(slice.UnsafePointer(), slice.Len()*int(slice.Type().Elem().Size()))
}

// labsRecordOf returns the record of an earlier slice that has the same element in the middle. Without one it notes the
// slice, and returns nil: most slices in messages are encoded only once.
func labsRecordOf(slice reflect.Value) *labsSlice {
	memory, all, kind := labsMemoryOf(slice), &labsRemembered().slices, labsAddress(slice.Type())
	size := len(memory) / slice.Len()
	if size == 0 {
		return nil
	}
	var found *labsSlice
	place := 0
	for ; place < len(all)-1; place++ {
		if record := all[place]; record != nil && record.kind == kind && !record.isInUse {
			middle := labsLesser(len(memory), len(record.memory)) / size / 2 * size
			if labsSameBytes(memory[middle:middle+size], record.memory[middle:]) == size {
				found = record
				break
			}
		}
	}
	for ; place > 0; place-- {
		all[place] = all[place-1]
	}
	if all[0] = found; found == nil {
		all[0] = &labsSlice{memory: append([]byte(nil), memory...), kind: kind, marks: make([]labsMark, 1)}
	}
	return found
}

func labsLesser(a, b int) int {
	if a < b {
		return a
	}
	return b
}

// labsSameBytes counts the bytes with which b begins as a does. Go's own comparison goes byte by byte in WebAssembly.
func labsSameBytes(a, b []byte) int {
	end, at := uintptr(labsLesser(len(a), len(b))), uintptr(0)
	p, q := *(*unsafe.Pointer)(unsafe.Pointer(&a)), *(*unsafe.Pointer)(unsafe.Pointer(&b))
	for ; at+32 <= end; at += 32 {
		x, y := (*[4]uint64)(unsafe.Add(p, at)), (*[4]uint64)(unsafe.Add(q, at))
		if (x[0]^y[0])|(x[1]^y[1])|(x[2]^y[2])|(x[3]^y[3]) != 0 {
			break
		}
	}
	for at+8 <= end && *(*uint64)(unsafe.Add(p, at)) == *(*uint64)(unsafe.Add(q, at)) {
		at += 8
	}
	for at < end && a[at] == b[at] {
		at++
	}
	return int(at)
}

func (r *labsSlice) encode(state *encoderState, slice reflect.Value, op encOp, indir int) {
	memory, length := labsMemoryOf(slice), slice.Len()
	size := len(memory) / length
	i := r.replay(state, slice, op, indir)
	r.truncate(i, size)
	for ; i < length; i++ {
		element, from, sent := slice.Index(i), state.b.Len(), len(state.enc.sent)
		labsEncodeElement(state, element, op, indir)
		at := unsafe.Pointer(element.UnsafeAddr())
		types := len(r.types)
		r.memory = append(r.memory, labsView(at, size)...)
		labsRace(labsMute, 0, 0, 0, 0)
		isPlain := r.add(i, element, slice.Pointer())
		labsRace(labsUnmute, 0, 0, 0, 0)
		if isPlain && types == len(r.types) && sent == len(state.enc.sent) {
			r.bytes = append(r.bytes, state.b.data[from:]...)
		} else {
			r.encoded = append(r.encoded, i)
		}
		r.marks = append(r.marks, labsMark{len(r.bytes), len(r.copies), len(r.parts), len(r.held), len(r.reads)})
	}
}

// replay writes the elements for which the record still holds, and returns their number. Each run of recorded elements is
// compared just before it is written: the element before it may have run the program's own code.
func (r *labsSlice) replay(state *encoderState, slice reflect.Value, op encOp, indir int) int {
	count := labsLesser(len(r.marks)-1, slice.Len())
	encoded, types := r.encoded, r.types
	for i := 0; i < count; {
		end := count
		if len(encoded) > 0 {
			end = labsLesser(end, encoded[0])
		}
		if end > i {
			same := r.sameUntil(slice, i, end)
			from, to := r.marks[i], r.marks[same]
			if to.reads > from.reads {
				labsRace(labsReadAll, slice.Pointer(), uintptr(unsafe.Pointer(&r.reads[from.reads])), uintptr(to.reads-from.reads)/2, 0)
			}
			labsWrite(state.b, r.bytes[from.bytes:to.bytes])
			if i = same; same < end {
				return i
			}
			continue
		}
		labsEncodeElement(state, slice.Index(i), op, indir)
		// The element may have changed, and no longer have defined the types that later ones need.
		for ; len(types) > 0 && types[0].element == i; types = types[1:] {
			if _, isSent := state.enc.sent[types[0].ut.base]; !isSent {
				r.types = r.types[:len(r.types)-len(types)]
				return i + 1
			}
		}
		encoded, i = encoded[1:], i+1
	}
	return count
}

// labsWrite leaves room for a few more elements, which would otherwise copy all bytes again.
func labsWrite(b *encBuffer, bytes []byte) {
	if needed := len(b.data) + len(bytes); needed > cap(b.data) {
		b.data = append(make([]byte, 0, len(b.data)+needed+1024), b.data...)
	}
	b.Write(bytes)
}

// sameUntil returns the first element from start on that has changed, or end.
func (r *labsSlice) sameUntil(slice reflect.Value, start, end int) int {
	memory := labsMemoryOf(slice)
	size := len(memory) / slice.Len()
	end = labsLesser(end, slice.Len())
	if end <= start {
		return start
	}
	end = start + labsSameBytes(memory[start*size:end*size], r.memory[start*size:])/size
	for _, part := range r.parts[r.marks[start].parts:r.marks[end].parts] {
		now := labsView(unsafe.Pointer(uintptr(part.address)), part.size)
		if part.mapType != 0 {
			words := [2]unsafe.Pointer{unsafe.Pointer(uintptr(part.mapType)), unsafe.Pointer(uintptr(part.address))}
			all := labsAppendEntries(r.copies, reflect.ValueOf(*(*interface{})(unsafe.Pointer(&words))))
			r.copies, now = all[:len(r.copies)], all[len(r.copies):]
		}
		if len(now) != part.size || labsSameBytes(now, r.copies[part.copy:]) < part.size {
			return part.element
		}
	}
	return end
}

// labsAppendEntries adds the memory of a map's keys and values. The race detector sees the map read, as by gob.
func labsAppendEntries(bytes []byte, m reflect.Value) []byte {
	key, value := reflect.New(m.Type().Key()).Elem(), reflect.New(m.Type().Elem()).Elem()
	keyMemory := labsView(unsafe.Pointer(key.UnsafeAddr()), int(key.Type().Size()))
	valueMemory := labsView(unsafe.Pointer(value.UnsafeAddr()), int(value.Type().Size()))
	for entries := m.MapRange(); labsNextUndrawn(entries); {
		key.SetIterKey(entries)
		value.SetIterValue(entries)
		// Keys and values may have no size.
		bytes = append(append(append(bytes, 0), keyMemory...), valueMemory...)
	}
	return bytes
}

// truncate forgets all but so many elements.
func (r *labsSlice) truncate(count, size int) {
	end := r.marks[count]
	for i := end.held; i < len(r.held); i++ {
		r.held[i] = nil
	}
	r.memory, r.bytes, r.copies = r.memory[:count*size], r.bytes[:end.bytes], r.copies[:end.copies]
	r.parts, r.held, r.reads = r.parts[:end.parts], r.held[:end.held], r.reads[:end.reads]
	r.marks = r.marks[:count+1]
	for len(r.encoded) > 0 && r.encoded[len(r.encoded)-1] >= count {
		r.encoded = r.encoded[:len(r.encoded)-1]
	}
	for len(r.types) > 0 && r.types[len(r.types)-1].element >= count {
		r.types = r.types[:len(r.types)-1]
	}
}

// add records what gob has reached from a value in an element. False: the same memory may have other bytes next time.
//
// base: the address of the slice's elements if the value is among them, or else 0.
func (r *labsSlice) add(element int, v reflect.Value, base uintptr) bool {
	t := v.Type()
	ut := userType(t)
	switch kind := ut.base.Kind(); {
	case ut.externalEnc != 0 && v.Kind() != reflect.Pointer:
		return r.addTime(v, base)
	case ut.externalEnc == 0 && (kind == reflect.Chan || kind == reflect.Func):
		return true
	}
	switch v.Kind() {
	case reflect.Struct:
		for i := 0; i < v.NumField(); i++ {
			if field := v.Field(i); field.CanInterface() && !r.add(element, field, base) {
				return false
			}
		}
		return true
	case reflect.Array:
		return r.addElements(element, v, base)
	case reflect.String:
		text := v.String()
		r.addRead(v, base, 16)
		r.held = append(r.held, *(*unsafe.Pointer)(unsafe.Pointer(&text)))
		return true
	case reflect.Interface:
		r.addRead(v, base, 16)
		return v.IsNil() || r.addDynamic(element, v.Elem())
	case reflect.Slice:
		r.addRead(v, base, 16)
		if v.Len() == 0 {
			return true
		}
		memory := labsMemoryOf(v)
		r.addPart(element, v.UnsafePointer(), append(r.copies, memory...), nil)
		if kind := t.Elem().Kind(); kind > reflect.Complex128 || userType(t.Elem()).externalEnc != 0 {
			return r.addElements(element, v, 0)
		}
		r.reads = append(r.reads, uint32(v.Pointer()), uint32(len(memory)))
		return true
	}
	r.addRead(v, base, 1)
	switch {
	case v.Kind() == reflect.Pointer && !v.IsNil():
		r.addPart(element, v.UnsafePointer(), append(r.copies, labsView(v.UnsafePointer(), int(t.Elem().Size()))...), nil)
		return r.add(element, v.Elem(), 0)
	case v.Kind() == reflect.Map && !v.IsNil():
		r.addPart(element, v.UnsafePointer(), labsAppendEntries(r.copies, v), labsAddress(t))
		for entries := v.MapRange(); labsNextUndrawn(entries); {
			if !r.add(element, entries.Key(), 0) || !r.add(element, entries.Value(), 0) {
				return false
			}
		}
	}
	return true
}

func (r *labsSlice) addElements(element int, v reflect.Value, base uintptr) bool {
	for i := 0; i < v.Len(); i++ {
		if !r.add(element, v.Index(i), base) {
			return false
		}
	}
	return true
}

// addDynamic adds the value in an interface.
func (r *labsSlice) addDynamic(element int, v reflect.Value) bool {
	ut := userType(v.Type())
	// The id of such a type depends on whether the encoder has first met a value or a pointer.
	if ut.externalEnc != 0 {
		return false
	}
	r.held = append(r.held, labsPlaceOf(v))
	isNew := true
	for i := 0; i < len(r.types) && isNew; i++ {
		isNew = r.types[i].ut != ut
	}
	if isNew {
		r.types = append(r.types, labsDynamic{element, ut})
	}
	return r.add(element, v, 0)
}

// addTime adds a value with a marshaler if it is a time.Time. No other marshaler is known to depend on its value alone.
func (r *labsSlice) addTime(v reflect.Value, base uintptr) bool {
	if t := v.Type(); t.Name() != "Time" || t.PkgPath() != "time" {
		return false
	}
	r.addRead(v, base, 24)
	r.held = append(r.held, (*[3]unsafe.Pointer)(labsPlaceOf(v))[2])
	return true
}

// labsPlaceOf returns the address of a value, also in an interface. For a pointer in an interface it is that pointer.
func labsPlaceOf(v reflect.Value) unsafe.Pointer { return (*[2]unsafe.Pointer)(unsafe.Pointer(&v))[1] }

// copies: the record's copies with that of the part behind them.
func (r *labsSlice) addPart(element int, at unsafe.Pointer, copies []byte, mapType unsafe.Pointer) {
	r.parts = append(r.parts, labsPart{element, int(uintptr(at)), len(r.copies), len(copies) - len(r.copies), int(uintptr(mapType))})
	r.copies, r.held = copies, append(r.held, at)
}

// addRead notes a read as the patch `races` reports it for reflection. A value without an address is a copy.
func (r *labsSlice) addRead(v reflect.Value, base uintptr, size uint32) {
	if !v.CanAddr() {
		return
	}
	if base != 0 {
		size |= labsInSlice
	}
	r.reads = append(r.reads, uint32(v.UnsafeAddr()-base), size)
}
