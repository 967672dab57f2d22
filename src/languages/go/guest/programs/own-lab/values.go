//go:build go1.27

package main

import (
	"bytes"
	"encoding"
	v1 "encoding/json"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"unicode/utf8"

	"MODULE/labsnode"
)

// Values cross between Go and a test as encoding/json converts them. The exceptions would otherwise fail correct code against
// tests in TypeScript: a nil slice is [], a nil map is {}, a field without a tag begins with a small letter, and a string keeps
// bytes that are not UTF-8.
var conversion = json.JoinOptions(
	v1.DefaultOptionsV1(),
	json.FormatNilSliceAsNull(false),
	json.FormatNilMapAsNull(false),
	jsontext.EscapeForHTML(false),
	jsontext.CanonicalizeRawFloats(true),
)

// argumentOf makes a value of a type from its JSON.
func argumentOf(t reflect.Type, text []byte) (reflect.Value, error) {
	options := conversion
	if bytes.Contains(text, []byte(`\udc`)) {
		options = json.JoinOptions(options, json.WithUnmarshalers(json.UnmarshalFromFunc(readLooseBytes)))
	}
	pointer := reflect.New(t)
	return pointer.Elem(), json.Unmarshal(text, pointer.Interface(), options)
}

// resultOf makes null of no result, and an array of several.
func resultOf(method string, results []reflect.Value) string {
	node.Mute()
	defer node.Unmute()
	pointers := make([]any, len(results))
	for i, each := range results {
		// Only then does encoding/json find a method with a pointer receiver.
		pointer := reflect.New(each.Type())
		pointer.Elem().Set(each)
		pointers[i] = pointer.Interface()
	}
	var whole any = pointers
	if len(pointers) == 0 {
		return "null"
	} else if len(pointers) == 1 {
		whole = pointers[0]
	}
	structs := map[int64]map[string]string{}
	note := json.MarshalToFunc(func(to *jsontext.Encoder, pointer any) error { return beforeValue(to, pointer, structs) })
	text, err := json.Marshal(whole, conversion, json.WithMarshalers(note))
	if err != nil {
		panic(fmt.Sprintf("the result of %s is not JSON: %s", method, reasonOf(err)))
	}
	return inASCII(withNames(text, structs))
}

// beforeValue leaves nearly every value to encoding/json. For a struct, it notes the names of the fields by the end of the
// token before it.
func beforeValue(to *jsontext.Encoder, pointer any, structs map[int64]map[string]string) error {
	switch pointer.(type) {
	case json.Marshaler, json.MarshalerTo, encoding.TextMarshaler, encoding.TextAppender:
		return errors.ErrUnsupported
	}
	switch value := reflect.ValueOf(pointer).Elem(); {
	case value.Kind() == reflect.String && !utf8.ValidString(value.String()):
		return to.WriteValue(jsontext.Value(node.Quote(value.String())))
	case value.Kind() == reflect.Struct:
		fields := fieldsOf(value.Type())
		if !fields.areExported && value.NumField() > 0 {
			return hiddenFields{value.Type()}
		}
		structs[to.OutputOffset()] = fields.names
	}
	return errors.ErrUnsupported
}

// encoding/json would write such a struct as {}.
type hiddenFields struct{ reflect.Type }

func (h hiddenFields) Error() string { return h.String() + " has no exported field" }

func reasonOf(err error) string {
	if hidden, ok := errors.AsType[hiddenFields](err); ok {
		return hidden.Error()
	}
	return strings.TrimPrefix(err.Error(), "json: ")
}

func readLooseBytes(from *jsontext.Decoder, pointer any) error {
	value := reflect.ValueOf(pointer).Elem()
	if value.Kind() != reflect.String || value.Addr().NumMethod() > value.NumMethod() || from.PeekKind() != '"' {
		return errors.ErrUnsupported
	}
	text, err := from.ReadValue()
	if err == nil {
		unquoted, _ := node.Unquote(string(text))
		value.SetString(unquoted)
	}
	return err
}

// inASCII escapes all other characters, which occur only in strings.
func inASCII(text []byte) string {
	var b strings.Builder
	b.Grow(len(text))
	for _, r := range string(text) {
		if r < 0x7f {
			b.WriteByte(byte(r))
		} else {
			b.WriteString(strings.Trim(node.Quote(string(r)), `"`))
		}
	}
	return b.String()
}
