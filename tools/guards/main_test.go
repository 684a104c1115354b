package main

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"testing"
)

// TestPlanted: of the checks in testdata those are named that can go: one that no test asks, one at whose answer no
// test looks, and an area. One is excused.
func TestPlanted(t *testing.T) {
	t.Chdir("testdata/planted")
	for _, c := range []struct {
		args []string
		want string
	}{
		{
			[]string{"."},
			"3 of 6 checks\nplanted/planted.go:17: Give: n < 0\nplanted/planted.go:19: Give: to == \"me\"\nplanted/planted.go:36: Seen: area, err := areaOf(who)\n",
		},
		{[]string{"-quick", "."}, "1 of 1 checks\nplanted/planted.go:19: Give: to == \"me\"\n"},
	} {
		var out bytes.Buffer
		err := run(t.Context(), c.args, &out)
		named := slices.Sorted(strings.Lines(out.String())) // as they are found
		if !errors.Is(err, errUncovered) || strings.Join(named, "") != c.want {
			t.Errorf("%v: %v\n%s", c.args, err, &out)
		}
	}
}

func TestStaleExcuse(t *testing.T) {
	if _, err := withoutExempt([]fault{{text: "Give: n < 0"}}, "testdata/planted/testdata/guards.txt"); err == nil {
		t.Error("an excuse has outlived its check")
	}
}
