package machine

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"testing"
	"time"
)

// It has more types than an encoder keeps outside of its map.
type manyTypes struct {
	Number int
	Bytes  []byte
	Next   []manyTypes
	When   *time.Time
	Deep   [1][1][1][1][1][1][1][1]int
	Table  map[string][]string
	hidden []bool
}

// A decoder refuses a type that is defined twice, or not at all.
func TestGobDefinesEachTypeOnce(t *testing.T) {
	when := time.Unix(7, 0).UTC()
	for round := 0; round < 2; round++ {
		var buffer bytes.Buffer
		encoder, decoder := gob.NewEncoder(&buffer), gob.NewDecoder(&buffer)
		sent := manyTypes{Number: round, Next: make([]manyTypes, 1), When: &when, Table: map[string][]string{"a": {"b"}}}
		var received manyTypes
		var table map[string][]string
		fmt.Println(encoder.Encode(&sent), encoder.Encode(sent.Table), decoder.Decode(&received), decoder.Decode(&table))
		fmt.Println(received, table)
	}
}
