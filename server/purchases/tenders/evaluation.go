package tenders

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/committee"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// After the offers for a purchase are opened, a committee scores them. This file shows that evaluation, and completes
// its report with the members' scores (marks) and any signs that bidders have colluded.

// Evaluation is the table of an evaluation, with its committee and the signs of collusion.
type Evaluation struct {
	Standings *purchases.Standings `json:"standings,omitempty" doc:"the table of the evaluation; absent: no report is in force, or the session may not read it"`
	Members   []CommitteeMember    `json:"members" doc:"the committee's members who were given a link, or were replaced"`
	Signs     []purchases.Sign     `json:"signs"`
}

// CommitteeMember is a member of the committee, with the marks and actions entered through a link.
type CommitteeMember struct {
	Name     string                 `json:"name"`
	Expert   bool                   `json:"expert"`
	Link     string                 `json:"link" enum:"none,sent,used,expired" doc:"the state of the member's link; used: the member has declared to have no tie to a bidder"`
	Sheets   []purchases.ScoreSheet `json:"sheets"`
	Asked    string                 `json:"asked,omitempty" doc:"the matter that the member is asked to look at again"`
	Replaced string                 `json:"replaced,omitempty" doc:"the reason why the member was replaced"`
	Reissued string                 `json:"reissued,omitempty" doc:"the reason why the member last got a new link after scoring"`
	History  []CommitteeEntry       `json:"history"`
}

// CommitteeEntry is one step in a member's history.
type CommitteeEntry struct {
	At   time.Time `json:"at"`
	By   string    `json:"by"`
	What string    `json:"what"`
	Text string    `json:"text,omitempty"`
}

// meeting is the evaluation of the last round of a case's offers.
type meeting struct {
	committee.Meeting
	kase   record.Case
	tender purchases.Tender
	hooks  purchases.Hooks
}

var errNoEvaluation = procedure.Conflictf("evaluation.none", "本办件不涉及评审，或尚未发布公告。")

// loadCurrentEvaluation returns the evaluation of a case's last round of offers, or errNoEvaluation if
// there can be none.
func (s *Service) loadCurrentEvaluation(ctx context.Context, c record.Case) (meeting, error) {
	hooks := s.Hooks[c.Kind]
	if hooks.Standings == nil {
		return meeting{}, errNoEvaluation
	}
	t, invites, err := s.LoadTender(ctx, c)
	if err == nil && !invites {
		err = errNoEvaluation
	}
	return meeting{
		Meeting: committee.Meeting{Case: c.Number, Round: len(t.Rounds)},
		kase:    c,
		tender:  t,
		hooks:   hooks,
	}, err
}

// completedReport is the form of an evaluation report, completed with the stored marks and the signs of collusion.
type completedReport struct {
	form     json.RawMessage
	report   committee.Report
	members  []committee.Member
	findings []procedure.Finding
}

// buildCompletedReport adds the members' stored marks and the signs of collusion to the form of an evaluation report.
func (s *Service) buildCompletedReport(
	ctx context.Context, m meeting, form json.RawMessage,
) (c completedReport, err error) {
	standings, err := m.hooks.Standings(ctx, m.Case, form, s.Clock.Now())
	if err != nil {
		return c, err
	}
	if err := json.Unmarshal(form, &c.report); err != nil {
		return c, err
	}
	if c.members, err = s.Committees.Members(ctx, m.Meeting); err != nil {
		return c, err
	}

	for i := range c.members {
		c.members[i].RelabelSheets(listLabels(standings))
	}
	signs, err := s.findCollusionSigns(ctx, m, standings)
	if err != nil {
		return c, err
	}

	c.report, c.findings = c.report.Complete(c.members, signs)
	c.form, err = c.report.WriteInto(form)
	return c, err
}

func listLabels(standings purchases.Standings) []string {
	return slicex.Map(standings.Bidders, func(b purchases.Standing) string { return b.Label })
}

// CompleteReport adds the stored marks and the signs of collusion to the form of the evaluation stage. Other
// forms stay unchanged. So does an earlier report that a correction checks again: the stored marks are those of
// the latest sitting.
func (s *Service) CompleteReport(
	ctx context.Context, c record.Case, t record.Task, form json.RawMessage,
) (json.RawMessage, []procedure.Finding, error) {
	if s.Hooks[c.Kind].EvaluationStage != t.Stage {
		return form, nil, nil
	}
	m, err := s.loadCurrentEvaluation(ctx, c)
	if err != nil {
		return nil, nil, err
	}
	if procedure.IsPast(ctx) {
		if latest, err := s.evaluationTask(ctx, m); err != nil || latest.Round > t.Round {
			return form, nil, err
		}
	}
	done, err := s.buildCompletedReport(ctx, m, form)
	return done.form, done.findings, err
}

// loadTypedReport returns a visible case's current evaluation, and form as a draft for its task. It refuses unless the
// user holds the task.
func (s *Service) loadTypedReport(
	ctx context.Context, number string, form json.RawMessage,
) (meeting, cases.TypedForm, error) {
	c, err := s.Access.VisibleCase(ctx, number)
	if err != nil {
		return meeting{}, cases.TypedForm{}, err
	}
	m, err := s.loadCurrentEvaluation(ctx, c)
	if err != nil {
		return m, cases.TypedForm{}, err
	}
	typed, err := s.Cases.TypedForm(ctx, number, m.hooks.EvaluationStage, form)
	return m, typed, err
}

// completeDraft adds the stored marks and the signs of collusion to an unsent evaluation report, so that documents can
// be drafted from it. It returns form unchanged if stage is not the evaluation, if the user does not hold its task, or
// if the form is refused.
func (s *Service) completeDraft(
	ctx context.Context, number, stage string, form json.RawMessage,
) (json.RawMessage, error) {
	m, typed, err := s.loadTypedReport(ctx, number, form)
	done := completedReport{form: form}
	if err == nil && typed.Task.Stage == stage {
		done, err = s.buildCompletedReport(ctx, m, typed.Form)
	}
	if rest.Refusal(err) != "" {
		return form, nil
	}
	return done.form, err
}

// TypedEvaluation is a report that is being typed.
type TypedEvaluation struct {
	Form json.RawMessage `json:"form" doc:"the form, as it would be sent with the answer"`
}

// computeEvaluation returns the scores and ranks for a report that is being typed. It stores nothing.
func (s *Service) computeEvaluation(
	ctx context.Context, in *rest.CaseBody[TypedEvaluation],
) (*rest.Reply[Evaluation], error) {
	m, typed, err := s.loadTypedReport(ctx, in.Number, in.Body.Form)
	if err != nil {
		return nil, err
	}
	done, err := s.buildCompletedReport(ctx, m, typed.Form)
	if err != nil {
		return nil, err
	}

	cases.NoteReading(ctx, m.kase, cases.ReadsPrivateFields)
	return s.evaluationView(ctx, m, done, typed.Task.Round)
}

// GetCaseEvaluation returns the submitted evaluation of a case. It is empty before the report is sent, and for a user
// who may not see the score sheets.
func (s *Service) GetCaseEvaluation(ctx context.Context, in *rest.CasePath) (*rest.Reply[Evaluation], error) {
	none := rest.Answer(Evaluation{Members: []CommitteeMember{}, Signs: []purchases.Sign{}})
	c, hidden, err := s.Cases.HiddenFields(ctx, in.Number)
	if err != nil || slices.Contains(hidden, "sheets") {
		return none, err
	}

	m, err := s.loadCurrentEvaluation(ctx, c)
	if errors.Is(err, errNoEvaluation) {
		return none, nil
	}
	if err != nil {
		return nil, err
	}

	task, err := s.evaluationTask(ctx, m)
	if err != nil || task.Answer != procedure.Submit {
		return none, err
	}

	cases.NoteReading(ctx, c, cases.ReadsPrivateFields)
	var stored completedReport
	if stored.form, err = s.Reader.CaseForm(ctx, in.Number); err != nil {
		return nil, err
	}
	if err := json.Unmarshal(stored.form, &stored.report); err != nil {
		return nil, err
	}
	if stored.members, err = s.Committees.Members(ctx, m.Meeting); err != nil {
		return nil, err
	}

	return s.evaluationView(ctx, m, stored, noSitting)
}

// noSitting is the round number used while the evaluation stage is not open. No scoring link is valid in it.
const noSitting = -1

// evaluationTask returns the first unfinished, or else the last, evaluation task of the current round of offers. It
// ignores the tasks of added signers, and returns the zero value if there is none.
func (s *Service) evaluationTask(ctx context.Context, m meeting) (last record.Task, err error) {
	desk, err := s.Reader.CaseDesk(ctx, access.Everything, m.Case)
	for _, t := range desk.Tasks {
		if t.Stage == m.hooks.EvaluationStage && t.Added == "" && !t.OpenedAt.Before(m.tender.Last().From) &&
			!last.Unfinished() {
			last = t
		}
	}
	return last, err
}

// evaluationView returns the standings, members and signs of a report. sitting is the round of the evaluation stage in
// which links are valid.
func (s *Service) evaluationView(
	ctx context.Context, m meeting, c completedReport, sitting int,
) (*rest.Reply[Evaluation], error) {
	standings, err := m.hooks.Standings(ctx, m.Case, c.form, s.Clock.Now())
	v := Evaluation{
		Standings: &standings,
		Members:   []CommitteeMember{},
		Signs:     append([]purchases.Sign{}, c.report.Signs...),
	}

	for _, member := range c.members {
		member.RelabelSheets(listLabels(standings))
		row := CommitteeMember{
			Name:     member.Name,
			Expert:   member.Expert,
			Link:     "sent",
			Sheets:   append([]purchases.ScoreSheet{}, member.Sheets...),
			Asked:    member.Asked,
			Replaced: member.Replaced,
			Reissued: member.Reissued,
		}

		switch {
		case member.Link == nil:
			row.Link = "none"
		case !s.isLinkValid(member.Link, sitting):
			row.Link = "expired"
		case member.Declared():
			row.Link = "used"
		}

		for _, e := range member.History {
			row.History = append(row.History, CommitteeEntry{At: e.At, By: e.By.Name, What: e.What, Text: e.Text})
		}
		v.Members = append(v.Members, row)
	}

	return rest.Answer(v), err
}

// isLinkValid reports whether a scoring link has not expired and was issued in round sitting of the evaluation stage.
func (s *Service) isLinkValid(l *committee.Link, sitting int) bool {
	return l.Sitting == sitting && s.Clock.Engine().Before(l.Until)
}
