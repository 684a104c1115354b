package cases

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// These tests follow promise 14 and docs/handbook/personal.md: private values reach only their readers.

func TestWhoReadsAnObjectionAndWhoLearnsItsAuthor(t *testing.T) {
	t.Parallel()
	unchanged := func(*workplace) {}
	for _, c := range []struct {
		name                 string
		user                 string
		change               func(*workplace)
		readsText, readsName bool
	}{
		{"its investigator reads both", "li", unchanged, true, true},
		{"an auditor reads both", "zhou", unchanged, true, true},
		{"the applicant, whom it is about, reads neither", "sun", unchanged, false, false},
		{"another post of the case reads neither", "zhao", unchanged, false, false},
		{"an investigator who is a party reads neither", "li", func(w *workplace) {
			w.nameParty(procedure.Party{User: "li"})
		}, false, false},
		{"an auditor who is a party reads neither", "zhou", func(w *workplace) {
			w.nameParty(procedure.Party{User: "zhou"})
		}, false, false},
		{"an added signer reads only the text", "li", func(w *workplace) { w.review().Added = "before" }, true, false},
		{"the clerk who took it down reads both", "zhao", func(w *workplace) {
			w.events[len(w.events)-1].Actor = procedure.Actor{User: "zhao", Unit: "street", Role: procedure.StreetHead}
		}, true, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			w.grant.Investigations = []string{"review"}
			w.appoint("zhou", "district", procedure.Auditor)
			objection := ObjectionWords{Text: "他有两套房", Who: "邻居"}
			words, err := json.Marshal(map[string]ObjectionWords{procedure.ObjectionField: objection})
			require.NoError(t, err)
			w.stored["objection"] = record.Command{Fields: words}
			w.log(procedure.ObjectionRaised, procedure.ResidentOf(""), procedure.Objected{No: 1}).Command = "objection"
			c.change(w)

			objections, err := w.service.CaseObjections(w.as(t, c.user), grantNumber)

			require.NoError(t, err)
			require.Len(t, objections.Items, 1)
			assert.Equal(t, c.readsText, objections.Items[0].Text != "", "the text")
			assert.Equal(t, c.readsName, objections.Items[0].Who != "", "the name")
		})
	}
}

func TestOnlyThoseWhoReadEveryFieldExportACase(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, user, want string }{
		{"the applicant exports it", "sun", accepted},
		{"the stage that checks the private field does", "li", accepted},
		{"an auditor does", "zhou", accepted},
		{"another post does not", "zhao", "archive.hidden"},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			w.grant.UI = []byte(`{"only":{"phone":["review"]}}`)
			w.appoint("zhou", "district", procedure.Auditor)

			export, err := w.service.Exportable(w.as(t, c.user), grantNumber)

			require.Equal(t, c.want, refusalCode(t, err))
			if c.want == accepted {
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
	vacant := func(w *workplace) { w.dismiss("sun") }
	for _, c := range []struct {
		name   string
		user   string
		change func(*workplace)
		want   string
	}{
		{"the post that entered the case does", "sun", unchanged, accepted},
		{"the handling post does not", "li", unchanged, "slip.not_filer"},
		{"it does if the entering post is vacant", "li", vacant, accepted},
		{"it does if that post's only account is disabled", "li", func(w *workplace) {
			w.disabled = []string{"sun"}
		}, accepted},
		{"it does not if a field is hidden from it", "li", func(w *workplace) {
			vacant(w)
			w.grant.UI = []byte(`{"only":{"phone":["decide"]}}`)
		}, "slip.not_filer"},
		{"a post that does not handle the case never does", "zhao", vacant, "slip.not_filer"},
		{"a party in the entering post does not", "wang", func(w *workplace) {
			w.appoint("wang", "bureau", procedure.DepartmentClerk)
			w.nameParty(procedure.Party{User: "wang"})
		}, "slip.not_filer"},
		{"nobody replaces the code of a resident who filed online", "li", func(w *workplace) {
			w.kase.InitiatorRole = procedure.Resident
		}, "slip.none"},
		{"an internal case has no slip", "sun", func(w *workplace) { w.grant.Public = false }, "slip.none"},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			w.grant.Public = true
			c.change(w)
			ctx := w.as(t, c.user)
			loaded, err := w.service.Load(ctx, grantNumber)
			require.NoError(t, err)

			assert.Equal(t, c.want, refusalCode(t, w.service.MayIssueSlip(ctx, loaded)))
		})
	}
}
