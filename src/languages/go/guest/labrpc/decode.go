package labrpc

import (
	"fmt"
	"math"
	"reflect"
	"strconv"
	"strings"

	"MODULE/labgob"
	"MODULE/labsnode"
)

type decoder struct {
	text string
	at   int
}

// decodeWhole sets what a pointer points to. A struct has to know one of the fields that arrive.
func (d *decoder) decodeWhole(pointer reflect.Value) {
	v := d.target(pointer)
	if v.Kind() == reflect.Struct && !infoOf(v.Type()).isMarshaler && d.text[d.at] == '{' {
		if known := d.decodeStruct(v); known == 0 && v.NumField() > 0 && d.text != "{}" {
			refuse("gob: type mismatch: no fields matched compiling decoder for " + v.Type().Name())
		}
		return
	}
	d.decode(v)
}

// target follows pointers, and makes what they have to point to.
func (d *decoder) target(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Ptr {
		if v.IsNil() {
			v.Set(reflect.New(v.Type().Elem()))
		}
		v = v.Elem()
	}
	return v
}

func (d *decoder) take(c byte) bool {
	if d.text[d.at] != c {
		return false
	}
	d.at++
	return true
}

// token returns a number, true, false or null.
func (d *decoder) token() string {
	start := d.at
	for d.at < len(d.text) {
		if c := d.text[d.at]; c == ',' || c == ']' || c == '}' {
			break
		}
		d.at++
	}
	return d.text[start:d.at]
}

func (d *decoder) str() string {
	if !IsPlainJSON {
		return d.packed()
	}
	text, length := node.Unquote(d.text[d.at:])
	d.at += length
	return text
}

func (d *decoder) packed() string {
	start := d.at
	d.at++
	for d.text[d.at] != '"' {
		d.at++
	}
	d.at++
	return node.Unpacked(d.text[start:d.at])
}

// skip leaves a value out.
func (d *decoder) skip() {
	for depth := 0; ; {
		switch c := d.text[d.at]; c {
		case '"':
			for d.at++; d.text[d.at] != '"'; d.at++ {
				if d.text[d.at] == '\\' {
					d.at++
				}
			}
		case '{', '[':
			depth++
		case '}', ']':
			depth--
		}
		d.at++
		if depth == 0 && (d.at == len(d.text) || d.text[d.at] == ',' || d.text[d.at] == '}' || d.text[d.at] == ']') {
			return
		}
	}
}

// isOmitted tells whether gob leaves the next value out of a struct, because it is zero. Then the receiver's field stays as it
// is: the famous trap of replies that are used twice. A pointer to zero arrives as nil.
func (d *decoder) isOmitted(t reflect.Type) bool {
	for t.Kind() == reflect.Ptr {
		t = t.Elem()
	}
	rest := d.text[d.at:]
	if rest[0] == 'n' {
		return true
	}
	switch t.Kind() {
	case reflect.Struct, reflect.Array, reflect.Interface, reflect.Map:
		return false
	case reflect.Bool:
		return rest[0] == 'f'
	case reflect.String:
		return strings.HasPrefix(rest, `""`)
	case reflect.Slice:
		return strings.HasPrefix(rest, `""`) || strings.HasPrefix(rest, "[]")
	case reflect.Complex64, reflect.Complex128:
		return strings.HasPrefix(rest, "[0,0]")
	}
	if rest[0] == '-' {
		rest = rest[1:]
	}
	return rest[0] == '0' && (rest[1] == ',' || rest[1] == '}')
}

// expect refuses the next value unless it begins as those of the receiver's type do.
func (d *decoder) expect(first string, v reflect.Value) {
	if strings.IndexByte(first, d.text[d.at]) < 0 {
		refuse(fmt.Sprintf("gob: wrong type (%s) for a received value", v.Type()))
	}
}

func (d *decoder) decode(v reflect.Value) {
	switch v.Kind() {
	case reflect.Bool:
		d.expect("tf", v)
		v.SetBool(d.token() == "true")
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		n, err := strconv.ParseInt(d.number(v), 10, 64)
		check(err == nil && !v.OverflowInt(n), v)
		v.SetInt(n)
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64, reflect.Uintptr:
		n, err := strconv.ParseUint(d.number(v), 10, 64)
		check(err == nil && !v.OverflowUint(n), v)
		v.SetUint(n)
	case reflect.Float32, reflect.Float64:
		v.SetFloat(d.float(v))
	case reflect.Complex64, reflect.Complex128:
		d.expect("[", v)
		d.at++
		re := d.float(v)
		d.at++
		v.SetComplex(complex(re, d.float(v)))
		d.at++
	case reflect.String:
		d.expect(`"`, v)
		text := d.str()
		if 2*len(text) < len(d.text) {
			// As a part of the message, a key or a client's name would keep all of it in memory.
			text = string(append([]byte(nil), text...))
		}
		v.SetString(text)
	case reflect.Ptr:
		d.decode(d.target(v))
	case reflect.Interface:
		d.decodeInterface(v)
	case reflect.Struct:
		if infoOf(v.Type()).isMarshaler {
			d.expect(`"`, v)
			refuseFor(labgob.Unmarshal([]byte(d.packed()), v))
			return
		}
		d.expect("{", v)
		d.decodeStruct(v)
	case reflect.Slice:
		d.decodeSlice(v)
	case reflect.Array:
		d.expect("[", v)
		check(d.count() == v.Len(), v)
		d.at++
		for i := 0; i < v.Len(); i++ {
			d.decode(v.Index(i))
			d.at++
		}
		if v.Len() == 0 {
			d.at++
		}
	case reflect.Map:
		d.decodeMap(v)
	default:
		refuse("gob: decode can't handle type " + v.Type().String())
	}
}

func (d *decoder) number(v reflect.Value) string {
	d.expect("-0123456789", v)
	return d.token()
}

func (d *decoder) float(v reflect.Value) float64 {
	text := ""
	if d.text[d.at] == '"' {
		text = d.str()
	} else {
		text = d.number(v)
	}
	f, err := strconv.ParseFloat(text, 64)
	isDouble := v.Kind() == reflect.Float64 || v.Kind() == reflect.Complex128
	check(err == nil && (isDouble || math.Abs(f) <= math.MaxFloat32 || math.IsInf(f, 0) || math.IsNaN(f)), v)
	return f
}

// decodeStruct returns how many of the fields that arrive the struct has.
func (d *decoder) decodeStruct(v reflect.Value) int {
	d.take('{')
	list, known := infoOf(v.Type()).fields, 0
	for next := 0; !d.take('}'); next++ {
		d.take(',')
		found := -1
		for i := range list {
			// Nearly always the next one.
			f := &list[(next+i)%len(list)]
			if end := d.at + len(f.key); end <= len(d.text) && d.text[d.at:end] == f.key {
				found, d.at = f.index, end
				break
			}
		}
		if found < 0 {
			d.str()
			d.take(':')
			d.skip()
			continue
		}
		known++
		field := v.Field(found)
		switch {
		case d.isOmitted(field.Type()):
			d.skip()
		case field.Kind() == reflect.Struct && infoOf(field.Type()).omitsZero:
			value := reflect.New(field.Type()).Elem()
			if d.decode(value); !value.IsZero() {
				field.Set(value)
			}
		default:
			d.decode(field)
		}
	}
	return known
}

// count returns how many elements the next array has.
func (d *decoder) count() int {
	ahead, n := decoder{d.text, d.at + 1}, 0
	for ; !ahead.take(']'); n++ {
		ahead.take(',')
		ahead.skip()
	}
	return n
}

// decodeSlice uses the memory of a slice that is there already if it is large enough, with what it holds.
func (d *decoder) decodeSlice(v reflect.Value) {
	if v.Type().Elem().Kind() == reflect.Uint8 {
		d.expect(`"`, v)
		s := d.packed()
		if len(s) > v.Cap() {
			v.SetBytes([]byte(s))
			return
		}
		v.SetLen(len(s))
		copy(v.Bytes(), s)
		return
	}
	d.expect("[", v)
	isNew := v.Cap() == 0
	if !isNew {
		n := d.count()
		if isNew = n > v.Cap(); isNew {
			v.Set(reflect.Zero(v.Type()))
		} else {
			v.SetLen(n)
		}
	}
	d.take('[')
	n := 0
	for ; !d.take(']'); n++ {
		if n > 0 {
			d.take(',')
		}
		if n == v.Len() {
			v.Set(reflect.Append(v, reflect.Zero(v.Type().Elem())))
		}
		d.decode(v.Index(n))
	}
	// Who appends something to a new slice gets a copy.
	if isNew && v.Cap() > n {
		v.Set(v.Slice3(0, n, n))
	}
}

// decodeMap makes a map also when it is empty: only a field that is nil stays nil.
func (d *decoder) decodeMap(v reflect.Value) {
	if isObject(v.Type()) {
		d.expect("{n", v)
	} else {
		d.expect("[n", v)
	}
	if v.IsNil() {
		v.Set(reflect.MakeMap(v.Type()))
	}
	if d.text[d.at] == 'n' {
		d.token()
		return
	}
	if d.take('{') {
		d.decodeObject(v)
		return
	}
	d.take('[')
	for n := 0; !d.take(']'); n++ {
		if n > 0 {
			d.take(',')
		}
		key, value := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
		d.take('[')
		d.decode(key)
		d.take(',')
		d.decode(value)
		d.take(']')
		v.SetMapIndex(key, value)
	}
}

func (d *decoder) decodeInterface(v reflect.Value) {
	value := reflect.Value{}
	switch c := d.text[d.at]; {
	case c == 'n':
		d.token()
		v.Set(reflect.Zero(v.Type()))
		return
	case c == '"':
		value = reflect.ValueOf(d.str())
	case c == '{':
		d.at++
		name := d.str()
		d.take(':')
		t := labgob.TypeOf(name)
		if t == nil {
			refuse(fmt.Sprintf("gob: name not registered for interface: %q", name))
		}
		value = reflect.New(t).Elem()
		d.decode(value)
		d.take('}')
	default:
		n, err := strconv.Atoi(d.number(v))
		check(err == nil, v)
		value = reflect.ValueOf(n)
	}
	if !value.Type().AssignableTo(v.Type()) {
		refuse(fmt.Sprintf("gob: %s is not assignable to type %s", value.Type(), v.Type()))
	}
	v.Set(value)
}

func check(isFitting bool, v reflect.Value) {
	if !isFitting {
		refuse(fmt.Sprintf("gob: value for %q out of range", v.Type()))
	}
}
