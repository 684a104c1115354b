package access_test

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// These tests follow promise 11. Wang has done the first half of a step, and li does the second.

// create notes that somebody has created the accounts 60 days ago. Their holders have set no password since.
func (o *office) create(by string, users ...string) {
	for _, user := range users {
		o.controls = append(o.controls, record.Control{
			ID:      by + " created " + user,
			User:    user,
			Name:    user,
			By:      by,
			Initial: true,
			At:      o.now.Add(-60 * oneDay),
		})
	}
}

// reset notes that somebody has reset the accounts 50 days ago. Their holders have set no password since.
func (o *office) reset(by string, users ...string) {
	for _, user := range users {
		o.controls = append(o.controls, record.Control{
			ID:   by + " reset " + user,
			User: user,
			Name: user,
			By:   by,
			At:   o.now.Add(-50 * oneDay),
		})
	}
}

func (o *office) controlOf(user string) *record.Control {
	for i := range o.controls {
		if o.controls[i].User == user {
			return &o.controls[i]
		}
	}
	return nil
}

func stepInWillow(strictness access.Strictness) access.Step {
	return access.Step{Title: "计票", Case: "XJ-1", Unit: "willow", Strictness: strictness}
}

// secondHalf lets li complete a step that wang began an hour ago, and returns the code of the refusal.
func (o *office) secondHalf(t *testing.T, step access.Step) string {
	t.Helper()
	ctx := o.session(t, "li", post("willow", procedure.Witness))
	return codeOf(t, o.RequireTwoPeople(ctx, step, record.Act{User: "wang", At: o.now.Add(-time.Hour)}))
}

func TestWhenTwoAccountsCountAsOnePerson(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		name    string
		history func(*office)
		want    string
	}{
		{name: "accounts that nobody else has handled are two people", history: func(*office) {}, want: allowed},
		{
			name: "accounts that one administrator has created are one person",
			history: func(o *office) {
				o.create("admin", "wang", "li")
			},
			want: access.CodeSamePerson,
		},
		{
			name: "accounts that one administrator has reset are one person",
			history: func(o *office) {
				o.reset("admin", "wang", "li")
			},
			want: access.CodeSamePerson,
		},
		{
			name: "accounts of different administrators are two people",
			history: func(o *office) {
				o.create("admin", "wang")
				o.create("other admin", "li")
			},
			want: allowed,
		},
		{
			name: "an account and the one that created it are one person",
			history: func(o *office) {
				o.create("wang", "li")
			},
			want: access.CodeSamePerson,
		},
		{
			name: "an account that was created with an unverified account belongs to the first creator",
			history: func(o *office) {
				o.create("admin", "wang", "other admin")
				o.create("other admin", "li")
			},
			want: access.CodeSamePerson,
		},
		{
			name: "verifying the second account lets the step pass",
			history: func(o *office) {
				o.create("admin", "wang", "li")
				o.controlOf("li").Cleared = o.now
			},
			want: allowed,
		},
		{
			name: "a first account that was verified before it acted passes",
			history: func(o *office) {
				o.create("admin", "wang", "li")
				o.controlOf("wang").Cleared = o.now.Add(-2 * time.Hour)
			},
			want: allowed,
		},
		{
			name: "a first account that is vouched for only from after its act does not pass",
			history: func(o *office) {
				o.create("admin", "wang", "li")
				o.controlOf("wang").Cleared = o.now
			},
			want: access.CodeSamePerson,
		},
		{
			name: "a second before 30 days have passed since the new password they are one person",
			history: func(o *office) {
				o.create("admin", "wang", "li")
				o.controlOf("li").Claimed = o.now.Add(-30*oneDay + time.Second)
			},
			want: access.CodeSamePerson,
		},
		{
			name: "30 days after the new password they are two people",
			history: func(o *office) {
				o.create("admin", "wang", "li")
				o.controlOf("li").Claimed = o.now.Add(-30 * oneDay)
			},
			want: allowed,
		},
		{
			name: "a reset after the first act does not taint that act",
			history: func(o *office) {
				o.reset("admin", "wang", "li")
				o.controlOf("wang").At = o.now
			},
			want: allowed,
		},
		{
			name: "one of the district's first three officers needs no verification",
			history: func(o *office) {
				o.create("admin", "wang", "li")
				o.controlOf("li").Anchor = "/city/east/"
			},
			want: allowed,
		},
		{
			name: "a first officer of another district needs it",
			history: func(o *office) {
				o.create("admin", "wang", "li")
				o.controlOf("li").Anchor = "/city/west/"
			},
			want: access.CodeSamePerson,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			o := newOffice()
			o.appointOfficers()
			test.history(o)

			assert.Equal(t, test.want, o.secondHalf(t, stepInWillow(access.RefuseAlways)))
		})
	}
}

func TestWhichStepsAcceptTheAccountsOfOneAdministrator(t *testing.T) {
	t.Parallel()
	created := func(o *office) { o.create("admin", "wang", "li") }
	reset := func(o *office) { o.reset("admin", "wang", "li") }
	createdAndReset := func(o *office) {
		created(o)
		o.reset("admin", "li")
	}

	for _, c := range []struct {
		name       string
		strictness access.Strictness
		history    func(*office)
		want       string
		isMarked   bool // on the case
	}{
		{
			name:       "new accounts do not enter one count sheet",
			strictness: access.RefuseAlways,
			history:    created,
			want:       access.CodeSamePerson,
		},
		{name: "new accounts sign jointly", strictness: access.RefuseResets, history: created, want: allowed},
		{
			name:       "reset accounts do not sign jointly",
			strictness: access.RefuseResets,
			history:    reset,
			want:       access.CodeSamePerson,
		},
		{
			name:       "a new account that was reset does not either",
			strictness: access.RefuseResets,
			history:    createdAndReset,
			want:       access.CodeSamePerson,
		},
		{
			name:       "a new account approves an application",
			strictness: access.RefuseNever,
			history:    created,
			want:       allowed,
		},
		{
			name:       "a reset account approves an application, and the case says so",
			strictness: access.RefuseNever,
			history:    reset,
			want:       allowed,
			isMarked:   true,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := newOffice()
			o.appointOfficers()
			c.history(o)

			assert.Equal(t, c.want, o.secondHalf(t, stepInWillow(c.strictness)))
			assert.Equal(t, c.want == allowed, len(o.audited) == 1, "the audit log marks the step if it passes")
			assert.Equal(t, c.isMarked, len(o.marks) > 0, "the case is marked")
		})
	}
}

func TestAStepOfTwoPeopleLeavesNoMark(t *testing.T) {
	t.Parallel()
	o := newOffice()
	o.appointOfficers()

	require.Equal(t, allowed, o.secondHalf(t, stepInWillow(access.RefuseAlways)))
	assert.Empty(t, o.audited)
	assert.Empty(t, o.marks)
}

func TestAccountsAreCheckedOnceAllThreeOfficersAreAppointed(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name    string
		auditor record.Post
		want    string
	}{
		{name: "the district has its auditor", auditor: post("east", procedure.Auditor), want: access.CodeSamePerson},
		{
			name:    "the city's auditor serves the district",
			auditor: post("city", procedure.Auditor),
			want:    access.CodeSamePerson,
		},
		{
			name:    "dismissing him does not end the check",
			auditor: until(yesterday, post("east", procedure.Auditor)),
			want:    access.CodeSamePerson,
		},
		{name: "another district's auditor does not count", auditor: post("west", procedure.Auditor), want: allowed},
		{name: "an inspector is no auditor", auditor: post("east", procedure.Supervision), want: allowed},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := newOffice()
			o.appoint("admin", post("east", procedure.Admin))
			o.appoint("operator", post("east", procedure.Operator))
			o.appoint("zhou", c.auditor)
			o.create("admin", "wang", "li")

			assert.Equal(t, c.want, o.secondHalf(t, stepInWillow(access.RefuseAlways)))
			assert.Equal(t, c.want == allowed, len(o.marks) > 0, "a count that passes unchecked is marked on the case")
		})
	}
}

func TestWhoIsAskedToVerifyWhom(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		name       string
		strictness access.Strictness
		history    func(*office)
		officers   []string
		about      string
	}{
		{
			name:       "the officers who did not create the accounts are asked about both",
			strictness: access.RefuseAlways,
			history: func(o *office) {
				o.create("admin", "wang", "li")
			},
			officers: []string{"operator", "auditor"},
			about:    "li、wang",
		},
		{
			name:       "an account that has been verified since is not named",
			strictness: access.RefuseAlways,
			history: func(o *office) {
				o.create("admin", "wang", "li")
				o.controlOf("wang").Cleared = o.now
			},
			officers: []string{"operator", "auditor"},
			about:    "li",
		},
		{
			name:       "a step that accepts new accounts names only the reset one",
			strictness: access.RefuseResets,
			history: func(o *office) {
				o.create("admin", "li")
				o.reset("admin", "wang")
			},
			officers: []string{"operator", "auditor"},
			about:    "wang",
		},
		{
			name:       "nobody is asked if no account is left to verify",
			strictness: access.RefuseAlways,
			history: func(o *office) {
				o.create("li", "wang")
				o.controlOf("wang").Cleared = o.now
			},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			o := newOffice()
			o.appointOfficers()
			test.history(o)

			require.Equal(t, access.CodeSamePerson, o.secondHalf(t, stepInWillow(test.strictness)))
			assert.ElementsMatch(t, test.officers, o.askedOfficers)
			assert.Equal(t, test.about, o.askedAbout)
		})
	}
}

func TestAWriteThatCompletesAStepWaitsForTheCheck(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name       string
		strictness access.Strictness
		want       string
	}{
		{"a refused step writes nothing", access.RefuseAlways, access.CodeSamePerson},
		{"a step that passes is written and audited", access.RefuseResets, allowed},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := newOffice()
			o.appointOfficers()
			o.create("admin", "wang", "li")
			isWritten := false
			write := func(ctx context.Context) error {
				err := record.CheckSecond(ctx, record.Act{User: "wang", At: o.now})
				isWritten = err == nil
				return err
			}

			ctx := o.session(t, "li", post("willow", procedure.Witness))
			err := o.WithTwoPeople(ctx, stepInWillow(c.strictness), write)

			assert.Equal(t, c.want, codeOf(t, err))
			assert.Equal(t, c.want == allowed, isWritten, "written")
			assert.Equal(t, c.want == allowed, len(o.audited) == 1, "audited")
		})
	}
}
