package elections

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// The elected chair of a residents' committee should hold the post (the account role) of community director, which
// gets the new committee's tasks. This file detects that the post has not been given to the winner yet.

// withAnnouncedChair returns offices with the director's post as the announced result of an election has filled it.
// It applies once the new committee's work has begun, and until the result is officially filed. While a chair may
// still be elected, the post is left out.
func (s *Service) withAnnouncedChair(
	ctx context.Context, c record.Case, offices []elections.Office,
) ([]elections.Office, error) {
	if !c.State.Open() {
		return offices, nil
	}

	desk, err := s.Reader.CaseDesk(ctx, access.Everything, c.Number)
	hasBegun := slices.ContainsFunc(desk.Tasks, func(t record.Task) bool {
		return t.Stage == elections.AppointmentStage || t.Stage == elections.LeadersStage
	})

	isOnFile := slices.ContainsFunc(desk.Tasks, func(t record.Task) bool {
		return t.Stage == elections.ReviewStage && t.Added == "" && t.Answer == procedure.Agree
	})
	if err != nil || !hasBegun || isOnFile {
		return offices, err
	}

	offices = slices.DeleteFunc(offices, func(o elections.Office) bool { return o.Role == procedure.CommunityDirector })
	ballots, err := s.Counting.ElectionBallots(ctx, c.Number)
	if director, isSettled := count.FindDirectorOffice(ballots); isSettled {
		offices = append(offices, director)
	}

	return offices, err
}

// describeDueDirector says what must change in the director's post after an election. It returns "" if nothing must.
func (s *Service) describeDueDirector(ctx context.Context, kase record.Case) (string, error) {
	form, err := s.Reader.CaseForm(ctx, kase.Number)
	if err != nil {
		return "", err
	}
	due, err := s.findDuePosts(ctx, elections.CommunityOf(form), kase)
	director := slicex.First(due, func(p DuePost) bool { return p.Role == procedure.CommunityDirector })
	return director.Text, err
}

// checkDirector returns why elections.OnDirector is not met, or the zero reason.
func (s *Service) checkDirector(ctx context.Context, number string) (procedure.BlockReason, error) {
	kase, err := s.Reader.Case(ctx, access.Everything, number)
	if err != nil {
		return procedure.BlockReason{}, err
	}
	due, err := s.describeDueDirector(ctx, kase)
	if due == "" {
		return procedure.BlockReason{}, err
	}
	return procedure.BlockReason{
		Code: "election.post",
		Why:  due + "。请系统管理员在「换届后待调整岗位」中确认。",
	}, err
}

// listUnseatedDirectors returns the holders of the director's post whom an election's result gives no seat. They are
// recused from the new committee's tasks, which a clerk or the street then has.
func (s *Service) listUnseatedDirectors(
	ctx context.Context, p procedure.Procedure, number string,
) ([]procedure.Party, error) {
	if _, handsOver := p.Stage(elections.LeadersStage); !handsOver {
		return nil, nil
	}
	ballots, err := s.Counting.ElectionBallots(ctx, number)
	office, _ := count.FindDirectorOffice(ballots)
	if err != nil || len(office.Members) == 0 {
		return nil, err
	}

	form, err := s.Reader.CaseForm(ctx, number)
	if err != nil {
		return nil, err
	}
	post := procedure.Holder{Unit: elections.CommunityOf(form), Role: procedure.CommunityDirector}
	directors, err := s.Cases.Incumbents(ctx, post, s.Clock.Today())
	if err != nil {
		return nil, err
	}

	committee := elections.Office{Members: office.Members}
	return slicex.FilterMap(directors, func(director procedure.Person) (procedure.Party, bool) {
		party := procedure.Party{Kind: elections.Unseated, User: director.User, Why: "不是新一届居民委员会的成员"}
		return party, !committee.MayBeHeldBy(director)
	}), nil
}

// warnOfOutgoingDirector warns on a task of the new committee if it was opened for the director's post, and that has
// not followed the result.
func (s *Service) warnOfOutgoingDirector(
	ctx context.Context, kase record.Case, stage string, b *hook.Brief,
) error {
	desk, err := s.Reader.CaseDesk(ctx, access.Everything, kase.Number)
	isDirectors := func(t record.Task) bool {
		wasMoved := t.Recused != nil && t.Recused.From.Role == procedure.CommunityDirector
		return t.Stage == stage && (wasMoved || t.Post().Role == procedure.CommunityDirector)
	}
	if err != nil || !slices.ContainsFunc(desk.Tasks, isDirectors) {
		return err
	}
	due, err := s.describeDueDirector(ctx, kase)
	if due != "" {
		b.Findings.Warn("election.post", "",
			"%s。请按新一届居民委员会报送的情况登记，无需等待；系统管理员调整岗位后，待办转交新任主任。", due)
	}
	return err
}
