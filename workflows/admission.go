package workflows

import (
	"encoding/json"
	"fmt"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
)

// leaveList takes the matter off the district's list again.
var leaveList = procedure.Cleanup{List: true}

// Admission is the workflow of a department's application, from filing until the matter leaves the list.
func Admission(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var facts admission.Facts
	if err := json.Unmarshal(filing.Facts, &facts); err != nil {
		return procedure.Outcome{}, fmt.Errorf("facts of %s: %w", filing.Case, err)
	}
	c := admissionCase{openCase(ctx, admission.Procedure(), filing, Facts{Title: facts.Title, Communities: facts.Communities}), facts}

	if filing.Resume != nil { // the execution goes on in a new run
		c.OnAbort(leaveList)
		return c.carryOut(filing.Resume.Period)
	}

	c.OnAmend(func(raw json.RawMessage) (Facts, error) {
		var corrected admission.Facts
		err := json.Unmarshal(raw, &corrected)
		c.matter = corrected
		return Facts{Title: corrected.Title, Communities: corrected.Communities}, err
	})

	// What the government has declared an emergency enters at once; unless it is regularised in time it lapses.
	regularised := func() {}
	if facts.Urgent {
		regularised = c.enterAtOnce()
	}

	decision := c.Chain(
		Step{[]procedure.Stage{admission.FormalReview}, accept},
		Side(admission.StreetHearing, admission.CommunityHearing),
		One(admission.JointReview),
		One(admission.Decision),
	)
	c.Stop(c.running(admission.DecisionClock))
	switch decision {
	case procedure.Refuse:
		return c.Close(procedure.Refused, "不予受理")
	case procedure.Abandon:
		return c.Close(procedure.Withdrawn, "申请单位放弃补正")
	case procedure.Object:
		return c.Close(procedure.Rejected, admission.Rejection(c.filing.Figures))
	}

	c.Approve()
	c.Decide(admission.Publication)
	if c.expired("expired-unpublished") {
		return c.Close(procedure.Lapsed, "公布时已经过了事项的结束日期，没有列入清单；仍要开展的，请重新申请")
	}
	c.publish(decision)
	regularised()

	// The money comes first: no community takes the matter on before it has arrived.
	c.Decide(admission.Funding, DueOn(c.matter.Start))
	if c.expired("expired-unfunded") {
		c.cleanUp(leaveList, "到期自动退出")
		return c.Close(procedure.Lapsed, "拨付经费时已经过了事项的结束日期，没有交给社区执行")
	}
	c.Each(c.matter.Communities, func(k Case, unit string) { admissionCase{k, c.matter}.handOver(unit) })
	c.Phase(procedure.Executing, "经费到位，社区已接收，进入执行")
	c.Await(procedure.Waiting{What: "start", For: "等待事项开始", Court: procedure.Time, Outside: true, Until: ptr(c.matter.Start.Start()),
		Basis: admission.Handover.Basis}, never)
	c.Expect(c.term())
	return c.carryOut(1)
}

type admissionCase struct {
	Case
	matter admission.Facts
}

// expired reports whether the matter's last day has passed. Histories from before a change go on regardless.
func (c admissionCase) expired(change string) bool {
	return !c.matter.End.IsZero() && c.day().After(c.matter.End) && c.since(change)
}

// accept is the formal review: the office accepts, refuses, or has the application completed while the clock is paused.
// With the acceptance the 15 working days of the decision begin.
func accept(c Case, again []Option) *round {
	if len(again) > 0 { // the acceptance was taken back: its period has not begun
		c.Stop(c.running(admission.DecisionClock))
	}
	r := c.ask(admission.FormalReview, again...)
	for r != nil && r.answer == procedure.Supplement {
		r = complete(c, r)
	}
	if r != nil && r.answer == procedure.Accept {
		c.Stop(c.running(admission.AcceptanceClock))
		if c.running(admission.DecisionClock) == nil {
			c.Start(admission.DecisionClock, "审批时限", procedure.Span{Figure: admission.DecisionPeriod, Unit: calendar.Workday}, admission.Decision.Basis)
		}
	}
	return r
}

// complete has an application completed while the clock is paused, and reviews it again. The office can take back that it asked
// for more until the applicant has acted, and he what he has sent until the office has.
func complete(c Case, review *round) *round {
	for again := []Option(nil); ; {
		c.Pause(admission.AcceptanceClock, "supplement", procedure.Applicant)
		completed := c.after(review, admission.Correction, again...)
		if completed == nil || completed.answer == procedure.Abandon {
			return completed
		}
		c.Resume(admission.AcceptanceClock)
		if completed.undone != nil {
			review.undone = completed.undone
			return c.ask(admission.FormalReview, keeping(review))
		}
		next := c.after(completed, admission.FormalReview)
		if next == nil || next.undone == nil {
			return next
		}
		completed.undone = next.undone
		again = []Option{keeping(completed)}
	}
}

// enterAtOnce opens the urgent path (紧急通道): communities are told at once, and the matter lapses unless it is regularised.
func (c admissionCase) enterAtOnce() (regularised func()) {
	for _, unit := range c.matter.Communities {
		c.CopyTo("紧急事项先行进入，正在补办手续", admission.Target(), unit)
	}
	return c.Lapse("紧急事项补办时限", procedure.Span{Figure: admission.Regularisation, Unit: calendar.Workday},
		procedure.Basis{Text: "本平台设定：紧急先行的，10 个工作日内补办，逾期失效", Tag: "D"}, "紧急事项逾期未补办手续，已失效")
}

// publish puts the admitted matter on the district's list as a new version, with a notice. The recorder adds the work and its conditions.
func (c admissionCase) publish(decision procedure.Answer) {
	c.OnAbort(leaveList)
	why := "准入"
	if decision == procedure.AgreeIf {
		why = "附条件准入"
	}
	c.PublishList(why+"："+c.matter.Title, []procedure.ListChange{{Op: "add", Item: c.matter.Item(c.filing.Case)}})
}

// handOver gives the matter to one community, which takes it only when the money has arrived.
func (c admissionCase) handOver(unit string) {
	for r := c.ask(admission.Handover, ForCommunity(unit)); r != nil && r.answer == procedure.Missing; r = c.ask(admission.Handover, ForCommunity(unit)) {
		c.Decide(admission.Funding, DueOn(c.matter.Start), About("补拨："+r.tasks[0].seat.UnitName))
	}
	if !c.over() {
		c.executing = append(c.executing, unit)
	}
}

// term is the wait that stands for the execution as a whole.
func (c admissionCase) term() procedure.Waiting {
	w := procedure.Waiting{Wait: "execution", What: "execution", For: "执行期届满", Court: procedure.Time, Outside: true, Basis: admission.Execution}
	if !c.matter.End.IsZero() { // a long-term matter has no last day: it ends when it is revoked
		w.Until = ptr(c.matter.End.End())
	}
	return w
}

// carryOut is the execution: period by period every community reports, complaints are examined, until the matter's day has come.
func (c admissionCase) carryOut(period int) (procedure.Outcome, error) {
	ended, revoked, rest := false, false, false
	c.Together(func(k Case) {
		revoked = admissionCase{k, c.matter}.examine(func() bool { return ended || rest })
	}, func(k Case) {
		for ; !k.over() && !revoked; period++ {
			if rest = k.shouldContinueAsNew(); rest {
				return
			}
			if last := (admissionCase{k, c.matter}).carryOutPeriod(period, func() bool { return revoked }); last {
				break
			}
		}
		ended = true
	})
	if rest && !revoked {
		return c.ContinueAsNew(period)
	}
	c.Settle(c.term())
	if revoked {
		c.cleanUp(leaveList, "撤销准入")
		return c.Close(procedure.Revoked, "查实加码，撤销准入")
	}
	c.cleanUp(leaveList, "到期自动退出")
	c.Expire()
	return c.Close(procedure.Completed, "到期自动退出")
}

// carryOutPeriod has every community report the progress of one period, and waits for the period's end. It reports whether that
// was the last one.
func (c admissionCase) carryOutPeriod(n int, revoked func() bool) (last bool) {
	months := max(int(c.filing.Figures[admission.ProgressInterval]), 1)
	first, end := c.matter.Start.AddMonths((n-1)*months), c.matter.Start.AddMonths(n*months).AddDays(-1)
	if !c.matter.End.IsZero() && !end.Before(c.matter.End) {
		end, last = c.matter.End, true
	}
	subject := fmt.Sprintf("第 %d 期：%s至%s", n, first.Long(), end.Seen(first.Start()))
	c.Each(c.executing, func(k Case, unit string) {
		k.Decide(admission.Progress, ForCommunity(unit), DueOn(end), About(subject), Until(revoked))
	})
	c.park(ptr(end.End()), "等待下一期", revoked)
	return last
}

// examine looks into every report of a community that more is demanded than was admitted (加码). It reports whether the
// admission must be revoked.
func (c admissionCase) examine(ended func() bool) (revoked bool) {
	for !c.over() && !ended() {
		c.park(nil, "等待反映", func() bool { return len(c.complaints) > 0 || ended() })
		if c.over() || len(c.complaints) == 0 {
			continue
		}
		c.caseState.complaints = c.complaints[1:]
		c.CopyTo("社区反映加码", admission.Supervisor(), "")
		if c.Decide(admission.Inquiry, Until(ended)) == procedure.Revoke {
			return true
		}
	}
	return false
}

func ptr[T any](v T) *T { return &v }
