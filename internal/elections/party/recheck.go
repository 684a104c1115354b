package party

import (
	"fmt"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// The stages in which the street (the subdistrict office) types in a meeting's vote counts a second time, from the
// signed count sheet. The two entries must agree, which catches typing errors.
var (
	Recheck       = newRecheck("recheck", Assembly).Showing("held")
	RunoffRecheck = newRecheck("runoff_recheck", Runoff).Showing("runoff_held")
)

const secondEntryField = "second"

// newRecheck returns the stage that checks the count which was entered in the stage counting.
func newRecheck(name string, counting procedure.Stage) procedure.Stage {
	return procedure.Stage{
		Name:         name,
		Title:        "复核计票",
		Segment:      "选举",
		Does:         "对照已签字的计票结果报告单再次录入数据",
		AbsentIn:     CountEnteredOnce,
		Seat:         partyOffice,
		Fallback:     street.Role,
		EscalateTo:   district,
		Basis:        newBasis("系统默认：计票结果由两人分别录入", rules.Default),
		Undated:      "收到计票结果后尽快办理",
		NoEarlierDay: true,
		RecusalRule: procedure.RecusalRule{
			Excludes: interested.Excludes,
			Confirms: []string{counting.Name},
			Approves: true,
		},
		Editing: procedure.Editing{EditsForm: true, Asks: []string{secondEntryField}},
		Options: []procedure.Option{
			{Answer: procedure.Agree, Label: "两次录入一致，确认计票", Said: "两次录入一致", Effect: procedure.Forward},
			{
				Answer:    procedure.Object,
				Label:     "社区登记内容与报告单不符，退回重新登记",
				Said:      "退回重新登记",
				Effect:    procedure.Forward,
				Opinion:   true,
				Danger:    true,
				SkipsForm: true,
				Returns:   true,
				Then:      []string{counting.Name},
			},
		},
	}
}

// Figure is one number of a count sheet, as the street enters it. The entry is compared with the form and not stored.
type Figure struct {
	Item  string `json:"item"`           // the field of the form that has the number
	Name  string `json:"name,omitempty"` // whose votes they are
	Count *int64 `json:"count,omitempty"`
}

// ListFigures returns the numbers that are entered again in a stage.
func (f Form) ListFigures(stage string) (all []Figure) {
	add := func(item string, count int64) { all = append(all, Figure{Item: item, Count: &count}) }
	addVotes := func(item string, votes []Vote) {
		for _, v := range f.countSheet(votes).Offices[0].Votes {
			all = append(all, Figure{Item: item, Name: v.Name, Count: &v.For})
		}
	}

	if stage == RunoffRecheck.Name && len(f.Refill) > 0 {
		return f.refillMeeting(nil).ListFigures(Recheck.Name)
	}

	if stage == RunoffRecheck.Name {
		add("present", f.RunoffPresent)
		add("issued", f.RunoffIssued)
		add("returned", f.RunoffReturned)
		addVotes("again", f.Again)
		return all
	}

	add("due", f.Due)
	add("present", f.Present)
	add("issued", f.Issued)
	add("returned", f.Returned)
	addVotes("votes", f.Votes)
	addVotes("more", f.More)
	addVotes("again", f.Again)
	if f.Fewer > 0 {
		add("fewer", f.Fewer)
	}

	return all
}

// proposeFigures suggests one blank row for each number that is entered again in a stage.
func proposeFigures(stage string) func(Form, map[string]int64) map[string]any {
	return func(f Form, _ map[string]int64) map[string]any {
		blank := func(n Figure) Figure { return Figure{Item: n.Item, Name: n.Name} }
		return map[string]any{secondEntryField: slicex.Map(f.ListFigures(stage), blank)}
	}
}

// checkSecondEntry blocks a second entry that is incomplete or differs from the first. It does not disclose
// the first numbers.
func (ch *checker) checkSecondEntry() {
	first, second := ch.form.ListFigures(ch.stage), ch.form.Second
	isSameRow := func(a, b Figure) bool {
		return a.Item == b.Item && identity.SameName(a.Name, b.Name) && b.Count != nil
	}
	if !slices.EqualFunc(first, second, isSameRow) {
		ch.Block("form.required", secondEntryField,
			"请对照计票结果报告单逐行填写。报告单所列人员与本页不一致的，请退回重新登记")
		return
	}

	for i, n := range second {
		if *n.Count != *first[i].Count {
			ch.Block("party.differs", fmt.Sprintf("%s.%d", secondEntryField, i),
				"%s与社区登记的不一致。请再次核对报告单；属社区登记有误的，请退回重新登记", n.title())
		}
	}
}

// title names a number in a sentence.
func (n Figure) title() string {
	if n.Name != "" {
		return n.Name + "的赞成票"
	}
	return map[string]string{
		"due":      "应到会人数",
		"present":  "实到会人数",
		"issued":   "发出选票",
		"returned": "收回选票",
		"fewer":    "同意减少名额的人数",
	}[n.Item]
}

func dropSecondEntry(Form) map[string]any { return map[string]any{secondEntryField: nil} }
