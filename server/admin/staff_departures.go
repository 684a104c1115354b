package admin

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/notify"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/staff"
)

// This file handles the departures of a staff import: existing appointments that the uploaded spreadsheet no longer
// lists. The import can end them, and hand their open tasks to a successor.

// markGuardedDepartures marks the departures that the import may not end, because that needs a second person's
// approval. It also clears the successor where that would be the administrator who runs the import.
func (s *Service) markGuardedDepartures(ctx context.Context, departures []staff.Departure) error {
	for i, d := range departures {
		guarded, err := s.findGuardedPost(ctx, d.Posts, overseers)
		if err != nil {
			return err
		}
		departures[i].Stays = guarded != nil
		if d.Successor == access.From(ctx).User.ID {
			departures[i].Successor, departures[i].SuccessorName = "", ""
		}
	}
	return nil
}

// selectDepartures returns the departures that an import can end, except those whose ids are listed in keep. It refuses
// an unknown id, because the appointment that the user meant to keep would otherwise be ended.
func selectDepartures(all []staff.Departure, keep string) ([]staff.Departure, error) {
	kept := strings.Fields(strings.ReplaceAll(keep, ",", " "))
	for _, id := range kept {
		if !slices.ContainsFunc(all, func(d staff.Departure) bool { return d.ID == id }) {
			return nil, procedure.Conflictf("staff.moved", "拟保留的岗位不在核对名单中。请重新选择文件核对。")
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(d staff.Departure) bool {
		return d.Stays || slices.Contains(kept, d.ID)
	}), nil
}

// listTasksInPost returns the open tasks of a departure's post, and those that its holder has by name in it.
func (s *Service) listTasksInPost(ctx context.Context, d staff.Departure) ([]cases.HandedTask, error) {
	grant := record.Grant{Holders: []procedure.Holder{{User: d.User}}}
	for _, p := range d.Posts {
		grant.Holders = append(grant.Holders, procedure.Holder{Unit: p.Unit, Role: p.Role})
	}
	tasks, err := s.listTasksOf(ctx, grant)
	return slices.DeleteFunc(tasks, func(t cases.HandedTask) bool {
		isOfPost := t.Role == "" || slices.ContainsFunc(d.Posts, access.InRole(t.Role))
		return t.Unit != d.Unit || !isOfPost
	}), err
}

// describeRunningWork sets the Work of each departure. The departures of one unit follow each other.
func (s *Service) describeRunningWork(ctx context.Context, departures []staff.Departure) (err error) {
	var open []record.Case
	for i := range departures {
		d := &departures[i]
		if i == 0 || d.Unit != departures[i-1].Unit {
			open, err = record.ReadAll(func(after string) (record.Page[record.Case], error) {
				return s.Reader.Cases(ctx, access.From(ctx).Scope, record.CaseFilter{
					Unit:  d.Unit,
					Open:  new(true),
					After: after,
					Limit: 200,
				})
			})
			if err != nil {
				return err
			}
		}

		for _, c := range open {
			isOfPost := c.InitiatorRole == "" || slices.ContainsFunc(d.Posts, access.InRole(c.InitiatorRole))
			if c.Initiator == d.User && c.Unit == d.Unit && isOfPost {
				d.Work = append(d.Work, "发起的 "+c.Number+"「"+notify.TitleOf(c)+"」")
			}
		}

		tasks, err := s.listTasksInPost(ctx, *d)
		if err != nil {
			return err
		}
		for _, t := range tasks {
			d.Work = append(d.Work, "待办 "+t.Case+"「"+t.Title+"」")
		}
	}
	return nil
}

// handOverDepartures gives the open tasks of the ended posts to the successors, and returns a sentence for each task
// that has found none. The import is stored by now, so an error is only reported in such a sentence.
func (s *Service) handOverDepartures(ctx context.Context, v StaffReport) (left []string) {
	for _, d := range v.ending {
		call := idempotency.ForKey("staff." + v.Fingerprint).Part(d.ID)
		tasks, err := s.handOverDeparture(ctx, call, d)
		if err != nil {
			s.Logger.ErrorContext(ctx, "the work of an ended post has not been handed over", "error", err)
			left = append(left, d.Name+"的待办未全部移交，请在其账号中「交接工作」")
		}
		for _, t := range tasks {
			if t.Refused != "" {
				left = append(left, fmt.Sprintf("%s的待办 %s「%s」未移交：%s", d.Name, t.Case, t.Title, t.Refused))
			}
		}
	}
	return left
}

// handOverDeparture transfers the tasks of one ended appointment, and returns them. A person who stays in the
// unit keeps those of his own requests.
func (s *Service) handOverDeparture(
	ctx context.Context, call idempotency.Call, d staff.Departure,
) ([]cases.HandedTask, error) {
	tasks, err := s.listTasksInPost(ctx, d)
	if err != nil {
		return nil, err
	}

	kept, err := s.currentPostsIn(ctx, d.User, d.Unit)
	if err != nil {
		return nil, err
	}

	tasks = slices.DeleteFunc(tasks, func(t cases.HandedTask) bool {
		holder := procedure.Holder{Unit: t.Unit, Role: t.Role, User: d.User}
		stillActs := slices.ContainsFunc(kept.Posts, func(p record.Post) bool {
			return access.ConfersRights(p, holder, nil)
		})
		return stillActs || (!t.Named && d.Successor == "")
	})

	_, stays := chooseReceivingPost(kept.Posts, d.Unit)
	byReceiver := map[string][]cases.HandedTask{}
	for _, t := range tasks {
		kase, err := s.Cases.Reader.Case(ctx, access.Everything, t.Case)
		if err != nil {
			return nil, err
		}
		receiver := d.Successor
		if stays && t.Named && kase.IsPersonal() && kase.Initiator == d.User {
			receiver = d.User
		}
		byReceiver[receiver] = append(byReceiver[receiver], t)
	}

	tasks = byReceiver[""]
	for i := range tasks {
		tasks[i].Refused = "无法根据人员表确定接任人，请在其账号中「交接工作」。"
	}
	delete(byReceiver, "")

	for login, received := range byReceiver {
		to, err := s.currentPostsIn(ctx, login, d.Unit)
		if err != nil {
			return tasks, err
		}
		err = s.transferTasks(ctx, call, received, d.User, to, to.Posts, "人员表中已不再担任"+d.UnitName+"的"+d.Post)
		if err != nil {
			return tasks, err
		}
		tasks = append(tasks, received...)
	}

	return tasks, nil
}

// currentPostsIn returns an account with only the posts that it holds in a unit today.
func (s *Service) currentPostsIn(ctx context.Context, login, unit string) (record.User, error) {
	u, _, err := s.Reader.UserByLogin(ctx, login)
	today := s.Clock.Today()
	u.Posts = slices.DeleteFunc(u.Posts, func(p record.Post) bool {
		return p.Unit != unit || p.From > today || p.Ended(today)
	})
	return u, err
}
