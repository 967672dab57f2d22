package node

func Note(kind string, values ...interface{}) {}

func Offer(number int, channel, value interface{}) interface{} { return value }

func Labelled(f func()) func() { return f }

func Watch(name string, value interface{}) {}
