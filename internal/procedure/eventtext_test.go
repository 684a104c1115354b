package procedure

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"gongzhi/calendar"
)

func allTypes() []EventType {
	return []EventType{
		CaseStarted, CasePhased, CaseClosed, CaseCopied, CaseComplained, AmendmentOpened, CaseSuspended, CaseContinued,
		StageEntered, StageLeft, ClockStarted, ClockPaused, ClockResumed, ClockRedated, ClockStopped, TaskOpened,
		TaskUnmanned, TaskRead, TaskReminded, TaskUrged, TaskMoved, TaskBlocked, TaskUnblocked, TaskRedated,
		TaskAnswered, TaskReopened, TaskClosed, WaitOpened, WaitClosed, NoticePosted, NoticePlaced, ListPublished,
		ReceiptIssued, ChildOpened, ChildRefused, ChildEnded, BallotCounted, RegisterEntered, ObjectionRaised,
		ObjectionAnswered, LetterIssued, CaseJoined, CaseMigrated, CallEnded, CorrectionProposed, CorrectionDropped,
		CaseCorrected, OpinionCorrected, CaseWithdrawn, CaseStopped, ReceiptSetAside,
	}
}

func TestEveryEventHasWords(t *testing.T) {
	t.Parallel()
	for _, kind := range allTypes() {
		e := Event{Type: kind, Actor: SystemClock, Data: json.RawMessage(`{}`)}
		text, icon := EventText(e)
		if icon == "record" || icon == "" || (kind != CasePhased && !strings.ContainsAny(text, "。：")) {
			t.Errorf("%s: %q %q", kind, text, icon)
		} else if strings.Contains(text, SystemClock.Name) || strings.Contains(text, "单位未知") {
			t.Errorf("%s: %q has words of the program", kind, text)
		}
	}
	if len(describers) != len(allTypes()) {
		t.Errorf("%d tellings for %d types", len(describers), len(allTypes()))
	}
}

func TestEventText(t *testing.T) {
	t.Parallel()
	at := day(t, "2026-09-17").Add(9 * time.Hour)
	due := day(t, "2026-09-24")
	li := Actor{User: "li", Name: "示例-李四"}
	deputy := Actor{User: "li", Name: "示例-李四", For: "wang", ForName: "示例-王五"}
	street := Holder{Unit: "XW-01", UnitName: "梧桐里街道办事处"}
	rule := calendar.Within(calendar.Workdays(15))
	deadline, err := calendar.Official().Deadline(day(t, "2026-09-07").Add(9*time.Hour), rule, nil)
	if err != nil {
		t.Fatal(err)
	}

	party := Child{Key: "party", Name: "社区党组织换届选举", Case: "XW-DZ-2026-003"}
	ended := party
	ended.Outcome = &Outcome{State: Completed, Result: "新一届委员会已选出"}
	for _, test := range []struct {
		kind    EventType
		actor   Actor
		payload any
		want    string
	}{
		{kind: CaseStarted, actor: li, payload: Started{Title: "小微服务网点摸底登记"}, want: "示例-李四 发起「小微服务网点摸底登记」。"},
		{kind: StageEntered, actor: SystemEngine, payload: Entered{Title: "形式审查", Round: 2}, want: "进入「形式审查」（第 2 轮）。"},
		{
			kind:    TaskOpened,
			actor:   li,
			payload: Opened{Holder: street, Does: "填报意见", Added: "before"},
			want:    "示例-李四 前加签：交 梧桐里街道办事处 提出意见。",
		},
		{
			kind:    ReceiptIssued,
			actor:   li,
			payload: Issued{Receipt: "XW-JJ-2026-001", Text: "本社区予以拒绝。"},
			want:    "出具回执 XW-JJ-2026-001：本社区予以拒绝。",
		},
		{kind: CaseWithdrawn, actor: li, payload: Closed{}, want: "示例-李四 撤销申请，经费结清后办件结束。"},
		{
			kind:    CaseWithdrawn,
			actor:   li,
			payload: Closed{Outcome: Outcome{Cause: FinishedEarly}},
			want:    "示例-李四 确认工作已提前完成，经费结清后办件结束。",
		},
		{kind: TaskClosed, actor: li, payload: Dropped{Why: "减签"}, want: "示例-李四 减签，待办关闭。"},
		{kind: TaskClosed, actor: SystemEngine, payload: Dropped{Why: "环节已结束"}, want: "待办关闭，环节已结束。"},
		{
			kind:    TaskOpened,
			actor:   SystemEngine,
			payload: Opened{Holder: street, Does: "填报意见", Due: &due},
			want:    "交 梧桐里街道办事处 填报意见，9月23日（周三） 前。",
		},
		{
			kind:  TaskAnswered,
			actor: deputy,
			payload: Answered{
				Holder: street,
				Title:  "派单",
				Label:  "受理，派给…",
				To:     &Holder{Unit: "0101", UnitName: "槐荫社区"},
			},
			want: "示例-李四 代 示例-王五（梧桐里街道办事处）办理「派单」：受理，派给 槐荫社区。",
		},
		{
			kind:    TaskAnswered,
			actor:   deputy,
			payload: Answered{Holder: street, Title: "会审", Label: "退回申请单位", Mode: Straight},
			want:    "示例-李四 代 示例-王五（梧桐里街道办事处）办理「会审」：退回申请单位（直达本环节）。",
		},
		{
			kind:    TaskReminded,
			actor:   SystemClock,
			payload: Reminded{Rung: RungEscalate, To: &Holder{UnitName: "区政府办"}},
			want:    "系统上报上级：区政府办。",
		},
		{kind: TaskReminded, actor: SystemClock, payload: Reminded{Rung: RungEarly}, want: "提醒办理人：即将到期。"},
		{
			kind:    CaseClosed,
			actor:   SystemEngine,
			payload: Closed{Outcome: Outcome{Result: "到期自动退出"}},
			want:    "办件结束：到期自动退出。",
		},
		{
			kind:    TaskOpened,
			actor:   SystemEngine,
			payload: Opened{Holder: street, Does: "报送本期进展", Subject: "第 1 期：9月2日（周三）至9月23日（周三）"},
			want:    "交 梧桐里街道办事处 报送本期进展。第 1 期：9月2日（周三）至9月23日（周三）。",
		},
		{
			kind:    WaitOpened,
			actor:   SystemEngine,
			payload: Waiting{For: "协商结果：加装电梯届满", Basis: Basis{Text: "组织法（2025年修订）"}},
			want:    "等待「协商结果：加装电梯」期满。依据：组织法（2025年修订）。",
		},
		{
			kind:    ClockStarted,
			actor:   SystemEngine,
			payload: Clocked{Title: "审议辞职", Deadline: calendar.Deadline{Anchor: at, Day: deadline.Day}},
			want:    "「审议辞职」开始计时：自9月17日（周四）起，至9月28日（周一）。",
		},
		{
			kind:    ClockPaused,
			actor:   SystemEngine,
			payload: Clocked{Title: "形式审查", Ground: "supplement", Wait: Applicant},
			want:    "「形式审查」暂停计时，等待补正材料。",
		},
		{
			kind:    ClockStarted,
			actor:   SystemEngine,
			payload: Clocked{Title: "审批时限", Deadline: deadline, Basis: Basis{Text: "准入办法第×条"}},
			want:    "「审批时限」开始计时：自9月7日（周一）起 15 个工作日内，至9月28日（周一）。依据：准入办法第×条。",
		},
		{
			kind:    ClockPaused,
			actor:   li,
			payload: Clocked{Title: "审批时限", Ground: "hearing"},
			want:    "示例-李四 暂停「审批时限」的计时，事由：听证。",
		},
		{
			kind:    NoticePosted,
			actor:   SystemEngine,
			payload: Posted{Title: "表决公告", Until: "2026-10-02"},
			want:    "发布公告《表决公告》，公示至 10月2日（周五）。",
		},
		{kind: NoticePosted, actor: SystemEngine, payload: Posted{Title: "清册已冻结"}, want: "发布公告《清册已冻结》。"},
		{
			kind:    NoticePosted,
			actor:   li,
			payload: Posted{Title: "表决公告", Until: "2027-01-04"},
			want:    "示例-李四 补公示《表决公告》，公示至 2027年1月4日（周一）。",
		},
		{kind: ChildOpened, actor: li, payload: party, want: "示例-李四 发起子办件：社区党组织换届选举（XW-DZ-2026-003）。"},
		{
			kind:    ChildRefused,
			actor:   li,
			payload: Child{Name: "社区党组织换届选举", Refused: "本届尚未届满。"},
			want:    "示例-李四 未能发起子办件「社区党组织换届选举」：本届尚未届满。",
		},
		{kind: ChildEnded, actor: SystemEngine, payload: ended, want: "子办件 社区党组织换届选举（XW-DZ-2026-003）已结束：新一届委员会已选出。"},
		{kind: TaskMoved, actor: li, payload: Moved{How: ActTransfer, Holder: street}, want: "示例-李四 转办给 梧桐里街道办事处。"},
		{
			kind:    TaskMoved,
			actor:   Actor{Name: "示例-白运", Role: Operator},
			payload: Moved{How: ActTransfer, Holder: street},
			want:    "示例-白运 改派给 梧桐里街道办事处。",
		},
	} {
		e := NewEvent(test.kind, at, test.actor, "", test.payload)
		if got, _ := EventText(e); got != test.want {
			t.Errorf("%s\ngot  %s\nwant %s", test.kind, got, test.want)
		}
	}

	got, icon := EventText((Event{Type: TaskOpened, Data: json.RawMessage(`"x"`)}))
	if got != "task.opened" || icon != "record" {
		t.Errorf("unreadable payload: %q %q", got, icon)
	}
}
