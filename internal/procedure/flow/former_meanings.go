package flow

import (
	"cmp"
	_ "embed"
	"slices"
	"sync"

	"go.yaml.in/yaml/v3"
)

// Before format 6, an answer does not declare its meaning. This file finds the meanings of those that a stored copy
// has kept from its template.

//go:embed former_meanings.yaml
var formerMeaningsFile []byte

// formerStep is what a template says about one of its lines. An answer is listed as its code, a space and its label.
type formerStep struct {
	Nonbinding string
	Unapproved string
	Overrules  []string
	Answers    map[string][]string `yaml:",inline"` // by meaning
}

// formerSteps holds the steps by the names of the template and the line.
var formerSteps = sync.OnceValue(func() (steps map[string]map[string]formerStep) {
	if err := yaml.Unmarshal(formerMeaningsFile, &steps); err != nil {
		panic(err) // a test reads the file
	}
	return steps
})

// BorrowMeanings gives the answers that d has kept from its template, and that declare nothing, the meanings that they
// have there. Its lines get the template's waivers. So a copy of an earlier release's template is judged as that
// template is today.
func (d *Definition) BorrowMeanings() {
	for _, l := range d.Lines() {
		step := formerSteps()[d.Template][l.Name]
		l.Nonbinding, l.Unapproved = cmp.Or(l.Nonbinding, step.Nonbinding), cmp.Or(l.Unapproved, step.Unapproved)
		if l.Ask == nil {
			continue
		}

		for i := range l.Ask.Answers {
			step.lendMeaning(&l.Ask.Answers[i])
		}
	}
}

// lendMeaning gives a the meaning that the step lists for its code and label, unless it declares one.
func (s formerStep) lendMeaning(a *Answer) {
	listed := string(a.Answer) + " " + a.Label
	for meaning, answers := range s.Answers {
		if a.Means == "" && slices.Contains(answers, listed) {
			a.Means, a.Overrules = Meaning(meaning), a.Overrules || slices.Contains(s.Overrules, listed)
		}
	}
}
