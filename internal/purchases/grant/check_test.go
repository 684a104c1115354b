package grant

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
	"gongzhi/test/findingtest"
)

func day(t *testing.T, text string) calendar.Date {
	t.Helper()
	d, err := calendar.ParseDate(text)
	require.NoError(t, err)
	return d
}

func contextOf(t *testing.T, today string) Context {
	t.Helper()
	pack, err := rules.Load(PackID)
	require.NoError(t, err)
	return Context{
		Today:       day(t, today),
		Calendar:    calendar.Official(),
		Pack:        pack,
		Communities: []string{"0101", "0102"},
	}
}

// neighbours is a call that was judged: 甲 80, 乙 90 and 丙 70 points on average, and 丁 who has not passed.
func neighbours(t *testing.T) Form {
	t.Helper()
	f := Form{
		Version:    Versions.Latest(),
		Title:      "社区公益创投",
		Needs:      []Need{{"0101", "为老", "独居老人没人说话"}, {"0102", "助残", "出门难"}},
		Budget:     120_000_00,
		Source:     "社区公益金",
		Ceiling:    60_000_00,
		Contact:    purchase.Contact{Name: "周六", Phone: "010-5550100", Address: "梧桐路 1 号"},
		Expected:   2,
		Conditions: "在本区开展服务。",
		From:       day(t, "2026-10-12"),
		Until:      day(t, "2027-10-11"),
		Criteria:   []purchases.Criterion{{Name: "需求", Most: 60}, {Name: "方案", Most: 40}},
		Last:       day(t, "2026-08-20"),
		Proposals: []Proposal{
			{Name: "甲", Title: "陪聊", Price: 60_000_00, Passed: true},
			{Name: "乙", Title: "助行", Price: 50_000_00, Passed: true},
			{Name: "丙", Title: "义诊", Price: 40_000_00, Passed: true},
			{Name: "丁", Title: "旅游", Price: 10_000_00, Why: "不是公益项目"},
		},
		Judges: []Judge{{Name: "一"}, {Name: "二", Ties: []string{"丁"}}, {Name: "三"}},
	}

	for _, judge := range f.Judges {
		for bidder, plan := range map[string]int{"甲": 30, "乙": 40, "丙": 20} {
			f.Sheets = append(f.Sheets, purchases.ScoreSheet{
				Expert: judge.Name,
				Bidder: bidder,
				Marks:  fmt.Sprintf("50 %d", plan),
				Total:  fmt.Sprint(50 + plan),
			})
		}
	}

	ranked, err := f.rankProposals()
	require.NoError(t, err)
	f.Grants = f.allocateBudget(ranked, 60)
	return f
}

// refusals are what stands against a form, in one text.
func refusals(f Form, stage string, c Context) string {
	var said []string
	for _, found := range Check(f, stage, c).Findings {
		if found.Level == procedure.Block {
			said = append(said, found.Message)
		}
	}
	return strings.Join(said, "；")
}

// TestCheck: each row spoils one thing of a call that passes, and is told so.
func TestCheck(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		stage, today string
		spoil        func(*Form)
		says         string // empty: it still passes
	}{
		{stage: "", today: "2026-08-03", spoil: func(f *Form) { f.Ceiling = f.Budget }, says: ""},
		{stage: "", today: "2026-08-03", spoil: func(f *Form) { f.Ceiling = f.Budget + 1 }, says: "超过总预算"},
		{stage: "", today: "2026-08-03", spoil: func(f *Form) { f.Budget = 0 }, says: "总预算须大于 0"},
		{stage: "", today: "2026-08-03", spoil: func(f *Form) { f.Budget = -1 }, says: "总预算须大于 0"},
		{stage: "", today: "2026-08-03", spoil: func(f *Form) { f.Expected = 0 }, says: "1 至 200"},
		{stage: "", today: "2026-08-03", spoil: func(f *Form) { f.Needs = nil }, says: "至少一个社区"},
		{stage: "", today: "2026-08-03", spoil: func(f *Form) { f.Needs[0].Community = "9901" }, says: "本街道的社区"},
		{stage: "", today: "2026-08-03", spoil: func(f *Form) { f.Needs[1] = f.Needs[0] }, says: "重复填写"},
		{stage: "", today: "2026-08-03", spoil: func(f *Form) { f.Needs[0].Text = " " }, says: "请填写需求"},
		{stage: "", today: "2026-08-03", spoil: func(f *Form) { f.Criteria[0].Most = 59 }, says: "须为 100 分"},
		{stage: "", today: "2026-08-03", spoil: func(f *Form) { f.Until = f.Until.AddDays(1) }, says: "最长 12 个月"},
		{stage: "", today: "2026-08-03", spoil: func(f *Form) { f.Until = f.From.AddDays(-1) }, says: "早于开始"},
		{
			stage: "",
			today: "2026-08-03",
			spoil: func(f *Form) { f.From, f.Until = day(t, "2026-08-19"), day(t, "2027-08-18") },
			says:  "",
		},
		{
			stage: "",
			today: "2026-08-03",
			spoil: func(f *Form) { f.From, f.Until = day(t, "2026-08-18"), day(t, "2027-08-17") },
			says:  "须在此后开始",
		},
		{
			stage: "",
			today: "2026-08-03",
			spoil: func(f *Form) { f.From, f.Until = day(t, "9998-01-01"), day(t, "9998-02-01") },
			says:  "过晚",
		},
		{stage: Notice.Name, today: "2026-08-05", spoil: func(*Form) {}, says: ""},
		{stage: Notice.Name, today: "2026-08-06", spoil: func(*Form) {}, says: "最早于2026年8月21日"},
		{stage: Notice.Name, today: "2026-08-05", spoil: func(f *Form) { f.Last = f.From }, says: "须早于项目开始"},
		{stage: Notice.Name, today: "2026-08-05", spoil: func(f *Form) { f.Last = calendar.Date{} }, says: "请填写申报截止日"},
		{stage: Change.Name, today: "2026-08-17", spoil: func(f *Form) { f.Change = "上限提高" }, says: ""},
		{stage: Change.Name, today: "2026-08-18", spoil: func(f *Form) { f.Change = "上限提高" }, says: "顺延至2026年8月21日"},
		{stage: Change.Name, today: "2026-08-17", spoil: func(*Form) {}, says: "更正的内容"},
		{stage: Screening.Name, today: "2026-08-21", spoil: func(*Form) {}, says: ""},
		{
			stage: Screening.Name,
			today: "2026-08-21",
			spoil: func(f *Form) { f.Proposals = f.Proposals[1:] },
			says:  "甲已递交申报书",
		},
		{
			stage: Screening.Name,
			today: "2026-08-21",
			spoil: func(f *Form) { f.Proposals[0].Price = 60_000_01 },
			says:  "超过上限",
		},
		{stage: Screening.Name, today: "2026-08-21", spoil: func(f *Form) { f.Proposals[3].Why = "" }, says: "请写明原因"},
		{
			stage: Screening.Name,
			today: "2026-08-21",
			spoil: func(f *Form) { f.Proposals[1].Name = "甲" },
			says:  "未填写或重复",
		},
		{
			stage: Screening.Name,
			today: "2026-08-21",
			spoil: func(f *Form) { f.Proposals[2].Name = " 甲·" },
			says:  "未填写或重复",
		},
		{stage: Screening.Name, today: "2026-08-21", spoil: func(f *Form) { f.Proposals[1].Price-- }, says: "请据此登记"},
		{
			stage: Screening.Name,
			today: "2026-08-21",
			spoil: func(f *Form) { f.Proposals[2].Code = "123" },
			says:  "代码有误",
		},
		{
			stage: Notice.Name,
			today: "2026-08-05",
			spoil: func(f *Form) { f.Until = f.Until.AddDays(1) },
			says:  "最长 12 个月",
		},
		{stage: Review.Name, today: "2026-09-01", spoil: func(*Form) {}, says: ""},
		{stage: Review.Name, today: "2026-09-01", spoil: func(f *Form) { f.Proposals[2].Price++ }, says: "此处仅可更改初审结论"},
		{stage: Review.Name, today: "2026-09-01", spoil: func(f *Form) { f.Proposals = f.Proposals[:3] }, says: "不得增减"},
		{
			stage: Review.Name,
			today: "2026-09-01",
			spoil: func(f *Form) { f.Judges[0].Ties = []string{" 乙"} },
			says:  "须回避",
		},
		{
			stage: Review.Name,
			today: "2026-09-01",
			spoil: func(f *Form) { f.Judges[0].Ties = []string{"52510100mj0000018w"} },
			says:  "须回避",
		},
		{stage: Review.Name, today: "2026-09-01", spoil: func(f *Form) { f.Sheets[0].Bidder += " " }, says: ""},
		{stage: Review.Name, today: "2026-09-01", spoil: func(f *Form) { f.Judges = f.Judges[:2] }, says: "不得少于 3 人"},
		{
			stage: Review.Name,
			today: "2026-09-01",
			spoil: func(f *Form) { f.Judges[0].Ties = []string{"乙"} },
			says:  "须回避",
		},
		{stage: Review.Name, today: "2026-09-01", spoil: func(f *Form) { f.Sheets[0].Total = "1" }, says: "各项评分之和为"},
		{stage: Review.Name, today: "2026-09-01", spoil: func(f *Form) { f.Sheets = f.Sheets[1:] }, says: "缺少"},
		{stage: Review.Name, today: "2026-09-01", spoil: func(f *Form) { f.Sheets = nil }, says: "请录入"},
		// his sheets do not count
		{
			stage: Review.Name,
			today: "2026-09-01",
			spoil: func(f *Form) { f.Proposals[0].Passed, f.Proposals[0].Why = false, "已经受过同样的资助" },
			says:  "",
		},
		{stage: Selection.Name, today: "2026-09-02", spoil: func(*Form) {}, says: ""},
		{
			stage: Selection.Name,
			today: "2026-09-02",
			spoil: func(f *Form) { f.Grants[0], f.Grants[1] = f.Grants[1], f.Grants[0] },
			says:  "第 1 名应为乙，90.00 分",
		},
		{stage: Selection.Name, today: "2026-09-02", spoil: func(f *Form) { f.Grants = f.Grants[:2] }, says: "全部 3 个"},
		{
			stage: Selection.Name,
			today: "2026-09-02",
			spoil: func(f *Form) { f.Grants[2].Fen = 40_000_00 },
			says:  "超过总预算",
		},
		{stage: Selection.Name, today: "2026-09-02", spoil: func(f *Form) { f.Grants[0].Fen++ }, says: "不得超过申请金额"},
		{stage: Selection.Name, today: "2026-09-02", spoil: func(f *Form) { f.Grants[0].Fen-- }, says: "请写明原因"},
		{
			stage: Selection.Name,
			today: "2026-09-02",
			spoil: func(f *Form) { f.Grants[1].Fen, f.Grants[2].Fen = 0, 40_000_00 },
			says:  "不得先于排名在前",
		},
		{
			stage: Selection.Name,
			today: "2026-09-02",
			spoil: func(f *Form) {
				f.Grants[1].Fen = 0
				f.Grants[1].Why = "与街道已有服务重复"
				f.Grants[2].Fen = 40_000_00
			},
			says: "",
		},
	} {
		f, context := neighbours(t), contextOf(t, test.today)
		context.Offered = []purchases.OpenedOffer{
			{Name: "甲", Fen: 60_000_00, Project: "陪聊"},
			{Name: "乙", Code: "52510100MJ0000018W", Fen: 50_000_00, Project: "助行"},
		}
		context.Screened = neighbours(t).Proposals
		test.spoil(&f)
		said := refusals(f, test.stage, context)
		if test.says == "" {
			require.Empty(t, said, "%s %s", test.stage, test.today)
		} else {
			require.Contains(t, said, test.says)
		}
	}
}

// Nobody below the mark gets money, nor follows when another declines.
func TestCheck_BelowTheMark(t *testing.T) {
	t.Parallel()
	f := neighbours(t)
	c := contextOf(t, "2026-09-02")
	mark := c.Pack.Figures["pass_score"]
	mark.Value = 75
	c.Pack.Figures["pass_score"] = mark
	require.Contains(t, refusals(f, Selection.Name, c), "不得列入候补")
	f.Grants[2].Fen = 10_000_00
	require.Contains(t, refusals(f, Selection.Name, c), "低于 75 分")
	f.Grants = nil
	f.Grants = Check(f, Selection.Name, c).Proposed["grants"].([]Grant)
	require.Equal(t, Grant{Name: "丙", Points: "70.00", Why: "得分低于 75 分"}, f.Grants[2])
	require.Empty(t, refusals(f, Selection.Name, c))
}

// TestProposed: the weights are ours, and proposals that came in an extension are added to those that stand there.
func TestProposed(t *testing.T) {
	t.Parallel()
	c := contextOf(t, "2026-08-05")
	sum := int64(0)
	blank := Form{Version: Versions.Latest()}
	for _, line := range Check(blank, "", c).Proposed["criteria"].([]purchases.Criterion) {
		sum += line.Most
	}
	require.Equal(t, int64(100), sum)
	require.Equal(t, day(t, "2026-08-20"), Check(blank, Notice.Name, c).Proposed["last"])
	c.Offered = []purchases.OpenedOffer{{Name: "甲", Fen: 60_000_00, Project: "陪聊"}, {Name: "戊", Fen: 2, Project: "助餐"}}
	require.Len(t, Check(blank, Screening.Name, c).Proposed["proposals"], 2)
	require.Equal(t, map[string]any{
		"proposals.4": Proposal{Name: "戊", Title: "助餐", Price: 2},
	}, Check(neighbours(t), Screening.Name, c).Proposed)
}

// An organisation that has handed in another proposal since is not taken by its old one unawares.
func TestCheck_HandedInAgain(t *testing.T) {
	t.Parallel()
	f, c := neighbours(t), contextOf(t, "2026-08-21")
	c.Offered = []purchases.OpenedOffer{
		{Name: "甲", Fen: 60_000_00, Project: "陪聊"},
		{Name: "乙", Fen: 45_000_00, Project: "助行"},
	}
	found := Check(f, Screening.Name, c).Findings
	require.Len(t, found, 1)
	require.Equal(t, procedure.Block, found[0].Level)
	require.Contains(t, found[0].Message, "乙网上递交的项目为《助行》，申请 45,000.00 元")
	require.Equal(t, int64(45_000_00), Check(f, Screening.Name, c).Proposed["proposals.1.price"])
}

// Two organisations of one name are told apart by their credit codes, and equal proposals by a stated reason.
func TestCheck_NamesakesAndTies(t *testing.T) {
	t.Parallel()
	f, c := neighbours(t), contextOf(t, "2026-09-02")
	c.Offered = []purchases.OpenedOffer{
		{Name: "甲", Code: "52510100MJ0000018W", Fen: 60_000_00, Project: "陪聊"},
		{Name: "甲", Code: "91510100MA0000004X", Fen: 60_000_00, Project: "助行"},
	}
	f.Proposals = f.Proposals[:1]
	f.Sheets = nil
	f.Budget = 60_000_00
	require.Contains(t, refusals(f, Screening.Name, c), "91510100MA0000004X")

	f.Proposals = nil
	f.Proposals = Check(f, Screening.Name, c).Proposed["proposals"].([]Proposal)
	for i := range f.Proposals {
		f.Proposals[i].Passed = true
		for _, judge := range f.Judges {
			f.Sheets = append(f.Sheets, purchases.ScoreSheet{
				Expert: judge.Name,
				Bidder: f.label(f.Proposals[i]),
				Marks:  "50 30",
				Total:  "80",
			})
		}
	}

	require.Empty(t, refusals(f, Review.Name, c))
	f.Grants = []Grant{
		{Name: "甲（91510100MA0000004X）", Points: "80.00", Fen: 60_000_00},
		{Name: "甲（52510100MJ0000018W）", Points: "80.00"},
	}
	require.Empty(t, refusals(f, Selection.Name, c))

	doubt := func(f procedure.Finding) bool { return f.Doubt && f.Code == "grant.tie" }
	require.True(t, slices.ContainsFunc(Check(f, Selection.Name, c).Findings, doubt))
	f.Grants[0].Why = "抽签确定"
	require.False(t, slices.ContainsFunc(Check(f, Selection.Name, c).Findings, doubt))
	first, _ := f.ProposalAt(1)
	require.Equal(t, "助行", first.Title)
}

// TestNext: the first in reserve follows, if there is money enough for him.
func TestNext(t *testing.T) {
	t.Parallel()
	f := neighbours(t).Facts("街道", nil)
	require.Equal(t, []Ranked{
		{Row: 2, Asked: 50_000_00, Fen: 50_000_00},
		{Row: 1, Asked: 60_000_00, Fen: 60_000_00},
		{Row: 3, Asked: 40_000_00, Reserve: true},
	}, f.Ranking)
	require.Equal(t, 3, f.NextReserve(40_000_00, map[int]bool{1: true, 2: true}))
	require.Zero(t, f.NextReserve(39_999_99, map[int]bool{1: true, 2: true}))
	require.Zero(t, f.NextReserve(200_000_00, map[int]bool{1: true, 2: true, 3: true}))
}

// TestTender: organisations see what the communities need, and may come until the last day is over.
func TestTender(t *testing.T) {
	t.Parallel()
	raw, err := json.Marshal(neighbours(t))
	require.NoError(t, err)
	now := day(t, "2026-08-05").Start().Add(10 * time.Hour)
	event := func(kind procedure.EventType, payload any) procedure.Event {
		return procedure.NewEvent(kind, now, procedure.SystemEngine, "", payload)
	}
	published := event(procedure.TaskAnswered, procedure.Answered{Stage: Notice.Name, Answer: procedure.Publish})
	opened := event(procedure.TaskOpened, procedure.Opened{Stage: Screening.Name})

	tender, err := intake{}.Tender(raw, []procedure.Event{published})
	require.NoError(t, err)
	require.Equal(t, int64(60_000_00), tender.Call.Most)
	require.Len(t, tender.Call.Needs, 2)
	require.Equal(t, []purchases.TenderRound{
		{From: published.At, Until: day(t, "2026-08-21").Start(), Taking: true},
	}, tender.Rounds)

	tender, err = intake{}.Tender(raw, []procedure.Event{published, opened, opened, published})
	require.NoError(t, err)
	require.Len(t, tender.Rounds, 2, "an extension is another round")
	require.True(t, tender.Rounds[0].Opened)
	require.True(t, tender.Rounds[1].Taking)
}

// TestNames: the notices name whom the record does not.
func TestNames(t *testing.T) {
	t.Parallel()
	f := neighbours(t)
	f.Answers = "戊对第 2 名提出异议，经核实不成立。"
	raw, err := json.Marshal(f)
	require.NoError(t, err)
	ended := procedure.NewEvent(procedure.ChildEnded, time.Time{}, procedure.SystemEngine, "", procedure.Child{
		Key:     "1",
		Outcome: &procedure.Outcome{Result: "项目完成"},
	})

	for what, want := range map[string]string{
		NoticeCall: "1. 为老：独居老人没人说话", NoticeList: "1. 乙《助行》，90.00 分，资助 50,000.00 元", NoticeResult: "经核实不成立",
		NoticeNext + "-3": "第 3 名 丙《义诊》，资助 40,000.00 元", NoticeSummary: "乙《助行》：项目完成",
	} {
		said, err := intake{}.WriteNotice(procedure.Posted{What: what}, raw, []procedure.Event{ended})
		require.NoError(t, err)
		require.Contains(t, said.Body.String(), want, what)
	}

	said, err := intake{}.WriteNotice(procedure.Posted{What: NoticeList}, raw, nil)
	require.NoError(t, err)
	require.Contains(t, said.Body.String(), "3. 丙《义诊》，70.00 分，候补")
}

func TestCheck_WarnsThatAReasonEndsTheReserve(t *testing.T) {
	t.Parallel()
	f, c := neighbours(t), contextOf(t, "2026-09-02")
	require.Empty(t, Check(f, Selection.Name, c).Findings)
	f.Grants[2].Why = "预算不够"
	found := Check(f, Selection.Name, c).Findings
	require.Len(t, found, 1)
	require.Equal(t, "grant.no_reserve", found[0].Code)
	require.Empty(t, refusals(f, Selection.Name, c))
}

func TestTheScreeningSaysWhenTooFewHavePassed(t *testing.T) {
	t.Parallel()
	f, c := neighbours(t), contextOf(t, "2026-08-21")
	require.Empty(t, Check(f, Screening.Name, c).Next)

	f.Proposals = f.Proposals[2:]
	require.Contains(t, Check(f, Screening.Name, c).Next, "少于预计")

	f.Proposals = f.Proposals[1:]
	require.Contains(t, Check(f, Screening.Name, c).Next, "无合格申报")
}

func TestALateChangeProposesALaterClosingDay(t *testing.T) {
	t.Parallel()
	form := neighbours(t)
	form.Change = "地址有误。"
	require.Empty(t, Check(form, Change.Name, contextOf(t, "2026-08-05")).Outdated)

	late := contextOf(t, "2026-08-19")
	check := Check(form, Change.Name, late)
	require.Equal(t, []string{"last"}, check.Outdated)

	form.Last = check.Proposed["last"].(calendar.Date)
	require.Empty(t, Check(form, Change.Name, late).Findings)
}

func TestFourJudgesOnlyDrawAWarning(t *testing.T) {
	t.Parallel()
	f := neighbours(t)
	f.Judges = append(f.Judges, Judge{Name: "四"})
	for _, sheet := range f.Sheets[:3] {
		sheet.Expert = "四"
		f.Sheets = append(f.Sheets, sheet)
	}

	findingtest.Require(t, Check(f, Review.Name, contextOf(t, "2026-09-01")).Findings,
		"warn "+rules.CodeCommittee+" judges: 4 人")
}
