package raft

// A book is the log. It has no dummy entry: index i is at position i-Base-1.
type book struct {
	Base, BaseTerm int // of the last entry in the snapshot
	Pages          []Page
}

type Page struct {
	Term int
	Cmd  any
}

func (b *book) last() int { return b.Base + len(b.Pages) }

func (b *book) at(i int) Page { return b.Pages[i-b.Base-1] }

func (b *book) termAt(i int) int {
	if i == b.Base {
		return b.BaseTerm
	}
	return b.at(i).Term
}

// holds tells whether the entry at index i, which is not below Base, is of this term.
func (b *book) holds(i, term int) bool { return i <= b.last() && b.termAt(i) == term }

// from returns a copy of the entries from index i on.
func (b *book) from(i int) []Page { return append([]Page(nil), b.Pages[i-b.Base-1:]...) }

func (b *book) add(pages ...Page) { b.Pages = append(b.Pages, pages...) }

// cut removes the entries from index i on.
func (b *book) cut(i int) { b.Pages = b.Pages[:i-b.Base-1] }

// rebase lets the log begin behind a snapshot, and keeps the entries that follow it.
func (b *book) rebase(i, term int) {
	var rest []Page
	if b.holds(i, term) {
		rest = b.from(i + 1)
	}
	*b = book{Base: i, BaseTerm: term, Pages: rest}
}

// startOfTerm returns the first index behind the snapshot that has the same term as index i.
func (b *book) startOfTerm(i int) int {
	for i > b.Base+1 && b.termAt(i-1) == b.termAt(i) {
		i--
	}
	return i
}
