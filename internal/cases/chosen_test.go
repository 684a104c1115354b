package cases

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

func TestHowManyPeopleAnAnswerMayName(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		name    string
		to      *procedure.Addressee
		further int
		want    string
	}{
		{"an answer names nobody", nil, 0, casestest.Accepted},
		{"and takes nobody", nil, 1, "target.many"},
		{"one for one person takes no second", &procedure.Addressee{People: 1}, 1, "target.many"},
		{"one for two takes him", &procedure.Addressee{People: 2, Least: 2}, 1, casestest.Accepted},
		{"and needs him", &procedure.Addressee{People: 2, Least: 2}, 0, "target.few"},
	} {
		w := newWorkplace()
		ctx, loaded := w.As(t, "li"), w.load(t, "li")
		answer := loaded.answerAction(*w.Review(), procedure.Option{Answer: procedure.Agree, To: test.to})
		more := slices.Repeat([]Target{{Unit: "street", User: "zhao"}}, test.further)

		people, err := w.service.resolveExtraTargets(ctx, loaded, *w.Review(), procedure.Command{}, answer, more)

		assert.Equal(t, test.want, casestest.RefusalCode(t, err), test.name)
		if err == nil {
			assert.Len(t, people, test.further, test.name)
		}
	}
}

func TestWhichCommunitiesACaseConcerns(t *testing.T) {
	t.Parallel()
	formNames := func(codes ...string) func(*workplace) {
		return func(w *workplace) {
			w.SetIntake(func(intake *hook.Intake) { intake.Concerned = func([]byte) []string { return codes } })
		}
	}
	rule := serviceRuleOf(t, func(w *workplace) ([]string, error) {
		return w.service.concernedCommunities(t.Context(), w.load(t, "li"))
	})

	rule.gives([]string{"bureau"}, "the unit that has filed it")
	rule.gives([]string{"east"}, "those that its form names", formNames("east"))
	rule.gives([]string{"bureau"}, "its form names none", formNames())
}
