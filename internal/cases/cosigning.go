package cases

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// In a co-signing stage (会签), several holders each get a task and all must agree. They must be different people, so
// this file refuses to give anybody a second task in the same round (one pass through the stage).

// CosigningRound returns a key that is equal for all tasks of one co-signing round (会签), or "" if the
// task is not part of one.
func CosigningRound(t record.Task) string {
	if !t.Sign.IsCosigned() || t.Parent != "" {
		return ""
	}
	return fmt.Sprint(t.Case, "/", t.Stage, "/", t.Round)
}

// ErrSecondSeat returns the refusal to give a holder a second task in one co-signing round (会签). stage is
// the stage's title.
func ErrSecondSeat(to procedure.Holder, stage string) *procedure.Error {
	return procedure.Invalidf("target.cosigner",
		"「%s」须由不同人员分别签署，%s已是签署人，不得重复签署。请另选人员；岗位空缺的，请系统管理员任命。",
		stage, to.Post())
}

// checkCosigner refuses to transfer a co-signing task to a holder who has another task of the same round, or to a post
// whose people have all signed or are needed for another task of it.
func (s *Service) checkCosigner(ctx context.Context, loaded Loaded, t record.Task, to procedure.Holder) error {
	round := CosigningRound(t)
	if round == "" {
		return nil
	}

	var taken []string
	for _, o := range loaded.Tasks {
		switch {
		case o.ID == t.ID || CosigningRound(o) != round:
		case o.State == record.TaskDone:
			taken = append(taken, o.ActorUser)
		case o.Unfinished():
			signer := o.Holder
			if o.Owner != nil {
				signer = *o.Owner
			}
			people, err := s.People.Incumbents(ctx, signer, s.Clock.Today())
			switch {
			case err != nil:
				return err
			case signer.IsSame(to):
				return ErrSecondSeat(to, t.Title)
			case len(people) == 1:
				taken = append(taken, people[0].User)
			}
		}
	}

	people, err := s.People.Incumbents(ctx, to, s.Clock.Today())
	if len(people) > 0 &&
		!slices.ContainsFunc(people, func(p procedure.Person) bool { return !slices.Contains(taken, p.User) }) {
		return ErrSecondSeat(to, t.Title)
	}

	return err
}
