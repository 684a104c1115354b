package elections

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/access/partial"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/casecache"
	"gongzhi/internal/cases/caselist"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/cases/dayplan"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

// This file serves the elections board, the overview that shows how far each community's election has come and which
// steps of its schedule are late.

// plannedElection is an election with its schedule and the legal findings on that schedule.
type plannedElection struct {
	row       ElectionRow // its Case field is not set
	findings  []procedure.Finding
	plan      schedule.DayPlan
	done      map[string]calendar.Date
	unit      string // the community that votes
	profiles  map[string]elections.Profile
	announced confirmedResults
	left      elections.Leaver // the member who left, in a departure case
}

// scheduleVersion is what a cached schedule depends on. It stays valid until the election has a new event, the day ends
// or the calendar changes.
type scheduleVersion struct {
	kase     casecache.Version
	today    calendar.Date
	calendar string
}

func scheduleVersionOf(kase record.Case, today calendar.Date, calendarVersion string) scheduleVersion {
	return scheduleVersion{kase: casecache.VersionOf(kase), today: today, calendar: calendarVersion}
}

// listElectionCases returns the visible cases that match f, of all procedures on the elections board.
func (s *Service) listElectionCases(ctx context.Context, f record.CaseFilter) ([]record.Case, error) {
	f.Kinds = append(f.Kinds, s.listBoardKinds()...)
	return s.listAllCases(ctx, f)
}

// listBoardKinds returns the procedures on the elections board.
func (s *Service) listBoardKinds() []procedure.Kind {
	return slicex.FilterMap(s.Cases.Catalog(), func(p procedure.Procedure) (procedure.Kind, bool) {
		return p.Kind, p.Board == procedure.Elections
	})
}

// describeView says whether the session sees only some of the elections of a unit, or without one, of its own area.
func (s *Service) describeView(ctx context.Context, unit string) partial.View {
	return partial.Describe(ctx, "换届选举", unit, partial.SightOf(ctx, s.listBoardKinds()))
}

// listAllCases reads all pages of the visible cases that match f. It returns none if f.Kinds is empty.
func (s *Service) listAllCases(ctx context.Context, f record.CaseFilter) ([]record.Case, error) {
	return s.listCasesIn(ctx, access.From(ctx).Scope, f)
}

// listCasesIn is listAllCases for a given scope. If f.Unit is a community, it returns the cases about that community,
// most of which its street has filed.
func (s *Service) listCasesIn(ctx context.Context, scope record.Scope, f record.CaseFilter) ([]record.Case, error) {
	if f.Unit == "" {
		return s.listFiledCases(ctx, scope, f)
	}
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}
	unit := units[f.Unit]
	if unit.Level != procedure.Community {
		return s.listFiledCases(ctx, scope, f)
	}

	f.Unit = unit.Parent
	cases, err := s.listFiledCases(ctx, scope, f)
	if err != nil {
		return nil, err
	}
	casesOf, err := s.groupByCommunity(ctx, cases)
	return casesOf[unit.Code], err
}

// listFiledCases is listCasesIn for the cases that were filed in or below f.Unit. It notes and leaves out those
// that cannot be read.
func (s *Service) listFiledCases(ctx context.Context, scope record.Scope, f record.CaseFilter) ([]record.Case, error) {
	f.Limit = 200
	if len(f.Kinds) == 0 {
		return nil, nil
	}
	all, err := record.ReadAll(func(after string) (record.Page[record.Case], error) {
		f.After = after
		return s.Reader.Cases(ctx, scope, f)
	})
	if err != nil {
		return nil, err
	}
	return s.Cases.OmitUnreadable(ctx, all)
}

// listUnreadableElections returns the visible open elections that this request has left out as unreadable.
func (s *Service) listUnreadableElections(ctx context.Context) ([]record.Case, error) {
	f := record.CaseFilter{Open: new(true), Kinds: s.listBoardKinds(), Numbers: damage.Noted(ctx), Limit: 200}
	if len(f.Numbers) == 0 {
		return nil, nil
	}

	page, err := s.Reader.Cases(ctx, access.From(ctx).Scope, f)
	for i := range page.Items {
		page.Items[i].Unreadable = true
	}
	return page.Items, err
}

// listElections returns a page of the open elections: failed ones first, then late ones, then by election day.
func (s *Service) listElections(
	ctx context.Context, in *electionsInput,
) (*rest.Reply[partial.Page[ElectionRow]], error) {
	cases, err := s.listElectionCases(ctx, record.CaseFilter{Open: new(true), Unit: in.Unit})
	if err != nil {
		return nil, err
	}

	unreadable, err := s.listUnreadableElections(ctx)
	if err != nil {
		return nil, err
	}
	cases = append(cases, unreadable...)

	type line struct {
		of record.Case
		plannedElection
	}
	planned, err := s.loadSchedules(ctx, cases)
	if err != nil {
		return nil, err
	}

	lines := make([]line, len(cases))
	for i, c := range cases {
		lines[i] = line{c, planned[i]}
	}

	slices.SortStableFunc(lines, func(a, b line) int {
		return cmp.Or(
			cmp.Compare(b.row.countFailedSegments(), a.row.countFailedSegments()),
			cmp.Compare(b.row.Late, a.row.Late),
			cmp.Compare(a.row.Day, b.row.Day),
			cmp.Compare(a.of.Number, b.of.Number),
		)
	})

	from := slices.IndexFunc(lines, func(l line) bool { return l.of.Number == in.After }) + 1
	to := min(from+in.Limit, len(lines))
	page := slicex.Map(lines[from:to], func(l line) record.Case { return l.of })
	rows, err := s.caseList().Rows(ctx, page)
	if err != nil {
		return nil, err
	}

	held, err := s.Counting.LastBallots(ctx, caseNumbers(page))
	if err != nil {
		return nil, err
	}
	rulings, err := s.Terms.Rulings(ctx)
	if err != nil {
		return nil, err
	}

	out := partial.Page[ElectionRow]{View: s.describeView(ctx, in.Unit)}
	out.Items = make([]ElectionRow, 0, len(rows))
	for i, l := range lines[from:to] {
		l.row.Case, l.row.Rulings = rows[i], rulingsOn(rulings, l.of, l.unit)
		if h, voted := held[l.of.Number]; voted {
			l.addLastBallot(&l.row, h)
			l.row.applyRulings(l.row.Rulings)
		}
		out.Items = append(out.Items, l.row)
	}

	if to < len(lines) {
		out.Next = lines[to-1].of.Number
	}
	return rest.Answer(out), nil
}

func (r ElectionRow) countFailedSegments() int {
	return slicex.Count(r.Parts, func(p ElectionPart) bool { return p.State == dayFailed })
}

func caseNumbers(cases []record.Case) []string {
	return slicex.Map(cases, func(c record.Case) string { return c.Number })
}

func (s *Service) loadSchedule(ctx context.Context, c record.Case) (plannedElection, error) {
	all, err := s.loadSchedules(ctx, []record.Case{c})
	if err != nil {
		return plannedElection{}, err
	}
	return all[0], nil
}

// loadSchedules returns the schedules of the cases, in order. An open case with an overdue task counts as late.
func (s *Service) loadSchedules(ctx context.Context, cases []record.Case) ([]plannedElection, error) {
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	all := make([]plannedElection, len(cases))
	for i, c := range cases {
		if all[i], err = s.computeSchedule(ctx, cal, c); err != nil {
			return nil, err
		}
		// A task can be overdue without being a day of the plan, as when election day is still to be chosen.
		if c.State.Open() && (c.Card == "red" || (c.NextDue != nil && !c.NextDue.After(s.Clock.Now()))) {
			all[i].row.Late = max(all[i].row.Late, 1)
		}
	}

	return all, nil
}

// computeSchedule returns an election's schedule, from the cache if possible. It is empty for a procedure without a
// ballot. The caller has checked access to the case.
func (s *Service) computeSchedule(ctx context.Context, cal *calendar.Calendar, c record.Case) (plannedElection, error) {
	empty := plannedElection{row: ElectionRow{Line: []dayplan.DayMark{}, Parts: []ElectionPart{}}}
	hooks := s.Hooks[c.Kind]
	if hooks.Elect == nil || c.Unreadable {
		return empty, nil
	}

	today := calendar.DateOf(s.Clock.Now())
	if known, same := s.elections.Get(c.Number, scheduleVersionOf(c, today, cal.Version())); same {
		return known, nil
	}
	days, err := s.Cases.DayPlans().Schedule(ctx, cal, c, calendar.Date{})
	if err != nil {
		return empty, err
	}

	kind, _ := s.Cases.Procedure(c.Kind)
	p := plannedElection{row: empty.row, plan: days.Plan, done: days.Done}
	if hooks.Profiles != nil {
		if p.profiles, err = hooks.Profiles(days.Form); err != nil {
			return empty, err
		}
	}

	if p.announced, err = s.loadConfirmedResults(ctx, c.Number); err != nil {
		return empty, err
	}
	p.findings, p.row.Line = p.plan.Findings, days.Line
	p.announced.markMilestones(p.row.Line, today)
	p.row.Parts = summarizeSegments(kind, p.row.Line)

	p.row.Late = slicex.Count(p.row.Line, func(m dayplan.DayMark) bool { return m.State == "late" })
	// a by-election that has opened by itself has no day yet
	if vote, _ := p.plan.Step(elections.VoteMilestone); !vote.Day.IsZero() {
		p.row.Day, p.row.Left = vote.Day.String(), today.DaysUntil(vote.Day)
	}

	if len(p.announced.ballots) > 0 && c.State.Open() && hooks.Record != nil {
		if p.row.NextDay, err = s.findFurtherBallotDay(ctx, c, days.Form); err != nil {
			return empty, err
		}
	}

	p.unit = elections.CommunityOf(days.Filed.Facts)
	s.elections.Put(c.Number, scheduleVersionOf(days.Desk.Case, today, cal.Version()), p)
	return p, nil
}

// findFurtherBallotDay returns the announced day of the ballot that follows a case's last count, or "".
func (s *Service) findFurtherBallotDay(ctx context.Context, c record.Case, form []byte) (string, error) {
	events, err := s.Cases.Reader.Events(ctx, c.Number, 0, 0)
	if err != nil {
		return "", err
	}
	r, err := s.Hooks[c.Kind].Record(form, events)
	if err != nil || !r.Coming.Known() {
		return "", err
	}
	return r.Coming.Day.String(), nil
}

// summarizeSegments groups the planned steps in line by segment of the stage bar, and returns the state of each segment
// that has any. A step without a stage joins the next step's segment.
func summarizeSegments(kind procedure.Procedure, line []dayplan.DayMark) []ElectionPart {
	all := []ElectionPart{}
	of := make([]string, len(line))
	segment := ""
	for i := len(line) - 1; i >= 0; i-- {
		if stage, ok := kind.Stage(line[i].Stage); ok {
			segment = stage.Segment
		}
		of[i] = cmp.Or(segment, kind.Segments()[len(kind.Segments())-1])
	}

	now := true // true until the first part that is not over
	for _, title := range kind.Segments() {
		part := ElectionPart{Title: title, State: "done"}
		for i, m := range line {
			if of[i] != title || m.State == daySkipped {
				continue
			}

			part.Day = m.Day.String()
			if m.State == "done" {
				continue
			}

			part.Next = cmp.Or(part.Next, m.Title)
			switch {
			case m.State == dayFailed || part.State == dayFailed:
				part.State = dayFailed
			case m.State == "late" || part.State == "late":
				part.State = "late"
			case m.State == "today" || part.State == "today":
				part.State = "today"
			default:
				part.State = "coming"
			}
		}

		if part.Day == "" {
			continue
		}
		if part.State == "coming" && now {
			part.State = "next"
		}

		now = now && part.State == "done"
		all = append(all, part)
	}

	return all
}

type trialInput struct {
	rest.CasePath
	Day string `query:"day" required:"true" maxLength:"10" doc:"the election day to try: 2026-12-06"`
}

// ElectionTrial is a preview of what another election day would change. Nothing is stored.
type ElectionTrial struct {
	Day      string              `json:"day"`
	Line     []dayplan.DayMark   `json:"line"`
	Moves    []schedule.DayMove  `json:"moves" doc:"the days that change"`
	Findings []procedure.Finding `json:"findings" doc:"the legal objections to the days as they would be"`
}

// previewElectionDay returns the schedule that an election would have with another election day.
func (s *Service) previewElectionDay(ctx context.Context, in *trialInput) (*rest.Reply[ElectionTrial], error) {
	if err := calendar.CheckTyped(in.Day); err != nil {
		return nil, procedure.Invalidf("election.day", "%s。", err)
	}

	day, err := calendar.ParseDate(in.Day)
	if err != nil {
		return nil, procedure.Invalidf("election.day", "选举日无效：请选择有效的日期。")
	}
	kase, err := s.Access.VisibleCase(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	if s.Cases.Intakes[kase.Kind].PlanDays == nil {
		return nil, procedure.Errorf(procedure.NotFound, "election.none", "本办件不是选举办件。")
	}

	now, err := s.loadSchedule(ctx, kase)
	if err != nil {
		return nil, err
	}
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	then, err := s.Cases.DayPlans().Schedule(ctx, cal, kase, day)
	if err != nil {
		return nil, err
	}

	return rest.Answer(ElectionTrial{
		Day:      day.String(),
		Line:     then.Line,
		Moves:    now.plan.Moves(then.Plan),
		Findings: then.Plan.Findings,
	}), nil
}

// findPassedDeadline returns the Blocker of a stage whose last lawful day has passed, or the zero Blocker.
func (s *Service) findPassedDeadline(ctx context.Context, number, stage string) (cases.Blocker, error) {
	kase, err := s.Reader.Case(ctx, access.Everything, number)
	if err != nil {
		return cases.Blocker{}, err
	}

	p, err := s.loadSchedule(ctx, kase)
	for _, f := range p.findings {
		step, _ := p.plan.Step(f.Field)
		if f.Level == procedure.Block && step.Stage == stage && !step.Latest.IsZero() &&
			calendar.DateOf(s.Clock.Now()).After(step.Latest) {
			first := &cases.FirstStep{Label: "推算其他选举日", Link: electionLink(number)}
			return cases.Blocker{
				Why:     procedure.Conflictf(f.Code, "%s", f.Message),
				First:   first,
				LastDay: step.Latest,
			}, nil
		}
	}

	return cases.Blocker{}, err
}

// checkLimitIsWaivable refuses to allow a late vetting if a law sets the last day for publishing the nominees.
func (s *Service) checkLimitIsWaivable(ctx context.Context, number string) error {
	kase, err := s.Reader.Case(ctx, access.Everything, number)
	if err != nil {
		return err
	}
	p, err := s.loadSchedule(ctx, kase)
	if step, planned := p.plan.Step("nominees"); planned && step.Basis.Tag != rules.Default {
		return procedure.Conflictf("election.late", "本环节不得逾期办理（%s）。无法按期完成的，请办理「变更选举日」。",
			step.Basis.Text)
	}
	return err
}

func (s *Service) caseList() caselist.Service {
	return caselist.Service{Cases: s.Cases, Reader: s.Cases.Reader, Lists: s.Cases.Lists, Clock: s.Cases.Clock}
}
