// Package mr has one RPC, and no timers: a late chore is noticed when a worker asks for the next one.
package mr

import (
	"log"
	"net"
	"net/http"
	"net/rpc"
	"os"
	"sync"
	"time"
)

const lease = 10 * time.Second

type slot struct {
	chore   Chore
	givenAt time.Time
	over    bool
}

type Coordinator struct {
	mu     sync.Mutex
	stages [][]*slot // the maps and the reduces; a stage that is over is removed
}

func MakeCoordinator(sockname string, files []string, nReduce int) *Coordinator {
	var maps, reduces []*slot
	for i, file := range files {
		maps = append(maps, &slot{chore: Chore{Kind: "map", Number: i, Input: file, Buckets: nReduce}})
	}
	for i := 0; i < nReduce; i++ {
		reduces = append(reduces, &slot{chore: Chore{Kind: "reduce", Number: i, Inputs: len(files)}})
	}
	c := &Coordinator{stages: [][]*slot{maps, reduces}}
	rpc.Register(c)
	rpc.HandleHTTP()
	os.Remove(sockname)
	listener, err := net.Listen("unix", sockname)
	if err != nil {
		log.Fatal(err)
	}
	go http.Serve(listener, nil)
	return c
}

func (c *Coordinator) Next(args *NextArgs, reply *Chore) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	for len(c.stages) > 0 && c.tickOff(args.Finished) {
		c.stages = c.stages[1:]
	}
	if len(c.stages) == 0 {
		reply.Kind = "exit"
		return nil
	}
	for _, s := range c.stages[0] {
		if !s.over && (s.givenAt.IsZero() || time.Since(s.givenAt) > lease) {
			s.givenAt = time.Now()
			*reply = s.chore
			return nil
		}
	}
	reply.Kind = "wait"
	return nil
}

// tickOff notes a finished chore, and tells whether the present stage is over.
func (c *Coordinator) tickOff(finished Chore) bool {
	left := 0
	for _, s := range c.stages[0] {
		if s.chore == finished {
			s.over = true
		}
		if !s.over {
			left++
		}
	}
	return left == 0
}

func (c *Coordinator) Done() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.stages) == 0
}
