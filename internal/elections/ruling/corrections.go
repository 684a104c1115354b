package ruling

import (
	"encoding/json"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
)

// corrections returns the rules for correcting a mistyped value in a complaint or an annulment. No correction changes
// which stages they go through.
func corrections() procedure.CorrectionRules {
	const irreversible = "认定有遗漏的，请另行发起「认定选举无效」；认定有误的，原当选人可以在重新选举中再次参选"
	return procedure.CorrectionRules{
		Clerical:    []string{"by", "phone"},
		Informative: []string{"by", "phone"},
		Finals: []procedure.Final{
			{
				Trigger: procedure.Trigger{
					Fields: []string{"community", "election", "round", "appeals", "against_street"},
				},
				Why:     "本办件已关联该次选举，并已交处理机关办理",
				Basis:   election.PlatformBasis("处理对象和处理机关在登记时确定"),
				Instead: "请按正确的内容重新登记。本办件尚未办结的，请在待办中写明登记有误，并点击「申诉人撤回申诉」或「不认定无效」",
			},
			{
				Trigger: procedure.Trigger{
					Fields: []string{"ballot"},
					Once:   procedure.OnceEntered(Street.Recount.Name, District.Recount.Name),
				},
				Why:     "已决定重新清点",
				Basis:   election.PlatformBasis("已作出的决定仅可通过新的决定变更"),
				Instead: "尚未备案的，请在选举计票页选择正确的投票轮次，点击「更正计票单」；已备案的，请当众清点该次投票的选票",
			},
			{
				Trigger: procedure.Trigger{Fields: []string{"day"}, Once: procedure.OncePassed(Repeat.Name)},
				Why:     "重新选举已按该日期公告",
				Basis:   election.MoveDay.Basis,
				Instead: "请在重新选举的办件中办理「" + election.MoveDay.Title + "」",
			},
			{
				Trigger: procedure.Trigger{
					Fields: []string{"scope", "offices", "winners", "from"},
					Once:   procedure.OncePassed(Repeat.Name),
				},
				Why:     "重新选举已按该认定发起",
				Basis:   election.PlatformBasis("已公布的无效认定不可撤销"),
				Instead: irreversible,
			},
			{
				Trigger: procedure.Trigger{Fields: []string{"scope"}, Once: changesWholeAnnulment},
				Why:     "关于整个选举是否无效的认定已于公布时生效",
				Basis:   election.PlatformBasis("已公布的无效认定不可撤销"),
				Instead: irreversible,
			},
		},
	}
}

// changesWholeAnnulment reports whether the correction makes the annulment of a whole election a partial
// one, or the reverse.
func changesWholeAnnulment(p procedure.Progress) bool {
	was, _ := Parse(p.Form) // it is stored
	is, err := Parse(p.Corrected)
	return err == nil && (was.Scope == elections.Whole) != (is.Scope == elections.Whole)
}

// redraftNotice returns the sentences of the published notice that quote these facts.
func (f Facts) redraftNotice(notice procedure.Posted) procedure.Posted {
	switch notice.What {
	case elections.NoticeAnnulled:
		return f.AnnulmentNotice()
	case elections.NoticeReseated:
		return f.reseatingNotice()
	case elections.NoticeDecided:
		var d decided
		if json.Unmarshal(notice.Facts, &d) != nil || d.Stage == "" {
			return f.redraftFormerDecision(notice)
		}
		return f.complaintNotice(d)
	}
	return notice
}

// postponementCorrections returns what follows when a value of a postponement is corrected.
func postponementCorrections() procedure.CorrectionRules {
	approved := procedure.OncePosted(elections.NoticePostponed)
	return procedure.CorrectionRules{
		Finals: []procedure.Final{
			{
				Trigger: procedure.Trigger{Fields: []string{"day", "party_day"}, Once: approved},
				Why:     "各社区的选举已改至该日期并公告",
				Basis:   election.MoveDay.Basis,
				Instead: "请在各社区的办件中办理「" + election.MoveDay.Title + "」或「党员大会改期」",
			},
			{
				Trigger: procedure.Trigger{Fields: []string{"communities"}, Once: approved},
				Why:     "延期已对所列社区生效",
				Basis:   Approve.Basis,
				Instead: "遗漏的社区请另行请示；无需延期的社区照常部署，或在其办件中办理「" + election.MoveDay.Title +
					"」",
			},
		},
	}
}
