package polls_test

import (
	"net/http"
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/server/servertest"
	"gongzhi/verify"
)

const (
	wholeCard  = "11010519491231002X"
	maskedCard = "110105********002X"
)

// plantCard writes an identity number into every text of the terms. A platform would take the vote elsewhere.
func plantCard(terms *ballot.Terms) {
	value := reflect.ValueOf(terms).Elem()
	for _, field := range reflect.VisibleFields(value.Type()) {
		isKept := slices.Contains([]string{"Number", "District", "Unit", "Platform"}, field.Name)
		if field.Type == reflect.TypeFor[string]() && !isKept {
			value.FieldByIndex(field.Index).SetString("联系人 " + wholeCard)
		}
	}
}

func TestNoPublicAnswerHasAnIdentityNumber(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t, plantCard)
	w.Counted()
	page := "/gs/" + servertest.PollNumber
	data := "/api/v1/public/polls/" + servertest.PollNumber
	answers := map[string]string{
		"ballot": w.Client().Do(http.MethodPost, "/vote/open",
			map[string]string{"code": codeOf(w, "0003")}).Body.String(),
	}
	for _, path := range []string{page, page + "/ballots", data, data + "/export"} {
		answers[path] = w.Get(path).Body.String()
	}

	report, err := verify.Verify(w.Get(data + "/export").Body)
	require.NoError(t, err)
	require.True(t, report.OK(), "%+v", report.Checks)
	for name, answer := range answers {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			require.NotContains(t, answer, wholeCard)
			require.Contains(t, answer, maskedCard)
		})
	}
}

func TestThePreviewHasNoIdentityNumber(t *testing.T) {
	t.Parallel()
	w := pollstest.Preparing(t)
	hooks := w.API.Hooks[consent.Kind]
	hooks.Paper = func(
		procedure.Filing, string, hook.NoticeInputs, string,
	) (*procedure.Posted, procedure.Answer, error) {
		return &procedure.Posted{Title: wholeCard, Text: wholeCard, Signed: wholeCard}, procedure.Submit, nil
	}
	w.API.Hooks[consent.Kind] = hooks
	w.Awaits(consent.Scheme)
	answer := w.As("director").Do(http.MethodGet, pollPath, nil).Body.String()
	require.NotContains(t, answer, wholeCard)
	require.Contains(t, answer, maskedCard)
}
