package election

import (
	"cmp"
	"encoding/json"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file checks the residents' meetings that prepare an election, and collects the statistics that are reported
// with its result.

// Met records a meeting of residents or their representatives that an election needs, with its attendance and votes.
type Met struct {
	About string        `json:"about"` // the stage that depends on it: Committee or Method
	Held  calendar.Date `json:"held"`
	rules.Meeting
}

// checkMeeting blocks meetings with impossible days or numbers. It also blocks the last meeting recorded for the stage
// about, if that meeting lacked a quorum or, at Method, did not adopt the method.
func (ch *checker) checkMeeting(about procedure.Stage) {
	var last *Met
	for i, m := range ch.form.Meetings {
		wasHeld := !m.Held.IsZero() && !m.Held.After(ch.today)
		attendanceFits := m.Eligible >= 1 && m.Present >= 0 && m.Present <= m.Eligible
		votesFit := m.Yes >= 0 && m.Yes <= m.Present
		if !m.Body.Known() || !wasHeld || !attendanceFits || !votesFit {
			ch.Block("election.meeting", "meetings",
				"请核对第 %d 次会议：日期不得晚于今天，到会人数不得多于应到人数，同意人数不得多于到会人数", i+1)
		}
		if !m.Body.Known() || !attendanceFits || !votesFit { // a wrong day does not hide a missing quorum
			return
		}
		if m.About == about.Name {
			last = &ch.form.Meetings[i]
		}
	}
	switch {
	case last == nil:
	case !last.Valid():
		ch.Block("election.quorum", "meetings",
			"%s：应到 %d 人，到会 %d 人，会议无效，须至少 %d 人到会（%s第二十七条、第二十九条）",
			about.Title, last.Eligible, last.Present, last.Quorum().Least(last.Eligible), elections.LawCommittee)
	case about.Name == Method.Name && !last.Adopted():
		ch.Block("election.adopted", "meetings", "%s：%s，未通过，须至少 %d 人同意（%s第二十七条、第二十九条）",
			about.Title, last.Result(), rules.MoreThanHalf.Least(last.Present), elections.LawCommittee)
	}
}

// listMeetings decodes a form and returns its recorded meetings, each with the title of its stage.
func listMeetings(raw []byte) ([]elections.Met, error) {
	f, err := Parse(raw)
	if err != nil {
		return nil, err
	}

	var entered struct{ Meetings []struct{ Yes *int64 } }
	if err := json.Unmarshal(raw, &entered); err != nil {
		return nil, err
	}

	all := make([]elections.Met, len(f.Meetings))
	for i, m := range f.Meetings {
		stage, _ := Procedure().Stage(m.About)
		all[i] = elections.Met{About: stage.Title, Held: m.Held, Meeting: m.Meeting}
		all[i].YesIsBlank = entered.Meetings[i].Yes == nil
	}
	return all, nil
}

// reportFigures returns an election's statistics. done maps each ended stage to its end day; the figures of a stage
// that has not ended are "", not zero. voters is how many may vote, or 0 to use the form's number.
// party is the number of Party members among the candidates.
func reportFigures(raw []byte, done map[string]calendar.Date, voters, party int64) ([]elections.Reported, error) {
	form, err := Parse(raw)
	if err != nil {
		return nil, err
	}

	on := func(s procedure.Stage) any {
		if day, over := done[s.Name]; over {
			return day.String()
		}
		return ""
	}

	after := func(s procedure.Stage, n int64) any {
		if _, over := done[s.Name]; over {
			return n
		}
		return ""
	}

	var entered struct{ Women *int64 }
	if err := json.Unmarshal(raw, &entered); err != nil {
		return nil, err
	}
	listed := int64(len(form.Representatives))
	chosen, womenChosen := after(Roll, listed), after(Roll, form.Women)
	switch {
	case form.Mode == rules.ResidentReps && form.Delegates == 0: // the sitting representatives are listed as voters
		chosen, womenChosen = after(Roll, 0), after(Roll, 0)
	case listed == 0 && form.Delegates > 0: // their names were not entered
		chosen, womenChosen = "", ""
	case entered.Women == nil && listed > 0: // the optional number was left blank
		womenChosen = ""
	}

	met := on(Meeting)
	if !form.MetOn.IsZero() {
		met = form.MetOn.String()
	}

	place, proxies := Final, Final
	if form.Has(ArrangementsByTask) {
		place, proxies = Place, Proxies
	}

	var women, mobile int64
	for _, p := range form.People {
		if p.Sex == female {
			women++
		}
	}

	for _, s := range form.Stations {
		if s.Mobile > 0 {
			mobile++
		}
	}

	return []elections.Reported{
		{Title: "离任审计结果公布", Value: on(Audit)},
		{Title: "选举委员会由谁推选", Value: form.Chooser.Name()},
		{Title: "选举委员会推选", Value: on(Committee)},
		{Title: "选举委员会（人）", Value: after(Committee, int64(len(form.Organisers)))},
		{Title: "选举办法通过", Value: on(Method)},
		{Title: "选举方式", Value: form.Mode.Label()},
		{Title: "应选主任", Value: after(Method, form.Chairs)},
		{Title: "应选副主任", Value: after(Method, form.Vices)},
		{Title: "应选委员", Value: after(Method, form.Members)},
		{Title: "选民名单公布", Value: on(Roll)},
		{Title: "名单人数", Value: after(Roll, cmp.Or(voters, form.Voters))},
		{Title: "新推选居民代表（人）", Value: chosen},
		{Title: "其中妇女", Value: womenChosen},
		{Title: "正式候选人（人）", Value: after(Final, int64(len(form.People)))},
		{Title: "其中妇女", Value: after(Final, women)},
		{Title: "其中党员（已登记的）", Value: after(Final, party)},
		{Title: "候选人见面会", Value: met},
		{Title: "投票站（个）", Value: after(place, int64(len(form.Stations))-mobile)},
		{Title: "流动票箱（个）", Value: after(place, mobile)},
		{Title: "委托投票（人）", Value: after(proxies, int64(len(form.Proxies)))},
		{Title: "工作移交", Value: on(Handover)},
		{Title: "居务监督委员会（人）", Value: after(Leaders, int64(len(form.Supervisors)))},
	}, nil
}
