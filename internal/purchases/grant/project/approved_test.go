package project

import (
	"context"
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/grant"
)

// shelfWithCall is a shelf that also has the project's call, without any events.
type shelfWithCall struct {
	shelf
	call *grant.Form
}

func (s shelfWithCall) Filed(ctx context.Context, number string) (*procedure.Filed, error) {
	if number != s.form.Call {
		return s.shelf.Filed(ctx, number)
	}

	var filed procedure.Filed
	var err error
	filed.Kind = grant.Kind
	filed.Form, err = json.Marshal(s.call)
	return &filed, err
}

func (s shelfWithCall) Events(_ context.Context, number string, _ int64, _ int) ([]procedure.Event, error) {
	if number == s.form.Call {
		return nil, nil
	}
	return s.events, nil
}

// The call's term runs from 12 October 2026 to 11 October 2027.
func TestTheApprovedTermCountsFromTheRealDayOfTheAgreement(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ signed, entered, from string }{
		"on its day":             {"2026-10-20", "2026-10-20", "2026-10-20"},
		"entered late":           {"2026-10-20", "2026-11-30", "2026-10-20"},
		"signed before the term": {"2026-10-09", "2026-11-30", "2026-10-12"},
	} {
		left := procedure.Left{Stage: Agreement.Name, Answer: procedure.Submit}
		if c.signed != c.entered {
			left.Happened = &procedure.Happened{Day: day(t, c.signed)}
		}
		signing := procedure.NewEvent(procedure.StageLeft, day(t, c.entered).Start(), procedure.SystemEngine, "", left)
		s := shelfWithCall{shelf{form: helping(t), events: []procedure.Event{signing}}, contextOf(t).Call}

		approved, err := Hooks(s).ApprovedTerms(t.Context(), "XW-XM-2026-001", nil)
		require.NoError(t, err, name)
		require.Equal(t, c.from, approved.From.String(), name)
		require.Equal(t, "2027-10-11", approved.Until.String(), name)
	}
}
