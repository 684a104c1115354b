package project

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/findingtest"
)

func TestTheProposedTermFollowsTheSigningDay(t *testing.T) {
	t.Parallel()
	c := contextOf(t)
	c.Today = day(t, "2026-10-20")
	f := helping(t)
	f.From = c.Today // as it was proposed before the signing day was typed

	for signed, from := range map[string]string{"2026-10-09": "2026-10-12", "2026-10-15": "2026-10-15"} {
		f.SignedOn = day(t, signed)
		require.Equal(t, day(t, from), Check(f, Agreement.Name, c).Proposed["from"], signed)
	}
}

func TestAnAgreementWithATypedTermGetsTheOtherProposals(t *testing.T) {
	t.Parallel()
	f := Form{Fen: 50_000_00, From: day(t, "2026-11-01"), Until: day(t, "2026-11-21")}

	proposed := Check(f, Agreement.Name, contextOf(t)).Proposed
	require.Equal(t, day(t, "2026-11-11"), proposed["mid"])
	require.Equal(t, int64(10_000_00), proposed["rest"])
}

func TestAnAgreementIsRecordedWithItsTrueDays(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		change func(*Form, *Context)
		want   []string
	}{
		"signed on its first day": {change: func(f *Form, c *Context) { c.Today, f.SignedOn = f.Mid, f.From }},
		"signed tomorrow": {
			func(f *Form, c *Context) { f.SignedOn = c.Today.AddDays(1) },
			[]string{"block project.signed signed_on"},
		},
		"signed before the list": {
			func(f *Form, c *Context) { c.Granted, f.SignedOn = c.Today, c.Today.AddDays(-1) },
			[]string{"doubt contract.signed_unapproved signed_on"},
		},
		"begun before today's signing": {
			func(f *Form, c *Context) { c.Today = f.From.AddDays(1) },
			[]string{"doubt contract.begun_unsigned from"},
		},
		"typed after its end": {
			func(f *Form, c *Context) { c.Today, f.SignedOn = f.Until.AddDays(1), f.From },
			[]string{"warn grant.term until: 项目已于"},
		},
		"a day too long": {
			func(f *Form, _ *Context) { f.From = f.From.AddDays(-1) },
			[]string{"doubt grant.term until: 最长 12 个月"},
		},
		"moved past the call's end": {
			func(f *Form, c *Context) { f.From, f.Until = f.From.AddMonths(1), c.Call.Until.AddDays(20) },
			[]string{"doubt contract.term_later until"},
		},
		"far ahead": {
			func(f *Form, c *Context) { c.Today = f.From.AddMonths(-13) },
			[]string{"warn grant.term from: 核对年份"},
		},
		"reversed": {
			func(f *Form, _ *Context) { f.Until = f.From.AddDays(-1) },
			[]string{"block grant.term until"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			f, c := helping(t), contextOf(t)
			row.change(&f, &c)
			findingtest.Require(t, Check(f, Agreement.Name, c).Findings, row.want...)
		})
	}
}
