package cases

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// These tests follow promise 11: one person cannot complete a step that needs two.

// appointOfficers appoints the three officers, with whom the check of accounts begins.
func (w *workplace) appointOfficers() {
	for _, role := range procedure.SeparatedRoles() {
		w.Appoint(string(role), "district", role)
	}
}

// handle notes that the administrator has created (isNew) or reset some accounts, which nobody has verified.
func (w *workplace) handle(isNew bool, users ...string) {
	for _, user := range users {
		w.Controls = append(w.Controls, record.Control{
			ID:      user,
			User:    user,
			Name:    user,
			By:      "admin",
			Initial: isNew,
			At:      casestest.InOctober(1).Start(),
		})
	}
}

func TestWhichAnswersNeedTheAccountOfASecondPerson(t *testing.T) {
	t.Parallel()
	confirmation := func(w *workplace) *record.Task {
		w.Agreed(w.Review(), "li")
		w.Stage("decide").Confirms = []string{"review"}
		return w.Open("decide", casestest.StreetHead())
	}

	cosigning := func(w *workplace) *record.Task {
		w.Agreed(w.Review(), "li")
		return w.Cosign()
	}

	witnessing := func(w *workplace) *record.Task {
		w.Appoint("zhao", "street", procedure.Witness)
		w.Stage("decide").Seat.Role = procedure.Witness
		return w.Open("decide", procedure.Holder{Unit: "street", Role: procedure.Witness})
	}
	for _, test := range []struct {
		name        string
		taskOfZhao  func(*workplace) *record.Task
		takesNew    bool
		takesResets bool
	}{
		{
			name:        "the confirmation of another's count takes no unverified account",
			taskOfZhao:  confirmation,
			takesNew:    false,
			takesResets: false,
		},
		{
			name: "the approval of a colleague's work takes only new accounts",
			taskOfZhao: func(w *workplace) *record.Task {
				w.Stage("decide").Approves = true
				return confirmation(w)
			},
			takesNew:    true,
			takesResets: false,
		},
		{
			name: "a call-back takes only new accounts",
			taskOfZhao: func(w *workplace) *record.Task {
				w.Stage("decide").Options[1].Resident = "不满意"
				return confirmation(w)
			},
			takesNew:    true,
			takesResets: false,
		},
		{name: "a joint signature takes only new accounts", taskOfZhao: cosigning, takesNew: true, takesResets: false},
		{
			name: "a signature of an earlier round does not count",
			taskOfZhao: func(w *workplace) *record.Task {
				task := cosigning(w)
				task.Round = 2
				return task
			},
			takesNew:    true,
			takesResets: true,
		},
		{
			name: "the advice of an added signer does not count",
			taskOfZhao: func(w *workplace) *record.Task {
				w.Review().Added = "before"
				return cosigning(w)
			},
			takesNew:    true,
			takesResets: true,
		},
		{
			name: "the approval of an application is never refused",
			taskOfZhao: func(w *workplace) *record.Task {
				w.Agreed(w.Review(), "li")
				return w.Open("decide", casestest.StreetHead())
			},
			takesNew:    true,
			takesResets: true,
		},
		{
			name:        "the witness of the applicant's vote needs a verified account",
			taskOfZhao:  witnessing,
			takesNew:    false,
			takesResets: false,
		},
		{
			name: "a witness who only signs jointly may have a new account",
			taskOfZhao: func(w *workplace) *record.Task {
				w.Stage("decide").Sign = procedure.All
				return witnessing(w)
			},
			takesNew:    true,
			takesResets: false,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			passes := func(isNew bool) bool {
				w := newWorkplace()
				w.appointOfficers()
				w.handle(isNew, "sun", "li", "zhao")

				_, err := w.act(t, "zhao", test.taskOfZhao(w), agreement())

				code := casestest.RefusalCode(t, err)
				require.Contains(t, []string{casestest.Accepted, access.CodeSamePerson}, code)
				assert.Equal(t, code == casestest.Accepted, len(w.Sent) > 0, "only an answer that passes is sent")
				return code == casestest.Accepted
			}

			assert.Equal(t, test.takesNew, passes(true), "new accounts")
			assert.Equal(t, test.takesResets, passes(false), "reset accounts")
		})
	}
}

func TestHandingOnATaskNeedsNoSecondPerson(t *testing.T) {
	t.Parallel()
	w := newWorkplace()
	w.appointOfficers()
	w.Appoint("wang", "street", procedure.StreetParty)
	w.handle(false, "li", "zhao")
	w.Agreed(w.Review(), "li")
	transfer := transferTo(Target{Unit: "street", User: "wang"})

	_, err := w.act(t, "zhao", w.Cosign(), transfer)

	assert.NoError(t, err)
}

func TestAVoteWarnsOfAccountsThatCannotCountTogether(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name   string
		change func(*workplace)
		warns  bool
	}{
		{"one administrator has created the organiser's and the witness's", func(*workplace) {}, true},
		{"the witness's has been verified", func(w *workplace) { w.Controls[1].Cleared = w.Now }, false},
		{"the witness has left", func(w *workplace) { w.Dismiss("wang") }, false},
		{"the witness leaves tonight", func(w *workplace) { w.Posts[len(w.Posts)-1].To = "2026-10-15" }, true},
		{"the other account enters no ballots", func(w *workplace) { w.Controls[1].User = "zhao" }, false},
		{"the case has ended", func(w *workplace) { w.Case.State = procedure.Completed }, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			w.appointOfficers()
			w.Grant.Organisers = []procedure.Role{procedure.StreetOffice}
			w.Grant.Witnesses = []procedure.Role{procedure.Witness}
			w.Appoint("wang", "street", procedure.Witness)
			w.handle(true, "li", "wang")
			c.change(w)
			ctx := w.As(t, "li")
			loaded, err := w.service.LoadCurrent(ctx, casestest.GrantNumber)
			require.NoError(t, err)

			notes, err := w.service.accountNotes(ctx, loaded)

			require.NoError(t, err)
			assert.Equal(t, c.warns, len(notes) == 1 && notes[0].Blocks)
		})
	}
}
