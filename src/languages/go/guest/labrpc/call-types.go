package labrpc

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"reflect"
	"strings"

	"MODULE/labgob"
	"MODULE/labsnode"
)

// A message has no types. So the caller compares its own with those of the handler, which is in its program, too.

type callTypes struct {
	svcMeth     string
	args, reply reflect.Type
}

type checkedCall struct {
	callTypes
	// The handler takes an interface, so the request has to name the type of its value.
	namesType bool
}

var checkedCalls []checkedCall

// encodeRequest encodes the arguments of a call. It panics for types with which the course's labrpc ends the tests.
func encodeRequest(svcMeth string, args, reply interface{}) string {
	json := JSON(args)
	if call := (callTypes{svcMeth, reflect.TypeOf(args), reflect.TypeOf(reply)}); call.checked().namesType {
		return `{"` + call.args.String() + `":` + json + "}"
	}
	return json
}

func (call callTypes) checked() checkedCall {
	for _, known := range checkedCalls {
		if known.callTypes == call {
			return known
		}
	}
	result, mistake := checkedCall{callTypes: call}, ""
	service, name, _ := strings.Cut(call.svcMeth, ".")
	// Several packages may have a service of this name.
	for _, t := range node.Structs {
		if t.Elem().Name() != service {
			continue
		}
		if method, ok := t.MethodByName(name); ok && isHandler(method) {
			if mistake = call.mistakeFor(method.Type.In(1), method.Type.In(2)); mistake == "" {
				result.namesType = method.Type.In(1).Kind() == reflect.Interface
				break
			}
		}
	}
	if mistake != "" {
		panic("labrpc: the call of " + call.svcMeth + " " + mistake)
	}
	checkedCalls = append(checkedCalls, result)
	return result
}

// mistakeFor compares with the parameters of a handler; "": the call works.
func (call callTypes) mistakeFor(args, reply reflect.Type) string {
	if !node.ConvertsArguments.Holds() {
		if !call.args.AssignableTo(args) {
			return fmt.Sprintf("passes arguments of type %s, but the handler takes %s", call.args, args)
		}
	} else if err := conversionError(call.args, args); err != nil {
		return fmt.Sprintf("passes arguments of type %s, but the handler takes %s (%v)", call.args, args, err)
	}
	if call.reply == nil {
		return "passes nil for the reply"
	}
	if err := conversionError(reply, call.reply); err != nil {
		return fmt.Sprintf("passes a reply of type %s, but the handler fills in %s (%v)", call.reply, reply, err)
	}
	return ""
}

// conversionError asks gob whether it decodes values of one type into another.
func conversionError(from, to reflect.Type) error {
	from, to = withoutPointers(from), withoutPointers(to)
	var b bytes.Buffer
	if from == to || gob.NewEncoder(&b).EncodeValue(reflect.New(from)) != nil {
		return nil
	}
	return gob.NewDecoder(&b).DecodeValue(reflect.New(to))
}

func withoutPointers(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Ptr {
		t = t.Elem()
	}
	return t
}

// namedArguments makes the value for a handler that takes an interface.
func namedArguments(request string) reflect.Value {
	name, json, _ := strings.Cut(request[2:len(request)-1], `":`)
	args := reflect.New(typeNamed(name))
	Decode(json, args.Interface())
	return args.Elem()
}

func typeNamed(name string) reflect.Type {
	if strings.HasPrefix(name, "*") {
		return reflect.PtrTo(typeNamed(name[1:]))
	}
	for _, t := range node.Structs {
		if t.Elem().String() == name {
			return t.Elem()
		}
	}
	t := labgob.TypeOf(name)
	if t == nil {
		refuse("gob: type not registered for interface: " + name)
	}
	return t
}
