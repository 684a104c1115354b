package admissions

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/meetings"
	"gongzhi/internal/procedure"
	"gongzhi/server/rest"
)

// The joint meeting has one agenda. The admission office prints it and enters the results, and the
// convenor confirms them. Package cases checks and records each case alone.

// pastMeetingDays is how many days back the agenda lists the meetings that have been held.
const pastMeetingDays = 92

// MeetingSheet is the agenda of the joint meeting.
type MeetingSheet struct {
	Items      []MeetingItem `json:"items" doc:"the applications, by number"`
	Days       []string      `json:"days" doc:"the days of the last three months, or from the given day on, on which applications were decided or put off, the latest first"`
	Unreadable []string      `json:"unreadable,omitempty" doc:"the numbers of the applications whose data cannot be read"`
}

// MeetingConfirmation confirms an entered result.
type MeetingConfirmation struct {
	Fingerprint string `json:"fingerprint" minLength:"1" maxLength:"64" doc:"the fingerprint of the entry that the caller has read"`
}

type meetingQuery struct {
	Day string `query:"day" maxLength:"10" doc:"the civil day of a meeting, to get the applications with a result of that day; without it, those that wait for the meeting"`
}

func (s *Service) secretariat() *cases.Secretariat {
	return &cases.Secretariat{
		Role:       procedure.AdmissionOffice,
		Stage:      s.Hooks.Stages.Decision,
		Meeting:    "联席会议",
		Page:       "/meeting",
		Attendants: []procedure.Role{procedure.JointMeeting, procedure.AdmissionMember, procedure.GovernmentOffice},
		Expiry:     "admission.expired",
		Settles:    []string{"admission.short_lead"},
	}
}

// getMeeting returns the applications that wait for the joint meeting, or those of the meeting of one day.
func (s *Service) getMeeting(ctx context.Context, query *meetingQuery) (*rest.Reply[MeetingSheet], error) {
	day, err := calendar.ParseDate(query.Day)
	if err != nil && query.Day != "" {
		return nil, procedure.Invalidf("meeting.day", "会议日期格式有误，格式如 2026-10-26。")
	}

	since := cmp.Or(day, calendar.DateOf(s.Clock.Now()).AddDays(-pastMeetingDays))
	matters, unreadable, err := s.loadMatters(ctx, access.From(ctx).Scope, since)
	if err != nil {
		return nil, err
	}
	numbers, err := s.meetings().CasesWithEntries(ctx)
	if err != nil {
		return nil, err
	}

	sheet := MeetingSheet{Items: []MeetingItem{}, Days: []string{}, Unreadable: unreadable}
	for _, m := range matters {
		days, err := s.listResultDays(ctx, m, since)
		if err != nil && !isDamage(err) {
			return nil, err
		}
		sheet.Days = append(sheet.Days, days...)
		if slices.Contains(days, query.Day) || (day.IsZero() && m.AwaitsMeeting) {
			numbers = append(numbers, m.Number)
		}
	}
	slices.Sort(sheet.Days)
	slices.Reverse(sheet.Days)
	sheet.Days = slices.Compact(sheet.Days)

	slices.Sort(numbers)
	for _, number := range slices.Compact(numbers) {
		if err := s.addItem(ctx, &sheet, number, query.Day); err != nil {
			return nil, err
		}
	}
	return rest.Answer(sheet), nil
}

// addItem adds an application to the agenda if the user may see it there and, given a day, it has a result of that day.
func (s *Service) addItem(ctx context.Context, sheet *MeetingSheet, number, day string) error {
	item, err := s.loadItem(ctx, number, day)
	switch {
	case isDamage(err):
		sheet.Unreadable = append(sheet.Unreadable, number)
	case procedure.IsNotFound(err):
	case err != nil:
		return err
	case item != nil && (day == "" || item.hasResultOf(day)):
		sheet.Items = append(sheet.Items, *item)
	}
	return nil
}

// enterResult stores the meeting's result for one application, for the convenor to confirm.
func (s *Service) enterResult(ctx context.Context, request *rest.CaseBody[meetings.EntryInput]) (*rest.Done, error) {
	return &rest.Done{}, s.meetings().EnterResult(ctx, rest.CallOf(ctx), request.Number, request.Body)
}

// confirmResult decides one application as its result was entered.
func (s *Service) confirmResult(
	ctx context.Context, request *rest.CaseBody[MeetingConfirmation],
) (*cases.ActionResult, error) {
	return s.meetings().ConfirmResult(ctx, rest.CallOf(ctx), request.Number, request.Body.Fingerprint)
}

func (s *Service) meetings() meetings.Service {
	return meetings.Service{
		Cases:        s.Cases,
		Forms:        s.Cases.Reader,
		Preparations: s.Cases.Preparations(),
		Logger:       s.Cases.Logger,
	}
}
