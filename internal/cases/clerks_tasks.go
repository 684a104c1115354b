package cases

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A clerical task needs the rights of an organiser or a clerk (see clerks.go), which holding the task does not give.
// This file is about the receiver of such a task in a transfer (转办): who could do it, and who is named for it.

// Fitness says whether a person could do a clerical task.
type Fitness string

// The kinds of fitness.
const (
	Able     Fitness = "able"
	Nameable Fitness = "nameable" // able once the session has named the person as a clerk
	Unable   Fitness = "unable"
)

// Receiver is a person to whom a clerical task might be transferred.
type Receiver struct {
	Colleague
	Unit     string  `json:"unit" doc:"the code of the person's unit, to send in target"`
	UnitName string  `json:"unit_name" doc:"the name of that unit"`
	Fitness  Fitness `json:"fitness" enum:"able,nameable,unable" doc:"the person's fitness for the task. able: has the rights; nameable: gets them if the transfer sets name_clerk; unable: could not do it"`
	Why      string  `json:"why,omitempty" doc:"the reason why the person is unable, in Chinese"`
}

// Receivers says who could do a task after a transfer.
type Receivers struct {
	Clerical bool       `json:"clerical" doc:"whether the task needs the rights of an organiser or a clerk; otherwise nobody is listed"`
	Items    []Receiver `json:"items" doc:"the people of the organising unit, and those of its street who are able, without the session's user"`
	Others   string     `json:"others,omitempty" doc:"the reason why nobody else could do the task, in Chinese"`
}

// isClerical reports whether the holder of a task needs the rights of an organiser or a clerk. A helper and an added
// signer only give an opinion.
func (loaded Loaded) isClerical(t record.Task) bool {
	return loaded.Proc.Clerks.IsClerical(t.Stage) && t.IsDeciding()
}

// isAbleByPost reports whether one of some posts has the rights that a clerical task needs.
func (loaded Loaded) isAbleByPost(t record.Task, posts []record.Post, units record.Tree) bool {
	roles := loaded.Proc.Organisers
	if t.Stage == voting.SecondEntryStage {
		roles = access.Enterers(loaded.Proc)
	}
	if loaded.Proc.Clerks.HoldTasks {
		roles = []procedure.Role{loaded.communityPost(t.Stage).Role, procedure.StreetOffice}
	}
	return slices.ContainsFunc(posts, func(p record.Post) bool {
		return access.Serves(p, roles, loaded.clerkUnit.Code, units)
	})
}

// whyOthersAreUnable returns the sentence that says who can do a clerical task.
func (loaded Loaded) whyOthersAreUnable(t record.Task) string {
	return "「" + t.Title + "」仅限组织者和在" + loaded.clerkUnit.Name + "任职的经办人办理。"
}

// fitnessFor returns whether a user could do a clerical task and, if not, why. limit is from loadClerkLimit.
func (loaded Loaded) fitnessFor(t record.Task, user record.User, limit string) (_ Fitness, why string) {
	if loaded.isAbleByPost(t, access.HeldOn(user.Posts, loaded.today()), loaded.Who.Units()) {
		return Able, ""
	}
	if limit != "" {
		return Unable, limit
	}
	if isActiveClerk(loaded.clerks, user.ID) {
		return Able, ""
	}

	if refusal := loaded.checkNameable(user); refusal != nil {
		return Unable, refusal.Message
	}
	if _, refusal := loaded.namingActor(); refusal != nil {
		return Unable, user.Name + "不是本件经办人。" + refusal.Message
	}
	return Nameable, ""
}

// TaskReceivers returns who could do a task after a transfer. It refuses a user who may not transfer the task.
func (s *Service) TaskReceivers(ctx context.Context, id string) (*Receivers, error) {
	loaded, t, err := s.LoadTask(ctx, id)
	if err != nil {
		return nil, err
	}
	if refusal := loaded.WithSnapshot().reassignAction(t, procedure.ActTransfer, "").refusal; refusal != nil {
		return nil, refusal
	}
	if !loaded.isClerical(t) {
		return &Receivers{}, nil
	}

	limit, err := s.loadClerkLimit(ctx, loaded)
	if err != nil {
		return nil, err
	}

	receivers := Receivers{Clerical: true, Others: loaded.whyOthersAreUnable(t)}
	units := loaded.Who.Units()
	listed := map[string]bool{loaded.Who.User.ID: true}
	own := units.Successor(loaded.clerkUnit.Code)
	for _, unit := range []string{own, cmp.Or(units.StreetOf(own), own)} {
		users, err := s.People.Users(ctx, record.UserFilter{Unit: unit, InUse: true})
		if err != nil {
			return nil, err
		}

		for _, user := range users {
			posts := loaded.postsInUnit(user, unit)
			receiver := Receiver{Colleague: newColleague(user, posts), Unit: unit, UnitName: units[unit].Name}
			receiver.Fitness, receiver.Why = loaded.fitnessFor(t, user, limit)
			isOffered := len(posts) > 0 && (unit == own || receiver.Fitness == Able)
			if isOffered && !listed[user.ID] {
				listed[user.ID] = true
				receivers.Items = append(receivers.Items, receiver)
			}
		}
	}
	return &receivers, nil
}

// planReceiverRights prepares the naming that a transfer asks for. Without one, it warns if the receiver cannot do the
// task.
func (r *taskRequest) planReceiverRights(ctx context.Context) error {
	isTransfer := r.command.Action == procedure.ActTransfer
	switch {
	case r.sent.NameClerk && (!isTransfer || r.command.Target.User == ""):
		return procedure.Invalidf("clerk.unexpected", "仅转办给具体人员时可同时指定经办人。")
	case r.sent.NameClerk:
		return r.planNamingOfReceiver(ctx)
	case isTransfer && r.loaded.isClerical(r.task):
		return r.warnOfUnableReceiver(ctx)
	}
	return nil
}

// planNamingOfReceiver prepares the change that adds the receiver to the clerks. It refuses if the receiver still could
// not do the task.
func (r *taskRequest) planNamingOfReceiver(ctx context.Context) error {
	staying := slicex.FilterMap(r.loaded.clerks, func(c record.Clerk) (string, bool) { return c.User, c.Active })
	change, err := r.service.planClerkChange(ctx, r.loaded, append(staying, r.command.Target.User))
	if err != nil {
		return err
	}

	limit, err := r.service.loadClerkLimit(ctx, r.loaded)
	if err != nil {
		return err
	}
	if limit != "" && r.loaded.isClerical(r.task) {
		return procedure.Invalidf("clerk.unfit", "%s", limit)
	}

	r.prepared.clerks = &change
	return nil
}

// warnOfUnableReceiver adds a note to the result if the receiver of a clerical task lacks the rights for it.
func (r *taskRequest) warnOfUnableReceiver(ctx context.Context) error {
	to := *r.command.Target
	isAble := r.loaded.isAbleByPost(r.task, []record.Post{{Unit: to.Unit, Role: to.Role}}, r.loaded.Who.Units())
	why := r.loaded.whyOthersAreUnable(r.task)

	if to.User != "" {
		user, _, err := r.service.People.UserByLogin(ctx, to.User)
		if err != nil {
			return err
		}
		limit, err := r.service.loadClerkLimit(ctx, r.loaded)
		if err != nil {
			return err
		}
		fitness, reason := r.loaded.fitnessFor(r.task, user, limit)
		isAble, why = fitness == Able, cmp.Or(reason, "请指定其为本件经办人。")
	}

	if !isAble {
		r.prepared.notes.Warn("transfer.unable", "", "%s目前无法办理本待办。%s", to.Post(), why)
	}
	return nil
}
