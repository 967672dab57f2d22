// Package wire is a network in the manner of labrpc.
package wire

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"sync"
	"time"
)

type Board struct {
	targets, open, members sync.Map
}

type Line struct {
	name  interface{}
	board *Board
}

func (b *Board) Line(name interface{}) *Line          { return &Line{name, b} }
func (b *Board) Connect(line, member interface{})     { b.targets.Store(line, member) }
func (b *Board) Enable(line interface{}, isOpen bool) { b.open.Store(line, isOpen) }
func (b *Board) Seat(name, member interface{})        { b.members.Store(name, member) }

func (l *Line) Ring(method string, question, answer interface{}) bool {
	time.Sleep(5 * time.Millisecond)
	if isOpen, _ := l.board.open.Load(l.name); isOpen != true {
		return false
	}
	name, _ := l.board.targets.Load(l.name)
	member, _ := l.board.members.Load(name)
	handler := reflect.ValueOf(member).MethodByName(method)
	arrived := reflect.New(handler.Type().In(0))
	var buffer bytes.Buffer
	gob.NewEncoder(&buffer).Encode(question)
	gob.NewDecoder(&buffer).DecodeValue(arrived)
	handler.Call([]reflect.Value{arrived.Elem(), reflect.ValueOf(answer)})
	return true
}
