// Imports what every lab needs and the tool does not, and never runs. Go compiles these packages beside the tool's, which
// depend on each other and leave a core idle.
package main

import (
	_ "encoding/gob"
	_ "hash/maphash"
	_ "log"
)

func main() {}
