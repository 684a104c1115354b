package main

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// fault is a change to a source file that can be switched on when the tests run.
type fault struct {
	n     int    // the number of its switch, from 1
	path  string // the path of the file
	line  int
	text  string // function: what changes
	edits []edit
}

func (f fault) String() string {
	return fmt.Sprintf("%s/%s:%d: %s", filepath.Base(filepath.Dir(f.path)), filepath.Base(f.path), f.line, f.text)
}

// edit puts text before and after a piece of a file. In both texts, switchCall stands for the call of
// the fault's switch.
type edit struct {
	from, to      int // offsets
	before, after string
}

const switchCall = "faultOn(#)"

// switches is added to each package that has faults. An edit calls its switch only where the fault would make a
// difference, so the tests that print a fault's number are the only ones that can notice it.
const switches = `
import (
	"fmt"
	"os"
	"strconv"
)

var (
	faultChosen, _ = strconv.Atoi(os.Getenv("FAULT"))
	faultTraced    = os.Getenv("FAULT_TRACE") != ""
)

func faultOn(n int) bool {
	if faultTraced {
		fmt.Fprintln(os.Stderr, "=== REACHED", n)
	}
	return n == faultChosen
}

func faultOne(on bool) int {
	if on {
		return 1
	}
	return 0
}
`

// source is a parsed file, and the faults that were found possible in it.
type source struct {
	path   string
	text   []byte
	set    *token.FileSet
	file   *ast.File
	faults []fault
}

func parse(path string) (*source, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, path, text, parser.SkipObjectResolution)
	return &source{path: path, text: text, set: set, file: file}, err
}

func (s *source) offset(p token.Pos) int { return s.set.Position(p).Offset }

func (s *source) textOf(n ast.Node) string {
	return string(s.text[s.offset(n.Pos()):s.offset(n.End())])
}

func (s *source) wrap(n ast.Node, before, after string) edit {
	return edit{from: s.offset(n.Pos()), to: s.offset(n.End()), before: before, after: after}
}

// add notes a fault at a node of a function.
func (s *source) add(at ast.Node, function, what string, edits ...edit) {
	what, _, _ = strings.Cut(what, "\n")
	s.faults = append(s.faults, fault{
		path:  s.path,
		line:  s.set.Position(at.Pos()).Line,
		text:  function + ": " + what,
		edits: edits,
	})
}

// plant returns a file's text with its faults behind their switches. Lines stay where they are. Edits may lie
// inside each other.
func plant(text []byte, faults []fault) []byte {
	var edits []edit
	for _, f := range faults {
		numbered := strings.NewReplacer(switchCall, "faultOn("+strconv.Itoa(f.n)+")")
		for _, e := range f.edits {
			edits = append(edits, edit{
				from:   e.from,
				to:     e.to,
				before: numbered.Replace(e.before),
				after:  numbered.Replace(e.after),
			})
		}
	}

	// A longer piece opens before a shorter one and closes after it.
	slices.SortStableFunc(edits, func(a, b edit) int { return (b.to - b.from) - (a.to - a.from) })
	opening, closing := map[int]string{}, map[int]string{}
	for _, e := range edits {
		opening[e.from] += e.before
		closing[e.to] = e.after + closing[e.to]
	}

	var out bytes.Buffer
	for i, b := range text {
		out.WriteString(closing[i])
		out.WriteString(opening[i])
		out.WriteByte(b)
	}

	return out.Bytes()
}
