package cases

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// These tests follow promise 11: one person cannot complete a step that needs two.

// appointOfficers appoints the three officers, with whom the check of accounts begins.
func (w *workplace) appointOfficers() {
	for _, role := range procedure.SeparatedRoles() {
		w.appoint(string(role), "district", role)
	}
}

// handle notes that the administrator has created (isNew) or reset some accounts, which nobody has verified.
func (w *workplace) handle(isNew bool, users ...string) {
	for _, user := range users {
		w.controls = append(w.controls, record.Control{
			ID:      user,
			User:    user,
			Name:    user,
			By:      "admin",
			Initial: isNew,
			At:      inOctober(1).Start(),
		})
	}
}

func TestWhichAnswersNeedTheAccountOfASecondPerson(t *testing.T) {
	t.Parallel()
	confirmation := func(w *workplace) *record.Task {
		w.agreed(w.review(), "li")
		w.stage("decide").Confirms = []string{"review"}
		return w.open("decide", streetHead())
	}

	cosigning := func(w *workplace) *record.Task {
		w.agreed(w.review(), "li")
		return w.cosign()
	}

	witnessing := func(w *workplace) *record.Task {
		w.appoint("zhao", "street", procedure.Witness)
		w.stage("decide").Seat.Role = procedure.Witness
		return w.open("decide", procedure.Holder{Unit: "street", Role: procedure.Witness})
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
				w.stage("decide").Approves = true
				return confirmation(w)
			},
			takesNew:    true,
			takesResets: false,
		},
		{
			name: "a call-back takes only new accounts",
			taskOfZhao: func(w *workplace) *record.Task {
				w.stage("decide").Options[1].Resident = "不满意"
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
				w.review().Added = "before"
				return cosigning(w)
			},
			takesNew:    true,
			takesResets: true,
		},
		{
			name: "the approval of an application is never refused",
			taskOfZhao: func(w *workplace) *record.Task {
				w.agreed(w.review(), "li")
				return w.open("decide", streetHead())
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
				w.stage("decide").Sign = procedure.All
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

				code := refusalCode(t, err)
				require.Contains(t, []string{accepted, access.CodeSamePerson}, code)
				assert.Equal(t, code == accepted, len(w.sent) > 0, "only an answer that passes is sent")
				return code == accepted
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
	w.appoint("wang", "street", procedure.StreetParty)
	w.handle(false, "li", "zhao")
	w.agreed(w.review(), "li")
	transfer := transferTo(Target{Unit: "street", User: "wang"})

	_, err := w.act(t, "zhao", w.cosign(), transfer)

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
		{"the witness's has been verified", func(w *workplace) { w.controls[1].Cleared = w.now }, false},
		{"the witness has left", func(w *workplace) { w.dismiss("wang") }, false},
		{"the witness leaves tonight", func(w *workplace) { w.posts[len(w.posts)-1].To = "2026-10-15" }, true},
		{"the other account enters no ballots", func(w *workplace) { w.controls[1].User = "zhao" }, false},
		{"the case has ended", func(w *workplace) { w.kase.State = procedure.Completed }, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			w.appointOfficers()
			w.grant.Organisers = []procedure.Role{procedure.StreetOffice}
			w.grant.Witnesses = []procedure.Role{procedure.Witness}
			w.appoint("wang", "street", procedure.Witness)
			w.handle(true, "li", "wang")
			c.change(w)
			ctx := w.as(t, "li")
			loaded, err := w.service.LoadCurrent(ctx, grantNumber)
			require.NoError(t, err)

			notes, err := w.service.accountNotes(ctx, loaded)

			require.NoError(t, err)
			assert.Equal(t, c.warns, len(notes) == 1 && notes[0].Blocks)
		})
	}
}
