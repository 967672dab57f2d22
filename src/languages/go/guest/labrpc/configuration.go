package labrpc

import (
	"fmt"
	"sort"
	"strconv"
	"strings"

	"MODULE/labsnode"
)

// Configuration says which group serves which shard, as the harness knows it.
type Configuration struct {
	Num    int
	Shards []int
	Groups map[int][]string
}

func (c Configuration) JSON() string {
	shards := make([]string, len(c.Shards))
	for i, gid := range c.Shards {
		shards[i] = strconv.Itoa(gid)
	}
	groups := []string{}
	for gid, names := range c.Groups {
		quoted := make([]string, len(names))
		for i, name := range names {
			quoted[i] = node.Quote(name)
		}
		groups = append(groups, fmt.Sprintf(`"%d":[%s]`, gid, strings.Join(quoted, ",")))
	}
	sort.Strings(groups)
	return fmt.Sprintf(`{"num":%d,"shards":[%s],"groups":{%s}}`, c.Num, strings.Join(shards, ","), strings.Join(groups, ","))
}

// Groups reads an object gid → names of servers.
func Groups(value interface{}) map[int][]string {
	groups := map[int][]string{}
	for gid, names := range value.(map[string]interface{}) {
		number, _ := strconv.Atoi(gid)
		for _, name := range names.([]interface{}) {
			groups[number] = append(groups[number], name.(string))
		}
	}
	return groups
}
