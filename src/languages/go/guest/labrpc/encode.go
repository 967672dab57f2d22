package labrpc

import (
	"fmt"
	"math"
	"reflect"
	"sort"
	"strconv"

	"MODULE/labgob"
	"MODULE/labsnode"
)

// encode adds the JSON of a value whose type gob can send.
func encode(b []byte, v reflect.Value) []byte {
	switch v.Kind() {
	case reflect.Bool:
		return strconv.AppendBool(b, v.Bool())
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return strconv.AppendInt(b, v.Int(), 10)
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64, reflect.Uintptr:
		return strconv.AppendUint(b, v.Uint(), 10)
	case reflect.Float32, reflect.Float64:
		return encodeFloat(b, v.Float())
	case reflect.Complex64, reflect.Complex128:
		b = append(encodeFloat(append(b, '['), real(v.Complex())), ',')
		return append(encodeFloat(b, imag(v.Complex())), ']')
	case reflect.String:
		if IsPlainJSON {
			return append(b, node.Quote(v.String())...)
		}
		return node.AppendPacked(b, v.String())
	case reflect.Ptr:
		if v.IsNil() {
			return append(b, "null"...)
		}
		return encode(b, v.Elem())
	case reflect.Interface:
		return encodeInterface(b, v)
	case reflect.Struct:
		info := infoOf(v.Type())
		if info.isMarshaler {
			data, err := labgob.Marshal(v)
			refuseFor(err)
			return node.AppendPacked(b, string(data))
		}
		if info.unexported != 0 && !isCommand {
			warnOfUnsent(v, info)
		}
		b = append(b, '{')
		for i, f := range info.fields {
			if i > 0 {
				b = append(b, ',')
			}
			b = encode(append(b, f.key...), v.Field(f.index))
		}
		return append(b, '}')
	case reflect.Slice, reflect.Array:
		if v.Type().Elem().Kind() == reflect.Uint8 && v.Kind() == reflect.Slice {
			node.Reads(v.Bytes())
			return node.AppendPacked(b, string(v.Bytes()))
		}
		b = append(b, '[')
		for i := 0; i < v.Len(); i++ {
			if i > 0 {
				b = append(b, ',')
			}
			b = encodeElement(b, v.Index(i), "gob: encodeArray: nil element")
		}
		return append(b, ']')
	case reflect.Map:
		return encodeMap(b, v)
	}
	panic("a message cannot hold a " + v.Type().String())
}

// warnOfUnsent reports a value that does not arrive. The harness reads the line (describe-warning.ts).
func warnOfUnsent(v reflect.Value, info *structInfo) {
	for i := 0; i < v.NumField(); i++ {
		if bit := uint32(1) << uint(i); info.unexported&bit != 0 && !v.Field(i).IsZero() {
			info.unexported &^= bit
			fmt.Printf("labs warning: an RPC has lost the value of the field %s of %s\n", v.Type().Field(i).Name, v.Type().String())
		}
	}
}

func encodeFloat(b []byte, f float64) []byte {
	if math.IsNaN(f) || math.IsInf(f, 0) {
		return append(strconv.AppendFloat(append(b, '"'), f, 'g', -1, 64), '"')
	}
	return strconv.AppendFloat(b, f, 'g', -1, 64)
}

// encodeElement encodes an element of a slice, an array or a map: only fields may be nil pointers.
func encodeElement(b []byte, v reflect.Value, refusal string) []byte {
	for v.Kind() == reflect.Ptr && !isCommand {
		if v.IsNil() {
			refuse(refusal)
		}
		v = v.Elem()
	}
	return encode(b, v)
}

func encodeInterface(b []byte, v reflect.Value) []byte {
	if v.IsNil() {
		return append(b, "null"...)
	}
	v = v.Elem()
	if v.Kind() == reflect.Ptr && v.IsNil() && !isCommand {
		refuse(fmt.Sprintf("gob: gob: cannot encode nil pointer of type %s inside interface", v.Type()))
	}
	// Pointers are not sent: what arrives is a pointer if one was registered.
	for v.Kind() == reflect.Ptr && !v.IsNil() {
		v = v.Elem()
	}
	name := labgob.NameOf(v.Type())
	switch name {
	case "int", "string":
		return encode(b, v)
	case "":
		refuse(fmt.Sprintf("gob: type not registered for interface: %s", v.Type()))
	}
	if err := labgob.Check(v.Type()); err != "" && !isCommand {
		refuse(err)
	}
	b = append(append(append(b, '{', '"'), name...), '"', ':')
	return append(encode(b, v), '}')
}

// encodeMap writes the entries in the order of their keys' texts: equal maps are equal messages.
func encodeMap(b []byte, v reflect.Value) []byte {
	if isCommand {
		return append(b, `"map"`...)
	}
	if v.IsNil() {
		return append(b, "null"...)
	}
	const refusal = "gob: encodeReflectValue: nil element"
	if isObject(v.Type()) {
		return encodeObject(b, v, refusal)
	}
	entries := make([]string, 0, v.Len())
	for _, key := range v.MapKeys() {
		entry := append(encodeElement([]byte{'['}, key, refusal), ',')
		entries = append(entries, string(append(encodeElement(entry, v.MapIndex(key), refusal), ']')))
	}
	sort.Strings(entries)
	b = append(b, '[')
	for i, entry := range entries {
		if i > 0 {
			b = append(b, ',')
		}
		b = append(b, entry...)
	}
	return append(b, ']')
}
