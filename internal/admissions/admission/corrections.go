package admission

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file says what happens when a clerk corrects a mistyped value in an application for admission.

// ListedFields are the fields of the form that the district's list shows, apart from the communities.
var ListedFields = []string{"title", "legal", "content", "term", "start", "end"}

// AssessedFields are the fields that the streets, the communities and the joint review weigh.
var AssessedFields = []string{
	"legal", "need", "content", "not_negative", "term", "start", "end", "communities", "person_days", "fen", "payer",
	"training", "systems", "demands", "impact", "exit", "new_facts", "needed_start",
}

// corrections returns the rules for such a correction. The steps up to the funding form one section, which is a part
// of the workflow that can run again. After that, the task list, the open tasks and the waiting periods take over the
// corrected values, and no step is repeated.
func corrections() procedure.CorrectionRules {
	return procedure.CorrectionRules{
		Clerical:    []string{"contact"},
		Informative: []string{"contact"},
		Sections: [][]string{{
			FormalReview.Name, Supplement.Name, StreetHearing.Name, CommunityHearing.Name, JointReview.Name,
			Decision.Name, Publication.Name, Funding.Name,
		}},
		Consequences: []procedure.Consequence{{ // the meeting decides only after every community has been heard
			Trigger: procedure.Trigger{
				Fields: []string{"communities"},
				Once:   procedure.OnceEntered(CommunityHearing.Name),
			},
			Rework: &procedure.Rework{Stages: []string{Decision.Name, Publication.Name}},
			Steps:  "新增的社区和街道补办「" + CommunityHearing.Title + "」，已移除的不再办理",
		}},
		Finals: []procedure.Final{
			{
				Trigger: procedure.Trigger{Fields: []string{"communities"}, Once: procedure.OncePassed(Funding.Name)},
				Why:     "经费已拨付至相关社区",
				Basis:   procedure.Basis{Text: "系统默认：拨付后不再改变涉及的社区", Tag: rules.Default},
				Instead: "如有遗漏的社区，请另行申请准入；如误列社区且事项仍在执行，请撤销本办件，按正确的社区重新申请",
			},
			{
				Trigger: procedure.Trigger{Fields: []string{"communities"}, Once: procedure.OnceEntered(Handover.Name)},
				Why:     "任务已下达至相关社区",
				Basis:   procedure.Basis{Text: "系统默认：下达后不再改变涉及的社区", Tag: rules.Default},
				Instead: "如有遗漏的社区，请另行申请准入；如误列社区且事项仍在执行，请撤销本办件，按正确的社区重新申请",
			},
			{
				Trigger: procedure.Trigger{Fields: []string{"fen"}, Once: addsMoneyAfterAcceptance},
				Why:     "社区已按无经费事项接收该项工作，本办件不再设拨付环节",
				Basis:   procedure.Basis{Text: "系统默认：经费在社区接收前拨付并确认", Tag: rules.Default},
				Instead: "请按正确的经费另行申请准入，再撤销本办件",
			},
			{
				Trigger: procedure.Trigger{
					Fields: []string{"person_days", "fen", "demands", "term"},
					Once:   burdensBearers,
				},
				Why:     "社区已按原工作量和经费接收该项工作，本次更正属于增加任务或减少经费",
				Basis:   procedure.Basis{Text: "系统默认：交由社区承担的工作须先听取社区的意见", Tag: rules.Default},
				Instead: "请按正确的工作量和经费另行申请准入，再撤销本办件",
			},
			{
				Trigger: procedure.Trigger{Fields: []string{"end", "term"}, Once: resumesEndedWork},
				Why:     "该项工作已到期退出清单，本办件只等待社区报送",
				Basis:   Execution,
				Instead: "仍需开展的，请重新申请，并在「续期的办件」中填写本办件编号",
			},
			{
				Trigger: procedure.Trigger{Fields: []string{"reapplies"}},
				Why:     "本次再申请已在发起时记入原办件",
				Basis:   procedure.Basis{Text: "系统默认：再次申请的次数在发起时核对", Tag: rules.Default},
				Instead: "请撤销后重新申请；自行撤销的申请不计入次数",
			},
		},
		Instead: "请撤销本办件，按正确的内容重新申请",
	}
}

func isAcceptance(a procedure.TaskAnswer) bool {
	return a.Stage == Handover.Name && a.Answer == procedure.Received
}

// addsMoneyAfterAcceptance reports whether the correction promises money for work that a community has accepted
// without a payment. No task would ask for that money.
func addsMoneyAfterAcceptance(p procedure.Progress) bool {
	was, _ := Parse(p.Form) // it is stored
	return was.Facts("").SkipsPayment() && slices.ContainsFunc(p.Answers, isAcceptance)
}

// resumesEndedWork reports whether the correction lets work go on that has left the list, while its case only awaits
// the last reports. Nothing would put it on the list again.
func resumesEndedWork(p procedure.Progress) bool {
	is, err := Parse(p.Corrected)
	if err != nil || p.Corrected == nil || p.Closing != nil {
		return false
	}

	awaitsReports := slices.ContainsFunc(p.Events, func(e procedure.Event) bool {
		var w procedure.Waiting
		return e.Type == procedure.WaitOpened && json.Unmarshal(e.Data, &w) == nil && w.What == AwaitingReports().What
	})
	return awaitsReports && (is.End.IsZero() || !is.End.Before(p.Today))
}

// burdensBearers reports whether the correction means more work or less money for a community that is doing the work.
func burdensBearers(p procedure.Progress) bool {
	was, _ := Parse(p.Form) // it is stored
	is, err := Parse(p.Corrected)
	if err != nil || p.Corrected == nil || p.Closing != nil || !slices.ContainsFunc(p.Answers, isAcceptance) {
		return false
	}

	a, b := was.Demands, is.Demands
	addsOffice := (b.Plaque && !a.Plaque) || (b.Body && !a.Body)
	addsRecords := (b.Ledger && !a.Ledger) || (b.System && !a.System)
	addsAppraisal := b.Appraisal && !a.Appraisal
	demandsMore := addsOffice || addsRecords || addsAppraisal
	return demandsMore ||
		is.PersonDays > was.PersonDays ||
		is.Fen < was.Fen ||
		(is.Term == LongTerm && was.Term != LongTerm)
}
