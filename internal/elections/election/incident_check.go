package election

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file validates an official's decision about an incident at a polling station, such as suspending the voting
// there or declaring its ballot box void.

// Codes of findings about a decision on polling stations.
const (
	codeBox    = "election.box"
	codeBoxDay = "election.box_day"
	codeEffect = "election.void_effect"
)

// Polling is what a decision about polling stations needs of a form: that of an election, a by-election or a recall.
type Polling struct {
	Incidents
	Mode     rules.ElectionMode
	Voters   int64
	Hours    string
	Stations []Station // the stations, with the added ones
}

// Polling returns the part of the form that is about polling stations.
func (f Form) Polling() Polling {
	return Polling{Incidents: f.Incidents, Mode: f.Mode, Voters: f.Voters, Hours: f.Hours, Stations: f.Stations}
}

// incidentChecker validates one decision about polling stations against the last ballot.
type incidentChecker struct {
	Polling
	procedure.Findings
	stage procedure.Stage
	pack  rules.Pack
	now   time.Time
	poll  elections.StationPoll
	// submitted is true if a count of the ballot has been sent to the witness for confirmation. The numbers are then
	// known, even if that count was discarded later.
	submitted bool
	published bool // its result was announced, and it is being counted again

	decision    elections.Decision
	boxes       []elections.BallotBox // the boxes that the decision concerns
	effect      elections.VoidEffect
	addedBefore []Station // the stations that were added before this answer
}

// CheckIncident validates an answer to one of IncidentStages, and clears the form fields left over from an earlier
// decision. For a PollRuling that names no box, it proposes the suspended box if there is only one.
func (p Polling) CheckIncident(
	ctx context.Context, r Records, who procedure.Filer, now time.Time,
) (hook.Check, error) {
	k, err := p.validateDecision(ctx, r, who, now)
	check := hook.Check{Findings: k.Findings, Derived: map[string]any{}}
	for _, field := range decisionFields { // the fields of an earlier decision
		if !slices.Contains(k.stage.Asks, field) {
			check.Derived[field] = nil
		}
	}
	held := k.stationsInState(elections.BoxSuspended)
	if who.Stage == PollRuling.Name && len(held) == 1 && len(p.Boxes) == 0 {
		check.Proposed = map[string]any{"boxes": held}
	}
	return check, err
}

// validateDecision checks a decision about polling stations against the last ballot. k, never nil, holds the findings
// and the decision.
func (p Polling) validateDecision(
	ctx context.Context, r Records, who procedure.Filer, now time.Time,
) (k *incidentChecker, err error) {
	k = &incidentChecker{Polling: p, stage: findIncidentStage(who.Stage), now: now}
	k.decision.Measure = elections.Measure(who.Stage)
	if who.Stage == PollRuling.Name {
		k.decision.Measure = p.Outcome
	}

	if k.pack, err = who.Load(PackID); err != nil {
		return k, err
	}
	if k.poll, err = r.LastPoll(ctx, who.Case); err != nil {
		return k, err
	}

	s, err := procedure.ReadState(ctx, r, who.Case, elections.Fold)
	if err != nil {
		return k, err
	}
	k.published = len(s.Counts) > 0 && s.LastCount().Ballot == k.poll.Ballot
	k.submitted = k.published || s.SinceCount().LastExit(procedure.Submit, Count.Name).Stage != ""
	if who.Stage == AddStation.Name {
		return k, k.checkAddedStations(ctx, r, who.Case)
	}
	if who.Stage == PollRuling.Name &&
		!slices.Contains([]elections.Measure{elections.Resume, elections.VoidBox, elections.Repoll}, p.Outcome) {
		k.Block("form.required", "outcome", "请选择恢复投票、票箱作废或重新投票")
		return k, nil
	}
	if !k.selectBoxes() {
		return k, nil
	}

	switch k.decision.Measure {
	case elections.Suspend:
		k.requireSealDescription()
	case elections.Resume:
		k.checkResumption()
	case elections.Repoll:
		k.checkRepoll()
		k.warnOfRevealedVotes()
	case elections.Revoke:
		k.checkRevocation()
	case elections.VoidBox:
		err = k.checkVoiding(ctx, r, who.Case)
		k.warnOfRevealedVotes()
	}

	return k, err
}

func (k *incidentChecker) today() calendar.Date { return calendar.DateOf(k.now) }

func (k *incidentChecker) stationsInState(states ...elections.BoxState) []string {
	return slicex.FilterMap(k.poll.Boxes, func(b elections.BallotBox) (string, bool) {
		return b.Name, slices.Contains(states, b.State)
	})
}

// selectBoxes stores the boxes that the form names in k.boxes and k.decision. It blocks a box that is unknown or in the
// wrong state for the measure, and reports whether there are no findings.
func (k *incidentChecker) selectBoxes() bool {
	fit, need := k.stationsInState(elections.BoxOpen, elections.BoxRepolled, elections.BoxSuspended), "票箱已作废"
	switch {
	case k.stage.Name == PollRuling.Name:
		fit, need = k.stationsInState(elections.BoxSuspended), "投票未中止"
	case k.decision.Measure == elections.Suspend:
		fit, need = k.stationsInState(elections.BoxOpen, elections.BoxRepolled), "投票已中止或票箱已作废"
	case k.decision.Measure == elections.Repoll:
		fit = append(fit, k.stationsInState(elections.BoxVoid)...)
	case k.decision.Measure == elections.Revoke:
		fit, need = k.stationsInState(elections.BoxVoid, elections.BoxRepolled), "无可撤销的作废或重新投票决定"
	}

	names := k.Boxes
	if k.EveryBox && slices.Contains(k.stage.Asks, "every_box") {
		names = fit
	}
	choice := "当前可选：" + strings.Join(fit, "、")
	if len(fit) == 0 {
		choice = "当前无可选的投票站，请点击「" + k.stage.Options[len(k.stage.Options)-1].Label + "」"
	}
	if len(names) == 0 {
		k.Block("form.required", "boxes", "请选择投票站。%s", choice)
	}

	for _, name := range names {
		i := slices.IndexFunc(k.poll.Boxes, func(b elections.BallotBox) bool { return identity.SameName(b.Name, name) })
		switch {
		case i < 0:
			k.Block(codeBox, "boxes", "本次投票未设置投票站“%.30s”。%s", name, choice)
		case !slices.Contains(fit, k.poll.Boxes[i].Name):
			k.Block(codeBox, "boxes", "%s%s。%s", name, need, choice)
		case !slices.Contains(k.decision.Stations, k.poll.Boxes[i].Name):
			k.boxes, k.decision.Stations =
				append(k.boxes, k.poll.Boxes[i]), append(k.decision.Stations, k.poll.Boxes[i].Name)
		}
	}

	if k.decision.Measure == elections.VoidBox || k.decision.Measure == elections.Repoll {
		k.checkMixedBoxes()
	}
	return len(k.Findings) == 0
}

// checkMixedBoxes blocks discarding the ballot papers of a box without those with which they were mixed.
func (k *incidentChecker) checkMixedBoxes() {
	isLeftOut := func(name string) bool { return !slices.Contains(k.decision.Stations, name) }
	for _, b := range k.boxes {
		others := slicex.Filter(b.MixedWith, isLeftOut)
		if len(others) > 0 {
			k.Block(codeBox, "boxes", "%s已与%s混合计票，选票无法分开。请一并选择上述票箱",
				b.Name, strings.Join(others, "、"))
		}
	}
}

func (k *incidentChecker) requireSealDescription() {
	if strings.TrimSpace(k.Seal) == "" {
		k.Block("form.required", "seal", "请写明封存情况，包括在场人员、已发出的选票数和票箱存放地点")
	}
}

// checkResumption checks and stores a resumed poll's new time, or warns that the form gives none. It blocks a new time
// for a counted box.
func (k *incidentChecker) checkResumption() {
	if k.PollDay.IsZero() && strings.TrimSpace(k.PollHours) == "" {
		k.Warn(codeBoxDay, "poll_day",
			"未另定投票时间，将按原定时间继续投票；原定时间已过的，启封计票。如需补足中止的时间，请填写日期和时间")
		return
	}
	for _, b := range k.boxes {
		if b.Entered {
			k.Block(codeBox, "poll_day",
				"%s已开箱计票，不得继续投票。照常计票的，请清空日期和时间；仍需投票的，请改为重新投票", b.Name)
		}
	}
	k.checkPollTime()
}

// checkRepoll checks and stores in k.decision the day and hours of a repeated poll, and whether people who have not
// voted may join it.
func (k *incidentChecker) checkRepoll() {
	k.checkPollTime()
	k.decision.Open = k.PollOpen
	for _, b := range k.boxes {
		switch {
		case k.PollOpen:
		case b.State == elections.BoxSuspended:
			k.Warn(codeBox, "poll_open",
				"%s的投票曾中止。如尚有选民未能投票，请勾选「允许尚未领票的选民参加」", b.Name)
		case b.Issued == 0 && b.State != elections.BoxRepolled:
			k.Warn(codeBox, "poll_open",
				"%s无领票登记，系统无法确定曾在该站投票的选民。重新投票时如需使用「登记领票」，请勾选「允许尚未领票的选民参加」",
				b.Name)
		}
		if b.Entered {
			k.Warn(codeBox, "boxes", "%s已录入的计票单不再使用，录入记录保留；公告中将注明本决定于计票后作出",
				b.Name)
		}
	}
}

// checkPollTime checks the day and hours of a repeated or resumed poll, and stores them in k.decision. The day must be
// within RepollFigure days of the polling day or, once that period has ended, of today.
func (k *incidentChecker) checkPollTime() {
	k.decision.Day, k.decision.Hours = k.PollDay, strings.TrimSpace(k.PollHours)
	days, cite := int(k.pack.Values()[RepollFigure]), k.pack.Local.Citation(RepollFigure)
	due := k.poll.Day.AddDays(days)
	last := due
	if !k.today().Before(due) {
		last = k.today().AddDays(days)
	}

	switch {
	case k.PollDay.IsZero():
		k.Block("form.required", "poll_day", "请选择投票日期，不得晚于%s（%s）", last.Long(), cite)
	case k.PollDay.Before(k.today()):
		k.Block(codeBoxDay, "poll_day", "投票的日期不得早于今天")
	case k.PollDay.After(last):
		k.Block(codeBoxDay, "poll_day", "投票日期不得晚于%s，期限为 %d 日（%s，可在规则配置中修改）", last.Long(), days, cite)
	case k.PollDay.After(due):
		k.Warn(codeBoxDay, "poll_day", "已超过投票日后 %d 日（%s），请在理由中写明原因", days, cite)
	}

	closes, readable := elections.ClosingTime(k.PollHours, calendar.Later(k.PollDay, k.today()))
	switch {
	case !readable:
		k.Block("form.required", "poll_hours", "请写明投票起止时间，如：8:00 至 17:00")
	case !closes.After(k.now):
		k.Block(codeBoxDay, "poll_hours", "该投票时间已过，请另行确定")
	case k.PollDay == k.today() && k.decision.Measure == elections.Repoll:
		k.Warn(codeBoxDay, "poll_day", "当天重新投票，选民可能无法及时知悉。请确认能够逐人通知，且投票时间充足")
	}

	usual, timed := elections.ClosingTime(k.Hours, k.poll.Day)
	if readable && timed && k.PollDay == k.poll.Day && closes.Before(usual) {
		k.Warn(codeBoxDay, "poll_hours", "结束时间早于原公布的投票时间（%s），按原时间到场的选民将错过投票", k.Hours)
	}
}

// checkRevocation blocks revoking the decision to repeat a poll once that poll has begun or a later decision
// concerns the box.
func (k *incidentChecker) checkRevocation() {
	for _, b := range k.boxes {
		begun := b.Used() || (!k.today().Before(b.Day) && b.Decided != k.today())
		if b.State == elections.BoxRepolled && (begun || b.Latest != string(elections.Repoll)) {
			k.Block(codeBox, "boxes", "%s的重新投票已开始，无法撤销。本次投票仍存在问题的，请办理「%s」或「%s」",
				b.Name, VoidBox.Title, Repoll.Title)
		}
	}
}

// checkVoiding checks that the selected boxes may be voided. It stores their numbers of voters in k.decision, and the
// possible effect on the result in k.effect.
func (k *incidentChecker) checkVoiding(ctx context.Context, r Records, number string) (err error) {
	if len(k.boxes)+len(k.stationsInState(elections.BoxVoid)) == len(k.poll.Boxes) {
		k.Block(codeBox, "boxes", "不得作废全部票箱，否则将无选票可计。请改为重新投票（「%s」）", Repoll.Title)
		return nil
	}

	takePart := k.pack.Values()[VoidTurnoutFigure] == 1
	if takePart && k.leavesOnlyMobileBoxes() { // the ballot would be valid, with their few votes as its result
		k.Block(codeBox, "boxes", "作废后仅剩流动票箱，不得据此确定选举结果。请改为重新投票（「%s」）", Repoll.Title)
		return nil
	}

	var unknown []int
	room := k.poll.Voters
	for _, b := range k.poll.Boxes {
		room -= b.Issued
	}

	for i, b := range k.boxes {
		if b.Issued == 0 {
			unknown = append(unknown, i)
		}
	}

	switch {
	case len(unknown) > 1 && (takePart || k.BoxVoters != 0):
		k.Block(codeBox, "box_voters", "有 %d 个票箱无领票登记和计票单，请逐个作废，分别填写人数", len(unknown))
	case len(unknown) == 0 && k.BoxVoters != 0:
		k.Warn(codeBox, "box_voters", "系统中已有领票登记或计票单，人数按记录计算，不采用此处填写的人数")
	case k.BoxVoters < 0 || k.BoxVoters > max(room, 0):
		k.Block(codeBox, "box_voters", "名单共 %d 人，扣除在其他投票站领票的选民后，该票箱最多 %d 人",
			k.poll.Voters, max(room, 0))
	case len(unknown) == 1 && k.BoxVoters == 0:
		k.Warn(codeBox, "box_voters",
			"%s无领票登记和计票单。请按选票发放登记册填写人数；未填写的按 0 人计，且无法排除作废影响结果的可能",
			k.boxes[unknown[0]].Name)
	case len(unknown) == 1:
		k.boxes[unknown[0]].Issued = k.BoxVoters
	}

	k.decision.TakePart, k.decision.Issued = takePart, map[string]int64{}
	for _, b := range k.boxes {
		k.decision.Issued[b.Name] = b.Issued
	}
	k.effect, err = r.IfVoided(ctx, number, k.boxes, takePart)
	k.Warn(codeEffect, "boxes", "%s。该情况将在公告中载明", k.effect.Text())
	k.Warn("election.void_turnout", "boxes",
		"%s（%s，可在规则配置中修改）。相关选民不得再次领票；如需其再次投票，请改为重新投票",
		elections.DescribeVoidVoters(k.countVotersInBoxes(), takePart), k.pack.Local.Citation(VoidTurnoutFigure))
	return err
}

// leavesOnlyMobileBoxes reports whether every box that is not mobile is void or selected.
func (k *incidentChecker) leavesOnlyMobileBoxes() bool {
	return !slices.ContainsFunc(k.poll.Boxes, func(b elections.BallotBox) bool {
		isSelected := slices.ContainsFunc(k.boxes, func(o elections.BallotBox) bool { return o.Name == b.Name })
		return !b.Mobile && b.State != elections.BoxVoid && !isSelected
	})
}

// countVotersInBoxes returns how many people voted in the selected boxes, or 0 if that is unknown for one of them.
func (k *incidentChecker) countVotersInBoxes() (sum int64) {
	for _, b := range k.boxes {
		if b.Issued == 0 {
			return 0
		}
		sum += b.Issued
	}
	return sum
}

// checkAddedStations validates the form's added stations against the stored ones, which it keeps in k.addedBefore. It
// blocks adding a station after polling has closed, and removing one that was used.
func (k *incidentChecker) checkAddedStations(ctx context.Context, r Records, number string) error {
	filed, err := r.Filed(ctx, number)
	if err != nil || filed == nil {
		return err
	}
	var before Incidents
	if err := json.Unmarshal(filed.Form, &before); err != nil {
		return fmt.Errorf("the form of %s: %w", number, err)
	}
	k.addedBefore = before.Added

	if slices.EqualFunc(k.Added, k.addedBefore, Station.equals) {
		k.Block("amend.unchanged", "added", "请添加需增设的投票站。增设有误的，请删除相应行")
	}
	if isVoting := k.poll.Ballot > 0 && !k.poll.Counted; isVoting {
		k.checkStationChangesDuringPoll()
	}
	k.checkNewStations()
	if k.Mode == rules.ResidentReps && len(k.Added) > 0 {
		k.Block("election.station", "added", "由居民代表投票的，集中召开一次会议投票，仅设一个投票站（%s第十九条）",
			elections.LawCommittee)
	}
	return nil
}

// checkStationChangesDuringPoll blocks adding a station after polling has closed, and removing one that was used.
func (k *incidentChecker) checkStationChangesDuringPoll() {
	closes, timed := elections.ClosingTime(k.Hours, k.poll.Day)
	isPastClosing := (timed && !k.now.Before(closes)) || k.today().After(k.poll.Day)
	hasCount := slices.ContainsFunc(k.poll.Boxes, func(b elections.BallotBox) bool { return b.Entered })
	if len(stationsExcept(k.Added, k.addedBefore)) > 0 && (k.submitted || isPastClosing || hasCount) {
		k.Block(codeBox, "added",
			"投票已结束，无法增设投票站。如有选民未能投票，请报告街道，由街道决定是否重新投票")
	}

	for _, removed := range stationsExcept(k.addedBefore, k.Added) {
		wasUsed := func(b elections.BallotBox) bool {
			return b.Name == removed.Name && (k.submitted || b.Used() || b.Latest != "")
		}
		if slices.ContainsFunc(k.poll.Boxes, wasUsed) {
			k.Block(codeBox, "added", "%s已开始投票，不得删除或更改。其选票不应计入的，请办理「%s」",
				removed.Name, VoidBox.Title)
		}
	}
}

// checkNewStations checks the name, place and mobile voters of each station that was not added before.
func (k *incidentChecker) checkNewStations() {
	taken := stationNames(slices.DeleteFunc(slices.Clone(k.Stations), func(s Station) bool { return s.Added }))
	for i, s := range k.Added {
		switch {
		case slices.ContainsFunc(k.addedBefore, s.equals) && !slices.ContainsFunc(k.Added[:i], s.equals):
		case strings.TrimSpace(s.Name) == "" || strings.TrimSpace(s.Place) == "" ||
			len([]rune(s.Name)) > maxStationName:
			k.Block("election.station", "added", "第 %d 个投票站须写明名称（最多 %d 个字）和地点", i+1, maxStationName)
		case elections.HasName(taken, s.Name) ||
			elections.HasName(stationNames(slices.Concat(k.Added[:i], k.Added[i+1:])), s.Name):
			k.Block("election.station", "added", "投票站“%.30s”已存在，请更换名称", s.Name)
		case s.Mobile < 0 || s.Mobile > k.Voters:
			k.Block("election.station", "added", "“%.30s”的流动投票人数应在 0 至 %d 之间", s.Name, k.Voters)
		}
	}
}

// maxStationName is the longest name under which sheets and handouts are accepted.
const maxStationName = 30

func stationsExcept(list, others []Station) []Station {
	return slices.DeleteFunc(slices.Clone(list), func(s Station) bool { return slices.ContainsFunc(others, s.equals) })
}

// equals reports whether two added stations are the same in all that their form has.
func (s Station) equals(o Station) bool {
	return s.Name == o.Name && s.Place == o.Place && s.Mobile == o.Mobile
}
