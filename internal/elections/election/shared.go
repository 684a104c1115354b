package election

import (
	"context"
	"time"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/rules"
)

// Shared has the form handling that regular elections and by-elections (which fill vacant seats) have in common. Each
// of the two builds its hook.Intake from it.
type Shared struct {
	elections.Reads
	parse   func([]byte) (Form, error)
	partial bool // see Form.Partial
}

// NewPartial returns the Shared part of the by-election's intake. parse decodes a by-election's form.
func NewPartial(r elections.Reads, parse func([]byte) (Form, error)) Shared {
	return Shared{Reads: r, parse: parse, partial: true}
}

func newIntake(r elections.Reads) intake {
	return intake{Shared{Reads: r, parse: Parse, partial: false}}
}

// Hooks returns the functions with which the elections module reads the form, state and rules of an election.
func Hooks(r elections.Reads) elections.Hooks {
	hooks := newIntake(r).Hooks()
	hooks.Reported = reportFigures
	hooks.Meetings = listMeetings
	hooks.SittingOrganisers = newIntake(r).readSittingOrganisers
	hooks.Chairs = listChairs
	hooks.Residents = newIntake(r).findResidents
	hooks.TermRules = loadTermOfOfficeRules
	return hooks
}

// Intake returns the functions of an intake that elections and by-elections have in common.
func (i Shared) Intake() hook.Intake {
	return hook.Intake{
		// These fields change in the normal course of an election: candidates leave and are added, and days move. The
		// staff and the stations are published again if such a change concerns them.
		StepRules: procedure.StepRules{
			Fields: []string{
				"people", "withdrawn", "deceased", "reinstated", "day", "next", "hours", "runners", "barred",
				"disqualified", "voters", "organisers", "reserves",
			},
			Codes: []string{"election.station"},
		},
		Parties:        i.listParties,
		RefusedAnswers: i.listRefusedAnswers,
		LockedFields:   i.listLockedFields,
		NameSubject:    i.describeDisputes,
		Announce:       hook.AnnounceParsed(Facts.announce),
		MarkNotices:    markNotices,
		WriteNotice:    i.writeNotice,
		PlanDays:       i.planDays,
		Suppose:        suppose,
		WarnsOnly:      warnedStages(),
		Corrections:    i.corrections(),
		DraftNotice:    hook.DraftParsed(Facts.redraftNotice),
		Matter:         i.describeMatter,
		ApprovalForm:   i.approvalForm(),
		Brief:          i.brief,
		FindGone:       i.findGone,
	}
}

// Hooks returns the hooks that elections and by-elections have in common.
func (i Shared) Hooks() elections.Hooks {
	return elections.Hooks{
		Elect:           i.readElection,
		Hours:           i.readPollingHours,
		Franchise:       i.franchise,
		Base:            i.readBase,
		Choices:         i.listChoices,
		Outlasting:      listOutlastingNotices,
		Series:          listNoticeSeries,
		Record:          i.documentRecord,
		ResolveWriteIns: i.resolveWriteIns,
		Unlisted:        i.findUnlistedWinners,
		Unvetted:        i.listUnvetted,
		Profiles:        i.readProfiles,
		Organisers:      i.listElectedOrganisers,
		Disqualified:    i.listDisqualified,
		MobileBoxes:     i.readMobileBoxes,
		Versions:        versionsOf(i.partial),
	}
}

// listRefusedAnswers returns the answers to a stage that the case rules out.
func (i Shared) listRefusedAnswers(
	ctx context.Context, number, stage string, now time.Time,
) (map[procedure.Answer]*procedure.Error, error) {
	if stage == AddMobileVoters.Name {
		return i.refuseWithoutMobileBox(ctx, number)
	}
	return i.listRefusedReviewAnswers(ctx, number, stage, now)
}

// planDays returns the schedule of a running case. It is empty for a by-election that has no day yet.
func (i Shared) planDays(in schedule.Planning) (schedule.DayPlan, error) {
	f, err := i.parse(in.Form)
	if err != nil || (f.Day.IsZero() && in.Other.IsZero()) {
		return schedule.DayPlan{Steps: []schedule.DayStep{}, Findings: []procedure.Finding{}}, err
	}
	return f.PlanFrom(in.Calendar, in.Events, in.Other, in.Today)
}

// readElection decodes a form and returns the terms of its ballot (see Form.Election) and its polling stations.
func (i Shared) readElection(raw []byte, figures map[string]int64) (rules.Election, []elections.Station, error) {
	f, err := i.parse(raw)
	if err != nil {
		return rules.Election{}, nil, err
	}
	e, err := f.Election(figures)
	return e, Stations(f.Stations), err
}

func (i Shared) readPollingHours(raw []byte) (string, error) {
	f, err := i.parse(raw)
	return f.Hours, err
}

// listDisqualified decodes a form and returns the people whom the street has disqualified.
func (i Shared) listDisqualified(raw []byte) ([]string, error) {
	f, err := i.parse(raw)
	return f.Disqualified, err
}

// listUnvetted decodes a form and returns the elected write-ins who have not passed a vetting.
func (i Shared) listUnvetted(raw []byte, elected []string) ([]string, error) {
	f, err := i.parse(raw)
	return f.unvettedWinners(elected), err
}

// readProfiles decodes a form and returns what it says of each candidate for the statistics, by name.
func (i Shared) readProfiles(raw []byte) (map[string]elections.Profile, error) {
	f, err := i.parse(raw)
	return f.profiles(), err
}

func loadTermOfOfficeRules(r procedure.Rules) (elections.TermRules, error) {
	pack, err := r.Load(PackID)
	if err != nil {
		return elections.TermRules{}, err
	}
	return elections.TermRulesOf(pack)
}
