// Command layout checks what gofmt leaves open: the width of lines, brackets where && and || are mixed, and
// assignments of three or more values. It prints one line for each fault in the named files, and then exits with 1.
// With -w it writes the missing brackets instead, and prints the names of the files that have wide lines, for golines.
//
// It only parses, so it covers the files of every build tag and module. The usual linters of width cannot allow a line
// that is wide only through one string, and Go cannot wrap a string.
package main

import (
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"log"
	"os"
)

func main() {
	write := flag.Bool("w", false, "write the missing brackets, and print the files that have wide lines")
	flag.Parse()
	log.SetFlags(0)

	status := 0
	for _, name := range flag.Args() {
		file, err := read(name)
		if err != nil {
			log.Fatal(err)
		}

		if *write {
			if err := file.mend(); err != nil {
				log.Fatal(err)
			}
		} else if file.report() {
			status = 1
		}
	}
	os.Exit(status)
}

// source is a parsed Go file.
type source struct {
	text      string
	syntax    *ast.File
	positions *token.File
}

func read(name string) (source, error) {
	text, err := os.ReadFile(name)
	if err != nil {
		return source{}, err
	}
	return parse(name, string(text))
}

func parse(name, text string) (source, error) {
	files := token.NewFileSet()
	syntax, err := parser.ParseFile(files, name, text, parser.SkipObjectResolution)
	if err != nil {
		return source{}, err
	}
	return source{text: text, syntax: syntax, positions: files.File(syntax.FileStart)}, nil
}

// report prints the file's faults, and reports whether it has any.
func (s source) report() bool {
	bare, wide := findBareAnds(s.syntax), s.findWideLines()
	for _, and := range bare {
		fmt.Printf("%s: put brackets around && where it is mixed with ||\n", s.positions.Position(and.Pos()))
	}
	for _, line := range wide {
		fmt.Printf("%s:%d: the line is wider than %d columns\n", s.positions.Name(), line, maxWidth)
	}

	long := findLongAssignments(s.syntax)
	for _, assignment := range long {
		fmt.Printf("%s: assign each value on a line of its own\n", s.positions.Position(assignment.Pos()))
	}
	return len(bare)+len(wide)+len(long) > 0
}

// mend writes the missing brackets, and prints the file's name if it has a wide line then.
func (s source) mend() error {
	name := s.positions.Name()
	if text := s.withBrackets(); text != s.text {
		err := os.WriteFile(name, []byte(text), 0o644)
		if err != nil {
			return err
		}
		if s, err = parse(name, text); err != nil {
			return err
		}
	}

	if len(s.findWideLines()) > 0 {
		fmt.Println(name)
	}
	return nil
}
