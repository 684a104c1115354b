package purchase

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/rules"
)

func TestAgency(t *testing.T) {
	t.Parallel()
	today := calendar.Date{Year: 2027, Month: 3, Day: 1}
	for name, c := range map[string]struct {
		stage  string
		change func(k *checker)
		says   string // empty: it passes
	}{
		"complete":              {"", func(*checker) {}, ""},
		"none":                  {"", func(k *checker) { k.form.Agency = Agency{} }, ""},
		"no phone":              {Start, func(k *checker) { k.form.Agency.Phone = " " }, "代理机构的电话"},
		"no mandate":            {"", func(k *checker) { k.form.Agency.Mandate = "" }, "书面协议"},
		"expired":               {Again.Name, func(k *checker) { k.Today = today.AddDays(91) }, "到期"},
		"fee of the budget":     {"", func(k *checker) { k.form.Agency.Fee = k.form.Budget }, "代理费"},
		"unknown agent":         {"", func(k *checker) { k.form.Agency.Agent = "王五" }, "可以填：李代"},
		"no account":            {"", func(k *checker) { k.Agents = nil }, "请系统管理员为李代开设"},
		"namesakes":             {"", func(k *checker) { k.Agents = append(k.Agents, k.Agents[0]) }, "2 个采购代理账号"},
		"agent publishes":       {Start, func(k *checker) { k.ByAgent = true }, ""},
		"agent raises the fee":  {Start, func(k *checker) { k.ByAgent, k.form.Agency.Fee = true, 9000_00 }, "代理机构不能修改"},
		"agent after the term":  {Open, func(k *checker) { k.ByAgent, k.Today = true, today.AddDays(91) }, "采购单位自己办理"},
		"buyer after the term":  {Open, func(k *checker) { k.Today = today.AddDays(91) }, ""},
		"agency qualifies":      {Open, func(k *checker) { k.form.Bidders = []Bidder{{Name: "正信 招标", Passed: true}} }, "不能同时是供应商"},
		"agency is unqualified": {Open, func(k *checker) { k.form.Bidders = []Bidder{{Name: "正信招标"}} }, ""},
		"agent judges":          {Reported, func(k *checker) { k.form.Judges = []rules.Assessor{{Name: "李代"}} }, "不能参加"},
		"colleague judges":      {Reported, func(k *checker) { k.form.Judges = []rules.Assessor{{Name: "赵六", Ties: []string{"正信招标"}}} }, "不能参加"},
		"stranger judges":       {Reported, func(k *checker) { k.form.Judges = []rules.Assessor{{Name: "赵六"}} }, ""},
	} {
		form := Form{Budget: 960_000_00, Agency: Agency{Name: "正信招标", Address: "江宁路 8 号", Phone: "010-5550100", Mandate: "公告、开标、组织评审",
			Until: today.AddDays(90), Fee: 8000_00, Agent: "李代"}}
		k := checker{form: form, Context: Context{Today: today, Stored: form, Agents: []procedure.Person{{User: "li", Name: "李代"}}}}
		c.change(&k)
		k.checkAgency(stageChecks[c.stage].agency)
		if c.says == "" {
			require.Empty(t, k.Findings, name)
			continue
		}
		require.Len(t, k.Findings, 1, name)
		require.Equal(t, procedure.Block, k.Findings[0].Level, name)
		require.Contains(t, k.Findings[0].Message, c.says, name)
	}
}
