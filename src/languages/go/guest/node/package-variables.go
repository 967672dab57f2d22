package node

import (
	"math"
	"reflect"
	"strconv"
	"strings"
	"sync"
)

// Up to 2025, the course's servers share their package variables. Here each server has its own, so it looks at them now and
// then, and tells the harness which parts have changed. The harness compares the servers.

type packageVariable struct {
	name, place string
	value       reflect.Value
	parts       []variablePart
	changes     int
}

// A variablePart is a field, an element or an entry. Servers that each keep to a part of their own share nothing.
type variablePart struct {
	path string
	hash uint64
}

// Limits for one variable.
const variableChangesMax, variablePartsMax, variableWidthMax, variableDepthMax = 24, 96, 32, 6

var (
	packageVariables []packageVariable
	// Looks become ever rarer, so that a long run has some thirty of them.
	rpcsSoFar, nextLook int
)

// PackageVariable takes the address of a variable whose value matters (src/languages/go/guest/prepare/package-variables.go).
func PackageVariable(name, place string, pointer interface{}) {
	if !HasOwnProcesses.Holds() {
		packageVariables = append(packageVariables, packageVariable{name: name, place: place, value: reflect.ValueOf(pointer).Elem()})
	}
}

// notePackageVariables remembers the values that the initialization of the packages has left.
func notePackageVariables() {
	if box.isMaker != 0 {
		packageVariables = nil
	}
	for i := range packageVariables {
		packageVariables[i].parts = partsOf(packageVariables[i].value)
	}
}

// LookAtVariables is called when a server sends or has handled an RPC.
func LookAtVariables() {
	if rpcsSoFar++; rpcsSoFar < nextLook {
		return
	}
	nextLook = rpcsSoFar + rpcsSoFar/4
	for i := range packageVariables {
		if v := &packageVariables[i]; v.changes < variableChangesMax {
			v.look()
		}
	}
}

func (v *packageVariable) look() {
	parts := partsOf(v.value)
	for i, part := range parts {
		isKnown := false
		for j := 0; j < len(v.parts) && !isKnown; j++ {
			isKnown = v.parts[(i+j)%len(v.parts)] == part
		}
		if !isKnown {
			v.changes++
			notice("variable", v.place, v.name, part.path, strconv.FormatUint(part.hash, 36))
		}
	}
	for _, old := range v.parts {
		// Only a part that is no element can be told to have become zero.
		if !strings.Contains(old.path, "/") && len(parts) < variablePartsMax && !parts.has(old.path) {
			v.changes++
			notice("variable", v.place, v.name, old.path, "0")
		}
	}
	v.parts = parts
}

type partList []variablePart

func partsOf(v reflect.Value) partList {
	Mute()
	defer Unmute()
	var list partList
	list.add("", v, 0)
	return list
}

func (list partList) has(path string) bool {
	for _, part := range list {
		if part.path == path {
			return true
		}
	}
	return false
}

// put leaves out zeros: a table that one server makes for all has them in the places of the others.
func (list *partList) put(path string, hash uint64) {
	if hash != 0 {
		*list = append(*list, variablePart{path, hash})
	}
}

func (list *partList) add(path string, v reflect.Value, depth int) {
	if len(*list) >= variablePartsMax || depth > variableDepthMax {
		return
	}
	switch v.Kind() {
	case reflect.Ptr, reflect.Interface:
		list.add(path, v.Elem(), depth+1)
	case reflect.Struct:
		list.addStruct(path, v, depth)
	case reflect.Slice, reflect.Array:
		if v.Kind() == reflect.Slice {
			list.put(path, uint64(v.Len()))
		}
		for i := 0; i < v.Len() && i < variableWidthMax; i++ {
			list.add(path+"/"+strconv.Itoa(i), v.Index(i), depth+2)
		}
	case reflect.Map:
		for entries := v.MapRange(); v.Len() <= variableWidthMax && entries.Next(); {
			list.addEntry(path, entries.Key(), entries.Value(), depth)
		}
	default:
		list.put(path, hashOf(v))
	}
}

func (list *partList) addEntry(path string, key, value reflect.Value, depth int) {
	// The order of a map must not decide which of its parts are beyond the limit.
	var own partList
	own.add(path+"/"+strconv.FormatUint(hashOf(key), 36), value, depth+2)
	*list = append(*list, own...)
}

// addStruct leaves out the library's locks, pools, loggers, generators and the like, which are made for being shared.
func (list *partList) addStruct(path string, v reflect.Value, depth int) {
	from, name := v.Type().PkgPath(), v.Type().String()
	isOwn := strings.HasPrefix(from, "MODULE/") && from != "MODULE/labrpc"
	switch {
	case name == "time.Time":
		list.put(path, hashOf(v.Field(0))+hashOf(v.Field(1)))
	case name == "time.Timer" || name == "time.Ticker":
		list.put(path, hashOf(v.Field(0)))
	case name == "sync.Map" && v.CanAddr():
		var entries partList
		count := 0
		(*sync.Map)(v.Addr().UnsafePointer()).Range(func(key, value interface{}) bool {
			entries.addEntry(path, reflect.ValueOf(key), reflect.ValueOf(value), depth)
			count++
			return count <= variableWidthMax
		})
		if count <= variableWidthMax {
			*list = append(*list, entries...)
		}
	case isOwn || from == "" || from == "sync/atomic" || name == "bytes.Buffer":
		for i := 0; i < v.NumField(); i++ {
			list.add(path+"."+strconv.Itoa(i), v.Field(i), depth+1)
		}
	}
}

// hashOf follows no pointers. Equal addresses in two servers are different objects.
func hashOf(v reflect.Value) (hash uint64) {
	switch kind := v.Kind(); {
	case kind == reflect.Invalid || v.IsZero():
	case kind == reflect.Bool:
		return 1
	case v.CanInt():
		return uint64(v.Int())
	case v.CanUint():
		return v.Uint()
	case v.CanFloat():
		return math.Float64bits(v.Float())
	case kind == reflect.Interface:
		return hashOf(v.Elem())
	case kind == reflect.Chan || kind == reflect.Ptr || kind == reflect.UnsafePointer:
		return uint64(v.Pointer()) + uint64(first.node.id)<<32
	case kind == reflect.String:
		hash = uint64(v.Len())
		for i, text := 0, v.String(); i < len(text) && i < 256; i++ {
			hash = hash*131 + uint64(text[i])
		}
	case kind == reflect.Struct:
		for i := 0; i < v.NumField(); i++ {
			hash = mix(hash) + hashOf(v.Field(i))
		}
	case kind == reflect.Array:
		for i := 0; i < v.Len(); i++ {
			hash = mix(hash) + hashOf(v.Index(i))
		}
	}
	return hash
}
