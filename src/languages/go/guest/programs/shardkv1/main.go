// A server of a shard group since 2025, the one that keeps the configuration, a controller or a clerk, as nodes of the
// simulator.
package main

import (
	"fmt"

	"MODULE/kvtest1"
	"MODULE/labrpc"
	"MODULE/labsnode"
	"MODULE/shardkv1"
	"MODULE/shardkv1/shardcfg"
	"MODULE/shardkv1/shardctrler"
	"MODULE/shardkv1/shardgrp"
	"MODULE/tester1"
)

// The tests have the shards of the hand-out: a package with another number does not compile.
var _ [12]struct{} = [shardcfg.NShards]struct{}{}

func main() { node.Serve(start) }

func start(n *node.Node, config node.Config) node.Program {
	switch config.Program {
	case "kvsrv":
		return startConfiguration(n, config)
	case "shardgrp":
		return tester.LabsGroupServer(n, config, shardgrp.StartServerShardGrp)
	}
	options := node.Object(config.Options)
	names := map[string]int{}
	configuration := tester.LabsLocalNames()
	for _, name := range configuration {
		names[name] = options["kvsrv"].(int)
	}
	for name, id := range options["directory"].(map[string]interface{}) {
		names[name] = id.(int)
	}
	clnt := tester.LabsClnt(n, names)
	controller := node.CallFitting(shardctrler.MakeShardCtrler, clnt, configuration)[0].Interface().(*shardctrler.ShardCtrler)
	n.Watch(controller)
	if config.Program == "shardClerk" {
		clerk := shardkv.MakeClerk(clnt, controller)
		n.Watch(clerk)
		return node.Program{Call: func(method, args string) string { return callClerk(clerk, method, args) }}
	}
	return node.Program{Call: func(method, args string) string { return callController(controller, method, args) }}
}

func callClerk(clerk kvtest.IKVClerk, method, args string) string {
	if method != "getClerk" {
		return kvtest.LabsCall(clerk, method, args)
	}
	// The tester asks for it since 2026. Earlier hand-outs have no such method.
	if own, hasMethod := clerk.(interface {
		GetClerk(tester.Tgid) (*shardgrp.Clerk, bool)
	}); hasMethod {
		gid := node.Values(args)[0].(int)
		if _, ok := own.GetClerk(tester.Tgid(gid)); !ok {
			panic(fmt.Sprintf("GetClerk(%d) returns false after the clerk has used that group, so the course's test cannot ask for its leader: keep each group's clerk in the map that GetClerk reads", gid))
		}
	}
	return "null"
}

func callController(controller *shardctrler.ShardCtrler, method, args string) string {
	switch method {
	case "initController":
		controller.InitController()
	case "initConfig":
		controller.InitConfig(read(args))
	case "changeConfigTo":
		controller.ChangeConfigTo(read(args))
	case "query":
		return write(controller.Query())
	}
	return "null"
}

// read takes a configuration from the arguments of a call.
func read(args string) *shardcfg.ShardConfig {
	value := node.Values(args)[0].(map[string]interface{})
	config := shardcfg.MakeShardConfig()
	config.Num = shardcfg.Tnum(value["num"].(int))
	for shard, gid := range value["shards"].([]interface{}) {
		config.Shards[shard] = tester.Tgid(gid.(int))
	}
	for gid, servers := range labrpc.Groups(value["groups"]) {
		config.Groups[tester.Tgid(gid)] = servers
	}
	return config
}

// write makes JSON of what Query returns: the configuration, and in the first hand-outs of 2025 its version.
func write(config *shardcfg.ShardConfig, _ ...interface{}) string {
	c := labrpc.Configuration{Num: int(config.Num), Groups: map[int][]string{}}
	for _, gid := range config.Shards {
		c.Shards = append(c.Shards, int(gid))
	}
	for gid, servers := range config.Groups {
		c.Groups[int(gid)] = servers
	}
	return c.JSON()
}
