package main

func main() { panic("the server is broken") }
