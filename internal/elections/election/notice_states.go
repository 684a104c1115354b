package election

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

// This file says which notices of an election or a by-election are overtaken by which.

// markNotices implements hook.Intake.MarkNotices.
func markNotices(b *hook.NoticeBoard) error {
	if err := markMovedDays(b); err != nil {
		return err
	}

	b.Keep(NoticeAudit)
	for _, code := range []string{NoticeStaff, NoticeMobile, NoticeWriters} { // new arrangements may have none of them
		b.Replace(code, "", code, NoticePlace)
	}
	b.ReplaceRepeated(replacedNotices...)
	b.ReplaceRepeated(NoticeMeeting, NoticeCommittee, noticeRegistration, NoticeRoll, NoticeDelegates, noticeHouseholds,
		noticeNomination, NoticeNominees, noticePreselection, NoticePreselected, NoticeFinal, noticeVoidRules)

	b.Amend(NoticeCommittee, "选举委员会的成员有变动", NoticeReplaced, NoticeOrganisers)
	for _, code := range []string{NoticeRoll, noticeHouseholds, NoticeCorrected, NoticeRollChanged} {
		b.Amend(code, "名单有更正", NoticeCorrected, NoticeRollChanged)
	}
	b.Amend(NoticeNominees, "人选有变动", NoticeDisqualified, NoticeRenominated)
	b.Amend(NoticeFinal, "候选人有变动", NoticeStoodDown, NoticeReprinted, NoticeRetired, NoticeRenominated,
		NoticeDisqualified, NoticeDisqualifiedLate)
	b.Amend(NoticeMobile, "流动票箱的安排有补充", NoticeMobileAdded)
	b.Amend(NoticeResult, "有人当选无效", NoticeBarred)
	MarkStationChanges(b, NoticePlace)

	if err := markChangedRepresentatives(b); err != nil {
		return err
	}
	return elections.MarkBallotNotices(b)
}

// markChangedRepresentatives marks the list of representatives as amended by each correction of the roll that has
// changed it.
func markChangedRepresentatives(b *hook.NoticeBoard) error {
	if !b.Has(NoticeDelegates) || !b.Has(NoticeRollChanged) {
		return nil
	}
	events, err := b.ReadEvents()
	if err != nil {
		return err
	}
	var past procedure.History
	if err := past.Fold(events, nil); err != nil {
		return err
	}

	var list string
	var listed []string
	for _, n := range past.Notices {
		names := readForm(n.Form).Representatives
		switch {
		case n.What == NoticeDelegates:
			list, listed = n.Notice, names
		case n.What == NoticeRollChanged && list != "" && !slices.Equal(names, listed):
			b.Mark(list, hook.Overtaking{State: hook.NoticeAmended, Why: "居民代表有变动", By: n.Notice})
			listed = names
		}
	}
	return nil
}

// MarkStationChanges marks the notices with a code, which name polling stations, as amended by decisions about those.
func MarkStationChanges(b *hook.NoticeBoard, code string) {
	b.Amend(code, "投票站的安排有变", procedure.StageNames(IncidentStages())...)
}

// markMovedDays marks the notices that name a day which has moved. The periods of registration, objections and
// nomination stay as they were announced.
func markMovedDays(b *hook.NoticeBoard) error {
	if !b.Has(NoticeNewDay, noticeNomination) {
		return nil
	}
	var filed Facts
	if err := json.Unmarshal(b.Pinned.Facts, &filed); err != nil {
		return err
	}

	if filed.Partial || filed.Repeat != nil { // their first notice has more than the day
		b.Amend(NoticeDay, "选举日已变更，所载选举日不再适用", NoticeNewDay)
	} else {
		b.Replace(NoticeDay, "选举日已变更", NoticeNewDay)
	}
	if filed.Partial {
		b.Amend(NoticeDay, "提名时间已变更", noticeNomination)
	}
	for _, code := range []string{NoticePlace, NoticeProxies} {
		b.Replace(code, "", code, NoticeNewDay)
	}

	markPromisedDay(b, NoticeNominees, NoticeFinal, "公布正式候选人的日期和异议期限")
	markPromisedDay(b, noticePreselection, NoticePreselected, "预选的期限")
	return nil
}

// markPromisedDay marks the notices with a code, which name the day of a later step, if the election has moved before
// the notice of that step.
func markPromisedDay(b *hook.NoticeBoard, code, step, day string) {
	for _, n := range b.Find(code) {
		if b.Next(n, NoticeNewDay, step).What == NoticeNewDay {
			b.Mark(n.Notice, hook.Overtaking{
				State: hook.NoticeAmended,
				Why:   "选举日已变更，" + day + "按新的选举日确定",
				By:    b.Latest(n, NoticeNewDay),
			})
		}
	}
}

// listOutlastingNotices implements elections.Hooks.Outlasting.
func listOutlastingNotices(from elections.Step) []string {
	codes := []string{NoticeAudit, noticeDelegatesCall, NoticeDelegates, NoticeLeaders}
	if from == elections.FromCommittee {
		return codes
	}

	codes = append(codes, NoticeMeeting, NoticeCommittee, NoticeReplaced, NoticeOrganisers, noticeRegistration,
		NoticeRoll, noticeHouseholds, NoticeCorrected, NoticeRollChanged)
	if from == elections.FromCandidates {
		return codes
	}
	return append(codes, noticeNomination, NoticeNominees, NoticeRenominated, NoticeDisqualified)
}
