package labrpc

import (
	"bytes"
	"log"

	"MODULE/labgob"
)

// The delays of the course's network, ms. Solutions derive timeouts from them.
const (
	SHORTDELAY = 27
	LONGDELAY  = 7000
	MAXDELAY   = 7100
)

// Marshall encodes a value with labgob.
func Marshall(value interface{}) []byte {
	var b bytes.Buffer
	exitFor(labgob.NewEncoder(&b).Encode(value))
	return b.Bytes()
}

// Unmarshall is the inverse of Marshall.
func Unmarshall(data []byte, target interface{}) {
	exitFor(labgob.NewDecoder(bytes.NewReader(data)).Decode(target))
}

func exitFor(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
