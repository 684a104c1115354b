package catalog

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/procedure"
)

// isDeciding reports whether the holder of a stage chooses between answers. Giving a step up is no such choice.
func isDeciding(s procedure.Stage) bool {
	verdicts := slices.DeleteFunc(slices.Clone(s.Options), func(o procedure.Option) bool {
		return o.Answer == procedure.Abandon
	})
	return len(verdicts) > 1
}

// shownByResult are the deciding stages that need no field, because the procedure's Brief or its module's
// gives them a result.
var shownByResult = map[procedure.Kind][]string{
	"election":    {"vetting", "revetting", "witness", "arrange"},
	"by-election": {"vetting", "revetting", "witness", "arrange"},
	"recall":      {"witness"},
	"purchase":    {"decide", "signed"},
	"grant":       {"objections"},
}

func TestConformance_EveryDecidingStageNamesWhatItShows(t *testing.T) {
	t.Parallel()
	for _, p := range All() {
		for _, s := range p.Stages {
			if isDeciding(s) && len(s.Shows) == 0 {
				assert.Contains(t, shownByResult[p.Kind], s.Name, "%s: name the stage's fields in its Shows", p.Kind)
			}
		}
	}
}

// hasResult is the reason why a stage needs no field.
const hasResult = "the procedure's Brief, or its module's, gives it a result"

// withoutFields has an entry for each main procedure, with the stages that neither show a field nor have a form.
var withoutFields = map[procedure.Kind]map[string]string{
	"admission":  {},
	"revision":   {},
	"consent":    {},
	"convention": {},
	"election":   {"nominees": hasResult, "witness": hasResult, "handover": hasResult},
	"purchase":   {"decide": hasResult},
}

func TestConformance_EveryStageOfAMainProcedureShowsWhatItAsksAbout(t *testing.T) {
	t.Parallel()
	for _, p := range All() {
		reasons, isMain := withoutFields[p.Kind]
		if !isMain {
			continue
		}

		for _, s := range p.Stages {
			if !s.EditsForm && len(s.Shows) == 0 {
				assert.NotEmpty(t, reasons[s.Name],
					"%s, stage %s: name its fields in Shows, or add a reason to withoutFields", p.Kind, s.Name)
			}
		}
	}
}
