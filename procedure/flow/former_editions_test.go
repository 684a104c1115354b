package flow

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheTableGivesACopyOfEveryEditionTheMeaningsOfTheFiles(t *testing.T) {
	t.Parallel()
	for _, e := range editions {
		for _, texts := range []map[string][]byte{e.templates(), e.street()} {
			for name, text := range texts {
				if formerSteps()[name] == nil {
					require.True(t, decodeTemplate(text).DeclaresMeanings(), "every edition of %s declares them", name)
					continue
				}
				for _, asStored := range []func(*Definition) *Definition{
					(*Definition).clone,
					(*Definition).Expand,
					undeclared,
				} {
					want, got := asStored(decodeTemplate(text)), asStored(decodeTemplate(text))
					want.borrowFromFiles()
					got.borrowMeanings()
					require.Equal(t, want, got, name)
				}
			}
		}
	}
}

// borrowFromFiles gives the answers that d has kept from its template, and that declare nothing, the meanings that they
// have there. Its lines get the template's waivers. So a copy of an earlier release's template is judged as that
// template is today.
func (d *Definition) borrowFromFiles() {
	template := TemplateFor(d.Template, meaningsFormat)
	if template == nil {
		return
	}

	reworded := TemplateFor(d.Template, format9) // its labels may be worded differently
	for _, l := range d.Lines() {
		model := template.Line(l.Name)
		if model == nil {
			continue
		}
		l.Nonbinding, l.Unapproved = cmp.Or(l.Nonbinding, model.Nonbinding), cmp.Or(l.Unapproved, model.Unapproved)
		if l.Ask == nil || model.Ask == nil {
			continue
		}
		for i, a := range l.Ask.Answers {
			isKept := model.Ask.offersSame(a) || reworded.Stage(l.Name).offersSame(a)
			if same := model.Ask.Answer(a.Answer); a.Means == "" && same != nil && isKept {
				l.Ask.Answers[i].Means, l.Ask.Answers[i].Overrules = same.Means, a.Overrules || same.Overrules
			}
		}
	}
}

// offersSame reports whether s, which may be nil, has an answer with the code and the label of a.
func (s *Stage) offersSame(a Answer) bool {
	return s != nil && s.Answer(a.Answer) != nil && s.Answer(a.Answer).Label == a.Label
}
