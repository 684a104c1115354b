package election

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// polling returns an election on the morning of its first ballot, with some boxes.
func polling(t *testing.T, local map[string]int64, boxes ...elections.BallotBox) *testCase {
	c := caseUnder(t, local).listed().open()
	if len(boxes) > 0 {
		c.poll.Boxes = boxes
	}
	return c
}

func choosing(boxes string) edit { return func(f *Form) { f.Boxes = list(boxes) } }

func pollingAgain(t *testing.T, date, hours string) edit {
	return func(f *Form) {
		f.Boxes = list("二站")
		f.PollDay = day(t, date)
		f.PollHours = hours
	}
}

func ruling(outcome elections.Measure) edit { return func(f *Form) { f.Outcome = outcome } }

// expectDecision asserts who signs the notice of a decision, its subject and some of its words.
func (c *testCase) expectDecision(stage procedure.Stage, change edit, words string) elections.Decision {
	c.t.Helper()
	d := c.facts(stage, change).Decided
	require.NotNil(c.t, d)
	text := d.Notice.Signed + " " + d.Notice.Subject + " " + d.Notice.Text
	assert.True(c.t, hasWords(text, words), "%q lacks %q", text, words)
	return d.Decision
}

func TestIncident_EachMeasureFitsBoxesInCertainStates(t *testing.T) {
	t.Parallel()
	c := polling(t,
		nil,
		elections.BallotBox{Name: "开"},
		elections.BallotBox{Name: "停", State: elections.BoxSuspended},
		elections.BallotBox{Name: "废", State: elections.BoxVoid},
		elections.BallotBox{Name: "重", State: elections.BoxRepolled},
	)

	resume := ruling(elections.Resume)
	c.expect(SuspendPoll, choosing("停"), "block election.box boxes 停投票已中止…当前可选：开、重")
	c.expect(VoidBox, choosing("废"), "block election.box boxes 废票箱已作废。当前可选：开、停、重")
	c.expect(RevokeBox, choosing("开"), "block election.box boxes 无可撤销…当前可选：废、重")
	c.expect(PollRuling, both(resume, choosing("开")), "block election.box boxes 开投票未中止。当前可选：停")
	c.expect(Repoll, choosing("无"), "block election.box boxes 未设置投票站“无”。当前可选：开、停、重、废")
	c.expect(PollRuling, choosing("停"), "block form.required outcome 请选择")

	c.expect(VoidBox, func(f *Form) { f.EveryBox = true }, "block form.required boxes 请选择投票站")
	assert.Equal(t, map[string]any{"boxes": list("停")}, c.check(PollRuling, resume).Proposed)
	assert.Empty(t, c.check(PollRuling, choosing("停")).Proposed)
	assert.Empty(t, c.check(VoidBox, nil).Proposed)
	assert.ElementsMatch(t, list("every_box seal outcome poll_day poll_hours poll_open"),
		slices.Collect(maps.Keys(c.check(VoidBox, nil).Derived)))
	polling(t, nil).expect(RevokeBox, nil, "block form.required boxes 当前无可选的投票站，请点击「不再办理」")
}

func TestIncident_ASuspensionSaysHowTheBoxesWereSealed(t *testing.T) {
	t.Parallel()
	c := polling(t, nil)
	c.expect(SuspendPoll, choosing("一站"), "block form.required seal 封存情况")
	sealing := func(f *Form) { f.EveryBox, f.Seal = true, "监票人在场" }
	c.expectDecision(SuspendPoll, sealing, "潮声社区居民选举委员会 中止投票公告 第 1 次投票中，一站、二站自11月22日 09:00起中止投票")
	assert.Equal(t, "理由：已核实\n封存情况：监票人在场", c.submit(SuspendPoll, sealing).notice(SuspendPoll.Name))
}

func TestIncident_OnlyAnUnopenedBoxResumesAtAnotherTime(t *testing.T) {
	t.Parallel()
	c := polling(
		t,
		nil,
		elections.BallotBox{Name: "一站"},
		elections.BallotBox{Name: "二站", State: elections.BoxSuspended},
	)
	resuming := func(date, hours string) edit { return both(ruling(elections.Resume), pollingAgain(t, date, hours)) }
	c.expect(PollRuling, resuming("", ""), "warn election.box_day poll_day 未另定投票时间")
	c.expect(PollRuling, resuming("2026-11-22", ""), "block form.required poll_hours 起止时间")
	c.expect(PollRuling, resuming("", "8:00 至 20:00"), "block form.required poll_day 不得晚于2026年12月2日")
	c.expect(PollRuling, resuming("2026-11-22", "8:00 至 18:00"))
	c.expect(PollRuling, resuming("2026-11-22", "8:00 至 17:59"), "warn election.box_day poll_hours 结束时间早于")
	c.expectDecision(PollRuling, resuming("", ""), "望潮街道…恢复投票公告…按原定的时间")
	c.expectDecision(PollRuling, resuming("2026-11-23", "8:00 至 12:00"), "于2026年11月23日（周一） 8:00 至 12:00继续投票")
	c.poll.Boxes[1].Entered = true
	c.expect(PollRuling, resuming("2026-11-23", "8:00 至 12:00"), "block election.box poll_day 二站已开箱计票")
	assert.Equal(t, "理由：已核实\n二站：小学", c.submit(PollRuling, resuming("", "")).notice(PollRuling.Name))
}

func TestIncident_AStationPollsAgainWithinTenDays(t *testing.T) {
	t.Parallel()
	c := polling(t, nil, elections.BallotBox{Name: "一站"}, elections.BallotBox{Name: "二站", Issued: 1})
	on := func(date string) edit { return pollingAgain(t, date, "8:00 至 20:00") }
	c.expect(Repoll, on("2026-11-21"), "block election.box_day poll_day 不得早于今天")
	c.expect(Repoll, on("2026-11-22"), "warn election.box_day poll_day 无法及时知悉")
	c.expect(Repoll, pollingAgain(t, "2026-11-22", "8:00 至 9:00"), "block election.box_day poll_hours 已过",
		"warn election.box_day poll_hours 结束时间早于")
	c.expect(Repoll, on("2026-12-02"))
	c.expect(Repoll, on("2026-12-03"), "block election.box_day poll_day 不得晚于2026年12月2日…10 日")
	c.on("2026-12-01").expect(Repoll, on("2026-12-03"), "block election.box_day poll_day 不得晚于2026年12月2日")
	c.on("2026-12-02").expect(Repoll, on("2026-12-12"), "warn election.box_day poll_day 已超过投票日后 10 日")
	c.expect(Repoll, on("2026-12-13"), "block election.box_day poll_day 不得晚于2026年12月12日")

	c.on("2026-11-22")
	usually, opened := on("2026-11-24"), both(on("2026-11-24"), func(f *Form) { f.PollOpen = true })
	c.expectDecision(Repoll, usually, "二站原投票作废，定于2026年11月24日…其他选民不再投票。全部票箱")
	assert.True(t, c.expectDecision(Repoll, opened, "尚未领票的选民参加").Open)
	c.poll.Boxes[0].Entered = true
	c.expectDecision(Repoll, usually, "作出决定时，其他投票站已有计票单录入。")
	c.poll.Boxes[1].Entered = true
	c.expect(Repoll, usually, "warn election.box boxes 已录入的计票单不再使用")
	c.expectDecision(Repoll, usually, "作出决定时，已有计票单录入。")
	c.poll.Boxes[1] = elections.BallotBox{Name: "二站"}
	c.expect(Repoll, usually, "warn election.box poll_open 无领票登记")
	c.expect(Repoll, opened)
	c.poll.Boxes[1].State = elections.BoxRepolled
	c.expect(Repoll, usually)
	c.poll.Boxes[1].State = elections.BoxSuspended
	c.expect(Repoll, usually, "warn election.box poll_open 曾中止")
	c.count(850, nil).expectDecision(Repoll, usually, "结果也曾公布")
}

func TestIncident_ARepollIsRevokedOnlyBeforeItBegins(t *testing.T) {
	t.Parallel()
	c := polling(t, nil)
	for name, tc := range map[string]struct {
		decided, day, latest string
		issued               int64
		isRefused            bool
	}{
		"on its eve":                 {"2026-11-21", "2026-11-23", Repoll.Name, 0, false},
		"on its day":                 {"2026-11-21", "2026-11-22", Repoll.Name, 0, true},
		"on the day of the decision": {"2026-11-22", "2026-11-22", Repoll.Name, 0, false},
		"after a handout":            {"2026-11-22", "2026-11-22", Repoll.Name, 1, true},
		"after a later decision":     {"2026-11-22", "2026-11-23", string(elections.Resume), 0, true},
	} {
		c.poll.Boxes[1] = elections.BallotBox{
			Name:    "二站",
			State:   elections.BoxRepolled,
			Decided: day(t, tc.decided),
			Day:     day(t, tc.day),
			Latest:  tc.latest,
			Issued:  tc.issued,
		}
		assert.Equal(t, tc.isRefused, len(c.check(RevokeBox, choosing("二站")).Findings) > 0, name)
	}

	c.poll.Boxes[1] = elections.BallotBox{
		Name:    "二站",
		State:   elections.BoxRepolled,
		Decided: c.poll.Day,
		Latest:  Repoll.Name,
	}

	c.poll.Boxes[0] = elections.BallotBox{Name: "一站", State: elections.BoxVoid, Decided: c.poll.Day, Issued: 5}
	c.expectDecision(RevokeBox, choosing("一站 二站"), "撤销票箱决定公告 2026年11月22日（周日）作出的一站票箱作废的决定…二站重新投票的决定")
}

func TestIncident_MixedBoxesAreDiscardedOnlyTogether(t *testing.T) {
	t.Parallel()
	c := polling(t, nil,
		elections.BallotBox{Name: "一站", Issued: 600, MixedWith: list("二站")},
		elections.BallotBox{Name: "二站", Issued: 3, MixedWith: list("一站")},
		elections.BallotBox{Name: "三站"},
	)

	c.expect(VoidBox, choosing("一站"), "block election.box boxes 一站已与二站混合计票")
	c.expect(Repoll, pollingAgain(t, "2026-11-23", "8:00 至 18:00"), "block election.box boxes 二站已与一站混合计票")
	c.expectDecision(VoidBox, choosing("一站 二站"), "一站、二站的票箱作废")
}

func TestIncident_AVoidBoxHasItsVotersFromTheRecordOrFromTheForm(t *testing.T) {
	t.Parallel()
	boxes := []elections.BallotBox{{Name: "一站", Issued: 600}, {Name: "二站"}, {Name: "三站"}}
	c := polling(t, nil, boxes...)
	voiding := func(names string, voters int64) edit {
		return both(choosing(names), func(f *Form) { f.BoxVoters = voters })
	}
	expect := func(change edit, first ...string) {
		t.Helper()
		c.expect(VoidBox, change,
			append(first, "warn election.void_effect boxes 足以改变结果", "warn election.void_turnout boxes 不得再次领票")...)
	}
	c.expect(VoidBox, choosing("一站 二站 三站"), "block election.box boxes 不得作废全部票箱")
	expect(voiding("一站", 0))
	expect(voiding("一站", 1), "warn election.box box_voters 按记录计算")
	expect(voiding("二站", 0), "warn election.box box_voters 二站无领票登记和计票单")
	expect(voiding("二站", 400))
	expect(voiding("二站", 401), "block election.box box_voters 最多 400 人")
	expect(voiding("二站", -1), "block election.box box_voters 最多 400 人")
	expect(voiding("二站 三站", 0))
	expect(voiding("二站 三站", 1), "block election.box box_voters 有 2 个票箱")
	d := c.expectDecision(VoidBox, voiding("一站 二站", 20), "票箱作废公告…一站、二站的票箱作废…620 人不计入…足以改变结果")
	assert.Equal(t, map[string]int64{"一站": 600, "二站": 20}, d.Issued)
	assert.NotContains(t, c.facts(VoidBox, voiding("一站 二站", 0)).Decided.Notice.Text, "600")

	c = polling(t, map[string]int64{VoidTurnoutFigure: 1, BoxDeciderFigure: 1}, boxes...)
	expect(voiding("二站 三站", 0), "block election.box box_voters 有 2 个票箱")
	assert.True(t, c.expectDecision(VoidBox, voiding("一站", 0), "人民政府 票箱作废公告…600 人计入").TakePart)
}

func TestIncident_NoValidBallotIsLeftToMobileBoxes(t *testing.T) {
	t.Parallel()
	boxes := []elections.BallotBox{{Name: "一站", Issued: 600}, {Name: "东箱", Issued: 3, Mobile: true}}

	c := polling(t, map[string]int64{VoidTurnoutFigure: 1}, boxes...)
	c.expect(VoidBox, choosing("一站"), "block election.box boxes 仅剩流动票箱")
	c.expectDecision(VoidBox, choosing("东箱"), "东箱的票箱作废")

	polling(t, nil, boxes...).expectDecision(VoidBox, choosing("一站"), "一站的票箱作废")
}

func TestIncident_AStationIsAddedUntilThePollsClose(t *testing.T) {
	t.Parallel()
	c := polling(t, nil)
	adding := func(stations ...Station) edit { return func(f *Form) { f.Added = stations } }
	third := Station{Name: "三站", Place: "学校"}
	c.expect(AddStation, nil, "block amend.unchanged added 请添加")
	c.expect(AddStation, adding(Station{Name: strings.Repeat("长", 30), Place: "学校", Mobile: 1000}))
	for _, s := range []Station{{Name: "三站"}, {Place: "学校"}, {Name: strings.Repeat("长", 31), Place: "学校"}} {
		c.expect(AddStation, adding(s), "block election.station added 第 1 个投票站须写明名称")
	}
	for _, n := range []int64{-1, 1001} {
		c.expect(AddStation, adding(Station{Name: "箱", Place: "上门", Mobile: n}),
			"block election.station added 0 至 1000")
	}
	c.expect(AddStation, adding(Station{Name: "一站", Place: "学校"}), "block election.station added “一站”已存在")
	c.expect(AddStation, adding(third, third), "block election.station added 已存在", "block election.station added 已存在")
	c.expect(AddStation, both(adding(third), func(f *Form) { f.Mode = rules.ResidentReps }),
		"block election.station added 仅设一个投票站")
	c.expectDecision(AddStation, adding(third, Station{Name: "箱", Place: "上门", Mobile: 1}),
		"增设投票站公告 增设三站。增设箱（流动票箱，1 人）。")

	const late = "block election.box added 无法增设"
	c.now = c.poll.Day.Start().Add(18 * time.Hour)
	c.expect(AddStation, adding(third), late)
	c.on("2026-11-23").expect(AddStation, both(adding(third), func(f *Form) { f.Hours = "全天" }), late)
	c.poll.Boxes[0].Entered = true
	c.on("2026-11-22").expect(AddStation, adding(third), late)
	c.poll.Counted = true
	c.submit(AddStation, adding(third)).expectNotice(AddStation.Name, "一站：服务中心\n二站：小学\n三站：学校")

	c.poll.Counted, c.poll.Boxes = false, []elections.BallotBox{{Name: "一站", Issued: 1}, {Name: "三站"}}
	c.expectDecision(AddStation, adding(Station{Name: "三站", Place: "礼堂"}), "投票站变动公告 撤销原增设的三站。增设三站。")
	for _, used := range []elections.BallotBox{{Name: "三站", Issued: 1}, {Name: "三站", Latest: SuspendPoll.Name}} {
		c.poll.Boxes[1] = used
		c.expect(AddStation, adding(), "block election.box added 三站已开始投票")
	}
	c.poll.Boxes[1] = elections.BallotBox{Name: "三站"}
	c.pass(Count, procedure.Submit)
	c.expect(AddStation, adding(Station{Name: "四站", Place: "礼堂"}), late, "block election.box added 三站已开始投票")
}
