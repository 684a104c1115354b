package admin

import (
	"context"
	"errors"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/notify"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/staff"
	"gongzhi/server/rest"
)

// OpenWork is what a departing user has to hand over (交接).
type OpenWork struct {
	Posts []record.Post      `json:"posts"`
	Stays []record.Post      `json:"stays" doc:"the posts that are not handed over: those of the three officers, others that need a second person, and those of other areas"`
	Tasks []cases.HandedTask `json:"tasks"`
}

// Handover names the successor.
type Handover struct {
	To     string `json:"to" minLength:"1" maxLength:"64"`
	Reason string `json:"reason" maxLength:"500" text:"lines"`
}

// getOpenWork returns the posts and tasks that a departing user has to hand over.
func (s *Service) getOpenWork(ctx context.Context, in *rest.IDPath) (*rest.Reply[OpenWork], error) {
	return rest.ReplyOf(s.collectOpenWork(ctx, in.ID))
}

// collectOpenWork returns the posts and open tasks that a user can hand over, and the posts that cannot be handed over.
func (s *Service) collectOpenWork(ctx context.Context, login string) (w OpenWork, err error) {
	u, err := s.findUserInArea(ctx, login)
	if err != nil {
		return w, err
	}

	units := access.From(ctx).Units()
	grant := record.Grant{Holders: []procedure.Holder{{User: u.ID}}} // also the user's tasks from posts that have ended
	for _, p := range u.Posts {
		guarded := slices.ContainsFunc(dutiesOf(p, u.Posts), access.InRole(protectedRoles...))
		if guarded {
			if guarded, err = s.areDutiesSeparatedAt(ctx, p.Unit); err != nil {
				return w, err
			}
		}
		switch {
		case p.Ended(s.Clock.Today()):
		case units[p.Unit].MergedInto != "": // its tasks follow the post in the successor unit
			grant.Holders = append(grant.Holders, procedure.Holder{Unit: p.Unit, Role: p.Role})
		case guarded || slices.Contains(procedure.SeparatedRoles(), p.Role) ||
			!access.InArea(units[p.Unit], access.From(ctx).Area):
			w.Stays = append(w.Stays, p)
		default:
			w.Posts = append(w.Posts, p)
			grant.Holders = append(grant.Holders, procedure.Holder{Unit: p.Unit, Role: p.Role})
		}
	}

	w.Tasks, err = s.listTasksOf(ctx, grant)
	return w, err
}

// listTasksOf returns the open tasks of some holders in the administrator's area.
func (s *Service) listTasksOf(ctx context.Context, grant record.Grant) (handed []cases.HandedTask, _ error) {
	units := access.From(ctx).Units()
	tasks, err := record.ReadAll(func(after string) (record.Page[record.Task], error) {
		return s.Reader.Tasks(ctx, record.Scope{grant}, record.TaskFilter{
			Box:   record.BoxTodo,
			After: after,
			Limit: 200,
		})
	})

	for _, t := range tasks {
		if access.InArea(units[t.Holder.Unit], access.From(ctx).Area) {
			handed = append(handed, cases.HandedTask{
				Task:  t.ID,
				Case:  t.Case,
				Title: t.Title,
				Day:   t.Day,
				Named: t.Holder.User != "",
				Unit:  units.Successor(t.Holder.Unit),
				Role:  t.Holder.Role,
			})
		}
	}

	return handed, err
}

// handOver gives a departing user's posts to a successor atomically, then transfers each task assigned to that
// user by name. The response marks the transfers that were refused or are pending; a repeated call tries the
// remaining tasks again.
func (s *Service) handOver(ctx context.Context, in *rest.IDBody[Handover]) (*rest.Reply[OpenWork], error) {
	w, err := s.collectOpenWork(ctx, in.ID)
	if err != nil {
		return nil, err
	}

	to, err := s.findUserInArea(ctx, in.Body.To)
	if err != nil {
		return nil, err
	}

	today, reason := s.Clock.Today(), strings.TrimSpace(in.Body.Reason)
	seats := slices.DeleteFunc(slices.Concat(w.Posts, to.Posts), func(p record.Post) bool {
		return p.From > today || p.Ended(today)
	})
	switch {
	case reason == "":
		return nil, procedure.Invalidf("opinion.required", "请填写交接原因。")
	case to.ID == in.ID || to.ID == access.From(ctx).User.ID:
		return nil, procedure.Invalidf("target.self", "接任人不得为移交人或您本人。")
	case to.Disabled || len(seats) == 0:
		return nil, procedure.Invalidf("target.unfit", "%s的账号已停用或暂无岗位，无法接任。", to.Title())
	}

	known, err := staff.LoadKnown(ctx, s.Reader, access.From(ctx).Area, today)
	if err != nil {
		return nil, err
	}

	change := record.Staffing{Ends: map[string]string{}}
	for _, p := range w.Posts {
		change.Ends[p.ID] = calendar.DateOf(s.Clock.Now()).AddDays(-1).String()
		if p.Superior == to.ID || known.Ranks().IsAbove(to.ID, p.Superior) {
			p.Superior = ""
		}
		p.ID = ""
		p.User = to.ID
		p.From = max(p.From, today)
		change.Posts = append(change.Posts, p)
	}
	defer s.Cases.Reseater().StaffChanged(ctx)

	if err := s.People.ApplyStaffing(ctx, change); err != nil {
		return nil, err
	}
	return rest.Answer(w), s.transferTasks(ctx, rest.CallOf(ctx), w.Tasks, in.ID, to, seats, reason)
}

// transferTasks hands a leaver's tasks to a successor who holds seats, and audits that. It marks in tasks the transfers
// that were refused or are pending.
func (s *Service) transferTasks(
	ctx context.Context,
	call idempotency.Call,
	tasks []cases.HandedTask,
	leaver string,
	to record.User,
	seats []record.Post,
	reason string,
) error {
	waiting, cancel := context.WithTimeout(ctx, redateBudget)
	defer cancel()
	if err := s.notifySuccessor(ctx, call, tasks, to.ID); err != nil {
		return err
	}

	for i, t := range tasks {
		if !t.Named {
			continue
		}

		seat, acts := chooseReceivingPost(seats, t.Unit)
		if !acts {
			tasks[i].Refused = to.Title() + "的岗位仅有查阅权限。请移交他人，或联系运行监控人员改派。"
			continue
		}

		target := procedure.Holder{Unit: seat.Unit, UnitName: seat.UnitName, User: to.ID, UserName: to.TitleInUnit()}
		if err := s.Cases.CheckSuccessor(ctx, t, target); rest.Refusal(err) != "" {
			tasks[i].Refused = rest.Refusal(err) + "请联系运行监控人员改派该待办。"
			continue
		} else if err != nil {
			return err
		}

		transfer := procedure.Command{
			Case:   t.Case,
			Task:   t.Task,
			Action: procedure.ActTransfer,
			Actor:  access.From(ctx).Actor(),
			Leaver: leaver,
			Target: &target,
		}

		c, err := s.Cases.Store(ctx, call.Part(t.Task), record.Command{
			Command: transfer,
			Opinion: "工作交接：" + reason,
		})
		if err != nil {
			return err
		}

		err = s.Cases.SendAndSettle(waiting, *c)
		switch refusal := procedure.AsError(err); {
		case refusal != nil:
			tasks[i].Refused = refusal.Message
		case errors.Is(err, cases.ErrUnconfirmed):
			tasks[i].Pending = true
		case err != nil:
			return err
		}
	}

	return s.Audit.WriteAudit(ctx, record.AuditEntry{
		Kind:    record.AuditPost,
		What:    "交接工作",
		Thing:   leaver,
		Changes: []record.AuditChange{{Name: "接手人", After: to.Title()}, {Name: "原因", After: reason}},
	})
}

// chooseReceivingPost returns the post among seats in which a successor receives a task that was assigned by name. It
// prefers a post in unit, the task's unit, and never returns a read-only one.
func chooseReceivingPost(seats []record.Post, unit string) (seat record.Post, found bool) {
	for _, p := range seats {
		if !p.Role.IsReadOnly() && (!found || p.Unit == unit) {
			seat, found = p, true
		}
	}
	return seat, found
}

// notifySuccessor queues a message to successor for each task that belongs to a post, since no case event
// reports its new holder.
func (s *Service) notifySuccessor(
	ctx context.Context, call idempotency.Call, tasks []cases.HandedTask, successor string,
) error {
	var messages []notify.Message
	for _, handed := range tasks {
		if handed.Named {
			continue
		}

		t, err := s.Cases.Reader.Task(ctx, access.Everything, handed.Task)
		if err != nil {
			return err
		}
		kase, err := s.Cases.Reader.Case(ctx, access.Everything, t.Case)
		if err != nil {
			return err
		}

		m := notify.HandoverMessage("handover."+call.Key, kase, t.AsOwed(), successor, access.From(ctx).User.Title(),
			s.Clock.Now())

		// a newcomer to the post gets a day of his own, with another message
		if t.Day < s.Clock.Today() && !t.CanPay() {
			m.Day = ""
		}
		p, _ := s.Cases.Procedure(t.Kind)
		m.Emergency = p.Public && kase.IsEmergency()
		messages = append(messages, m)
	}
	return s.Outbox.QueueMessages(ctx, messages)
}
