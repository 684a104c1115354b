package cases

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/dayplan"
	"gongzhi/internal/cases/debts"
	"gongzhi/internal/cases/duties"
	"gongzhi/internal/cases/invoices"
	"gongzhi/internal/cases/nextstep"
	"gongzhi/internal/cases/noticestate"
	"gongzhi/internal/cases/payouts"
	"gongzhi/internal/cases/preparations"
	"gongzhi/internal/cases/printing"
	"gongzhi/internal/cases/reseating"
	"gongzhi/internal/cases/standing"
	"gongzhi/internal/cases/stepdays"
	"gongzhi/internal/record"
)

// This file builds the small services of the packages below this one. They hold no state apart from the caches of
// Service, so each call builds a new one.

// Debts returns the service for the money that ended cases still owe.
func (s *Service) Debts() debts.Service {
	return debts.Service{
		Access:  s.Access,
		Reader:  s.Reader,
		Lists:   s.Lists,
		Writer:  s.Commands,
		Intakes: s.Intakes,
		Clock:   s.Clock,
		HasDebt: &s.hasDebt,
	}
}

// Duties returns the service for the work that no task asks for. It knows the DutySources that are set by then.
func (s *Service) Duties() duties.Service {
	return duties.Service{
		Access:    s.Access,
		Sources:   s.DutySources,
		Planner:   s.Lists,
		Calendars: s.Reader,
		People:    s.People,
		Settings:  s.Settings,
		Clock:     s.Clock,
		Logger:    s.Logger,
	}
}

// DelegatedDuties implements access.WorkWithoutTasks, which is needed before the modules provide their DutySources.
func (s *Service) DelegatedDuties(ctx context.Context, deputy *access.Principal) map[string][]string {
	return s.Duties().Delegated(ctx, deputy)
}

// Invoices returns the checker of repeated invoices.
func (s *Service) Invoices() invoices.Checker {
	checker := invoices.Checker{
		Access:     s.Access,
		Reader:     s.Reader,
		Lists:      s.Lists,
		Procedures: s,
		Catalog:    s.Catalog,
		Clock:      s.Clock,
		Uses:       &s.invoiceUses,
	}
	for _, e := range s.Extensions {
		if e.PaidInvoices != nil {
			checker.Paid = append(checker.Paid, e.PaidInvoices)
		}
	}
	return checker
}

// InvoiceClaim returns the case as the checker of invoices takes it.
func (loaded Loaded) InvoiceClaim() invoices.Claim {
	return invoices.Claim{Proc: loaded.Proc, Case: loaded.Case, Tasks: loaded.Tasks}
}

// Preparations returns the service that keeps what assistants have drafted. It knows the Extensions that are set by
// then.
func (s *Service) Preparations() preparations.Service {
	service := preparations.Service{
		Access: s.Access,
		Cases:  s,
		Reader: s.Reader,
		Lists:  s.Lists,
		Drafts: s.Drafts,
		Duties: s.Duties(),
		Clock:  s.Clock,
		Logger: s.Logger,
	}
	for _, e := range s.Extensions {
		if e.Secretariat != nil {
			service.Secretaries = append(service.Secretaries, e.Secretariat.Role)
		}
	}
	return service
}

// Printing returns the service that fills the templates of documents.
func (s *Service) Printing() printing.Service {
	return printing.Service{
		Access:    s.Access,
		Reader:    s.Reader,
		Templates: s.Templates,
		Serials:   s.Serials,
		Training:  s.Training,
		FindKind:  s.DocumentKind,
		WordOnly:  &s.wordOnlyTemplates,
	}
}

// Reseater returns the service that passes over the open cases when posts change.
func (s *Service) Reseater() reseating.Service {
	return reseating.Service{
		Access:   s.Access,
		Cases:    s,
		Lists:    s.Reseating,
		People:   s.People,
		Settings: s.Settings,
		Budget:   SendBudget,
		Clock:    s.Clock,
		Logger:   s.Logger,
	}
}

// nextSteps returns what words the hints of the case's answers.
func (loaded Loaded) nextSteps() nextstep.Describer {
	return nextstep.Describer{
		Proc:      loaded.Proc,
		Case:      loaded.Case,
		Tasks:     loaded.Tasks,
		Deadlines: loaded.deadlines,
		Now:       loaded.Now,
		Branches:  loaded.branches,
	}
}

// DayPlans returns the service that computes the schedule of a case.
func (s *Service) DayPlans() dayplan.Service {
	return dayplan.Service{Cases: s, Reader: s.Reader, Intakes: s.Intakes, Clock: s.Clock}
}

// NoticeStates returns what gives notices their state. Whatever shows a notice has it marked there.
func (s *Service) NoticeStates() noticestate.Marker {
	marker := noticestate.Marker{Cases: s, Reader: s.Reader, Intakes: s.Intakes, Boards: &s.noticeBoards}
	for _, e := range s.Extensions {
		if e.MarkNotices != nil {
			marker.Further = append(marker.Further, e.MarkNotices)
		}
	}
	return marker
}

// Repeats returns the finder of returned payments that have to be made again.
func (s *Service) Repeats() payouts.Repeats { return payouts.Repeats{Store: s.Reader, Lists: s.Lists} }

// StepDays returns what finds the earlier days that the case's answers may name.
func (loaded Loaded) StepDays() stepdays.Bounds {
	meetingDay := func(t record.Task) calendar.Date {
		if !loaded.isMeetingTask(t) {
			return calendar.Date{}
		}
		return loaded.firstDayOfMeeting()
	}
	return stepdays.Bounds{Proc: loaded.Proc, Tasks: loaded.Tasks, Now: loaded.Now, MeetingDay: meetingDay}
}

// Standing returns what says for whom the case waits, or why it has ended.
func (loaded Loaded) Standing() standing.Case {
	return standing.Case{Proc: loaded.Proc, Case: loaded.Case, Tasks: loaded.Tasks}
}
