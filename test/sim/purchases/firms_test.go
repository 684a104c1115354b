package purchases

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

// TestFirmInvariantsNoticeFaults gives each invariant a record that breaks it, and a lawful one.
func TestFirmInvariantsNoticeFaults(t *testing.T) {
	t.Parallel()
	lead, partner := &sim.Supplier{Name: "甲", Code: "91A"}, &sim.Supplier{Name: "乙", Code: "91B", Small: true}
	society := &sim.Supplier{Name: "丙", Code: "52C"}

	consortium := &bid{Supplier: lead, members: []member{{lead, 70}, {partner, 30}}, typed: 100_00, points: 60}
	alone := &bid{Supplier: society, typed: 90_00}
	const members = `"bidders":[{"name":"甲","passed":true,"members":[{"code":"91A","share":70},{"code":"91B","share":30,"small":true}]}]`
	for name, test := range map[string]struct {
		stage, fields, notice string
		also                  *bid
		rule                  string
	}{
		"a lawful notice":            {stage: "start", fields: `"ceiling":20000`},
		"a ceiling above the budget": {stage: "change", fields: `"ceiling":20001`, rule: "purchase.ceiling"},
		"no rate for consortia": {
			stage:  "start",
			fields: `"consortium_deduction":0`,
			rule:   "purchase.consortium-rate",
		},
		"a lawful opening": {stage: "open", fields: members},
		"consortia are not admitted": {
			stage:  "open",
			fields: members + `,"no_consortia":true`,
			rule:   "purchase.excluded-bidder",
		},
		"a member also bids alone": {
			stage:  "open",
			fields: members,
			also:   &bid{Supplier: partner},
			rule:   "purchase.excluded-bidder",
		},
		"a society despite a reserve": {
			stage:  "open",
			fields: `"reserve":"whole","bidders":[{"name":"丙","passed":true}]`,
			rule:   "purchase.excluded-bidder",
		},
		"the members are lost": {stage: "open", fields: `"bidders":[{"name":"甲"}]`, rule: "purchase.members"},
		"a stranger is recorded": {
			stage:  "open",
			fields: `"bidders":[{"name":"丁"}]`,
			rule:   "purchase.unknown-bidder",
		},
		"a lawful report": {
			stage:  "report",
			fields: `"ceiling":9000,"offers":[{"name":"甲","price":10000,"void":true},{"name":"丙","price":9000}]`,
		},
		"valid above the ceiling": {
			stage:  "report",
			fields: `"ceiling":9000,"offers":[{"name":"甲","price":9001}]`,
			rule:   "purchase.above-limit",
		},
		"a society counts as small": {
			stage:  "report",
			fields: `"offers":[{"name":"丙","price":9000,"small":true}]`,
			rule:   "purchase.social-small",
		},
		"a lawful result": {fields: `"weight":20`, notice: "甲、乙\n评审总得分：78.75\n"},
		"a member is not named": {
			fields: `"weight":20`,
			notice: "甲\n评审总得分：78.75\n",
			rule:   "purchase.notice.members",
		},
		"scored without a deduction": {
			fields: `"weight":20`,
			notice: "甲、乙\n评审总得分：78.00\n",
			rule:   "purchase.notice.score",
		},
		"a lawful compared price": {fields: `"channel":"negotiation"`, notice: "甲、乙\n评审报价（价格扣除后）：96.00 元\n"},
		"compared as a small firm": {
			fields: `"channel":"negotiation"`,
			notice: "甲、乙\n评审报价（价格扣除后）：90.00 元\n",
			rule:   "purchase.notice.score",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := &purchaseRun{
				Case: &sim.Case{W: &sim.World{}},
				bids: []*bid{consortium, alone},
				form: purchaseForm{Channel: "talks", Reserve: "open", Budget: 200_00, Deduction: 10},
			}
			p.form.ConsortiumDeduction = 4
			require.NoError(t, json.Unmarshal([]byte("{"+test.fields+"}"), &p.form))
			if test.also != nil {
				p.bids = append(p.bids, test.also)
			}
			p.checkFirms(test.stage)
			if test.notice != "" {
				p.checkResultNotice(consortium, p.bids, test.notice)
			}
			require.Equal(t, test.rule, strings.Join(sim.RulesOf(p.W.Violations), " "))
		})
	}
}
