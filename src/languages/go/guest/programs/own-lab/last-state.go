//go:build go1.27

package main

import (
	"bytes"
	"encoding"
	"encoding/binary"
	"encoding/json/v2"
	"math"
	"reflect"
	"slices"
	"strings"

	"MODULE/labsnode"
)

// A deeper value may have a cycle.
const depthMax = 32

// lastState spares a node the JSON of a state that has not changed, as in most steps. An outline costs a fraction of that JSON.
type lastState struct {
	outline, next []byte
	isWhole       bool
	text          string
}

func (l *lastState) textOf(results []reflect.Value) string {
	node.Mute()
	o := outline{bytes: l.next[:0]}
	for _, each := range results {
		o.add(each, shapeOf(each.Type()), 0)
	}
	node.Unmute()
	if o.isPartial || !l.isWhole || !bytes.Equal(o.bytes, l.outline) {
		l.text = resultOf("State", results)
	}
	l.outline, l.next, l.isWhole = o.bytes, l.outline, !o.isPartial
	return l.text
}

// What an outline needs to know of a type.
type shape struct {
	id int
	// True if its methods decide about its JSON.
	isOpaque bool
	// The indexes of the fields that may reach the JSON.
	fields []int
	// The shapes of these fields, or of the key and the element.
	parts []*shape
}

var (
	shapes      = map[reflect.Type]*shape{}
	conversions = []reflect.Type{
		reflect.TypeFor[json.Marshaler](),
		reflect.TypeFor[json.MarshalerTo](),
		reflect.TypeFor[encoding.TextMarshaler](),
		reflect.TypeFor[encoding.TextAppender](),
		reflect.TypeFor[interface{ IsZero() bool }](),
	}
)

func shapeOf(t reflect.Type) *shape {
	if known, ok := shapes[t]; ok {
		return known
	}
	s := &shape{id: len(shapes), isOpaque: slices.ContainsFunc(conversions, reflect.PointerTo(t).Implements)}
	shapes[t] = s
	switch t.Kind() {
	case reflect.Struct:
		for field := range t.Fields() {
			if field.IsExported() || field.Anonymous {
				s.fields, s.parts = append(s.fields, field.Index[0]), append(s.parts, shapeOf(field.Type))
			}
			// That option looks at unexported fields, too.
			s.isOpaque = s.isOpaque || strings.Contains(string(field.Tag), "omitzero")
		}
	case reflect.Map:
		s.parts = []*shape{shapeOf(t.Key()), shapeOf(t.Elem())}
	case reflect.Slice, reflect.Array:
		s.parts = []*shape{shapeOf(t.Elem())}
	}
	return s
}

// Two values of a type with equal outlines have the same JSON, unless an outline is partial.
type outline struct {
	bytes     []byte
	isPartial bool
}

func (o *outline) number(n uint64) { o.bytes = binary.AppendUvarint(o.bytes, n) }

// flag returns its argument.
func (o *outline) flag(is bool) bool {
	if is {
		o.number(1)
	} else {
		o.number(0)
	}
	return is
}

func (o *outline) add(v reflect.Value, s *shape, depth int) {
	if o.isPartial = o.isPartial || s.isOpaque || depth > depthMax; o.isPartial {
		return
	}
	switch kind := v.Kind(); {
	case kind == reflect.Bool:
		o.flag(v.Bool())
	case v.CanInt():
		o.number(uint64(v.Int()))
	case v.CanUint():
		o.number(v.Uint())
	case v.CanFloat():
		o.number(math.Float64bits(v.Float()))
	case kind == reflect.String:
		o.number(uint64(v.Len()))
		o.bytes = append(o.bytes, v.String()...)
	case kind == reflect.Struct:
		for i, field := range s.fields {
			o.add(v.Field(field), s.parts[i], depth+1)
		}
	case kind == reflect.Slice || kind == reflect.Array:
		o.number(uint64(v.Len()))
		for i := range v.Len() {
			o.add(v.Index(i), s.parts[0], depth+1)
		}
	case kind == reflect.Map:
		o.addMap(v, s, depth)
	case kind == reflect.Pointer || kind == reflect.Interface:
		if !o.flag(v.IsNil()) {
			inner := shapeOf(v.Elem().Type())
			o.number(uint64(inner.id))
			o.add(v.Elem(), inner, depth+1)
		}
	default:
		o.isPartial = true
	}
}

func (o *outline) addMap(v reflect.Value, s *shape, depth int) {
	entries := make([][]byte, 0, v.Len())
	for key, value := range v.Seq2() {
		var entry outline
		entry.add(key, s.parts[0], depth+1)
		entry.add(value, s.parts[1], depth+1)
		if o.isPartial = entry.isPartial; o.isPartial {
			return
		}
		entries = append(entries, entry.bytes)
	}
	slices.SortFunc(entries, bytes.Compare)
	o.number(uint64(len(entries)))
	for _, entry := range entries {
		o.bytes = append(o.bytes, entry...)
	}
}
