package cases

import (
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/preparations"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

// Work that has begun in an emergency lapses at the end of procedure.EmergencyClock. This file says so on the case's
// page, and offers to extend that period.

// longestCaseExtension is the most days that the field days of a CaseAction takes.
const longestCaseExtension = 90

// EmergencyPeriod returns the case's procedure.EmergencyClock, unless it has none or that has stopped.
func (loaded Loaded) EmergencyPeriod() (record.Deadline, bool) {
	i := slices.IndexFunc(loaded.deadlines, func(d record.Deadline) bool {
		return d.Clock == procedure.EmergencyClock && d.State != "stopped"
	})
	if i < 0 || !loaded.Case.State.Open() {
		return record.Deadline{}, false
	}
	return loaded.deadlines[i], true
}

// emergencyActions returns the extension of an emergency's period, if the case has one.
func (loaded Loaded) emergencyActions() []Action {
	d, found := loaded.EmergencyPeriod()
	if !found {
		return nil
	}

	next := "下一步：失效日期相应推迟，受其限制的待办随之顺延；申请单位、准入办和有关社区收到通知。"
	period, rule := describeExtension(d)
	period.N = min(period.N, longestCaseExtension)

	needs := Needs{Opinion: true, Days: period.N, Period: period.String()}
	o := loaded.caseAction(procedure.ActExtend, needs, next+rule)
	o.Label = "延长补办时限"

	if by, isSecretary := loaded.SecretaryActor(); isSecretary && !loaded.Who.Has(procedure.Operator) {
		o.Irrelevant = false
		o = o.withRefusal(loaded.checkStageRecusal(by, loaded.Secretariat.Stage, ""))
	}
	return []Action{o}
}

// ifEmergency returns text if the case has an emergency's period, and otherwise "".
func (loaded Loaded) ifEmergency(text string) string {
	if _, found := loaded.EmergencyPeriod(); !found {
		return ""
	}
	return text
}

// hasLapsedUndecided reports whether an emergency's period has run out before the meeting's decision was recorded.
func (loaded Loaded) hasLapsedUndecided() bool {
	hasRunOut := slices.ContainsFunc(loaded.deadlines, func(d record.Deadline) bool {
		return d.Clock == procedure.EmergencyClock && d.Stopped != nil && !d.Stopped.Before(d.Deadline.Due)
	})
	awaitsPayment := loaded.Case.State.Open() && loaded.Case.WithdrawnAt == nil
	return hasRunOut && !loaded.isDecidedByMeeting() && (awaitsPayment || loaded.Case.State == procedure.Lapsed)
}

// withLapseNote returns said, followed by the day on which an emergency lapses if its period runs, or by what can be
// done once it has lapsed.
func (loaded Loaded) withLapseNote(said wording.Sentence, now time.Time) wording.Sentence {
	var note string
	switch d, found := loaded.EmergencyPeriod(); {
	case found && d.State == "running":
		note = "本紧急事项应于" + d.Deadline.Day.Seen(now) + "前审定并公布，补办时限届满且未延长的即失效；确需延期的，由准入办或运行监控人员办理。"
	case loaded.hasLapsedUndecided():
		note = "失效后需要会议追认的，由申请单位按实际起止日期重新提交紧急申请（本件已列的经费不再填写），听取意见后登记审定结果。"
	default:
		return said
	}

	said.Text += note
	said.Parts = append(said.Parts, wording.Phrase{Text: note})
	return said
}

// ListLapseDuties returns the duty of the admission office to have an emergency published by its last day, or to extend
// that day. It returns none if only the applicant's own unit has such an office, because that may not extend it.
func (s *Service) ListLapseDuties(ctx context.Context, c record.Case, last calendar.Date) ([]awaited.Duty, error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}
	codes := preparations.ListUnitsAboveStreets(units, func(u record.Unit) bool {
		return u.Code != c.Unit && access.DistrictOf(u.Code, units) == c.District
	})
	slices.Sort(codes)

	duty := awaited.Duty{
		Key:         "lapse/" + c.Number + "/" + last.String(),
		Title:       "审定公布或延长补办时限",
		Note:        "补办时限即将届满：请登记会议结果、经召集人确认并公布；会议尚未召开的，请延长补办时限",
		Page:        "/cases/" + c.Number + "?act=extend",
		Case:        c,
		Since:       c.StartedAt,
		Day:         last,
		HasDeadline: true,
		Announced:   true,
		Unreported:  true,
	}
	for _, code := range codes {
		duty.Holders = append(duty.Holders, procedure.Holder{Unit: code, Role: procedure.AdmissionOffice})
	}

	if duty.Holders, err = s.Duties().ListHeldPosts(ctx, duty, s.People); len(duty.Holders) == 0 {
		return nil, err
	}
	return []awaited.Duty{duty}, nil
}
