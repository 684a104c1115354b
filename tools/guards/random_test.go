package main

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestEachRandomFaultIsListedWithWhatFoundIt(t *testing.T) {
	t.Chdir("testdata/vote")
	o := options{only: regexp.MustCompile(""), random: 100, simSeeds: 3, skip: "Slow", packages: []string{"./other"}}
	var out bytes.Buffer
	err := plantRandomFaults(t.Context(), o, []area{{"law", "vote", [][]string{{"law/*.go"}}}}, t.TempDir(), &out)
	if err != nil {
		t.Fatal(err)
	}

	var got []string
	for line := range strings.Lines(out.String()) {
		got = append(got, strings.Join(strings.Fields(line), " "))
	}

	for _, want := range []string{
		"law simulator law/law.go:11: Passes: forgets heads >= 3",
		"law simulator law/law.go:11: Passes: moves the boundary of heads >= 3",
		"law MISSED law/law.go:11: Passes: forgets area > 0",
		"law MISSED law/law.go:11: Passes: moves the boundary of area > 0",
		"law package law/law.go:16: Due: negates urgent",
		"law other tests law/law.go:17: Due: leaves out days = 1",
		"law package law/law.go:19: Due: a day more in from.AddDays(days)",
		"all 7 2 2 4 5",
	} {
		if !slices.Contains(got, want) {
			t.Errorf("no line %q in\n%s", want, &out)
		}
	}
}

func TestEveryAreaHasFilesInEachLayer(t *testing.T) {
	t.Chdir("../..")
	trials, err := drawTrials(options{random: 6}, areas)
	if err != nil || len(trials) != 6*len(areas) {
		t.Errorf("%d faults, %v", len(trials), err)
	}
}
