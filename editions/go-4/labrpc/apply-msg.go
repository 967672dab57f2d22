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
// begin with an entry that nobody proposed, which the course's tester takes without a word.
//
// Until 2020 messages have a command alone. Students give them fields of their own for snapshots, and some go on like that in
// later hand-outs. In 2017 the fields have other names.
func ReadApplyMsg(applyMsg interface{}) (index int, snapshot *Snapshot) {
	m := reflect.ValueOf(applyMsg)
	if valid := m.FieldByName("SnapshotValid"); valid.IsValid() && valid.Bool() {
		return 0, &Snapshot{
			Index: int(m.FieldByName("SnapshotIndex").Int()),
			Term:  int(m.FieldByName("SnapshotTerm").Int()),
			Data:  m.FieldByName("Snapshot").Bytes(),
		}
	}
	if holdsSnapshot(m) {
		return 0, &Snapshot{IsOpaque: true}
	}
	if valid := m.FieldByName("CommandValid"); valid.IsValid() && !valid.Bool() {
		warnOfIgnored(m, "neither CommandValid nor SnapshotValid is true")
		return 0, nil
	}
	for _, name := range []string{"CommandIndex", "Index"} {
		if field := m.FieldByName(name); field.IsValid() {
			if field.Int() < 1 {
				warnOfIgnored(m, name+" is less than 1")
			}
			return int(field.Int()), nil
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
