package cases

import (
	"strings"
	"testing"

	"gongzhi/calendar"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

func TestARefusedCaseQuotesTheOpinionThatRefusedIt(t *testing.T) {
	t.Parallel()
	objected := func(opinion string) func(*sample) {
		return func(s *sample) {
			officeAgreed(s)
			s.task.Answer = procedure.Object
			s.task.Opinion = opinion
			s.task.ClosedAt = new(noonOf(13))
		}
	}
	headAgreedOn := func(day int, seq int64) func(*sample) {
		return func(s *sample) {
			headAgreed(s)
			s.other.Opinion = "同意"
			s.other.ClosedAt = new(noonOf(day))
			s.other.Seq = seq
		}
	}
	objectionIs := func(effect procedure.Effect, isDanger bool) func(*sample) {
		return func(s *sample) { s.task.Options[1].Effect, s.task.Options[1].Danger = effect, isDanger }
	}
	handsOutWork := func(s *sample) { s.Proc.WorkAcceptance = &procedure.StageAnswer{} }
	headBinds := func(s *sample) { s.Proc.Stages[1].Binding = true }
	longest := strings.Repeat("无", 200)
	rule := ruleOf(
		t,
		func(s *sample) string { return s.Standing().FindRefusalReason() },
		caseIs(procedure.Refused),
		objected("没有依据"),
	)

	rule.gives("没有依据", "a refused case")
	rule.gives("没有依据", "a rejected case", caseIs(procedure.Rejected))
	rule.gives("", "a completed case", caseEnded)
	rule.gives("", "the answer was taken back", taskReopened)
	rule.gives("", "the answer has no time", func(s *sample) { s.task.ClosedAt = nil })
	rule.gives("", "an added signer only advises", taskOfSigner)
	rule.gives("没有依据", "an answer that stops without a warning", objectionIs(procedure.Stop, false))
	rule.gives("没有依据", "a negative answer that leads on", objectionIs(procedure.Forward, true))
	rule.gives("没有依据", "a consent came before it", headAgreedOn(12, 9))
	rule.gives("", "a consent came after it", headAgreedOn(14, 1))
	rule.gives("", "a consent came at the same time, later in the record", headAgreedOn(13, 3))
	rule.gives("没有依据", "a consent came at the same time, not later in the record", headAgreedOn(13, 2))
	rule.gives("没有依据", "early work was paid afterwards", headAgreedOn(14, 3), handsOutWork, headBinds)
	rule.gives("", "the later answer binds, but no work is handed out", headAgreedOn(14, 3), headBinds)
	rule.gives("", "work is handed out, but the later answer pays none", headAgreedOn(14, 3), handsOutWork)
	rule.gives("没有 依据", "lines are joined", objected(" 没有\n\n依据 "))
	rule.gives(longest, "200 characters are quoted whole", objected(longest))
	rule.gives(longest+"……", "more are cut", objected(longest+"据"))
}

func TestAPostIsNamedIfItsUnitDoesNotSayWhoIsMeant(t *testing.T) {
	t.Parallel()
	title := procedure.StreetOffice.Title()
	headIsElsewhere := func(s *sample) { s.other.Holder.Unit = "next street" }
	filedBy := func(role procedure.Role) func(*sample) {
		return func(s *sample) { s.Case.Unit, s.Case.InitiatorRole = "street", role }
	}
	heldBy := func(role procedure.Role) func(*sample) { return func(s *sample) { s.task.Holder.Role = role } }
	rule := ruleOf(t, func(s *sample) string { return s.Standing().DistinguishingPost(s.task.Holder) })

	rule.gives(title, "another post of the unit has had a task")
	rule.gives("", "no other has", headIsElsewhere)
	rule.gives(title, "another has filed the case", headIsElsewhere, filedBy(procedure.StreetHead))
	rule.gives("", "the same post has filed it", headIsElsewhere, filedBy(procedure.StreetOffice))
	rule.gives("", "it was filed in no known post", headIsElsewhere, filedBy(""))
	rule.gives("财政所", "an office", headIsElsewhere, heldBy(procedure.OfficeRole(procedure.Street, "财政所")))
	rule.gives("", "the task names a person", func(s *sample) { s.task.Holder.User = "li" })
	rule.gives("", "the task names no post", heldBy(""))
}

func TestAPausedTaskShowsThePauseOfItsOwnClock(t *testing.T) {
	t.Parallel()
	clockOf := func(name, state string) record.Deadline {
		deadline := record.Deadline{Clock: name, State: state, WaitFor: name + " " + state, Ground: "补材料"}
		deadline.Basis.Text = "第八条"
		deadline.Deadline = calendar.Deadline{
			Rule:      calendar.Rule{Period: calendar.Period{N: 5, Unit: calendar.Workday}},
			Open:      true,
			Remaining: 3,
			Pauses:    []calendar.Pause{{From: noonOf(12), To: new(noonOf(13))}, {From: noonOf(14)}},
		}
		return deadline
	}
	clocks := func(deadlines ...record.Deadline) func(*workplace) {
		return func(w *workplace) { w.Deadlines = deadlines }
	}
	own := clockOf("review", "paused")
	want := &wording.Standing{
		Who:   "review paused",
		For:   "补材料",
		Since: noonOf(14),
		Basis: "第八条",
		Left:  calendar.Left{Unit: calendar.Workday, N: 3, Open: true},
	}
	rule := serviceRuleOf(t, func(w *workplace) (*wording.Standing, error) {
		return w.service.taskPause(*w.Review(), w.Deadlines, calendar.Official()), nil
	}, func(w *workplace) { w.Review().Clock, w.Review().Paused = "review", true })

	rule.gives(want, "its clock is paused", clocks(own))
	rule.gives(want, "among others", clocks(clockOf("whole", "paused"), clockOf("review", "stopped"), own))
	rule.gives(nil, "only another clock is", clocks(clockOf("whole", "paused")))
	rule.gives(nil, "the task is not paused", clocks(own), func(w *workplace) { w.Review().Paused = false })
}

func TestWhomTheSentenceOfACaseNames(t *testing.T) {
	t.Parallel()
	const nobody, office = "正在流转，暂无待办。", "当前等待 东街 审核（未设期限）。"
	var waits []record.Wait
	waitsFor := func(wait record.Wait) func(*workplace) { return func(*workplace) { waits = []record.Wait{wait} } }
	voting := record.Wait{What: "voting", AwaitedParty: procedure.Time, Until: new(casestest.InOctober(20).Start())}
	inPlaceOf := func(h procedure.Holder) func(*workplace) {
		return func(w *workplace) { w.Review().Recused = &procedure.Recused{From: h} }
	}
	corrected := func(pending procedure.PendingCorrection) func(*workplace) {
		return func(w *workplace) { w.Case.Correction = &pending }
	}
	rule := serviceRuleOf(t, func(w *workplace) (string, error) {
		loaded := Loaded{Proc: w.Grant, Case: w.Case, Tasks: w.Tasks, deadlines: w.Deadlines}
		said, err := w.service.describeCase(t.Context(), loaded, waits, calendar.Official())
		return said.Text, err
	}, func(w *workplace) {
		waits = nil
		w.Grant.Beginnings = map[string]string{"voting": "开始投票"}
		w.Review().Holder.UnitName = "东街"
		w.Review().Title = "初审"
		w.Review().Does = "审核"
	})

	rule.gives(office, "the holder of the open task")
	rule.gives(nobody, "not of an answered one", reviewIsDone)
	rule.gives(nobody, "nor of an optional one", func(w *workplace) { w.Review().Optional = true })
	rule.gives(nobody, "nor of one that a correction holds", corrected(procedure.PendingCorrection{Holds: true}))
	rule.gives(nobody, "nor of one whose day is to be confirmed", corrected(procedure.PendingCorrection{Task: "G-1.1"}))
	rule.gives("当前等待 东街 代为办理「初审」（未设期限）。", "the substitute of another post", inPlaceOf(casestest.StreetHead()))
	rule.gives(office, "the substitute of the same post", inPlaceOf(casestest.StreetOffice()))
	rule.gives("当前等待 东街 提出意见（未设期限）。", "his added signer", inPlaceOf(casestest.StreetHead()), reviewIsAdded)
	rule.gives("当前等待 西街 审批（未设期限）；另有 1 项待办。", "the task that is due first", func(w *workplace) {
		w.Review().Expected = "2026-10-20"
		first := w.Open("decide", procedure.Holder{Unit: "west", UnitName: "西街"})
		first.Does = "审批"
	})
	rule.gives("初审无人可办：东街 的「"+procedure.StreetOffice.Title()+"」账号已停用，请系统管理员恢复账号或另行任命；也可由运行监控改派。",
		"a disabled account", func(w *workplace) { w.Review().Unmanned, w.Disabled = true, []string{"li"} })
	rule.gives("当前等待至 10月20日（周二） 开始投票。", "a planned start", reviewIsDone, waitsFor(voting))
	rule.gives(office, "an open task comes before it", waitsFor(voting))
	rule.gives("当前等待 居民 投票。", "a party that the procedure names", reviewIsDone, waitsFor(record.Wait{What: "poll"}),
		func(w *workplace) {
			w.Grant.Awaits = map[string]procedure.AwaitedParty{"poll": {Who: "居民", Does: "投票"}}
		})
	rule.gives(office, "an open task comes before a linked case", waitsFor(record.Wait{What: procedure.WaitChild}))
	rule.gives(nobody, "a linked case has ended", reviewIsDone,
		waitsFor(record.Wait{What: procedure.WaitChild, Closed: new(noonOf(14))}))
	rule.gives("当前等待 法院 判决。", "an outside party", reviewIsDone, waitsFor(record.Wait{AwaitedParty: "法院", For: "判决"}))
	rule.gives(
		nobody,
		"an ended wait",
		reviewIsDone,
		waitsFor(record.Wait{AwaitedParty: "法院", Closed: new(noonOf(14))}),
	)
}

func TestAPauseASuspensionOrAnEndComesBeforeAWait(t *testing.T) {
	t.Parallel()
	const since = "，自10月14日（周三）起不计入期限。"
	pausedFor := func(who string) func(*workplace) {
		paused := record.Deadline{State: "paused", WaitFor: who}
		paused.Deadline = calendar.Deadline{Open: true, Pauses: []calendar.Pause{{From: noonOf(14)}}}
		return func(w *workplace) { w.Deadlines = []record.Deadline{paused} }
	}
	suspension := &procedure.Suspension{By: "冯", Since: noonOf(14), Why: "待查"}
	suspended := wording.Situation{State: procedure.Running, Now: noonOf(15), Suspended: suspension}.Say().Text
	rule := serviceRuleOf(t, func(w *workplace) (string, error) {
		loaded := Loaded{Proc: w.Grant, Case: w.Case, Tasks: w.Tasks, deadlines: w.Deadlines}
		waits := []record.Wait{{What: "execution", Outside: true}}
		said, err := w.service.describeCase(t.Context(), loaded, waits, calendar.Official())
		return said.Text, err
	}, func(w *workplace) { w.Review().Holder.UnitName = "东街" })

	rule.gives("已暂停计时：等待 民政局"+since, "a pause names whom it waits for", pausedFor("民政局"))
	rule.gives("已暂停计时：等待 东街"+since, "or else the holder", pausedFor(""))
	rule.gives("已暂停计时："+since, "or nobody", pausedFor(""), reviewIsDone)
	rule.gives(suspended, "a suspension", reviewIsDone, func(w *workplace) { w.Case.Suspended = suspension })
	rule.gives("已发放。", "an end", reviewIsDone, grantIsCompleted, func(w *workplace) {
		w.Grant.Ends = map[procedure.CaseState]string{procedure.Completed: "已发放"}
	})
}
