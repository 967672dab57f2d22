package mr

// A Chore is a map or a reduce task, or the order to wait or to go home.
type Chore struct {
	Kind    string // "map", "reduce", "wait" or "exit"
	Number  int
	Input   string
	Inputs  int
	Buckets int
}

// NextArgs reports the worker's last chore, if it had one.
type NextArgs struct {
	Finished Chore
}
