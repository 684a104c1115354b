package access_test

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/procedure"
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
	for _, c := range []struct {
		name    string
		history func(*office)
		want    string
	}{
		{"accounts that nobody else has handled are two people", func(*office) {}, allowed},
		{"accounts that one administrator has created are one person", func(o *office) {
			o.create("admin", "wang", "li")
		}, access.CodeSamePerson},
		{"accounts that one administrator has reset are one person", func(o *office) {
			o.reset("admin", "wang", "li")
		}, access.CodeSamePerson},
		{"accounts of different administrators are two people", func(o *office) {
			o.create("admin", "wang")
			o.create("other admin", "li")
		}, allowed},
		{"an account and the one that created it are one person", func(o *office) {
			o.create("wang", "li")
		}, access.CodeSamePerson},
		{"an account that was created with an unverified account belongs to the first creator", func(o *office) {
			o.create("admin", "wang", "other admin")
			o.create("other admin", "li")
		}, access.CodeSamePerson},
		{"verifying the second account lets the step pass", func(o *office) {
			o.create("admin", "wang", "li")
			o.controlOf("li").Cleared = o.now
		}, allowed},
		{"a first account that was verified before it acted passes", func(o *office) {
			o.create("admin", "wang", "li")
			o.controlOf("wang").Cleared = o.now.Add(-2 * time.Hour)
		}, allowed},
		{"a first account that is vouched for only from after its act does not pass", func(o *office) {
			o.create("admin", "wang", "li")
			o.controlOf("wang").Cleared = o.now
		}, access.CodeSamePerson},
		{"a second before 30 days have passed since the new password they are one person", func(o *office) {
			o.create("admin", "wang", "li")
			o.controlOf("li").Claimed = o.now.Add(-30*oneDay + time.Second)
		}, access.CodeSamePerson},
		{"30 days after the new password they are two people", func(o *office) {
			o.create("admin", "wang", "li")
			o.controlOf("li").Claimed = o.now.Add(-30 * oneDay)
		}, allowed},
		{"a reset after the first act does not taint that act", func(o *office) {
			o.reset("admin", "wang", "li")
			o.controlOf("wang").At = o.now
		}, allowed},
		{"one of the district's first three officers needs no verification", func(o *office) {
			o.create("admin", "wang", "li")
			o.controlOf("li").Anchor = "/city/east/"
		}, allowed},
		{"a first officer of another district needs it", func(o *office) {
			o.create("admin", "wang", "li")
			o.controlOf("li").Anchor = "/city/west/"
		}, access.CodeSamePerson},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := newOffice()
			o.appointOfficers()
			c.history(o)

			assert.Equal(t, c.want, o.secondHalf(t, stepInWillow(access.RefuseAlways)))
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
		{"new accounts do not enter one count sheet", access.RefuseAlways, created, access.CodeSamePerson, false},
		{"new accounts sign jointly", access.RefuseResets, created, allowed, false},
		{"reset accounts do not sign jointly", access.RefuseResets, reset, access.CodeSamePerson, false},
		{"a new account that was reset does not either",
			access.RefuseResets, createdAndReset, access.CodeSamePerson, false},
		{"a new account approves an application", access.RefuseNever, created, allowed, false},
		{"a reset account approves an application, and the case says so", access.RefuseNever, reset, allowed, true},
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
		{"the district has its auditor", post("east", procedure.Auditor), access.CodeSamePerson},
		{"the city's auditor serves the district", post("city", procedure.Auditor), access.CodeSamePerson},
		{"dismissing him does not end the check",
			until(yesterday, post("east", procedure.Auditor)), access.CodeSamePerson},
		{"another district's auditor does not count", post("west", procedure.Auditor), allowed},
		{"an inspector is no auditor", post("east", procedure.Supervision), allowed},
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
	for _, c := range []struct {
		name       string
		strictness access.Strictness
		history    func(*office)
		officers   []string
		about      string
	}{
		{"the officers who did not create the accounts are asked about both", access.RefuseAlways, func(o *office) {
			o.create("admin", "wang", "li")
		}, []string{"operator", "auditor"}, "li、wang"},
		{"an account that has been verified since is not named", access.RefuseAlways, func(o *office) {
			o.create("admin", "wang", "li")
			o.controlOf("wang").Cleared = o.now
		}, []string{"operator", "auditor"}, "li"},
		{"a step that accepts new accounts names only the reset one", access.RefuseResets, func(o *office) {
			o.create("admin", "li")
			o.reset("admin", "wang")
		}, []string{"operator", "auditor"}, "wang"},
		{"nobody is asked if no account is left to verify", access.RefuseAlways, func(o *office) {
			o.create("li", "wang")
			o.controlOf("wang").Cleared = o.now
		}, nil, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := newOffice()
			o.appointOfficers()
			c.history(o)

			require.Equal(t, access.CodeSamePerson, o.secondHalf(t, stepInWillow(c.strictness)))
			assert.ElementsMatch(t, c.officers, o.askedOfficers)
			assert.Equal(t, c.about, o.askedAbout)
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
