// Package labgob is encoding/gob with the course's name and types.
package labgob

import (
	"bytes"
	"encoding/gob"
	"io"
	"reflect"
	"sync"
	_ "unsafe" // go:linkname needs it.
)

type LabEncoder struct{ gob *gob.Encoder }

func NewEncoder(w io.Writer) *LabEncoder           { return &LabEncoder{gob.NewEncoder(w)} }
func (enc *LabEncoder) Encode(e interface{}) error { return enc.EncodeValue(reflect.ValueOf(e)) }

func (enc *LabEncoder) EncodeValue(value reflect.Value) error {
	if value.IsValid() {
		Check(value.Type())
	}
	return enc.gob.EncodeValue(value)
}

type LabDecoder struct{ gob *gob.Decoder }

func NewDecoder(r io.Reader) *LabDecoder { return &LabDecoder{gob.NewDecoder(r)} }

func (dec *LabDecoder) Decode(e interface{}) error {
	if v := reflect.ValueOf(e); v.IsValid() {
		Check(v.Type())
		CheckDefault(v)
	}
	return dec.gob.Decode(e)
}

// What gob knows of the types that may stand in an interface, also of those that a submission registers with gob itself.
//
//go:linkname namesByType encoding/gob.concreteTypeToName
var namesByType sync.Map

//go:linkname typesByName encoding/gob.nameToConcreteType
var typesByName sync.Map

// Register makes a type known that is sent or stored as an interface's value.
func Register(value interface{}) { RegisterName(reflect.TypeOf(value).String(), value) }

func RegisterName(name string, value interface{}) {
	Check(reflect.TypeOf(value))
	gob.RegisterName(name, value)
}

// NameOf returns the name that a type, or pointers to it, are registered by; "": it is not.
func NameOf(t reflect.Type) string {
	name, _ := namesByType.Load(t)
	text, _ := name.(string)
	return text
}

// TypeOf is the inverse of NameOf.
func TypeOf(name string) reflect.Type {
	t, _ := typesByName.Load(name)
	typ, _ := t.(reflect.Type)
	return typ
}

// Marshal is what gob makes of a value whose type says itself what is sent.
func Marshal(v reflect.Value) ([]byte, error) {
	var b bytes.Buffer
	err := gob.NewEncoder(&b).EncodeValue(v)
	return b.Bytes(), err
}

// Unmarshal is the inverse of Marshal.
func Unmarshal(data []byte, v reflect.Value) error {
	return gob.NewDecoder(bytes.NewReader(data)).DecodeValue(v)
}
