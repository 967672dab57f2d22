package main

import "bytes"

// piecesWith cuts a text before each delimiter, and joins the pieces that contain a word. A pattern with that word, in which
// only the first character can be the delimiter, has the same matches there as in the text. Searching a whole package with
// a pattern would take longer than parsing it.
func piecesWith(text []byte, delimiter byte, word string) []byte {
	pieces := []byte{}
	for {
		at := bytes.Index(text, []byte(word))
		if at < 0 {
			return pieces
		}
		start, end := bytes.LastIndexByte(text[:at], delimiter), len(text)
		if start < 0 {
			start = 0
		}
		if rest := bytes.IndexByte(text[at:], delimiter); rest >= 0 {
			end = at + rest
		}
		pieces, text = append(pieces, text[start:end]...), text[end:]
	}
}
