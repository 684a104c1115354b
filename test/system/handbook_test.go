package system

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// This file reads the commands that the handbook prints. TestDrillHandbook runs them.

// printedLine is one line of a fenced block.
type printedLine struct {
	section string // the page and the heading above the block: install.md#备份
	text    string
	wasRun  bool
}

// printedBlock is a fenced block without its empty lines.
type printedBlock []*printedLine

// linesWith returns the lines that contain a text.
func (b printedBlock) linesWith(text string) printedBlock {
	return slices.DeleteFunc(slices.Clone(b), func(line *printedLine) bool {
		return !strings.Contains(line.text, text)
	})
}

// printedBlocks returns the fenced blocks of a page, whatever their language.
func printedBlocks(page, text string) (blocks []printedBlock) {
	section := page
	isInside := false
	var block printedBlock
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		isFence := strings.HasPrefix(line, "```") || strings.HasPrefix(line, "~~~")
		switch {
		case isFence:
			if len(block) > 0 {
				blocks = append(blocks, block)
			}
			block = nil
			isInside = !isInside
		case isInside && line != "":
			block = append(block, &printedLine{section: section, text: line})
		case strings.HasPrefix(line, "#"):
			section = page + "#" + strings.TrimLeft(line, "# ")
		}
	}

	return blocks
}

// exemption says why the drill does not run the lines of a section that begin with a prefix.
type exemption struct {
	section, prefix, reason string
}

func (e exemption) covers(line *printedLine) bool {
	return line.section == e.section && strings.HasPrefix(line.text, e.prefix)
}

// unaccounted lists the lines that were neither run nor exempt, and the exemptions that no line needs.
func unaccounted(blocks []printedBlock, exemptions []exemption) (faults []string) {
	left := slices.DeleteFunc(slices.Concat(blocks...), func(line *printedLine) bool { return line.wasRun })
	for _, e := range exemptions {
		if !slices.ContainsFunc(left, e.covers) {
			faults = append(faults, e.section+": needless exemption: "+e.reason)
		}
		left = slices.DeleteFunc(left, e.covers)
	}
	for _, line := range left {
		faults = append(faults, line.section+": not run: "+line.text)
	}
	return faults
}

func TestAPrintedLineMustBeRunOrExempt(t *testing.T) {
	t.Parallel()
	const page = "# One\n```sh\nstart\nkubectl apply\nstop\n```\n## Two\n1. In a list:\n   ```\n   kubectl delete\n   ```\n"
	blocks := printedBlocks("a.md", page)
	blocks[0].linesWith("start")[0].wasRun = true
	exemptions := []exemption{{"a.md#One", "kubectl ", "no cluster"}, {"a.md#One", "start", "too slow"}}
	require.Equal(t, []string{
		"a.md#One: needless exemption: too slow",
		"a.md#One: not run: stop",
		"a.md#Two: not run: kubectl delete",
	}, unaccounted(blocks, exemptions))
}
