package net

import (
	"errors"
	"log"
	"reflect"
	"strings"
	"unicode"
	"unicode/utf8"

	"MODULE/labsnode"
)

// A service is an object whose methods other processes may call, by name.
type service struct {
	receiver reflect.Value
	methods  map[string]reflect.Method
}

var services = map[string]service{}

// findMethod returns the method that a request names, or else the words of net/rpc.
var findMethod = func(name string) (receiver reflect.Value, method reflect.Method, failure string) {
	dot := strings.LastIndexByte(name, '.')
	if dot < 0 {
		return receiver, method, "rpc: service/method request ill-formed: " + name
	}
	service, ok := services[name[:dot]]
	if !ok {
		return receiver, method, "rpc: can't find service " + name
	}
	if method, ok = service.methods[name[dot+1:]]; !ok {
		failure = "rpc: can't find method " + name
	}
	return service.receiver, method, failure
}

// Register follows net/rpc's rules, and complains in its words: the hand-out's programs ignore the error.
func Register(receiver interface{}) error {
	name := reflect.Indirect(reflect.ValueOf(receiver)).Type().Name()
	if name != "" && !isExported(name) {
		return complain("rpc.Register: type " + name + " is not exported")
	}
	t := reflect.TypeOf(receiver)
	if name == "" {
		return complain("rpc.Register: no service name for type " + t.String())
	}
	methods := suitableMethods(t)
	if len(methods) == 0 {
		text := "rpc.Register: type " + name + " has no exported methods of suitable type"
		if len(suitableMethods(reflect.PtrTo(t))) > 0 {
			text += " (hint: pass a pointer to value of that type)"
		}
		return complain(text)
	}
	if _, isTaken := services[name]; isTaken {
		return errors.New("rpc: service already defined: " + name)
	}
	node.Watch("", receiver)
	services[name] = service{reflect.ValueOf(receiver), methods}
	return nil
}

func complain(text string) error {
	log.Print(text)
	return errors.New(text)
}

var typeOfError = reflect.TypeOf((*error)(nil)).Elem()

// suitableMethods are those that take arguments and a pointer for the reply, both of exported types, and return an error.
func suitableMethods(t reflect.Type) map[string]reflect.Method {
	methods := map[string]reflect.Method{}
	for i := 0; i < t.NumMethod(); i++ {
		method := t.Method(i)
		if m := method.Type; m.NumIn() == 3 && isKnownOutside(m.In(1)) && m.In(2).Kind() == reflect.Ptr &&
			isKnownOutside(m.In(2)) && m.NumOut() == 1 && m.Out(0) == typeOfError {
			methods[method.Name] = method
		}
	}
	return methods
}

func isKnownOutside(t reflect.Type) bool {
	for t.Kind() == reflect.Ptr {
		t = t.Elem()
	}
	return isExported(t.Name()) || t.PkgPath() == ""
}

func isExported(name string) bool {
	first, _ := utf8.DecodeRuneInString(name)
	return unicode.IsUpper(first)
}
