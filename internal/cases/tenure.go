package cases

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/rules/identity"
)

// A user who leaves a post (a role in a unit) loses the rights that came with it, but stays barred from the cases in
// which it gave a conflict of interest (see access.Tenure). The server checks both here, because a workflow does not
// know who holds which post, and only compares logins.

// holderActions are the actions on a task that belong to its holder.
var holderActions = []procedure.Action{
	procedure.ActAnswer, procedure.ActReply, procedure.ActTransfer, procedure.ActDelegate, procedure.ActAddBefore,
	procedure.ActAddAfter, procedure.ActRemoveSigner, procedure.ActTakeBack, procedure.ActRead,
}

// requirePost refuses c if the user no longer holds the post that it needs: the filer's to withdraw, the purchase
// agent's to amend, or the holder's to act on a task. Residents, and operators who transfer a task, are exempt.
func (loaded Loaded) requirePost(c procedure.Command) *procedure.Error {
	if c.Action == procedure.ActWithdraw {
		if _, filer := loaded.applicantActor(); !filer {
			return procedure.NotInitiator(loaded.Case.UnitName, loaded.Case.IsPersonal())
		}
		return nil
	}

	if c.Action == procedure.ActAmend && c.Actor.Role == procedure.PurchaseAgent {
		if !slices.ContainsFunc(loaded.Tasks, func(t record.Task) bool {
			return t.Unfinished() && loaded.HoldsTask(t)
		}) {
			return procedure.Errorf(procedure.Forbidden, "amend.not_decider",
				"您已不在%s的原岗位，无法继续代理本次采购。", loaded.Case.UnitName)
		}
		return nil
	}

	i := slices.IndexFunc(loaded.Tasks, func(t record.Task) bool { return t.ID == c.Task })
	if i < 0 || !slices.Contains(holderActions, c.Action) || c.Actor.Role == procedure.Resident {
		return nil
	}
	t := loaded.Tasks[i]
	if loaded.HoldsTask(t) || (c.Action == procedure.ActTransfer && c.Actor.Role == procedure.Operator) {
		return nil
	}

	if c.Action == procedure.ActAnswer && loaded.answersBesideHolder(t) {
		return loaded.checkClerkAnswer(t, c.Answer)
	}

	if c.Action == procedure.ActRead && t.Owner != nil {
		if _, lent := loaded.Who.ActorFor(*t.Owner, loaded.Case.Kind); lent {
			return nil
		}
	}

	no := procedure.NotHolder(t.Holder)
	no.Message = "您已不在" + t.Holder.UnitName + "的原岗位，无法继续办理本待办。请联系运行监控人员改派。"
	return no
}

// RequireHolder returns why the session may not work on a task, or nil.
func (loaded Loaded) RequireHolder(t record.Task) *procedure.Error {
	by := loaded.actorForAnswer(t)
	if no := loaded.WithSnapshot().Snapshot.CheckHolder(t.ID, by); no != nil || loaded.answersBesideHolder(t) {
		return no
	}
	return loaded.requirePost(procedure.Command{Action: procedure.ActAnswer, Task: t.ID, Actor: by})
}

// withPastStaff returns parties, plus the users who have worked in a party's unit since the case was filed (only those
// of the party's name, if it has one). They stay parties when they leave the unit, or when it is merged.
func (s *Service) withPastStaff(
	ctx context.Context, number string, parties []procedure.Party,
) ([]procedure.Party, error) {
	all := slices.Clone(parties)
	staff := map[string][]record.User{}
	for _, party := range parties {
		if party.User != "" {
			continue
		}
		if _, read := staff[party.Unit]; !read {
			users, err := s.People.StaffSinceFiling(ctx, number, party.Unit, s.Clock.Today())
			if err != nil {
				return nil, err
			}
			staff[party.Unit] = users
		}
		for _, u := range staff[party.Unit] {
			if party.Name == "" || identity.SameName(party.Name, u.Name) {
				all = append(all, procedure.Party{Kind: party.Kind, User: u.ID, Why: party.Why})
			}
		}
	}

	return all, nil
}

// MayReadUpload reports whether the user may read an attachment that belongs to no case yet. Only its uploader may.
// An uploader who has lost a post since the upload must still hold a post, other than a read-only one, in the
// attachment's unit.
func MayReadUpload(who *access.Principal, a record.Attachment) bool {
	tenure := who.Tenure()
	acts := func(r procedure.Role) bool { return !r.IsReadOnly() }
	return a.By == who.User.ID && (tenure.KeptAllPostsSince(a.Unit, a.At) || tenure.Holds(a.Unit, acts))
}

// MayReadDraft reports whether the user may still read one of their own drafts. A user who has lost a post since saving
// it must still hold a post that could submit it.
func (s *Service) MayReadDraft(ctx context.Context, d record.Draft) (bool, error) {
	tenure := access.From(ctx).Tenure()
	if tenure.KeptAllPostsSince(d.Unit, d.Saved) {
		return true, nil
	}

	task, answer := d.AnsweredTask()
	if !answer {
		p, _ := s.Procedure(d.Kind)
		return tenure.Holds(d.Unit, func(r procedure.Role) bool {
			return p.CanBeStartedBy(r) || r == procedure.Assistant
		}), nil
	}

	loaded, t, err := s.LoadTask(ctx, task)
	if procedure.AsError(err) != nil {
		return false, nil
	}
	return err == nil && loaded.answersTask(t), err
}
