package polls

import (
	"fmt"
	"strings"

	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
)

// Follows explains in plain words what the vote needs to pass and what happens either way. The voter's page and the
// public page show the same.
type Follows struct {
	Plain  []string `json:"plain" doc:"every test in whole numbers of the frozen roll"`
	Passes []string `json:"passes" doc:"the consequences if the vote passes"`
	Fails  []string `json:"fails" doc:"the consequences if the vote fails"`
}

// describeEffect returns what is done when a vote passes and what it costs, each on a line.
func describeEffect(p ballot.Poll) string {
	return strings.TrimSpace(p.Effect + "\n" + p.Cost)
}

// describeConsequences returns, in Chinese, what a vote needs to pass and what follows if it passes or fails.
func describeConsequences(p ballot.Poll) Follows {
	f := Follows{Plain: []string{}}
	if p.Frozen {
		f.Plain = p.Rule.Plain(p.Options.Counting, p.All)
	}
	if effect := describeEffect(p); effect != "" {
		f.Passes = append(f.Passes, effect)
	}

	f.Passes = append(f.Passes, "先公布初步统计结果，听取意见、答复异议后，再公布最终结果。")
	for _, c := range p.Rule.Conditions {
		f.Passes = append(f.Passes, "另须"+c+"，由街道办事处确认；确认前项目不得启动。")
	}
	if p.Meeting {
		f.Passes = append(f.Passes, "事项涉及全体居民，另须居民会议或居民代表会议通过；通过前项目不得启动。")
	}

	switch {
	case p.LegalKind == ballot.Resident && p.Has(polls.PermitAwaitsDisplay):
		f.Passes = append(f.Passes,
			"需要施工的，最终结果居务公开期满后，由组织单位办理许可、组织施工；竣工后验收，公示决算，由居民评议。")
	case p.LegalKind == ballot.Resident:
		f.Passes = append(f.Passes,
			"需要施工的，最终结果公布后，由组织单位办理许可、组织施工；竣工后验收，公示决算，由居民评议。")
	default:
		f.Passes = append(f.Passes,
			"需要施工的，最终结果公布后，由组织单位办理报建许可，取得许可后方可开工；竣工后验收，公示决算。")
	}

	if p.Extension > 0 && p.Extended == 0 && p.Platform == "" {
		f.Fails = append(f.Fails,
			fmt.Sprintf("%s的，表决期延长一次，共 %d 日。", polls.DescribeLowTurnout(p.Rule), p.Extension))
	}
	f.Fails = append(f.Fails, "表决事项不予实施。")

	return f
}
