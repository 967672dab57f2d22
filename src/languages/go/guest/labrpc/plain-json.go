package labrpc

import (
	"reflect"
	"sort"
	"strconv"
	"strings"
	"unicode"

	"MODULE/labsnode"
)

// IsPlainJSON makes messages look as they would in TypeScript, for tests that filter them by their bodies: texts are not
// packed, and maps are objects. What arrives is the same either way.
var IsPlainJSON bool

// FieldName is the name of a field in TypeScript: ViewNumber becomes viewNumber, ID id, and RPCCount rpcCount.
func FieldName(name string) string {
	end := strings.IndexFunc(name, func(r rune) bool { return !unicode.IsUpper(r) })
	if end < 0 {
		return strings.ToLower(name)
	}
	// The last capital may begin the next word.
	if end > 1 && name[end-1] <= 'Z' && name[end] >= 'a' && name[end:] != "s" {
		end--
	}
	return strings.ToLower(name[:end]) + name[end:]
}

// keyOf is a field's key in a message, with quotes and colon.
func keyOf(name string, earlier []field) string {
	if !IsPlainJSON {
		return `"` + string(name[0]|0x20) + name[1:] + `":`
	}
	key := node.Quote(FieldName(name)) + ":"
	for _, each := range earlier {
		if each.key == key {
			return node.Quote(name) + ":"
		}
	}
	return key
}

// KeyText is a map's key as that of an object. It returns false unless the key is a text or a whole number.
func KeyText(key reflect.Value) (string, bool) {
	switch key.Kind() {
	case reflect.String:
		return key.String(), true
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return strconv.FormatInt(key.Int(), 10), true
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return strconv.FormatUint(key.Uint(), 10), true
	}
	return "", false
}

// isObject tells whether maps of a type travel as objects, and not as lists of pairs.
func isObject(t reflect.Type) bool {
	if !IsPlainJSON {
		return false
	}
	_, ok := KeyText(reflect.Zero(t.Key()))
	return ok
}

func encodeObject(b []byte, v reflect.Value, refusal string) []byte {
	entries := make([]string, 0, v.Len())
	for _, key := range v.MapKeys() {
		text, _ := KeyText(key)
		entries = append(entries, string(encodeElement([]byte(node.Quote(text)+":"), v.MapIndex(key), refusal)))
	}
	sort.Strings(entries)
	return append(append(append(b, '{'), strings.Join(entries, ",")...), '}')
}

func (d *decoder) decodeObject(v reflect.Value) {
	for !d.take('}') {
		d.take(',')
		key, value := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
		if text := d.str(); key.Kind() == reflect.String {
			key.SetString(text)
		} else {
			(&decoder{text: text + ","}).decode(key)
		}
		d.take(':')
		d.decode(value)
		v.SetMapIndex(key, value)
	}
}
