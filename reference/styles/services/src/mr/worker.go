package mr

import (
	"encoding/json"
	"fmt"
	"hash/fnv"
	"log"
	"net/rpc"
	"os"
	"time"
)

type KeyValue struct {
	Key   string
	Value string
}

func Worker(sockname string, mapf func(string, string) []KeyValue, reducef func(string, []string) string) {
	var chore Chore
	for {
		chore = next(sockname, chore)
		switch chore.Kind {
		case "map":
			scatter(chore, mapf)
		case "reduce":
			gather(chore, reducef)
		case "wait":
			time.Sleep(200 * time.Millisecond)
		default:
			return
		}
	}
}

// next returns no chore if the coordinator has gone.
func next(sockname string, finished Chore) Chore {
	for try := 0; try < 10; try++ {
		if conn, err := rpc.DialHTTP("unix", sockname); err == nil {
			var chore Chore
			err = conn.Call("Coordinator.Next", &NextArgs{finished}, &chore)
			conn.Close()
			if err == nil {
				return chore
			}
		}
		time.Sleep(100 * time.Millisecond)
	}
	return Chore{}
}

func scatter(chore Chore, mapf func(string, string) []KeyValue) {
	text, err := os.ReadFile(chore.Input)
	must(err)
	buckets := make([][]KeyValue, chore.Buckets)
	for _, pair := range mapf(chore.Input, string(text)) {
		h := fnv.New32a()
		h.Write([]byte(pair.Key))
		b := int(h.Sum32()&0x7fffffff) % chore.Buckets
		buckets[b] = append(buckets[b], pair)
	}
	for b, pairs := range buckets {
		data, err := json.Marshal(pairs)
		must(err)
		publish(fmt.Sprintf("mr-%d-%d", chore.Number, b), data)
	}
}

func gather(chore Chore, reducef func(string, []string) string) {
	var keys []string
	values := map[string][]string{}
	for m := 0; m < chore.Inputs; m++ {
		data, err := os.ReadFile(fmt.Sprintf("mr-%d-%d", m, chore.Number))
		must(err)
		var pairs []KeyValue
		must(json.Unmarshal(data, &pairs))
		for _, pair := range pairs {
			if values[pair.Key] == nil {
				keys = append(keys, pair.Key)
			}
			values[pair.Key] = append(values[pair.Key], pair.Value)
		}
	}
	shellSort(keys)
	var out []byte
	for _, key := range keys {
		out = fmt.Appendf(out, "%v %v\n", key, reducef(key, values[key]))
	}
	publish(fmt.Sprintf("mr-out-%d", chore.Number), out)
}

func shellSort(keys []string) {
	for gap := len(keys) / 2; gap > 0; gap /= 2 {
		for i := gap; i < len(keys); i++ {
			for j := i; j >= gap && keys[j] < keys[j-gap]; j -= gap {
				keys[j], keys[j-gap] = keys[j-gap], keys[j]
			}
		}
	}
}

// publish lets a file appear whole, or not at all.
func publish(name string, data []byte) {
	draft, err := os.CreateTemp(".", "draft-*")
	must(err)
	_, err = draft.Write(data)
	must(err)
	must(draft.Close())
	must(os.Rename(draft.Name(), name))
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
