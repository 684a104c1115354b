package objections

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This test follows promise 14 and docs/handbook/personal.md: private values reach only their readers.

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

			service := Service{Cases: w.service, Reader: w.service.Reader}
			objections, err := service.CaseObjections(w.As(t, test.user), casestest.GrantNumber)

			require.NoError(t, err)
			require.Len(t, objections.Items, 1)
			assert.Equal(t, test.readsText, objections.Items[0].Text != "", "the text")
			assert.Equal(t, test.readsName, objections.Items[0].Who != "", "the name")
		})
	}
}
