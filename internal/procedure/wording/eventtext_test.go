package wording

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

func allTypes() []procedure.EventType {
	return []procedure.EventType{
		procedure.CaseStarted,
		procedure.CasePhased,
		procedure.CaseClosed,
		procedure.CaseCopied,
		procedure.CaseComplained,
		procedure.AmendmentOpened,
		procedure.CaseSuspended,
		procedure.CaseContinued,
		procedure.StageEntered,
		procedure.StageLeft,
		procedure.ClockStarted,
		procedure.ClockPaused,
		procedure.ClockResumed,
		procedure.ClockRedated,
		procedure.ClockStopped,
		procedure.TaskOpened,
		procedure.TaskUnmanned,
		procedure.TaskRead,
		procedure.TaskReminded,
		procedure.TaskUrged,
		procedure.TaskMoved,
		procedure.TaskBlocked,
		procedure.TaskUnblocked,
		procedure.TaskRedated,
		procedure.TaskAnswered,
		procedure.TaskReopened,
		procedure.TaskClosed,
		procedure.WaitOpened,
		procedure.WaitClosed,
		procedure.NoticePosted,
		procedure.NoticePlaced,
		procedure.ListPublished,
		procedure.ReceiptIssued,
		procedure.ChildOpened,
		procedure.ChildRefused,
		procedure.ChildEnded,
		procedure.BallotCounted,
		procedure.RegisterEntered,
		procedure.ObjectionRaised,
		procedure.ObjectionAnswered,
		procedure.LetterIssued,
		procedure.CaseJoined,
		procedure.CaseMigrated,
		procedure.CallEnded,
		procedure.CorrectionProposed,
		procedure.CorrectionDropped,
		procedure.CaseCorrected,
		procedure.OpinionCorrected,
		procedure.CaseWithdrawn,
		procedure.CaseStopped,
		procedure.ReceiptSetAside,
	}
}

func TestEveryEventHasWords(t *testing.T) {
	t.Parallel()
	for _, kind := range allTypes() {
		e := procedure.Event{Type: kind, Actor: procedure.SystemClock, Data: json.RawMessage(`{}`)}
		text, icon := EventText(e)
		if icon == "record" || icon == "" || (kind != procedure.CasePhased && !strings.ContainsAny(text, "。：")) {
			t.Errorf("%s: %q %q", kind, text, icon)
		} else if strings.Contains(text, procedure.SystemClock.Name) || strings.Contains(text, "单位未知") {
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
	li := procedure.Actor{User: "li", Name: "示例-李四"}
	deputy := procedure.Actor{User: "li", Name: "示例-李四", For: "wang", ForName: "示例-王五"}
	street := procedure.Holder{Unit: "XW-01", UnitName: "梧桐里街道办事处"}
	rule := calendar.Within(calendar.Workdays(15))
	deadline, err := calendar.Official().Deadline(day(t, "2026-09-07").Add(9*time.Hour), rule, nil)
	if err != nil {
		t.Fatal(err)
	}

	party := procedure.Child{Key: "party", Name: "社区党组织换届选举", Case: "XW-DZ-2026-003"}
	ended := party
	ended.Outcome = &procedure.Outcome{State: procedure.Completed, Result: "新一届委员会已选出"}
	for _, test := range []struct {
		kind    procedure.EventType
		actor   procedure.Actor
		payload any
		want    string
	}{
		{
			kind:    procedure.CaseStarted,
			actor:   li,
			payload: procedure.Started{Title: "小微服务网点摸底登记"},
			want:    "示例-李四 发起「小微服务网点摸底登记」。",
		},
		{
			kind:    procedure.StageEntered,
			actor:   procedure.SystemEngine,
			payload: procedure.Entered{Title: "形式审查", Round: 2},
			want:    "进入「形式审查」（第 2 轮）。",
		},
		{
			kind:    procedure.TaskOpened,
			actor:   li,
			payload: procedure.Opened{Holder: street, Does: "填报意见", Added: "before"},
			want:    "示例-李四 前加签：交 梧桐里街道办事处 提出意见。",
		},
		{
			kind:    procedure.ReceiptIssued,
			actor:   li,
			payload: procedure.Issued{Receipt: "XW-JJ-2026-001", Text: "本社区予以拒绝。"},
			want:    "出具回执 XW-JJ-2026-001：本社区予以拒绝。",
		},
		{kind: procedure.CaseWithdrawn, actor: li, payload: procedure.Closed{}, want: "示例-李四 撤销申请，经费结清后办件结束。"},
		{
			kind:    procedure.CaseWithdrawn,
			actor:   li,
			payload: procedure.Closed{Outcome: procedure.Outcome{Cause: procedure.FinishedEarly}},
			want:    "示例-李四 确认工作已提前完成，经费结清后办件结束。",
		},
		{kind: procedure.TaskClosed, actor: li, payload: procedure.Dropped{Why: "减签"}, want: "示例-李四 减签，待办关闭。"},
		{
			kind:    procedure.TaskClosed,
			actor:   procedure.SystemEngine,
			payload: procedure.Dropped{Why: "环节已结束"},
			want:    "待办关闭，环节已结束。",
		},
		{
			kind:    procedure.TaskOpened,
			actor:   procedure.SystemEngine,
			payload: procedure.Opened{Holder: street, Does: "填报意见", Due: &due},
			want:    "交 梧桐里街道办事处 填报意见，9月23日（周三） 前。",
		},
		{
			kind:  procedure.TaskAnswered,
			actor: deputy,
			payload: procedure.Answered{
				Holder: street,
				Title:  "派单",
				Label:  "受理，派给…",
				To:     &procedure.Holder{Unit: "0101", UnitName: "槐荫社区"},
			},
			want: "示例-李四 代 示例-王五（梧桐里街道办事处）办理「派单」：受理，派给 槐荫社区。",
		},
		{
			kind:    procedure.TaskAnswered,
			actor:   deputy,
			payload: procedure.Answered{Holder: street, Title: "会审", Label: "退回申请单位", Mode: procedure.Straight},
			want:    "示例-李四 代 示例-王五（梧桐里街道办事处）办理「会审」：退回申请单位（直达本环节）。",
		},
		{
			kind:    procedure.TaskReminded,
			actor:   procedure.SystemClock,
			payload: procedure.Reminded{Rung: procedure.RungEscalate, To: &procedure.Holder{UnitName: "区政府办"}},
			want:    "系统上报上级：区政府办。",
		},
		{
			kind:    procedure.TaskReminded,
			actor:   procedure.SystemClock,
			payload: procedure.Reminded{Rung: procedure.RungEarly},
			want:    "提醒办理人：即将到期。",
		},
		{
			kind:    procedure.CaseClosed,
			actor:   procedure.SystemEngine,
			payload: procedure.Closed{Outcome: procedure.Outcome{Result: "到期自动退出"}},
			want:    "办件结束：到期自动退出。",
		},
		{
			kind:    procedure.TaskOpened,
			actor:   procedure.SystemEngine,
			payload: procedure.Opened{Holder: street, Does: "报送本期进展", Subject: "第 1 期：9月2日（周三）至9月23日（周三）"},
			want:    "交 梧桐里街道办事处 报送本期进展。第 1 期：9月2日（周三）至9月23日（周三）。",
		},
		{
			kind:    procedure.WaitOpened,
			actor:   procedure.SystemEngine,
			payload: procedure.Waiting{For: "协商结果：加装电梯届满", Basis: procedure.Basis{Text: "组织法（2025年修订）"}},
			want:    "等待「协商结果：加装电梯」期满。依据：组织法（2025年修订）。",
		},
		{
			kind:    procedure.ClockStarted,
			actor:   procedure.SystemEngine,
			payload: procedure.Clocked{Title: "审议辞职", Deadline: calendar.Deadline{Anchor: at, Day: deadline.Day}},
			want:    "「审议辞职」开始计时：自9月17日（周四）起，至9月28日（周一）。",
		},
		{
			kind:    procedure.ClockPaused,
			actor:   procedure.SystemEngine,
			payload: procedure.Clocked{Title: "形式审查", Ground: "supplement", Wait: procedure.Applicant},
			want:    "「形式审查」暂停计时，等待补正材料。",
		},
		{
			kind:    procedure.ClockStarted,
			actor:   procedure.SystemEngine,
			payload: procedure.Clocked{Title: "审批时限", Deadline: deadline, Basis: procedure.Basis{Text: "准入办法第×条"}},
			want:    "「审批时限」开始计时：自9月7日（周一）起 15 个工作日内，至9月28日（周一）。依据：准入办法第×条。",
		},
		{
			kind:    procedure.ClockPaused,
			actor:   li,
			payload: procedure.Clocked{Title: "审批时限", Ground: "hearing"},
			want:    "示例-李四 暂停「审批时限」的计时，事由：听证。",
		},
		{
			kind:    procedure.NoticePosted,
			actor:   procedure.SystemEngine,
			payload: procedure.Posted{Title: "表决公告", Until: "2026-10-02"},
			want:    "发布公告《表决公告》，公示至 10月2日（周五）。",
		},
		{
			kind:    procedure.NoticePosted,
			actor:   procedure.SystemEngine,
			payload: procedure.Posted{Title: "清册已冻结"},
			want:    "发布公告《清册已冻结》。",
		},
		{
			kind:    procedure.NoticePosted,
			actor:   li,
			payload: procedure.Posted{Title: "表决公告", Until: "2027-01-04"},
			want:    "示例-李四 补公示《表决公告》，公示至 2027年1月4日（周一）。",
		},
		{kind: procedure.ChildOpened, actor: li, payload: party, want: "示例-李四 发起子办件：社区党组织换届选举（XW-DZ-2026-003）。"},
		{
			kind:    procedure.ChildRefused,
			actor:   li,
			payload: procedure.Child{Name: "社区党组织换届选举", Refused: "本届尚未届满。"},
			want:    "示例-李四 未能发起子办件「社区党组织换届选举」：本届尚未届满。",
		},
		{
			kind:    procedure.ChildEnded,
			actor:   procedure.SystemEngine,
			payload: ended,
			want:    "子办件 社区党组织换届选举（XW-DZ-2026-003）已结束：新一届委员会已选出。",
		},
		{
			kind:    procedure.TaskMoved,
			actor:   li,
			payload: procedure.Moved{How: procedure.ActTransfer, Holder: street},
			want:    "示例-李四 转办给 梧桐里街道办事处。",
		},
		{
			kind:    procedure.TaskMoved,
			actor:   procedure.Actor{Name: "示例-白运", Role: procedure.Operator},
			payload: procedure.Moved{How: procedure.ActTransfer, Holder: street},
			want:    "示例-白运 改派给 梧桐里街道办事处。",
		},
	} {
		e := procedure.NewEvent(test.kind, at, test.actor, "", test.payload)
		if got, _ := EventText(e); got != test.want {
			t.Errorf("%s\ngot  %s\nwant %s", test.kind, got, test.want)
		}
	}

	got, icon := EventText((procedure.Event{Type: procedure.TaskOpened, Data: json.RawMessage(`"x"`)}))
	if got != "task.opened" || icon != "record" {
		t.Errorf("unreadable payload: %q %q", got, icon)
	}
}
