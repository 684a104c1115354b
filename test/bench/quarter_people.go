package main

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/demorolls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/small"
	"gongzhi/internal/record"
	"gongzhi/internal/sampleform"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// answerDay returns the day on which a task is answered: three quarters within three working days, 15 % on
// their last day, and 10 % up to eight working days after it. It depends on no number or id, so people behave
// alike in every release.
func (q *quarterRun) answerDay(m *matter, t record.Task) (day calendar.Date, isLate bool) {
	draw := sha256.Sum256([]byte(m.title + t.Stage + t.Holder.Unit))
	percent := int(draw[0]) * 100 / 256
	soon, _ := q.calendar.AddWorkdays(calendar.DateOf(t.OpenedAt), 1+int(draw[1])%3)
	last, err := calendar.ParseDate(cmp.Or(t.Day, t.Expected))
	switch {
	case err != nil, percent < 75 && soon.Before(last):
		return soon, false
	case percent < 90:
		return last, false
	}
	day, _ = q.calendar.AddWorkdays(last, 1+int(draw[1])%8)
	return day, true
}

// answerTasks answers the required tasks whose answerDay has come.
func (q *quarterRun) answerTasks(ctx context.Context) error {
	for _, number := range slices.Sorted(maps.Keys(q.matters)) {
		m := q.matters[number]
		d, err := q.users[quarterOperator].Case(ctx, number)
		if err != nil {
			return err
		}

		if m.kind == consent.Kind {
			if err := q.castBallots(ctx, m, number, d.Deadlines); err != nil {
				return err
			}
		}

		answered := map[string]bool{} // by stage
		for _, t := range d.Tasks {
			day, isLate := q.answerDay(m, t)
			isIgnored := t.Optional || m.never == t.Stage || m.never == t.Stage+"/"+t.Holder.Unit
			isSettled := t.Sign == procedure.Any && answered[t.Stage]
			if t.State != record.TaskOpen || isIgnored || isSettled || day.After(q.today) {
				continue
			}
			if err := q.answer(ctx, m, t); err != nil {
				return fmt.Errorf("%s, %s: %w", m.title, t.Stage, withFields(err))
			}
			answered[t.Stage] = true
			q.answers++
			if isLate {
				q.late++
			}
		}
	}
	return nil
}

// answer gives the task's first answer, which takes the case forward. An application that will be abandoned is
// sent back instead.
func (q *quarterRun) answer(ctx context.Context, m *matter, t record.Task) error {
	holder, found := slicex.Find(demo.People(), func(p demo.Person) bool {
		holdsPost := slices.Contains(p.Posts, demo.Seat{Unit: t.Holder.Unit, Role: t.Holder.Role})
		return p.Login == t.Holder.User || (t.Holder.User == "" && holdsPost)
	})
	if !found {
		return fmt.Errorf("nobody holds %s", t.Holder.Post())
	}

	u := q.users[holder.Login]
	option := t.Options[0]
	body := map[string]any{"action": procedure.ActAnswer, "answer": option.Answer, "opinion": "已经核对。"}
	if m.never == admission.Supplement.Name {
		body["answer"] = procedure.Supplement
	}
	if fields := q.fieldsFor(m, t); fields != nil {
		m.form = sampleform.Override(m.form, fields)
		body["form"] = m.form
	}

	if option.Attachment {
		file, err := u.Attach(ctx, "附件.pdf", []byte(sampleform.PDF))
		if err != nil {
			return err
		}
		body["files"] = []string{file}
	}

	if m.kind == consent.Kind && t.Stage == "roll" {
		roll, err := ballot.RollFile(demorolls.TingyuRoll(), rules.ByOwner)
		if err != nil {
			return err
		}
		err = u.Upload(ctx, "/polls/"+t.Case+"/roll", "清册.csv", roll,
			map[string]string{"accept": "true", "why": "首次导入"}, nil)
		if err != nil {
			return err
		}
	}

	return u.Act(ctx, t.ID, body)
}

// fieldsFor returns what the holder of a task enters, or nil.
func (q *quarterRun) fieldsFor(m *matter, t record.Task) map[string]any {
	switch {
	case m.kind == small.Kind && t.Stage == small.Acceptance.Name:
		return map[string]any{"accepted_on": q.today, "final": smallAmount}
	case m.kind == small.Kind && t.Stage == small.Payment.Name:
		return map[string]any{"paid_on": q.today, "voucher": t.Case, "invoice": t.Case}
	case m.kind == purchase.Kind && t.Stage == purchase.Need.Name:
		scoring := purchase.ScoringRules{
			Weight:    20,
			Deduction: 10,
			Criteria: []purchases.Criterion{
				{Name: "服务方案", Most: 50, Standard: "送餐、助浴、回访、应急都完整具体的得 50 分，缺一个方面扣 12 分"},
				{Name: "同类业绩", Most: 30, Objective: true, Standard: "近三年每完成一个同类项目得 10 分，最多 30 分"},
			},
		}
		asked := []string{"示例-安康养老", "示例-暖阳服务", "示例-邻里家政"}
		return sampleform.Override(scoring, map[string]any{"survey": q.today, "asked": asked, "heard": "居民希望增加助浴，已采纳。"})
	case m.kind == purchase.Kind && t.Stage == purchase.Invitation.Name:
		return map[string]any{"open": q.today.AddDays(28), "place": "街道办事处 301 室"}
	}
	return nil
}

// castBallots prints the letters of a poll that has opened, and has nine voters in ten agree. It does so once.
func (q *quarterRun) castBallots(ctx context.Context, m *matter, number string, deadlines []record.Deadline) error {
	hasOpened := slices.ContainsFunc(deadlines, func(d record.Deadline) bool { return d.Clock == "voting" })
	if q.hasVoted || !hasOpened {
		return nil
	}

	q.hasVoted = true
	var letters record.Page[struct{ Code string }]
	if err := q.users[m.by].Post(ctx, "/polls/"+number+"/letters", map[string]any{"limit": 200}, &letters); err != nil {
		return err
	}

	for _, l := range letters.Items[:len(letters.Items)*9/10] {
		err := q.resident.Post(ctx, "/vote/cast", map[string]any{"code": l.Code, "choice": ballot.Yes}, nil)
		if err != nil {
			return err
		}
	}

	return nil
}
