# Plain `go test` needs the servers' programs. `labs` builds them itself.
.PHONY: servers
servers:
	go build -o main/raft1d main/raft1d.go
	go build -o main/kvraft1d main/kvraft1d.go
