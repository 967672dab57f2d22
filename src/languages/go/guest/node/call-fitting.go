package node

import "reflect"

// CallFitting calls a student's function. Its parameters take the arguments that fit, in order: hand-outs of different years
// do not declare the same ones, and students add some. What is left gets zero values.
func CallFitting(function interface{}, args ...interface{}) []reflect.Value {
	f := reflect.ValueOf(function)
	count := f.Type().NumIn()
	if f.Type().IsVariadic() {
		count--
	}
	values := make([]reflect.Value, count)
	for i := range values {
		parameter := f.Type().In(i)
		values[i] = reflect.Zero(parameter)
		for at, arg := range args {
			if value := reflect.ValueOf(arg); fits(value.Type(), parameter) {
				values[i], args = value.Convert(parameter), args[at+1:]
				break
			}
		}
	}
	return f.Call(values)
}

// fits tells whether a parameter can take an argument. All types of whole numbers can take each other's.
func fits(argument, parameter reflect.Type) bool {
	return argument.AssignableTo(parameter) || isWhole(argument) && isWhole(parameter)
}

func isWhole(t reflect.Type) bool { return t.Kind() >= reflect.Int && t.Kind() <= reflect.Uint64 }
