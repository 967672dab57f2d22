package raft

import (
	crypto "crypto/rand"
	"encoding/binary"
	"fmt"
	"hash/maphash"
	"math/rand"
	"os"
	"time"
)

// A way in which programs draw random numbers.
type source struct {
	name string
	seed func()
	draw func() uint64
}

var seededBySeconds = rand.New(rand.NewSource(time.Now().Unix()))

var sources = []source{
	{"math/rand", func() {}, rand.Uint64},
	{"math/rand, seeded by a number", func() { rand.Seed(6824) }, rand.Uint64},
	{"math/rand, seeded by milliseconds", func() { rand.Seed(time.Now().UnixMilli()) }, rand.Uint64},
	{"math/rand, seeded by process", func() { rand.Seed(int64(os.Getpid())) }, rand.Uint64},
	{"a generator of the package, seeded by seconds", func() {}, seededBySeconds.Uint64},
	{"hash/maphash", func() {}, func() uint64 { return new(maphash.Hash).Sum64() }},
	{"crypto/rand", func() {}, func() uint64 {
		var bytes [8]byte
		crypto.Read(bytes[:])
		return binary.LittleEndian.Uint64(bytes[:])
	}},
}

func drawInEveryWay() {
	for _, source := range sources {
		source.seed()
		// Right after a common seed, the servers of a real process draw the same numbers, too.
		time.Sleep(time.Millisecond)
		numbers := make([]uint64, 5000)
		for i := range numbers {
			numbers[i] = source.draw()
		}
		fmt.Println(source.name, numbers)
	}
}
