package node

import (
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

const hex = "0123456789abcdef"

// What a byte that belongs to no character is added to.
const looseByte = 0xdc00

// Quote makes a JSON string as JSON.stringify does, but with escapes for characters beyond ASCII. A byte that belongs to
// no character becomes half a surrogate pair.
func Quote(s string) string {
	b := make([]byte, 0, len(s)+2)
	b = append(b, '"')
	for i, r := range s {
		if r == utf8.RuneError && !strings.HasPrefix(s[i:], string(utf8.RuneError)) {
			r = looseByte + rune(s[i])
		}
		switch {
		case r == '"' || r == '\\':
			b = append(b, '\\', byte(r))
		case r == '\n':
			b = append(b, '\\', 'n')
		case r == '\t':
			b = append(b, '\\', 't')
		case r == '\r':
			b = append(b, '\\', 'r')
		case r >= 0x20 && r < 0x7f:
			b = append(b, byte(r))
		case r >= 0x10000:
			high, low := utf16.EncodeRune(r)
			b = appendUnit(appendUnit(b, high), low)
		default:
			b = appendUnit(b, r)
		}
	}
	return string(append(b, '"'))
}

func appendUnit(b []byte, r rune) []byte {
	return append(b, '\\', 'u', hex[r>>12&15], hex[r>>8&15], hex[r>>4&15], hex[r&15])
}

// Values reads a JSON array, as the harness passes arguments: of texts, whole numbers, arrays and objects.
func Values(json string) []interface{} {
	value, _ := valueAt(json, 0)
	return value.([]interface{})
}

// Object reads a JSON object.
func Object(json string) map[string]interface{} {
	value, _ := valueAt(json, 0)
	return value.(map[string]interface{})
}

// valueAt reads the JSON value at a place in a text without spaces. It returns the value and where it ends.
func valueAt(json string, at int) (interface{}, int) {
	switch json[at] {
	case '"':
		text, length := Unquote(json[at:])
		return text, at + length
	case '[':
		values := []interface{}{}
		for at++; json[at] != ']'; {
			if json[at] == ',' {
				at++
			}
			var value interface{}
			value, at = valueAt(json, at)
			values = append(values, value)
		}
		return values, at + 1
	case '{':
		fields := map[string]interface{}{}
		for at++; json[at] != '}'; {
			if json[at] == ',' {
				at++
			}
			name, length := Unquote(json[at:])
			fields[name], at = valueAt(json, at+length+1)
		}
		return fields, at + 1
	}
	start := at
	for at < len(json) && json[at] != ',' && json[at] != ']' && json[at] != '}' {
		at++
	}
	if word := json[start:at]; word == "true" || word == "false" {
		return word == "true", at
	}
	number, err := strconv.Atoi(json[start:at])
	if err != nil {
		panic("the harness sent " + json[start:at] + " where a whole number belongs")
	}
	return number, at
}

// Unquote reads the JSON string that a text begins with. It returns the string and its length in the text.
func Unquote(json string) (string, int) {
	end := strings.IndexAny(json[1:], `"\`) + 1
	if json[end] == '"' {
		return json[1:end], end + 1
	}
	var b []byte
	var units []uint16
	at := 1
	for ; json[at] != '"'; at++ {
		c := json[at]
		if c != '\\' {
			b = append(b, c)
			continue
		}
		at++
		if json[at] == 'u' {
			unit, _ := strconv.ParseUint(json[at+1:at+5], 16, 16)
			at += 4
			units = append(units, uint16(unit))
			if unit>>10 == 0xd800>>10 && len(units) == 1 && strings.HasPrefix(json[at+1:], `\u`) {
				continue
			}
			if len(units) == 1 && unit >= looseByte+0x80 && unit <= looseByte+0xff {
				b = append(b, byte(unit))
			} else {
				b = append(b, string(utf16.Decode(units))...)
			}
			units = units[:0]
			continue
		}
		b = append(b, map[byte]byte{'n': '\n', 't': '\t', 'r': '\r', 'b': '\b', 'f': '\f'}[json[at]])
		if b[len(b)-1] == 0 {
			b[len(b)-1] = json[at]
		}
	}
	return string(b), at + 1
}

// AppendPacked adds a JSON string of any bytes, which takes one character for nearly every byte.
func AppendPacked(b []byte, s string) []byte {
	b = append(b, '"')
	start := 0
	for i := 0; i < len(s); i++ {
		x := s[i]
		if x >= 0x20 && x != '"' && x != '\\' && x != '~' {
			continue
		}
		b = append(b, s[start:i]...)
		start = i + 1
		switch x {
		case '"':
			x = 0x20
		case '\\':
			x = 0x21
		case '~':
			x = 0x22
		}
		b = append(b, '~', 0xa0+x)
	}
	return append(append(b, s[start:]...), '"')
}

// Unpacked is the inverse of AppendPacked.
func Unpacked(s string) string {
	s = s[1 : len(s)-1]
	if strings.IndexByte(s, '~') < 0 {
		return s
	}
	b := make([]byte, 0, len(s))
	for i := 0; i < len(s); i++ {
		x := s[i]
		if x == '~' {
			i++
			x = s[i] - 0xa0
			if x >= 0x20 {
				x = "\"\\~"[x-0x20]
			}
		}
		b = append(b, x)
	}
	return string(b)
}
