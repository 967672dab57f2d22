package main

// Nodes exchange lines of JSON on standard input and output, in the protocol of Maelstrom's workload lin-kv.

import (
	"encoding/json"
	"os"
)

// Fields is the body of an outgoing message.
type Fields map[string]any

// Body is the body of an incoming message.
type Body struct {
	Type                 string
	ID                   int      `json:"msg_id"`
	Node                 string   `json:"node_id,omitempty"`
	Nodes                []string `json:"node_ids,omitempty"`
	Key, Value, From, To int
	Client               string `json:",omitempty"`
	Request              *Body  `json:",omitempty"`
	Result               Fields `json:",omitempty"`
}

func main() {
	input := json.NewDecoder(os.Stdin)
	for input.More() {
		var message struct {
			Src  string
			Body Body
		}
		if err := input.Decode(&message); err != nil {
			panic(err)
		}
		receive(message.Src, message.Body)
	}
}

func receive(sender string, body Body) {
	switch body.Type {
	case "init":
		self, primary, backups = body.Node, body.Nodes[0], body.Nodes[1:]
		reply(sender, body, Fields{"type": "init_ok"})
	case "replicate":
		store[body.Key] = body.Value
	case "forward":
		send(sender, Fields{"type": "result", "client": body.Client, "request": body.Request, "result": execute(*body.Request)})
	case "result":
		reply(body.Client, *body.Request, body.Result)
	default:
		serve(sender, body)
	}
}

func reply(client string, request Body, body Fields) {
	body["in_reply_to"] = request.ID
	send(client, body)
}

func send(receiver string, body Fields) {
	if err := json.NewEncoder(os.Stdout).Encode(Fields{"src": self, "dest": receiver, "body": body}); err != nil {
		panic(err)
	}
}
