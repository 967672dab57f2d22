//go:build go1.27

package main

import (
	"bytes"
	"encoding/json/jsontext"
	"reflect"
	"slices"
	"strings"

	"MODULE/labrpc"
)

// The fields of a struct, with those that it embeds.
type fields struct {
	// The name that encoding/json writes → the name in a test.
	names       map[string]string
	areExported bool
}

var knownFields = map[reflect.Type]*fields{}

func fieldsOf(t reflect.Type) *fields {
	if known, ok := knownFields[t]; ok {
		return known
	}
	found := &fields{names: map[string]string{}}
	// As in encoding/json, the field that is embedded least deeply counts, and of two such the one with a tag.
	depths := map[string]int{}
	var add func(t reflect.Type, outer []reflect.Type)
	add = func(t reflect.Type, outer []reflect.Type) {
		for field := range t.Fields() {
			tag := strings.Split(field.Tag.Get("json"), ",")
			inner := field.Type
			if inner.Kind() == reflect.Pointer {
				inner = inner.Elem()
			}
			if (field.Anonymous && tag[0] == "" || slices.Contains(tag[1:], "embed")) && inner.Kind() == reflect.Struct {
				if !slices.Contains(outer, inner) {
					add(inner, append(outer, t))
				}
				continue
			}
			if !field.IsExported() {
				continue
			}
			found.areExported = true
			name, inTest, depth := tag[0], tag[0], 2*len(outer)
			if name == "" {
				name, inTest, depth = field.Name, labrpc.FieldName(field.Name), depth+1
			}
			if earlier, ok := depths[name]; !ok || depth < earlier {
				found.names[name], depths[name] = inTest, depth
			}
		}
	}
	add(t, nil)
	knownFields[t] = found
	return found
}

// withNames gives the fields of structs their names in a test. encoding/json has no option for that.
func withNames(text []byte, structs map[int64]map[string]string) []byte {
	if len(structs) == 0 {
		return text
	}
	from := jsontext.NewDecoder(bytes.NewBuffer(text), conversion)
	renamed, copied := make([]byte, 0, len(text)), int64(0)
	var open []map[string]string
	for {
		before := from.InputOffset()
		token, err := from.ReadToken()
		if err != nil {
			return append(renamed, text[copied:]...)
		}
		switch outer, count := from.StackIndex(from.StackDepth()); {
		case token.Kind() == '{':
			open = append(open, structs[before])
		case token.Kind() == '}':
			open = open[:len(open)-1]
		case token.Kind() == '"' && outer == '{' && count%2 == 1:
			if name, ok := open[len(open)-1][token.String()]; ok {
				start := before + int64(bytes.IndexByte(text[before:], '"'))
				renamed, _ = jsontext.AppendQuote(append(renamed, text[copied:start]...), name)
				copied = from.InputOffset()
			}
		}
	}
}
