package planning

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/rules"
)

func day(t testing.TB, s string) calendar.Date {
	t.Helper()
	d, err := calendar.ParseDate(s)
	require.NoError(t, err)
	return d
}

func days(t testing.TB, pairs ...string) map[string]calendar.Date {
	t.Helper()
	m := map[string]calendar.Date{}
	for i := 0; i < len(pairs); i += 2 {
		m[pairs[i]] = day(t, pairs[i+1])
	}
	return m
}

func plan(t testing.TB, d Draft) schedule.DayPlan {
	t.Helper()
	pack, err := rules.Load(PackID)
	require.NoError(t, err)
	p, err := MakePlan(calendar.Official(), d, pack)
	require.NoError(t, err)
	return p
}

// the day of a step, or another one that the plan says of it.
type what int

const (
	on what = iota
	earliest
	latest
)

func read(t testing.TB, p schedule.DayPlan, key string, w what) string {
	t.Helper()
	s, there := p.Step(key)
	require.True(t, there, key)
	require.NotEmpty(t, s.Title)
	require.NotEmpty(t, s.Basis.Text, key)
	return [...]calendar.Date{s.Day, s.Earliest, s.Latest}[w].String()
}

// TestPurchases holds two purchases day by day: a 竞争性磋商 across the National Day break, and a 公开招标 across
// the Spring Festival.
func TestPurchases(t *testing.T) {
	t.Parallel()
	consult := plan(t, Draft{
		Channel: rules.Talks,
		Start:   day(t, "2026-09-24"),
		Chosen: days(t, Open, "2026-10-12", Signed, "2026-11-20",
			Challenged, "2026-11-02", Complained, "2026-11-18", Suspended, "2026-11-19"),
	})

	tender := plan(t, Draft{
		Channel: rules.Tender,
		Start:   day(t, "2027-01-18"),
		Chosen: days(t, Open, "2027-02-15", Signed, "2027-03-24",
			Challenged, "2027-03-04", Complained, "2027-03-23", Suspended, "2027-03-24"),
	})

	for _, r := range []struct {
		what
		key, consult, tender string
	}{
		{latest, Intent, "2026-08-25", "2026-12-18"},
		{on, Start, "2026-09-24", "2027-01-18"},
		{on, "notice_end", "", "2027-01-25"},
		{on, Documents, "2026-10-09", "2027-01-25"},
		{earliest, Documents, "2026-10-08", "2027-01-22"}, // for those who count the first day
		{earliest, Open, "2026-10-08", "2027-02-14"},
		{on, "clarify", "2026-09-30", "2027-01-31"},
		{on, Open, "2026-10-12", "2027-02-15"},
		{on, Reported, "2026-10-14", "2027-02-17"},
		{on, Decided, "2026-10-21", "2027-02-24"},
		{on, Result, "2026-10-23", "2027-02-26"},
		{on, "result_end", "2026-10-26", "2027-03-01"},
		{on, "bond_losers", "2026-10-30", "2027-03-05"},
		{on, Protest, "2026-11-04", "2027-03-10"},
		{on, "answer", "2026-11-11", "2027-03-15"},
		{on, "complaint", "2026-12-02", "2027-04-06"},
		{on, "complaint_review", "2026-11-25", "2027-03-30"},
		{on, "complaint_copies", "2026-11-30", "2027-04-02"},
		{on, "suspension", "2026-12-19", "2027-04-23"},
		{on, "complaint_decision", "2026-12-30", "2027-05-08"},
		{latest, Signed, "2026-11-23", "2027-03-29"},
		{on, Signed, "2026-11-20", "2027-03-24"},
		{on, "contract_notice", "2026-11-24", "2027-03-26"},
		{on, "contract_filing", "2026-12-01", "2027-04-02"},
		{on, "bond_winner", "2026-11-27", "2027-03-31"},
	} {
		if r.consult != "" {
			require.Equal(t, r.consult, read(t, consult, r.key, r.what), r.key)
		}
		require.Equal(t, r.tender, read(t, tender, r.key, r.what), r.key)
	}

	require.Empty(t, consult.Findings)
	require.Empty(t, tender.Findings)
	_, there := consult.Step("notice_end")
	require.False(t, there)
}

// TestPeriods has a row for each period that those two do not have.
func TestPeriods(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		channel rules.Channel
		start   string
		chosen  []string
		key     string
		what
		want string
	}{
		"资格预审申请文件：5 个工作日": {
			channel: rules.Tender,
			start:   "2026-09-24",
			key:     "prequalification",
			what:    on,
			want:    "2026-10-09",
		},
		"质疑采购文件：7 个工作日": {
			channel: rules.Talks,
			start:   "2026-09-24",
			key:     "documents_challenge",
			what:    on,
			want:    "2026-10-19",
		},
		"首次响应：3 个工作日": {
			channel: rules.Negotiation,
			start:   "2026-09-29",
			key:     Open,
			what:    earliest,
			want:    "2026-10-09",
		},
		"修改谈判文件：3 个工作日前": {
			channel: rules.Negotiation,
			start:   "2026-09-24",
			chosen:  []string{Open, "2026-10-12"},
			key:     "clarify",
			what:    on,
			want:    "2026-10-08",
		},
		"单一来源公示：5 个工作日": {
			channel: rules.SoleSource,
			start:   "2026-09-24",
			key:     "notice_objection",
			what:    on,
			want:    "2026-10-09",
		},
		"公示以后才能协商": {
			channel: rules.SoleSource,
			start:   "2026-09-24",
			key:     Open,
			what:    earliest,
			want:    "2026-10-10",
		},
		"补充论证：再 5 个工作日": {
			channel: rules.SoleSource,
			start:   "2026-09-24",
			chosen:  []string{Objected, "2026-10-09"},
			key:     "argument",
			what:    on,
			want:    "2026-10-15",
		},
		"补充论证以后才能协商": {
			channel: rules.SoleSource,
			start:   "2026-09-24",
			chosen:  []string{Objected, "2026-10-09"},
			key:     Open,
			what:    earliest,
			want:    "2026-10-16",
		},
		"质疑期满以后才能签订": {
			channel: rules.Talks,
			start:   "2026-09-24",
			chosen:  []string{Open, "2026-10-12"},
			key:     Signed,
			what:    earliest,
			want:    "2026-11-05",
		},
		"限额以下：询价 3 个工作日": {
			channel: rules.BelowLimit,
			start:   "2026-09-24",
			key:     Open,
			what:    earliest,
			want:    "2026-09-30",
		},
		"限额以下：公示 3 个工作日": {
			channel: rules.BelowLimit,
			start:   "2026-09-24",
			key:     "display",
			what:    on,
			want:    "2026-10-10",
		},
		"限额以下：公示以后才能签订": {
			channel: rules.BelowLimit,
			start:   "2026-09-24",
			key:     Signed,
			what:    earliest,
			want:    "2026-10-12",
		},
		"支付：30 日，遇休息日顺延": {
			channel: rules.Talks,
			start:   "2026-09-24",
			chosen:  []string{Accepted, "2027-01-08"},
			key:     "payment",
			what:    on,
			want:    "2027-02-14",
		},
		"合同约定的支付：至多 60 日": {
			channel: rules.Talks,
			start:   "2026-09-24",
			chosen:  []string{Accepted, "2027-01-08"},
			key:     "payment_longest",
			what:    on,
			want:    "2027-03-09",
		},
		"采购档案：15 年": {
			channel: rules.Talks,
			start:   "2026-09-24",
			chosen:  []string{Accepted, "2027-01-08"},
			key:     "kept",
			what:    on,
			want:    "2042-01-08",
		},
		"单一来源的合同也备案": {
			channel: rules.SoleSource,
			start:   "2026-09-24",
			chosen:  []string{Signed, "2026-11-20"},
			key:     "contract_filing",
			what:    on,
			want:    "2026-12-01",
		},
	} {
		p := plan(t, Draft{Channel: test.channel, Start: day(t, test.start), Chosen: days(t, test.chosen...)})
		require.Equal(t, test.want, read(t, p, test.key, test.what), name)
	}
}

// TestFindings: on the last permitted day there is nothing to say, on the next the article is named.
func TestFindings(t *testing.T) {
	t.Parallel()
	for name, r := range map[string]struct{ key, last, beyond, finding, says string }{
		"intent":          {Intent, "2026-08-25", "2026-08-26", "block purchase.late", "财库〔2020〕10号"},
		"too soon":        {Open, "2026-10-09", "2026-09-30", "block purchase.early", "第十条"},
		"documents":       {Open, "2026-10-09", "2026-10-08", "warn purchase.documents", "发出当日不计入"},
		"too late a word": {Decided, "2026-10-19", "2026-10-20", "block purchase.late", "第四十三条"},
		"after the right": {Signed, "2026-11-20", "2026-11-23", "block purchase.late", "第四十六条"},
		"on a day off":    {Open, "2026-10-10", "2026-10-11", "warn purchase.day_off", "休息日"},
	} {
		found := func(on string) (all []string, text string) {
			for _, f := range plan(t, Draft{
				Channel: rules.Talks,
				Start:   day(t, "2026-09-24"),
				Chosen:  days(t, r.key, on),
			}).Findings {
				all, text = append(all, string(f.Level)+" "+f.Code+" "+f.Field), text+f.Message
			}
			return all, text
		}
		all, _ := found(r.last)
		require.Empty(t, all, name)
		all, text := found(r.beyond)
		require.Contains(t, all, r.finding+" "+r.key, name)
		require.Contains(t, text, r.says, name)
	}

	late := plan(t, Draft{Channel: rules.Talks, Start: day(t, "2026-09-24"), Today: day(t, "2026-08-26")})
	require.Len(t, late.Findings, 1)
	require.Equal(t, "purchase.passed", late.Findings[0].Code)
}

// TestRefusals: a mistake of the user is a refusal, a pack without the figures is not.
func TestRefusals(t *testing.T) {
	t.Parallel()
	start := day(t, "2026-09-24")
	pack, err := rules.Load(PackID)
	require.NoError(t, err)

	for name, r := range map[string]struct {
		draft Draft
		code  string
	}{
		"no channel": {Draft{Start: start}, "purchase.channel"},
		"no day":     {Draft{Channel: rules.Tender}, "purchase.start"},
		"an absurd year": {
			Draft{Channel: rules.Tender, Start: calendar.Date{Year: 9999, Month: 1, Day: 1}},
			"purchase.start",
		},
		"the end of a right": {
			Draft{Channel: rules.Tender, Start: start, Chosen: days(t, Protest, "2026-11-01")},
			"purchase.step",
		},
		"a step of another": {
			Draft{Channel: rules.BelowLimit, Start: start, Chosen: days(t, Decided, "2026-11-01")},
			"purchase.step",
		},
		"a step without its day": {
			Draft{Channel: rules.Tender, Start: start, Chosen: map[string]calendar.Date{Open: {}}},
			"purchase.step",
		},
	} {
		_, err := MakePlan(calendar.Official(), r.draft, pack)
		var refusal *procedure.Error
		require.ErrorAs(t, err, &refusal, name)
		require.Equal(t, r.code, refusal.Code, name)
	}

	other, err := rules.Load("cn.rcl2025.election")
	require.NoError(t, err)
	_, err = MakePlan(calendar.Official(), Draft{Channel: rules.Tender, Start: start}, other)
	require.ErrorIs(t, err, &rules.Error{Code: rules.CodeFigureUnknown})
}
