package checker

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
	"gongzhi/test/need"
)

// randomComputed is a definition with small numbers and fields computed from them, at the filing and at two stages.
func randomComputed(r *rand.Rand) (*flow.Definition, []flow.Test) {
	var fields []flow.Field
	var tests []flow.Test
	stage, typed := 0, 0
	for i := range 3 + r.IntN(3) {
		stage = min(2, stage+slicex.CountTrue(i > 0 && r.IntN(3) == 0))
		f := flow.Field{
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
			f.Computed = &flow.Computed{
				Op: []flow.Op{flow.OpSum, flow.OpDifference, flow.OpProduct, flow.OpQuotient, flow.OpBands}[r.IntN(5)],
				Of: of,
			}
			if f.Op() == flow.OpBands {
				f.Computed.Of, f.Computed.Bands = nil, []flow.Band{
					{When: []flow.Test{flowtest.Reaches(of[0], 1+r.Int64N(3))}, Value: 1 + r.Int64N(3)},
					{When: []flow.Test{flowtest.Not(flowtest.Reaches(of[1], 1+r.Int64N(3)))}, Value: 1},
				}
			} else if r.IntN(4) == 0 {
				f.Most = 1 + r.Int64N(6)
			} else if r.IntN(2) == 0 {
				f.Computed.AtMost = 1 + r.Int64N(4)
			}
		}

		f.Least = int64(slicex.CountTrue(r.IntN(5) == 0))
		if i > 0 && r.IntN(6) == 0 {
			f.Within = fields[r.IntN(i)].Name
		}

		for range r.IntN(2 + slicex.CountTrue(f.Computed != nil)) {
			if i > 0 && r.IntN(4) == 0 {
				tests = append(
					tests,
					flowtest.ShareOf(f.Name, 1, 1+r.Int64N(3), r.IntN(2) == 0, fields[r.IntN(i)].Name),
				)
			} else {
				tests = append(tests, flowtest.Reaches(f.Name, r.Int64N(6)))
			}
		}

		fields = append(fields, f)
	}

	return flowtest.AskIf(flowtest.AskIf(flowtest.WithFields(fields...), "second"), "last", tests...), tests
}

// everyAcceptedForm is explorer.forms by brute force, through the intake.
func everyAcceptedForm(t *testing.T, d *flow.Definition) func(flow.Values, string) []flow.Values {
	return func(old flow.Values, stage string) (all []flow.Values) {
		typed := []flow.Values{old}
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
			if stored, ok := flowtest.Accepted(t, d, form, stage); ok {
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
		explore := func(forms func(flow.Values, string) []flow.Values) (outcomes []string, stuck bool) {
			found := map[string]bool{}
			for _, filed := range forms(nil, "") {
				for _, reviewed := range forms(filed, "review") {
					last := forms(reviewed, "second")
					stuck = stuck || len(last) == 0
					for _, form := range last {
						stored, ok := flowtest.Accepted(t, d, form, "second")
						require.True(t, ok, "seed %d: %v", seed, form)
						found[phrase.Join(tests, func(t flow.Test) string {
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
			require.True(
				t,
				slices.ContainsFunc(d.Form, func(f flow.Field) bool { return canBlockStage(d, f) }) ||
					len(Check(d).Flaws) > 0,
				"seed %d",
				seed,
			)
		}
	}
}
