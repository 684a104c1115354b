package cases

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// These tests follow promise 14 and docs/handbook/personal.md: private values reach only their readers.

func TestWhoReadsAnObjectionAndWhoLearnsItsAuthor(t *testing.T) {
	t.Parallel()
	unchanged := func(*workplace) {}
	for _, test := range []struct {
		name                 string
		user                 string
		change               func(*workplace)
		readsText, readsName bool
	}{
		{name: "its investigator reads both", user: "li", change: unchanged, readsText: true, readsName: true},
		{name: "an auditor reads both", user: "zhou", change: unchanged, readsText: true, readsName: true},
		{name: "the applicant, whom it is about, reads neither", user: "sun", change: unchanged},
		{name: "another post of the case reads neither", user: "zhao", change: unchanged},
		{
			name: "an investigator who is a party reads neither",
			user: "li",
			change: func(w *workplace) {
				w.NameParty(procedure.Party{User: "li"})
			},
		},
		{
			name: "an auditor who is a party reads neither",
			user: "zhou",
			change: func(w *workplace) {
				w.NameParty(procedure.Party{User: "zhou"})
			},
		},
		{
			name:      "an added signer reads only the text",
			user:      "li",
			change:    func(w *workplace) { w.Review().Added = "before" },
			readsText: true,
		},
		{
			name: "the clerk who took it down reads both",
			user: "zhao",
			change: func(w *workplace) {
				w.Events[len(w.Events)-1].Actor = procedure.Actor{
					User: "zhao",
					Unit: "street",
					Role: procedure.StreetHead,
				}
			},
			readsText: true,
			readsName: true,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorkplace()
			w.Grant.Investigations = []string{"review"}
			w.Appoint("zhou", "district", procedure.Auditor)
			objection := ObjectionWords{Text: "他有两套房", Who: "邻居"}
			words, err := json.Marshal(map[string]ObjectionWords{procedure.ObjectionField: objection})
			require.NoError(t, err)
			w.Stored["objection"] = record.Command{Fields: words}
			w.Log(procedure.ObjectionRaised, procedure.ResidentOf(""), procedure.Objected{No: 1}).Command = "objection"
			test.change(w)

			objections, err := w.service.CaseObjections(w.As(t, test.user), casestest.GrantNumber)

			require.NoError(t, err)
			require.Len(t, objections.Items, 1)
			assert.Equal(t, test.readsText, objections.Items[0].Text != "", "the text")
			assert.Equal(t, test.readsName, objections.Items[0].Who != "", "the name")
		})
	}
}

func TestOnlyThoseWhoReadEveryFieldExportACase(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, user, want string }{
		{"the applicant exports it", "sun", casestest.Accepted},
		{"the stage that checks the private field does", "li", casestest.Accepted},
		{"an auditor does", "zhou", casestest.Accepted},
		{"another post does not", "zhao", "archive.hidden"},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			w.Grant.UI = []byte(`{"only":{"phone":["review"]}}`)
			w.Appoint("zhou", "district", procedure.Auditor)

			export, err := w.service.Exportable(w.As(t, c.user), casestest.GrantNumber)

			require.Equal(t, c.want, casestest.RefusalCode(t, err))
			if c.want == casestest.Accepted {
				assert.Equal(t, []string{"phone"}, export.Private)
				assert.Empty(t, export.Omitted)
			}
		})
	}
}

// The slip's code opens the whole application.
func TestWhoPrintsTheSlipOfAResident(t *testing.T) {
	t.Parallel()
	unchanged := func(*workplace) {}
	vacant := func(w *workplace) { w.Dismiss("sun") }
	for _, test := range []struct {
		name   string
		user   string
		change func(*workplace)
		want   string
	}{
		{name: "the post that entered the case does", user: "sun", change: unchanged, want: casestest.Accepted},
		{name: "the handling post does not", user: "li", change: unchanged, want: "slip.not_filer"},
		{name: "it does if the entering post is vacant", user: "li", change: vacant, want: casestest.Accepted},
		{
			name: "it does if that post's only account is disabled",
			user: "li",
			change: func(w *workplace) {
				w.Disabled = []string{"sun"}
			},
			want: casestest.Accepted,
		},
		{
			name: "it does not if a field is hidden from it",
			user: "li",
			change: func(w *workplace) {
				vacant(w)
				w.Grant.UI = []byte(`{"only":{"phone":["decide"]}}`)
			},
			want: "slip.not_filer",
		},
		{name: "a post that does not handle the case never does", user: "zhao", change: vacant, want: "slip.not_filer"},
		{
			name: "a party in the entering post does not",
			user: "wang",
			change: func(w *workplace) {
				w.Appoint("wang", "bureau", procedure.DepartmentClerk)
				w.NameParty(procedure.Party{User: "wang"})
			},
			want: "slip.not_filer",
		},
		{
			name: "nobody replaces the code of a resident who filed online",
			user: "li",
			change: func(w *workplace) {
				w.Case.InitiatorRole = procedure.Resident
			},
			want: "slip.none",
		},
		{
			name:   "an internal case has no slip",
			user:   "sun",
			change: func(w *workplace) { w.Grant.Public = false },
			want:   "slip.none",
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorkplace()
			w.Grant.Public = true
			test.change(w)
			ctx := w.As(t, test.user)
			loaded, err := w.service.Load(ctx, casestest.GrantNumber)
			require.NoError(t, err)

			assert.Equal(t, test.want, casestest.RefusalCode(t, w.service.MayIssueSlip(ctx, loaded)))
		})
	}
}
