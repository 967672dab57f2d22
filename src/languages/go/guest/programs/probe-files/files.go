package main

import (
	"os"

	_ "MODULE/labsfiles"
)

func init() { further = append(further, checkFiles) }

func checkFiles() {
	file, err := os.CreateTemp(".", "probe-")
	require(err == nil, "a temporary file cannot be created")
	_, err = file.WriteString("text")
	require(err == nil && file.Close() == nil && os.Rename(file.Name(), "probe") == nil, "a file cannot be written")
	text, err := os.ReadFile("probe")
	require(err == nil && string(text) == "text", "a file does not hold what was written")
}
