package purchase

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

func TestAgency(t *testing.T) {
	t.Parallel()
	today := calendar.Date{Year: 2027, Month: 3, Day: 1}
	for name, test := range map[string]struct {
		stage  string
		change func(ch *checker)
		says   string // empty: it passes
	}{
		"complete": {stage: "", change: func(*checker) {}, says: ""},
		"none":     {stage: "", change: func(ch *checker) { ch.form.Agency = Agency{} }, says: ""},
		"no phone": {
			stage:  Start,
			change: func(ch *checker) { ch.form.Agency.Phone = " " },
			says:   "代理机构的电话",
		},
		"no mandate": {stage: "", change: func(ch *checker) { ch.form.Agency.Mandate = "" }, says: "书面协议"},
		"expired": {
			stage:  Again.Name,
			change: func(ch *checker) { ch.Today = today.AddDays(91) },
			says:   "到期",
		},
		"fee of the budget": {
			stage:  "",
			change: func(ch *checker) { ch.form.Agency.Fee = ch.form.Budget },
			says:   "代理费",
		},
		"unknown agent": {stage: "", change: func(ch *checker) { ch.form.Agency.Agent = "王五" }, says: "可填写：李代"},
		"no account":    {stage: "", change: func(ch *checker) { ch.Agents = nil }, says: "请系统管理员为李代开设"},
		"namesakes": {
			stage:  "",
			change: func(ch *checker) { ch.Agents = append(ch.Agents, ch.Agents[0]) },
			says:   "2 个采购代理账号",
		},
		"agent publishes": {stage: Start, change: func(ch *checker) { ch.ByAgent = true }, says: ""},
		"agent raises the fee": {
			stage:  Start,
			change: func(ch *checker) { ch.ByAgent, ch.form.Agency.Fee = true, 9000_00 },
			says:   "代理机构不得修改",
		},
		"agent after the term": {
			stage:  Open,
			change: func(ch *checker) { ch.ByAgent, ch.Today = true, today.AddDays(91) },
			says:   "采购单位自行办理",
		},
		"buyer after the term": {stage: Open, change: func(ch *checker) { ch.Today = today.AddDays(91) }, says: ""},
		"agency qualifies": {
			stage:  Open,
			change: func(ch *checker) { ch.form.Bidders = []Bidder{{Name: "正信 招标", Passed: true}} },
			says:   "不得同时作为供应商",
		},
		"agency is unqualified": {
			stage:  Open,
			change: func(ch *checker) { ch.form.Bidders = []Bidder{{Name: "正信招标"}} },
			says:   "",
		},
		"another qualifies": {
			stage:  Open,
			change: func(ch *checker) { ch.form.Bidders = []Bidder{{Name: "甲", Passed: true}} },
			says:   "",
		},
		"no fee": {stage: "", change: func(ch *checker) { ch.form.Agency.Fee = 0 }, says: ""},
		"agency in a consortium": {
			stage: Open,
			change: func(ch *checker) {
				ch.form.Bidders = []Bidder{
					{Name: "甲", Passed: true, Members: []purchases.ConsortiumMember{{Name: "甲"}, {Name: "正信招标"}}},
				}
			},
			says: "不得同时作为供应商",
		},
		"agent judges": {
			stage:  Reported,
			change: func(ch *checker) { ch.form.Judges = []rules.Assessor{{Name: "李代"}} },
			says:   "不得参加",
		},
		"colleague judges": {
			stage:  Reported,
			change: func(ch *checker) { ch.form.Judges = []rules.Assessor{{Name: "赵六", Ties: []string{"正信招标"}}} },
			says:   "不得参加",
		},
		"stranger judges": {
			stage:  Reported,
			change: func(ch *checker) { ch.form.Judges = []rules.Assessor{{Name: "赵六"}} },
			says:   "",
		},
	} {
		form := Form{
			Budget: 960_000_00,
			Agency: Agency{
				Name:    "正信招标",
				Address: "江宁路 8 号",
				Phone:   "010-5550100",
				Mandate: "公告、开标、组织评审",
				Until:   today.AddDays(90),
				Fee:     8000_00,
				Agent:   "李代",
			},
		}

		ch := checker{
			form:    form,
			Context: Context{Today: today, Stored: form, Agents: []procedure.Person{{User: "li", Name: "李代"}}},
		}
		test.change(&ch)
		ch.checkAgency(stageChecks[test.stage].agency)
		if test.says == "" {
			require.Empty(t, ch.Findings, name)
			continue
		}

		require.Len(t, ch.Findings, 1, name)
		require.Equal(t, procedure.Block, ch.Findings[0].Level, name)
		require.Contains(t, ch.Findings[0].Message, test.says, name)
	}
}

func TestAMandateIsCheckedToTheDayAndTheFen(t *testing.T) {
	t.Parallel()
	mandated := func(r *trial) {
		r.Agency = Agency{
			Name:    "正信招标",
			Address: "江宁路 8 号",
			Phone:   "5550100",
			Mandate: "公告、开标",
			Until:   r.Open,
			Fee:     r.Budget - 1,
		}
	}
	checkRows(t, mandated, (*checker).checkAgencyMandate,
		when("it ends today, with the opening", unchanged),
		when("before the opening", func(r *trial) { r.Open = r.Open.AddDays(1) }, "warn purchase.agency agency: 尚未开标"),
		when("before the notice", func(r *trial) { r.Start = r.Open.AddDays(1) }, "warn purchase.agency agency: 尚未开标"),
		when("no end", func(r *trial) { r.Agency.Until = calendar.Date{} }, "block purchase.agency agency: 书面协议"),
		when("a negative fee", func(r *trial) { r.Agency.Fee = -1 }, "block purchase.agency agency: 代理费"),
		when("a wrong code", func(r *trial) { r.Agency.Code = "1" }, "block purchase.code agency"),
		when("an unused account", func(r *trial) {
			r.c.Agents = []procedure.Person{{Name: "李代"}}
		}, "warn purchase.agent agency: 账号有：李代"),
	)
}

func TestAnAgentIsKnownByHisAccountAndGetsNoDecision(t *testing.T) {
	t.Parallel()
	l := courseOf(t, func(f *Form) { f.Agency.Agent = "李代" }).opened
	for user, want := range map[string]bool{"li": true, "sun": false} {
		c, err := intakeOf(l).loadContext(t.Context(), Form{}, procedure.Filer{
			Actor: procedure.Actor{User: user},
			Case:  "CG-1",
			Stage: Open,
		}, time.Time{})
		require.NoError(t, err)
		require.Equal(t, want, c.ByAgent, user)
	}

	for stage, want := range map[string]bool{
		Start:     true,
		Reported:  true,
		Result:    true,
		Need.Name: false,
		Decided:   false,
		Signed:    false,
	} {
		require.Equal(t, want, IsEntrusted(stage), stage)
	}
}

func TestAnAgentIsNamedWithHisAgency(t *testing.T) {
	t.Parallel()
	agency := Agency{Name: "明正招标"}
	require.Equal(t, "李代（明正招标）", agency.labelAgent("李代"))
	require.Equal(t, "李代（明正）", agency.labelAgent("李代（明正）"))
}
