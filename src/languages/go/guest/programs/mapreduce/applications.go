package main

import (
	"math/rand"
	"os"
	"sort"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf16"

	"MODULE/mr"
)

// An application has the functions that a plugin of the course exports, and what disturbs the worker that calls them.
// Results are those of src/sdk/programs/applications.
type application struct {
	mapf                      func(filename string, contents string) []mr.KeyValue
	reducef                   func(key string, values []string) string
	disturbMap, disturbReduce func(name string)
}

var applications = map[string]application{
	"wc":         {mapf: countWords, reducef: count},
	"indexer":    {mapf: indexWords, reducef: listFiles},
	"mtiming":    {mapf: nameFile, reducef: count, disturbMap: sleepSecond},
	"rtiming":    {mapf: tenKeys, reducef: count, disturbReduce: sleepSecond},
	"jobcount":   {mapf: tenKeys, reducef: count, disturbMap: sleepLong},
	"early_exit": {mapf: nameFile, reducef: count, disturbReduce: sleepForSome},
	"crash":      {mapf: fourFacts, reducef: joinSorted, disturbMap: crashOrDelay, disturbReduce: crashOrDelay},
	"nocrash":    {mapf: fourFacts, reducef: joinSorted},
}

func wordsIn(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) })
}

func countWords(_ string, contents string) []mr.KeyValue {
	pairs := []mr.KeyValue{}
	for _, word := range wordsIn(contents) {
		pairs = append(pairs, mr.KeyValue{Key: word, Value: "1"})
	}
	return pairs
}

func indexWords(filename string, contents string) []mr.KeyValue {
	pairs, known := []mr.KeyValue{}, map[string]bool{}
	for _, word := range wordsIn(contents) {
		if !known[word] {
			known[word] = true
			pairs = append(pairs, mr.KeyValue{Key: word, Value: filename})
		}
	}
	return pairs
}

func nameFile(filename string, _ string) []mr.KeyValue {
	return []mr.KeyValue{{Key: filename, Value: "1"}}
}

func tenKeys(_ string, _ string) []mr.KeyValue {
	pairs := []mr.KeyValue{}
	for key := 'a'; key <= 'j'; key++ {
		pairs = append(pairs, mr.KeyValue{Key: string(key), Value: "1"})
	}
	return pairs
}

func fourFacts(filename string, contents string) []mr.KeyValue {
	return []mr.KeyValue{
		{Key: "a", Value: filename},
		{Key: "b", Value: strconv.Itoa(len(filename))},
		// JavaScript counts the units of UTF-16.
		{Key: "c", Value: strconv.Itoa(len(utf16.Encode([]rune(contents))))},
		{Key: "d", Value: "xyzzy"},
	}
}

func count(_ string, values []string) string { return strconv.Itoa(len(values)) }

func listFiles(_ string, values []string) string {
	return strconv.Itoa(len(values)) + " " + strings.Join(sorted(values), ",")
}

func joinSorted(_ string, values []string) string { return strings.Join(sorted(values), " ") }

func sorted(values []string) []string {
	copied := append([]string(nil), values...)
	sort.Strings(copied)
	return copied
}

func sleepSecond(string) { time.Sleep(time.Second) }

func sleepLong(string) { time.Sleep(time.Duration(2000+rand.Intn(3000)) * time.Millisecond) }

func sleepForSome(filename string) {
	if strings.Contains(filename, "sherlock") || strings.Contains(filename, "tom") {
		time.Sleep(3 * time.Second)
	}
}

func crashOrDelay(string) {
	switch fate := rand.Float64(); {
	case fate < 0.33:
		os.Exit(1)
	case fate < 0.66:
		time.Sleep(time.Duration(rand.Intn(9999)) * time.Millisecond)
	}
}
