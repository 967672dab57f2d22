package labgob

import (
	"path"
	"reflect"
	"strings"
	"sync"
	_ "unsafe" // go:linkname needs it.

	"MODULE/labsnode"
)

// The types that may stand in an interface, also those that a submission registers with gob itself.
//
//go:linkname typesByName encoding/gob.nameToConcreteType
var typesByName sync.Map

type registered struct {
	// The name in messages. People read these, so it lacks the package's path unless that tells two types apart.
	name string
	// The type as it was registered, and without pointers.
	given, base reflect.Type
}

// The types that messages have had so far.
var inMessages []registered

// NameOf returns the name that a type, or pointers to it, are registered by; "": it is not.
func NameOf(t reflect.Type) string {
	return find(func(r registered) bool { return r.base == t }).name
}

// TypeOf is the inverse of NameOf.
func TypeOf(name string) reflect.Type {
	return find(func(r registered) bool { return r.name == name }).given
}

func find(isWanted func(registered) bool) (found registered) {
	for _, r := range inMessages {
		if isWanted(r) {
			return r
		}
	}
	typesByName.Range(func(name, given interface{}) bool {
		t := given.(reflect.Type)
		r := registered{name.(string), t, t}
		for r.base.Kind() == reflect.Ptr {
			r.base = r.base.Elem()
		}
		if r.name == t.PkgPath()+"."+t.Name() && !hasNamesake(t) {
			r.name = r.name[strings.LastIndex(t.PkgPath(), "/")+1:]
		}
		if isWanted(r) {
			found, inMessages = r, append(inMessages, r)
		}
		return true
	})
	return found
}

func hasNamesake(t reflect.Type) bool {
	for _, other := range node.Structs {
		if other.Elem() != t && other.Elem().Name() == t.Name() && path.Base(other.Elem().PkgPath()) == path.Base(t.PkgPath()) {
			return true
		}
	}
	return false
}
