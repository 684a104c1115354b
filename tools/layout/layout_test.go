package main

import (
	"strings"
	"testing"
)

func inFunction(t *testing.T, statement string) source {
	t.Helper()
	file, err := parse("sample.go", "package sample\n\nfunc f() {\n\t"+statement+"\n}\n")
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func TestWideLines(t *testing.T) {
	long := strings.Repeat("x", 115)
	for _, test := range []struct {
		name, statement string
		isWide          bool
	}{
		{"120 columns pass", "_ = " + long[:112], false},
		{"121 columns are too wide", "_ = " + long[:113], true},
		{"a comment can be too wide", "// " + long, true},
		{"a long string passes", `print("` + long + `")`, false},
		{"a long line of a raw string passes", "print(`\n" + long + long + "\n`)", false},
		{"a short string excuses nothing", `print("a", ` + long + `)`, true},
	} {
		t.Run(test.name, func(t *testing.T) {
			if wide := inFunction(t, test.statement).findWideLines(); (len(wide) > 0) != test.isWide {
				t.Errorf("wide lines: %v", wide)
			}
		})
	}
}

func TestBrackets(t *testing.T) {
	for _, test := range []struct{ name, condition, want string }{
		{"&& after ||", "a || b && c", "a || (b && c)"},
		{"&& on both sides", "a && b || c && d", "(a && b) || (c && d)"},
		{"inside other brackets", "a || b && (c || d && e)", "a || (b && (c || (d && e)))"},
		{"a comment stays", "a && // why\n\t\tb || c", "(a && // why\n\t\tb) || c"},
		{"enough brackets", "(a && b) || (c && (d || e))", "(a && b) || (c && (d || e))"},
	} {
		t.Run(test.name, func(t *testing.T) {
			got, want := inFunction(t, "_ = "+test.condition).withBrackets(), inFunction(t, "_ = "+test.want).text
			if got != want {
				t.Errorf("got %s, want %s", got, want)
			}
		})
	}
}

func TestLongAssignments(t *testing.T) {
	for statement, isLong := range map[string]bool{
		"a, b = b, a":             false,
		"a, b, c := f()":          false,
		"a, b, c := 1, 2, 3":      true,
		"s.a, s.b, s.c = 1, 2, 3": true,
	} {
		if long := findLongAssignments(inFunction(t, statement).syntax); (len(long) > 0) != isLong {
			t.Errorf("%s: found %d", statement, len(long))
		}
	}
}
