package labrpc

import (
	"reflect"
	"strings"

	"MODULE/labgob"
)

// Messages are JSON that the harness can read: fields have their names as the paper writes them (term, candidateId).
// What arrives is what encoding/gob makes of it, and what gob refuses is refused: encode.go and decode.go know its rules.

// JSON is a value as the harness reads it. It panics with a Refusal where gob returns an error.
func JSON(value interface{}) string {
	v := reflect.ValueOf(value)
	if !v.IsValid() {
		refuse("gob: cannot encode nil value")
	}
	if v.Kind() == reflect.Ptr && v.IsNil() {
		refuse("gob: cannot encode nil pointer of type " + v.Type().String())
	}
	if err := labgob.Check(v.Type()); err != "" {
		refuse(err)
	}
	return string(encode(nil, v))
}

// Command is JSON for what stands in an interface: its type is a part of it. A pointer arrives as the value, so that some
// servers may have one where others have the other.
func Command(value interface{}) string {
	v := reflect.ValueOf(value)
	isCommand = true
	defer func() { isCommand = false }()
	switch value.(type) {
	case nil:
		return "null"
	case int, string:
		return string(encode(nil, v))
	}
	return string(append(encode([]byte(`{"`+strings.TrimLeft(v.Type().String(), "*")+`":`), v), '}'))
}

// While a command is written, which is only shown, all maps look the same. A log may share them with the service, which changes
// them, and one that is nil may arrive as one without entries.
var isCommand bool

// Decode sets what target points to; nil: nobody wants the value. It panics with a Refusal where gob returns an error.
func Decode(json string, target interface{}) {
	if target == nil {
		return
	}
	v := reflect.ValueOf(target)
	if v.Kind() != reflect.Ptr {
		refuse("gob: attempt to decode into a non-pointer")
	}
	if v.IsNil() {
		refuse("gob: DecodeValue of unassignable value")
	}
	decodeValue(json, v)
}

func decodeValue(json string, pointer reflect.Value) {
	labgob.CheckDefault(pointer)
	d := decoder{text: json}
	d.decodeWhole(pointer)
}

// Refusal is an error of gob, in its words.
type Refusal string

func (r Refusal) Error() string { return string(r) }

func refuse(reason string) { panic(Refusal(reason)) }

func refuseFor(err error) {
	if err != nil {
		refuse(err.Error())
	}
}

// Refused carries out what may panic with a Refusal, and returns it.
func Refused(do func()) (err error) {
	defer func() {
		if reason := recover(); reason != nil {
			refusal, ok := reason.(Refusal)
			if !ok {
				panic(reason)
			}
			err = refusal
		}
	}()
	do()
	return nil
}

type field struct {
	index int
	key   string // with quotes and colon
}

// What is known of a struct's type.
type structInfo struct {
	fields []field
	// The type says itself what goes over the network: time.Time, big.Int.
	isMarshaler, omitsZero bool
	// A bit for each of the first fields that is not exported, until one of its values has been left out of an RPC.
	unexported uint32
}

var structs = map[reflect.Type]*structInfo{}

func infoOf(t reflect.Type) *structInfo {
	info, ok := structs[t]
	if !ok {
		info = &structInfo{isMarshaler: labgob.IsMarshaler(t), omitsZero: labgob.OmitsZero(t)}
		for i := 0; i < t.NumField(); i++ {
			if f := t.Field(i); labgob.IsSent(f) {
				info.fields = append(info.fields, field{i, keyOf(f.Name, info.fields)})
			} else if kind := f.Type.Kind(); f.PkgPath != "" && kind != reflect.Chan && kind != reflect.Func {
				info.unexported |= 1 << uint(i)
			}
		}
		structs[t] = info
	}
	return info
}
