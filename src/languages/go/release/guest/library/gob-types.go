// Joins the package encoding/gob (src/languages/go/release/patches/gob.ts).
package gob

import (
	"reflect"
	"runtime"
	"unsafe"
)

// Every save makes an encoder, which would look up and describe the same types again.

const labsFactsMax = 256

// labsMemo is all that gob remembers. runtime.GC forgets it, so that a test of memory sees none of it.
type labsMemo struct {
	// Pairs of a key and what is known about it. The last pair stands in when all others are taken.
	facts     [2*labsFactsMax + 1][2]unsafe.Pointer
	factCount int
	// The latest first.
	slices [labsSlicesMax]*labsSlice
}

func labsIsOn() bool { return *(*uint32)(unsafe.Pointer(uintptr(labsRemembersGobAt))) != 0 }

func labsRemembered() *labsMemo {
	if runtime.LabsGobMemo == nil {
		runtime.LabsGobMemo = unsafe.Pointer(new(labsMemo))
	}
	return (*labsMemo)(runtime.LabsGobMemo)
}

// labsFact returns the place of what is known about a key; it holds nil if nothing is. No fact displaces another one,
// because addresses would then decide how often gob asks its maps, some of which draw random numbers.
func labsFact(key unsafe.Pointer) *unsafe.Pointer {
	memo := labsRemembered()
	for i := uint32(uintptr(key)) * 0x9e3779b1 >> 16; ; i++ {
		fact := &memo.facts[i%(2*labsFactsMax)]
		switch {
		case fact[0] == key:
		case fact[0] != nil:
			continue
		case memo.factCount == labsFactsMax:
			fact = &memo.facts[2*labsFactsMax]
			fact[1] = nil
		default:
			memo.factCount++
			fact[0] = key
		}
		return &fact[1]
	}
}

// labsAddress returns the address of a type's description, which is never freed.
func labsAddress(t reflect.Type) unsafe.Pointer { return (*[2]unsafe.Pointer)(unsafe.Pointer(&t))[1] }

// labsUserType is what validUserType has returned for a type, or nil.
func labsUserType(t reflect.Type) *userTypeInfo {
	known := (*userTypeInfo)(*labsFact(labsAddress(t)))
	if known != nil {
		return known
	}
	if stored, ok := userTypeCache.Load(t); ok {
		known = stored.(*userTypeInfo)
		*labsFact(labsAddress(t)) = unsafe.Pointer(known)
	}
	return known
}

// labsName is the name by which a type is registered.
func labsName(ut *userTypeInfo) (interface{}, bool) {
	if known := *labsFact(unsafe.Pointer(ut)); known != nil {
		return *(*interface{})(known), true
	}
	name, ok := concreteTypeToName.Load(ut.base)
	if ok {
		kept := name
		*labsFact(unsafe.Pointer(ut)) = unsafe.Pointer(&kept)
	}
	return name, ok
}

// labsDefine writes the definition of a type.
func (enc *Encoder) labsDefine(b *encBuffer, info *typeInfo) {
	if known := *labsFact(unsafe.Pointer(info)); known != nil {
		b.Write(*(*[]byte)(known))
		return
	}
	from := b.Len()
	if enc.encode(b, reflect.ValueOf(info.wire), wireTypeUserInfo); enc.err == nil {
		kept := append([]byte(nil), b.data[from:]...)
		*labsFact(unsafe.Pointer(info)) = unsafe.Pointer(&kept)
	}
}
