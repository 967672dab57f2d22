package labrpc

import (
	"fmt"
	"reflect"
	"strings"
)

// Snapshot is what an ApplyMsg holds that has no command.
type Snapshot struct {
	// The message is one of the student's own: the harness cannot read it.
	IsOpaque    bool
	Index, Term int
	Data        []byte
}

// ReadApplyMsg tells what Raft delivers with a message: the index of a command, or a snapshot. An index below 1: some logs
// begin with an entry that nobody proposed, which a service may take without a word.
//
// Until 2020 messages have a command alone. Students give them fields of their own for snapshots, and some go on like that in
// later hand-outs. In 2017 the fields have other names.
func ReadApplyMsg(applyMsg interface{}) (index int, snapshot *Snapshot) {
	if snapshot := ReadSnapshot(applyMsg); snapshot != nil {
		return 0, snapshot
	}
	if holdsSnapshot(reflect.ValueOf(applyMsg)) {
		return 0, &Snapshot{IsOpaque: true}
	}
	index, _ = ReadCommand(applyMsg)
	return index, nil
}

// ReadSnapshot returns nil unless a message has SnapshotValid.
func ReadSnapshot(applyMsg interface{}) *Snapshot {
	m := reflect.ValueOf(applyMsg)
	if valid := m.FieldByName("SnapshotValid"); !valid.IsValid() || !valid.Bool() {
		return nil
	}
	return &Snapshot{
		Index: int(m.FieldByName("SnapshotIndex").Int()),
		Term:  int(m.FieldByName("SnapshotTerm").Int()),
		Data:  m.FieldByName("Snapshot").Bytes(),
	}
}

// ReadCommand looks only at the fields of a command, as the course's tester does when it expects no snapshot.
func ReadCommand(applyMsg interface{}) (index int, isValid bool) {
	m := reflect.ValueOf(applyMsg)
	if valid := m.FieldByName("CommandValid"); valid.IsValid() && !valid.Bool() {
		if ReadSnapshot(applyMsg) == nil {
			warnOfIgnored(m, "neither CommandValid nor SnapshotValid is true")
		}
		return 0, false
	}
	for _, name := range []string{"CommandIndex", "Index"} {
		if field := m.FieldByName(name); field.IsValid() {
			if field.Int() < 1 {
				warnOfIgnored(m, name+" is less than 1")
			}
			return int(field.Int()), true
		}
	}
	panic("the package 'raft' has an ApplyMsg without CommandIndex")
}

// warnOfIgnored reports a command that no service will get. The harness reads the line (describe-warning.ts).
func warnOfIgnored(m reflect.Value, reason string) {
	if command := m.FieldByName("Command"); command.IsValid() && !command.IsZero() {
		fmt.Printf("labs warning: an ApplyMsg with a command was ignored: %s\n", reason)
	}
}

// holdsSnapshot tells whether a message has a snapshot in the student's own words.
func holdsSnapshot(m reflect.Value) bool {
	if valid := m.FieldByName("CommandValid"); valid.IsValid() && !valid.Bool() && !m.FieldByName("SnapshotValid").IsValid() {
		return true
	}
	for i := 0; i < m.NumField(); i++ {
		field := m.Field(i)
		isSet := field.Kind() == reflect.Bool && field.Bool() || field.Kind() == reflect.Slice && field.Len() > 0
		if isSet && strings.Contains(strings.ToLower(m.Type().Field(i).Name), "snapshot") {
			return true
		}
	}
	return false
}
