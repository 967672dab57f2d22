package node

// The topics of src/sdk/programs/lab-node.ts.
const stateTopic, busyTopic = "lab state", "lab busy"

var (
	shown string
	// Counts the events that have begun a step.
	stepCount int
)

// show tells the state of a lecturer's node if it has changed. State may have to wait for a lock beyond this step. The
// harness must then hear that its latest state is out of date, so that line is written first, and taken back in time.
func (n *Node) show() {
	mark, step := len(n.out), stepCount
	n.text("O"+busyTopic, '\t').text("null", '\n')
	box.isSampled, sampledAtMs = 1, box.now
	state := n.program.Show()
	box.isSampled = 0
	if step == stepCount {
		n.out = n.out[:mark]
		n.publish()
	}
	if state != shown || step != stepCount {
		n.Observe(stateTopic, state)
	}
	shown = state
}
