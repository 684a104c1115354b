package election

import (
	"encoding/json"
	"reflect"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// BallotFinals returns the rules that refuse a correction of the form once a vote on paper has relied on the old
// value. For example, the seats cannot be corrected after the ballot papers are in use. hooks are the functions that
// read the form of the procedure.
func BallotFinals(hooks elections.Hooks) []procedure.Final {
	r := ballotReader{hooks}
	terms := []string{
		"mode", "chairs", "vices", "members", "voters", "sitting", "people", "ranking", "stations", "added",
	}
	return []procedure.Final{
		{
			Trigger: procedure.Trigger{
				Fields: []string{"boxes", "every_box", "outcome", "poll_day", "poll_hours", "poll_open", "box_voters"},
			},
			Why:   "对投票站的决定一经公告即生效",
			Basis: PlatformBasis("已作出的决定仅可通过新的决定变更"),
			Instead: "请办理「" + RevokeBox.Title + "」或「" + SuspendPoll.Title +
				"」，再作出正确的决定；结果已公布的，请先办理「更正计票单」；选举已备案的，请发起「选举结果申诉」",
		},
		{
			Trigger: procedure.Trigger{Fields: terms, Once: r.changesPaper},
			Why:     "选票和计票单已启用，其内容依据原定的方式、名额、人选和投票站",
			Basis:   legalBasis(elections.LawCommittee+"第十九条", rules.TextRead),
			Instead: "遗漏投票站的，请在投票结束前办理「" + AddStation.Title + "」，投票站多余的，请办理「" + VoidBox.Title +
				"」；名称或排序有出入的，照常计票。选举的方式、名额或人选有误的，公布结果后由街道发起「认定选举无效」",
		},
		{
			Trigger: procedure.Trigger{Fields: terms, Once: r.changesCount},
			Why:     "计票结果已按原登记的人数、性别和近亲属关系计算",
			Basis:   legalBasis(elections.LawCommittee+"第八条、第十九条", rules.TextRead),
			Instead: "请监票人要求重新清点（结果已公布的，点击「更正计票单」），并在重新录入期间更正；选举已备案的，" +
				elections.OwnCorrectionAdvice,
		},
		{
			Trigger: procedure.Trigger{Fields: []string{"hours"}, Once: r.closesEarlier},
			Why:     "已到投票日，公布的投票时间不得缩短",
			Basis:   PlatformBasis("选民按公布的时间参加投票"),
			Instead: "投票应持续至公布的结束时间；全部选民均已投票的，可在计票页点击「登记投票结束」",
		},
	}
}

// ballotReader reads those values of a form on which the ballot papers and the count depend.
type ballotReader struct{ elections.Hooks }

// changesPaper reports whether the correction changes what is printed on the ballot papers and count sheets of any
// ballot so far. The spelling of a candidate's name does not count.
func (r ballotReader) changesPaper(p procedure.Progress) bool {
	paper := func(form []byte) any {
		e, stations, _ := r.Elect(form, p.Pinned.Figures) // an unreadable form is refused by its check
		return []any{
			e.Mode,
			e.Contests,
			e.Seated,
			slicex.Map(stations, func(s elections.Station) string { return s.Name }),
		}
	}
	wasUsed := func(e procedure.StageEntry) bool { return e.Stage == Count.Name && changesAt(p, e.Form, paper) }
	return slices.ContainsFunc(p.Entries, wasUsed) || (isCounting(p) && changesAt(p, p.Form, paper))
}

// changesCount reports whether the correction changes a figure or a fact from which a standing result was computed, or
// one that the witness is about to confirm.
func (r ballotReader) changesCount(p procedure.Progress) bool {
	terms := func(form []byte) any {
		e, stations, _ := r.Elect(form, p.Pinned.Figures) // an unreadable form is refused by its check
		return []any{e.Voters, e.Women, e.Relatives, stations}
	}
	s, _ := elections.Fold(p.Events) // p has folded the same events
	return (p.IsUnfinished(Witnessing.Name) && changesAt(p, p.Form, terms)) ||
		slices.ContainsFunc(s.Standing(), func(c elections.Count) bool { return changesAt(p, c.Form, terms) })
}

// closesEarlier reports whether the correction has the polls close earlier while people may be voting.
func (r ballotReader) closesEarlier(p procedure.Progress) bool {
	was, _ := r.Hours(p.Form)
	is, _ := r.Hours(p.Corrected)
	announced, _ := elections.ClosingTime(was, p.Today)
	corrected, _ := elections.ClosingTime(is, p.Today)
	return p.Corrected != nil && p.IsUnfinished(Count.Name) && corrected.Before(announced)
}

func isCounting(p procedure.Progress) bool {
	return slices.ContainsFunc([]string{Count.Name, Witnessing.Name, PollRuling.Name}, p.IsUnfinished)
}

// lastOpening returns the latest entry into the stage Count, and whether there is one.
func lastOpening(p procedure.Progress) (procedure.StageEntry, bool) {
	for _, e := range slices.Backward(p.Entries) {
		if e.Stage == Count.Name {
			return e, true
		}
	}
	return procedure.StageEntry{}, false
}

// formAtLatestBallot returns the form with which the latest ballot was first counted or, if it has no count yet,
// opened. A ballot that is being counted again is the latest. It returns nil before the first ballot.
func formAtLatestBallot(p procedure.Progress) json.RawMessage {
	s, _ := elections.Fold(p.Events) // p has folded the same events
	opened, _ := lastOpening(p)
	ballot := s.Reopened
	if ballot == 0 && opened.Index < s.LastCount().Index {
		ballot = s.LastCount().Ballot
	}
	if i := slices.IndexFunc(s.Counts, func(c elections.Count) bool { return c.Ballot == ballot }); i >= 0 {
		return s.Counts[i].Form
	}
	return opened.Form
}

// changes returns the condition that the correction changes a part of the current form by more than the
// spelling of a name.
func changes(part func(Form) any) procedure.Condition {
	return func(p procedure.Progress) bool {
		return changesAt(p, p.Form, func(form []byte) any { return part(readForm(form)) })
	}
}

// changesAt reports whether the correction changes a part of one version of the form by more than the spelling of a
// candidate's name.
func changesAt(p procedure.Progress, version json.RawMessage, part func(form []byte) any) bool {
	if p.Corrected == nil || version == nil {
		return false
	}
	patch := jsontree.NewPatch(p.Form, p.Corrected)
	return !reflect.DeepEqual(part(procedure.RespellCandidates(patch, version)), part(patch.Merge(version)))
}

// readForm returns the fields of a form that elections and by-elections share, as they are stored. An
// unreadable form has none.
func readForm(raw []byte) (f Form) {
	_ = json.Unmarshal(raw, &f)
	return f
}
