package ops

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// UnmannedTask is a task that nobody can act on.
type UnmannedTask struct {
	record.Task
	Disabled string // name of the person who holds the post and whose account is disabled; empty: the post is vacant
	District string // the district of the holder's unit
	Path     string // the path of the holder's unit
}

// UnmannedTasks reads what UnmannedDetector needs.
type UnmannedTasks interface {
	// UnmannedTasks returns the open tasks that nobody can act on, on a civil day: no enabled account holds the post,
	// the named holder has left it or is disabled, or all holders are recused.
	UnmannedTasks(ctx context.Context, day string) ([]UnmannedTask, error)
}

// UnmannedDetector finds vacant posts with open tasks (无人可办). It uses today's posts, so an appointment resolves
// the incident at once, and a later vacancy is found like one that existed when the task opened.
type UnmannedDetector struct {
	Tasks UnmannedTasks
}

// Kind returns Unmanned.
func (UnmannedDetector) Kind() Kind { return Unmanned }

// Detect groups the tasks that nobody can act on into findings. A role that is vacant in several units of a
// district is one finding.
func (d UnmannedDetector) Detect(ctx context.Context, now time.Time) ([]Finding, error) {
	tasks, unread := d.Tasks.UnmannedTasks(ctx, calendar.DateOf(now).String())
	if err := each.IgnoreBadItems(unread); err != nil {
		return nil, err
	}

	posts := map[string][]UnmannedTask{}
	var order []string
	for _, t := range tasks {
		cause := "post/" + t.Holder.Unit + "/" + string(t.Holder.Role)
		if t.Disabled == "" && t.District != "" {
			cause = "vacant/" + t.District + "/" + string(t.Holder.Role)
		}
		if t.Holder.User != "" {
			cause = "user/" + t.Holder.User
		}
		if t.AllRecused { // the post is held: only this case is affected
			cause = "recused/" + t.ID
		}
		if posts[cause] == nil {
			order = append(order, cause)
		}
		posts[cause] = append(posts[cause], t)
	}

	found := make([]Finding, 0, len(order))
	for _, cause := range order {
		found = append(found, newUnmannedFinding(cause, posts[cause]))
	}
	return found, unread
}

// newUnmannedFinding returns one finding for tasks (at least one) that nobody can act on for the same cause.
func newUnmannedFinding(cause string, tasks []UnmannedTask) Finding {
	first := tasks[0]
	f := Finding{
		Cause:       cause,
		Responsible: first.Holder.UnitName,
		Unit:        first.Holder.Unit,
		Facts: map[string]string{
			"unit": first.Holder.Unit,
			"role": string(first.Holder.Role),
			"user": first.Holder.User,
		},
	}

	var stages []string
	units := map[string]string{} // names by path
	for _, t := range tasks {
		units[t.Path] = t.Holder.UnitName
		f.Cases = append(f.Cases, Affected{Number: t.Case, Title: t.CaseTitle, Task: t.ID})
		stages = record.AppendOnce(stages, t.Title)
		// Only a task that is marked unmanned has a known start. For the others Merge uses the first sighting.
		if since := *cmp.Or(t.VacatedAt, &t.OpenedAt); t.Unmanned && (f.Since.IsZero() || since.Before(f.Since)) {
			f.Since = since
		}
	}

	what := "「" + stages[0] + "」"
	if len(stages) > 1 {
		what += fmt.Sprintf("等 %d 个环节", len(stages))
	}

	before := what + "无人可办："
	who, why := describePost(first.Holder), "空缺"
	reason := Vacant
	switch {
	case first.AllRecused:
		who, why = first.Holder.Post(), "应当回避，且上级无人可接办"
		reason = Recused
	case first.Holder.IsMissing():
		who, why = "「"+first.Holder.PostTitle()+"」岗位", "尚无单位设立，请系统管理员任命"
	case first.Disabled != "":
		who, why = first.Disabled, "已停用"
		reason = Disabled
		if post := first.Post(); post.Role != "" {
			before += describePost(post) + "的"
		}
	case first.Holder.User != "" && first.Holder.Role == procedure.Service:
		who, why = first.Holder.Title(), "已停用或无答复权限"
		reason = Disabled
	case first.Holder.User != "":
		who, why = first.Holder.Title(), "已不在原岗位"
		reason = Departed
	case len(units) > 1:
		paths := sortedKeys(units)
		names := slicex.Map(paths, func(path string) string { return units[path] })
		f.Responsible = fmt.Sprintf("%s等 %d 个单位", names[0], len(names))
		f.Unit = commonUnit(paths[0], paths[len(paths)-1])
		f.Facts["unit"], f.Facts["units"] = f.Unit, strings.Join(names, "、")
		who = f.Responsible + "的「" + first.Holder.PostTitle() + "」岗位"
	}

	f.Facts[factReason] = string(reason)
	after := why
	if len(tasks) > 1 {
		after += fmt.Sprintf("，涉及 %d 项待办", len(tasks))
	}
	f.Sentence = emphasisedSentence(wording.ToneRed, before, who, after+"。")
	return f
}

// describePost returns the unit and the post of a holder.
func describePost(h procedure.Holder) string {
	return h.UnitName + "的「" + h.PostTitle() + "」岗位"
}

// commonUnit returns the code of the deepest unit that the unit paths a and b share, or "" if they share none.
func commonUnit(a, b string) (code string) {
	left, right := strings.Split(strings.Trim(a, "/"), "/"), strings.Split(strings.Trim(b, "/"), "/")
	for i := 0; i < min(len(left), len(right)) && left[i] == right[i]; i++ {
		code = left[i]
	}
	return code
}
