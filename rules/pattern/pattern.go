// Package pattern has regular expressions that pass quickly over a text that cannot match.
//
// A large table tries dozens of expressions on each cell, and nearly all fail. Package regexp needs
// microseconds to find that out for a list of words. A Pattern first checks that the text has the characters
// without which there is no match.
package pattern

import (
	"regexp"
	"regexp/syntax"
)

// Pattern is a regular expression. Each method returns what that of regexp.Regexp returns.
type Pattern struct {
	*regexp.Regexp
	needs []runeFilter // a text that matches has a character of each
}

// MustCompile is like regexp.MustCompile.
func MustCompile(expression string) *Pattern {
	tree, err := syntax.Parse(expression, syntax.Perl)
	if err != nil {
		panic(err)
	}
	p := &Pattern{Regexp: regexp.MustCompile(expression)}
	for _, set := range neededSets(tree) {
		p.needs = append(p.needs, newRuneFilter(set))
	}
	return p
}

// cannotMatch reports whether text lacks a character that every match needs.
func (p *Pattern) cannotMatch(text string) bool {
	for i := range p.needs {
		if !p.needs[i].passesAny(text) {
			return true
		}
	}
	return false
}

// MatchString reports whether text contains a match.
func (p *Pattern) MatchString(text string) bool {
	return !p.cannotMatch(text) && p.Regexp.MatchString(text)
}

// FindStringSubmatch returns the first match and its groups, or nil.
func (p *Pattern) FindStringSubmatch(text string) []string {
	if p.cannotMatch(text) {
		return nil
	}
	return p.Regexp.FindStringSubmatch(text)
}

// FindStringSubmatchIndex returns the positions of the first match and its groups, or nil.
func (p *Pattern) FindStringSubmatchIndex(text string) []int {
	if p.cannotMatch(text) {
		return nil
	}
	return p.Regexp.FindStringSubmatchIndex(text)
}

// FindAllStringSubmatch returns at most n matches with their groups, or all if n is negative.
func (p *Pattern) FindAllStringSubmatch(text string, n int) [][]string {
	if p.cannotMatch(text) {
		return nil
	}
	return p.Regexp.FindAllStringSubmatch(text, n)
}

// ReplaceAllString replaces each match by the template.
func (p *Pattern) ReplaceAllString(text, template string) string {
	if p.cannotMatch(text) {
		return text
	}
	return p.Regexp.ReplaceAllString(text, template)
}

// ReplaceAllStringFunc replaces each match by what replace returns for it.
func (p *Pattern) ReplaceAllStringFunc(text string, replace func(string) string) string {
	if p.cannotMatch(text) {
		return text
	}
	return p.Regexp.ReplaceAllStringFunc(text, replace)
}

// Split cuts text at the matches into at most n parts, or into all if n is negative.
func (p *Pattern) Split(text string, n int) []string {
	if n != 0 && p.cannotMatch(text) {
		return []string{text}
	}
	return p.Regexp.Split(text, n)
}
