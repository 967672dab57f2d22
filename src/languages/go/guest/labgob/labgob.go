// Package labgob is encoding/gob with the course's name and types.
package labgob

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"io"
	"reflect"
	"strings"

	"MODULE/labsnode"
)

type LabEncoder struct {
	gob *gob.Encoder
	// The writer, if it is a buffer. A snapshot may still have the bytes of a buffer that is used again.
	buffer *bytes.Buffer
}

func NewEncoder(w io.Writer) *LabEncoder {
	buffer, _ := w.(*bytes.Buffer)
	return &LabEncoder{gob.NewEncoder(w), buffer}
}

func (enc *LabEncoder) Encode(e interface{}) error { return enc.EncodeValue(reflect.ValueOf(e)) }

func (enc *LabEncoder) EncodeValue(value reflect.Value) error {
	checkValue(value, "Encode")
	if enc.buffer == nil {
		return enc.gob.EncodeValue(value)
	}
	before := enc.buffer.Len()
	err := enc.gob.EncodeValue(value)
	if written := enc.buffer.Bytes(); len(written) > before {
		node.Writes(written[before:])
	}
	return err
}

// checkValue panics for nil, as the course's labgob does.
func checkValue(value reflect.Value, method string) {
	if !value.IsValid() {
		panic("labgob: the argument of " + method + " is nil")
	}
	Check(value.Type())
}

type LabDecoder struct{ gob *gob.Decoder }

func NewDecoder(r io.Reader) *LabDecoder { return &LabDecoder{gob.NewDecoder(r)} }

func (dec *LabDecoder) Decode(e interface{}) error {
	checkValue(reflect.ValueOf(e), "Decode")
	RequireExported(reflect.ValueOf(e))
	CheckDefault(reflect.ValueOf(e))
	return warnOfUnregistered(dec.gob.Decode(e))
}

var hasLostValue bool

// warnOfUnregistered tells once of an error that many solutions ignore. The harness reads the line (describe-warning.ts).
func warnOfUnregistered(err error) error {
	if err != nil && !hasLostValue && strings.Contains(err.Error(), "not registered") {
		hasLostValue = true
		fmt.Printf("labs warning: Decode has failed: %v\n", err)
	}
	return err
}

// Register makes a type known that is sent or stored as an interface's value.
func Register(value interface{}) {
	checkValue(reflect.ValueOf(value), "Register")
	gob.Register(value)
}

func RegisterName(name string, value interface{}) {
	Check(reflect.TypeOf(value))
	gob.RegisterName(name, value)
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
