package flow

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/need"
)

// randomComputed is a definition with small numbers and fields computed from them, at the filing and at two stages.
func randomComputed(r *rand.Rand) (*Definition, []Test) {
	var fields []Field
	var tests []Test
	stage, typed := 0, 0
	for i := range 3 + r.IntN(3) {
		stage = min(2, stage+countTrue(i > 0 && r.IntN(3) == 0))
		f := Field{
			Name:     fmt.Sprint("n", i),
			Type:     procedure.FieldNumber,
			At:       []string{"", "review", "second"}[stage],
			Optional: r.IntN(5) == 0,
		}

		if i < 2 || (typed < 3 && r.IntN(4) == 0) {
			f.Most, typed = 1+r.Int64N(4), typed+1
		} else {
			two := r.Perm(i)
			of := []string{fields[two[0]].Name, fields[two[1]].Name}
			f.Computed = &Computed{Op: []Op{OpSum, OpDifference, OpProduct, OpQuotient, OpBands}[r.IntN(5)], Of: of}
			if f.Op() == OpBands {
				f.Computed.Of, f.Computed.Bands = nil, []Band{
					{[]Test{Reaches(of[0], 1+r.Int64N(3))}, 1 + r.Int64N(3)},
					{[]Test{Not(Reaches(of[1], 1+r.Int64N(3)))}, 1},
				}
			} else if r.IntN(4) == 0 {
				f.Most = 1 + r.Int64N(6)
			} else if r.IntN(2) == 0 {
				f.Computed.AtMost = 1 + r.Int64N(4)
			}
		}

		f.Least = int64(countTrue(r.IntN(5) == 0))
		if i > 0 && r.IntN(6) == 0 {
			f.Within = fields[r.IntN(i)].Name
		}

		for range r.IntN(2 + countTrue(f.Computed != nil)) {
			if i > 0 && r.IntN(4) == 0 {
				tests = append(tests, ShareOf(f.Name, 1, 1+r.Int64N(3), r.IntN(2) == 0, fields[r.IntN(i)].Name))
			} else {
				tests = append(tests, Reaches(f.Name, r.Int64N(6)))
			}
		}

		fields = append(fields, f)
	}

	return AskIf(AskIf(WithFields(fields...), "second"), "last", tests...), tests
}

// everyAcceptedForm is explorer.forms by brute force, through the intake.
func everyAcceptedForm(t *testing.T, d *Definition) func(Values, string) []Values {
	return func(old Values, stage string) (all []Values) {
		typed := []Values{old}
		for _, f := range d.Form {
			if f.Type != procedure.FieldNumber || f.At != stage || f.Computed != nil {
				continue
			}
			for _, form := range typed {
				for n := range f.Most + 1 {
					typed = append(typed, form.With(f.ValueOfNumber(n)))
				}
			}
		}
		for _, form := range typed {
			if stored, ok := Accepted(t, d, form, stage); ok {
				all = append(all, stored)
			}
		}
		return all
	}
}

// The checker finds the same outcomes of the tests as brute force. It reports a form that leaves the stage «second»,
// which has one answer, nothing to send.
func TestProperty_ComputedFieldsAreProvenAsTheyAreComputed(t *testing.T) {
	t.Parallel()
	need.Time(t)
	for seed := range uint64(40) {
		d, tests := randomComputed(rand.New(rand.NewPCG(seed, 3)))
		explore := func(forms func(Values, string) []Values) (outcomes []string, stuck bool) {
			found := map[string]bool{}
			for _, filed := range forms(nil, "") {
				for _, reviewed := range forms(filed, "review") {
					last := forms(reviewed, "second")
					stuck = stuck || len(last) == 0
					for _, form := range last {
						stored, ok := Accepted(t, d, form, "second")
						require.True(t, ok, "seed %d: %v", seed, form)
						found[joinWords(tests, func(t Test) string {
							return fmt.Sprint(form.MeetsIgnoringNot(t), stored.MeetsIgnoringNot(t))
						})] = true
					}
				}
			}
			return slices.Sorted(maps.Keys(found)), stuck
		}

		want, stuck := explore(everyAcceptedForm(t, d))
		got, _ := explore(newExplorer(&checker{d: d}).sampleForms)
		require.Equal(t, want, got, "seed %d", seed)
		if stuck {
			require.True(t, slices.ContainsFunc(d.Form, func(f Field) bool { return canBlockStage(d, f) }) || len(Check(d).Flaws) > 0, "seed %d", seed)
		}
	}
}
