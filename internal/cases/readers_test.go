package cases

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
)

// These tests follow promise 14 and docs/handbook/personal.md: private values reach only their readers.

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
