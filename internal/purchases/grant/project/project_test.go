package project

import (
	"context"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/grant"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
)

func day(t *testing.T, text string) calendar.Date {
	t.Helper()
	d, err := calendar.ParseDate(text)
	require.NoError(t, err)
	return d
}

func contextOf(t *testing.T) Context {
	t.Helper()
	pack, err := rules.Load(grant.PackID)
	require.NoError(t, err)

	return Context{
		Today: day(t, "2026-09-25"),
		Pack:  pack,
		Paid:  40_000_00,
		Call: &grant.Form{
			From:      day(t, "2026-10-12"),
			Until:     day(t, "2027-10-11"),
			Needs:     []grant.Need{{Community: "0101"}, {Community: "0102"}},
			Proposals: []grant.Proposal{{Name: "暖阳", Title: "楼道互助", Price: 50_000_00, Passed: true}},
			Grants:    []grant.Grant{{Name: "暖阳", Points: "90.00", Fen: 50_000_00}},
		},
	}
}

// helping is a project whose agreement is as it is proposed.
func helping(t *testing.T) Form {
	t.Helper()
	spent := int64(38_800_00)
	f := Form{
		Version:   grant.Versions.Latest(),
		Call:      "XW-CT-2026-001",
		Place:     1,
		Fen:       50_000_00,
		Heard:     20,
		Satisfied: 18,
		Spent:     &spent,
		Checked:   []purchase.Checked{{Item: "互助活动", Passed: true}},
	}

	p := Check(f, Agreement.Name, contextOf(t)).Proposed
	f.Communities = p["communities"].([]string)
	f.From = p["from"].(calendar.Date)
	f.Until = p["until"].(calendar.Date)
	f.Mid = p["mid"].(calendar.Date)
	f.First = p["first"].(int64)
	f.Second = p["second"].(int64)
	f.Rest = p["rest"].(int64)
	require.Equal(t, []int64{25_000_00, 15_000_00, 10_000_00}, []int64{f.First, f.Second, f.Rest})
	return f
}

// TestCheck: each row spoils one thing of a project that passes, and is told so.
func TestCheck(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		stage string
		spoil func(*Form, *Context)
		says  string // empty: it still passes
	}{
		{stage: "", spoil: func(*Form, *Context) {}, says: ""},
		{stage: "", spoil: func(f *Form, _ *Context) { f.Place = 2 }, says: "无第 2 名"},
		{stage: "", spoil: func(f *Form, _ *Context) { f.Fen++ }, says: "金额不符"},
		{stage: "", spoil: func(_ *Form, c *Context) { c.Call = nil }, says: "未找到"},
		{stage: Agreement.Name, spoil: func(*Form, *Context) {}, says: ""},
		{stage: Agreement.Name, spoil: func(f *Form, _ *Context) { f.Communities = []string{"0102"} }, says: ""},
		{stage: Agreement.Name, spoil: func(f *Form, _ *Context) { f.Communities = nil }, says: "服务社区"},
		{stage: Agreement.Name, spoil: func(f *Form, _ *Context) { f.Communities = []string{"0201"} }, says: "服务社区"},
		{stage: Agreement.Name, spoil: func(f *Form, _ *Context) { f.Rest-- }, says: "合计须等于"},
		{
			stage: Agreement.Name,
			spoil: func(f *Form, _ *Context) { f.First, f.Rest = f.First+f.Rest, 0 },
			says:  "须预留尾款",
		},
		{
			stage: Agreement.Name,
			spoil: func(f *Form, _ *Context) { f.Second, f.Rest = -1, f.Rest+f.Second+1 },
			says:  "合计须等于",
		},
		{stage: Agreement.Name, spoil: func(f *Form, _ *Context) { f.Mid = f.Until }, says: "中期评估须在"},
		{stage: Acceptance.Name, spoil: func(*Form, *Context) {}, says: ""},
		{stage: Acceptance.Name, spoil: func(f *Form, _ *Context) { f.Heard = 0 }, says: "须有服务对象参加"},
		{stage: Acceptance.Name, spoil: func(f *Form, _ *Context) { f.Satisfied = 21 }, says: "须有服务对象参加"},
		{stage: Acceptance.Name, spoil: func(f *Form, _ *Context) { f.Checked = nil }, says: "逐项填写"},
		{stage: Acceptance.Name, spoil: func(f *Form, _ *Context) { f.Checked[0].Passed = false }, says: "请写明原因"},
		{
			stage: Acceptance.Name,
			spoil: func(f *Form, _ *Context) { f.Checked[0] = purchase.Checked{Item: "互助活动", Note: "少 2 场"} },
			says:  "",
		},
		{stage: Acceptance.Name, spoil: func(_ *Form, c *Context) { c.Heard, c.Satisfied = 20, 18 }, says: ""},
		{
			stage: Acceptance.Name,
			spoil: func(f *Form, c *Context) {
				f.Heard = 200
				f.Satisfied = 200
				c.Heard = 20
				c.Satisfied = 18
			},
			says: "20 名服务对象参加、18 人满意",
		},
		{stage: Acceptance.Name, spoil: func(f *Form, c *Context) { c.Accepted = f.Checked }, says: ""},
		{
			stage: Acceptance.Name,
			spoil: func(_ *Form, c *Context) { c.Accepted = []purchase.Checked{{Item: "互助活动", Note: "少 2 场"}} },
			says:  "以合同台账中登记的为准",
		},
		{stage: Settlement.Name, spoil: func(*Form, *Context) {}, says: ""},
		{stage: Settlement.Name, spoil: func(f *Form, _ *Context) { f.Spent = nil }, says: "无支出的填 0"},
		{stage: Settlement.Name, spoil: func(f *Form, _ *Context) { *f.Spent = 50_000_01 }, says: "须在 0 至"},
		{
			stage: Settlement.Name,
			spoil: func(f *Form, c *Context) { other := *f.Spent - 1; c.Spent = &other },
			says:  "此处须与其一致",
		},
	} {
		f := helping(t)
		context := contextOf(t)
		said := []string{}
		test.spoil(&f, &context)
		for _, found := range Check(f, test.stage, context).Findings {
			if found.Level == procedure.Block {
				said = append(said, found.Message)
			}
		}
		if test.says == "" {
			require.Empty(t, said)
		} else {
			require.Contains(t, strings.Join(said, "；"), test.says)
		}
	}
}

// TestSettlement says to the fen what is paid, or comes back.
func TestSettlement(t *testing.T) {
	t.Parallel()
	for spent, says := range map[int64]string{
		38_800_00: "退回结余 1,200.00 元",
		50_000_00: "尾款 10,000.00 元",
		40_000_00: "无需补付",
		0:         "退回结余 40,000.00 元",
	} {
		f := helping(t)
		f.Spent = &spent
		found := Check(f, Settlement.Name, contextOf(t)).Findings
		require.Len(t, found, 1)
		require.Contains(t, found[0].Message, says)
	}
}

// TestParts: the agreement comes into the book with its instalments; the first is paid at once.
func TestParts(t *testing.T) {
	t.Parallel()
	f := helping(t)
	f.Second, f.Rest = 0, f.Second+f.Rest
	require.Equal(t, []purchases.ContractPart{
		{Name: "首期款", Due: day(t, "2026-10-15"), Fen: 25_000_00, Advance: true},
		{Name: "尾款", Due: f.Until, Fen: 25_000_00},
	}, f.contractParts(day(t, "2026-10-15")))
}

// shelf has one project and the contract ledger.
type shelf struct {
	purchases.Reads
	form   Form
	book   *purchases.ContractBook
	events []procedure.Event
}

func (s shelf) ContractBook(context.Context, string) (*purchases.ContractBook, error) {
	return s.book, nil
}

func (s shelf) Events(context.Context, string, int64, int) ([]procedure.Event, error) {
	return s.events, nil
}

func (s shelf) Filed(context.Context, string) (*procedure.Filed, error) {
	raw, err := json.Marshal(s.form)
	return &procedure.Filed{Form: raw}, err
}

// TestSettles: a step that stands on the book is taken once the book has it, and then says what it has.
func TestSettles(t *testing.T) {
	t.Parallel()
	form := helping(t)
	judged := func(at int64, passed bool) func(*purchases.ContractBook) {
		return func(b *purchases.ContractBook) {
			b.Milestones[2].Unjudged, b.Milestones[2].Judged = false, time.Unix(at, 0)
			b.Milestones[2].Items = []purchases.AcceptedItem{{Name: "互助活动", Passed: passed}}
		}
	}

	for name, test := range map[string]struct {
		stage  string
		change func(*purchases.ContractBook)
		lacks  string // its code; empty: the step can be taken
		says   string
	}{
		"the first instalment is owed": {
			stage:  First.Name,
			change: func(b *purchases.ContractBook) { b.Milestones[0].Owed = 25_000_00 },
			lacks:  "project.unpaid",
			says:   "",
		},
		"and paid": {
			stage:  First.Name,
			change: func(*purchases.ContractBook) {},
			lacks:  "",
			says:   "首期已付。",
		},
		"the second waits for its check": {
			stage:  Second.Name,
			change: func(*purchases.ContractBook) {},
			lacks:  "project.unjudged",
			says:   "",
		},
		"nobody has judged the project": {
			stage:  Acceptance.Name,
			change: func(*purchases.ContractBook) {},
			lacks:  "project.unjudged",
			says:   "",
		},
		"an item is refused once more": {
			stage:  Acceptance.Name,
			change: judged(1, false),
			lacks:  "project.unjudged",
			says:   "",
		},
		"which was judged again":  {stage: Acceptance.Name, change: judged(3, false), lacks: "", says: ""},
		"what is good stays good": {stage: Acceptance.Name, change: judged(1, true), lacks: "", says: ""},
		"it was settled before its end": {
			stage:  Acceptance.Name,
			change: func(b *purchases.ContractBook) { b.Milestones[2].Stopped = true },
			lacks:  "project.settled",
			says:   "",
		},
		"the settlement makes its own entry": {stage: Settlement.Name, change: func(*purchases.ContractBook) {}},
		"nobody has settled it": {
			stage:  Refund.Name,
			change: func(*purchases.ContractBook) {},
			lacks:  "project.unsettled",
			says:   "",
		},
		"money has to come back": {
			stage:  Refund.Name,
			change: func(b *purchases.ContractBook) { b.Spent, b.Back = form.Spent, 1 },
			lacks:  "project.unreturned",
			says:   "",
		},
		"it has": {
			stage:  Refund.Name,
			change: func(b *purchases.ContractBook) { b.Spent, b.Returns = form.Spent, []string{"已退回。"} },
			lacks:  "",
			says:   "已退回。",
		},
		"something is left": {
			stage:  Closing.Name,
			change: func(b *purchases.ContractBook) { b.Spent, b.Left = form.Spent, []string{"支付尾款"} },
			lacks:  "project.left",
			says:   "",
		},
		"nothing is": {
			stage:  Closing.Name,
			change: func(b *purchases.ContractBook) { b.Spent = form.Spent },
			lacks:  "",
			says:   "",
		},
		"a check at half time is no work": {stage: Midterm.Name, change: nil, lacks: "", says: ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := shelf{
				form: form,
				events: []procedure.Event{
					procedure.NewEvent(procedure.StageLeft, time.Unix(2, 0), procedure.SystemEngine, "", procedure.Left{
						Stage:  Acceptance.Name,
						Answer: procedure.Submit,
					}),
				},
			}

			if test.change != nil {
				s.book = &purchases.ContractBook{
					Milestones: []purchases.BookedMilestone{
						{Name: "首期款", Due: form.From, Advance: true, Payments: []string{"首期已付。"}},
						{Name: "中期款", Due: form.Mid, Unjudged: true},
						{Name: "尾款", Due: form.Until, Unjudged: true},
					},
				}
				test.change(s.book)
			}

			found, err := Hooks(s).Settles(t.Context(), "XW-XM-2026-001", test.stage)
			require.NoError(t, err)
			if test.change == nil {
				require.Nil(t, found)
				return
			}

			require.Equal(t, test.says, found.Says)
			if test.lacks == "" {
				require.Nil(t, found.Lacks)
				return
			}

			require.Equal(t, test.lacks, found.Lacks.Code)
		})
	}

	found, err := Hooks(shelf{}).Settles(t.Context(), "XW-XM-2026-001", First.Name)
	require.NoError(t, err)
	require.Equal(t, "project.unregistered", found.Lacks.Code)
}

func TestTermBeyondTheCallIsPointedOut(t *testing.T) {
	t.Parallel()
	f, c := helping(t), contextOf(t)
	c.Call.Until = f.Until
	require.Empty(t, Check(f, Agreement.Name, c).Findings)
	c.Call.Until = f.Until.AddDays(-1)
	found := Check(f, Agreement.Name, c).Findings
	require.Len(t, found, 1)
	require.Equal(t, procedure.Warn, found[0].Level)
}
