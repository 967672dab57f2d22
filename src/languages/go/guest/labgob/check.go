package labgob

import (
	"encoding"
	"encoding/gob"
	"fmt"
	"reflect"
	"strings"
)

// Why gob refuses to send a type; "": it does not.
type verdict struct {
	of      reflect.Type
	refusal string
}

// A list, since a new map draws a random number from Go's runtime: the maps of solutions would be in another order, and runs
// would not be what they were. No solution has so many types that the map for the others is made.
var (
	verdicts [64]verdict
	count    int
	others   map[reflect.Type]string
)

// Check says in the course's words which fields of a type stay behind, once for each type. It returns the error with which gob
// refuses the type; "": it does not.
func Check(t reflect.Type) string {
	for i := range verdicts[:count] {
		if verdicts[i].of == t {
			return verdicts[i].refusal
		}
	}
	// A type may contain itself: until it is judged, it is not refused.
	if own := count; own < len(verdicts) {
		verdicts[own].of = t
		count++
		verdicts[own].refusal = check(t)
		return verdicts[own].refusal
	}
	refusal, isKnown := others[t]
	if !isKnown {
		if others == nil {
			others = map[reflect.Type]string{}
		}
		others[t] = ""
		refusal = check(t)
		others[t] = refusal
	}
	return refusal
}

func check(t reflect.Type) string {
	// reflect keeps every pointer type that it makes, and IsMarshaler makes one: memory that a test measures.
	if marshals(t) || t.Kind() == reflect.Struct && IsMarshaler(t) {
		return ""
	}
	switch t.Kind() {
	case reflect.Chan, reflect.Func, reflect.UnsafePointer:
		return "gob NewTypeObject can't handle type: " + t.String()
	case reflect.Ptr, reflect.Slice, reflect.Array:
		return Check(t.Elem())
	case reflect.Map:
		if refusal := Check(t.Key()); refusal != "" {
			return refusal
		}
		return Check(t.Elem())
	case reflect.Struct:
		return checkFields(t)
	}
	return ""
}

func checkFields(t reflect.Type) string {
	sent, refusal := 0, ""
	for i := 0; i < t.NumField(); i++ {
		field := t.Field(i)
		if field.PkgPath != "" {
			fmt.Printf("labgob error: lower-case field %s of %s in RPC or persist/snapshot will break your Raft\n", field.Name, t.Name())
		}
		if !IsSent(field) {
			continue
		}
		sent++
		if refusal == "" {
			refusal = Check(field.Type)
		}
	}
	if refusal == "" && sent == 0 && t.NumField() > 0 {
		return fmt.Sprintf("gob: type %s has no exported fields", t)
	}
	return refusal
}

// IsSent tells whether gob sends a field: it leaves out what is not exported, channels and functions.
func IsSent(field reflect.StructField) bool {
	t := field.Type
	for t.Kind() == reflect.Ptr {
		t = t.Elem()
	}
	return field.PkgPath == "" && t.Kind() != reflect.Chan && t.Kind() != reflect.Func
}

var (
	gobEncoder      = reflect.TypeOf((*gob.GobEncoder)(nil)).Elem()
	binaryMarshaler = reflect.TypeOf((*encoding.BinaryMarshaler)(nil)).Elem()
)

// IsMarshaler tells whether a type or its pointer type has its own encoding method, as time.Time and big.Int do.
func IsMarshaler(t reflect.Type) bool { return marshals(t) || marshals(reflect.PtrTo(t)) }

// OmitsZero tells whether gob leaves a field of a type that is a marshaler out where its value is zero.
func OmitsZero(t reflect.Type) bool { return marshals(t) }

func marshals(t reflect.Type) bool { return t.Implements(gobEncoder) || t.Implements(binaryMarshaler) }

// Parts of parts are looked at so deep, as the course does.
const depthMax = 3

// RequireExported panics where the course's labgob does: it looks at the booleans, numbers and strings in the target of a Decode,
// and cannot read one that is not exported. The harness reads the message (describe-panic.ts).
func RequireExported(target reflect.Value) { requireExported(target, 1) }

func requireExported(v reflect.Value, depth int) {
	if depth >= depthMax {
		return
	}
	if v.Kind() == reflect.Ptr {
		requireExported(v.Elem(), depth+1)
	}
	for i := 0; v.Kind() == reflect.Struct && i < v.NumField(); i++ {
		field := v.Field(i)
		if kind := field.Kind(); !field.CanInterface() && (kind >= reflect.Bool && kind <= reflect.Float64 || kind == reflect.String) {
			panic(fmt.Sprintf("labgob: cannot decode into the lower-case field %s of %s", v.Type().Field(i).Name, v.Type()))
		}
		requireExported(field, depth+1)
	}
}

var hasWarned = false

// CheckDefault warns once, in the course's words, when something is decoded into what has values already: those stay where zeros
// arrive.
func CheckDefault(target reflect.Value) {
	if !hasWarned {
		warnOfValues(target, "", 1)
	}
}

func warnOfValues(v reflect.Value, name string, depth int) {
	switch v.Kind() {
	case reflect.Ptr:
		if !v.IsNil() {
			warnOfValues(v.Elem(), name, depth+1)
		}
	case reflect.Struct:
		for i := 0; i < v.NumField() && depth <= depthMax && !v.IsZero(); i++ {
			warnOfValues(v.Field(i), name+"."+v.Type().Field(i).Name, depth+1)
		}
	case reflect.Slice, reflect.Map, reflect.Interface, reflect.Array, reflect.Chan, reflect.Func, reflect.UnsafePointer:
	default:
		if hasWarned || depth > depthMax || v.IsZero() {
			return
		}
		hasWarned = true
		if name == "" {
			name = v.Type().Name()
		}
		fmt.Printf("labgob warning: Decoding into a non-default variable/field %s may not work\n", strings.TrimPrefix(name, "."))
	}
}
