package wording

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

func day(t *testing.T, s string) time.Time {
	t.Helper()
	d, err := calendar.ParseDate(s)
	if err != nil {
		t.Fatal(err)
	}
	return d.Start()
}

func end(t *testing.T, s string) *time.Time {
	t.Helper()
	e := day(t, s).AddDate(0, 0, 1)
	return &e
}

// marked writes a sentence with its strong phrases between stars, as the design does.
func marked(s Sentence) string {
	var b strings.Builder
	for _, p := range s.Parts {
		if p.Strong {
			b.WriteString("**" + p.Text + "**")
			continue
		}
		b.WriteString(p.Text)
	}
	return b.String()
}

func TestSituationSay(t *testing.T) {
	t.Parallel()
	now := day(t, "2026-09-21").Add(10 * time.Hour)
	street := procedure.Holder{Unit: "XW-01", UnitName: "梧桐里街道办事处", Role: procedure.StreetOffice}
	finance := procedure.Holder{Unit: "XW-CZ", UnitName: "区财政局", Role: procedure.AdmissionMember}
	civil := procedure.Holder{Unit: "XW-MZ", UnitName: "区民政局", Role: procedure.AdmissionMember}
	left := func(n int) *calendar.Left { return &calendar.Left{Unit: calendar.Workday, N: n} }
	escalated := time.Date(2026, 10, 12, 9, 0, 0, 0, calendar.Zone)
	ask := func(h procedure.Holder, l *calendar.Left) Pending {
		return Pending{Holder: h, Stage: "opinions", Title: "听取意见", Does: "填报意见", Due: end(t, "2026-09-23"), Left: l}
	}
	red := Pending{
		Holder:      finance,
		Stage:       "review",
		Title:       "会审",
		Does:        "会审",
		Due:         end(t, "2026-09-16"),
		Card:        procedure.CardRed,
		Left:        &calendar.Left{Unit: calendar.Workday, Late: true, Overdue: 3},
		Escalated:   "区政府办",
		EscalatedAt: &escalated,
	}
	yellow := ask(street, left(1))
	yellow.Card = procedure.CardYellow
	empty := red
	empty.Unmanned = true
	provisional := ask(street, &calendar.Left{Unit: calendar.Workday, N: 3, Provisional: true})
	provisional.Due = end(t, "2027-01-05")
	blocked := ask(street, left(2))
	blocked.Blocked = true
	closed := day(t, "2026-12-21").Add(time.Hour)

	for _, test := range []struct {
		name string
		in   Situation
		want string
		tone Tone
	}{
		{
			name: "waiting for an opinion",
			in:   Situation{State: procedure.Running, Open: []Pending{ask(street, left(2))}},
			want: "当前等待 **梧桐里街道办事处** 填报意见，**9月23日（周三）** 前，剩余 **2 个工作日**。",
			tone: ToneNormal,
		},
		{
			name: "red",
			in:   Situation{State: procedure.Running, Open: []Pending{red}},
			want: "已亮红牌：**区财政局** 尚未办理「会审」，超期 3 个工作日，已上报 **区政府办**，上报时间 10月12日（周一）09:00。",
			tone: ToneRed,
		},
		{
			name: "paused",
			in: Situation{
				State: procedure.Running,
				Pause: &Standing{
					Who:   "区统计局",
					For:   "补正材料",
					Since: day(t, "2026-09-09").Add(15 * time.Hour),
					Basis: "准入办法第×条",
					Left:  calendar.Left{Unit: calendar.Workday, N: 11, Open: true},
				},
			},
			want: "已暂停计时：等待 **区统计局** 补正材料，自9月9日（周三）起不计入期限，恢复后剩余 11 个工作日。依据：准入办法第×条。",
			tone: TonePaused,
		},
		{
			name: "paused after the deadline",
			in: Situation{
				State: procedure.Running,
				Pause: &Standing{For: "听证", Since: now},
				Open:  []Pending{{Card: procedure.CardRed, Pause: &Standing{}}},
			},
			want: "**已超期**，已暂停计时：听证。9月21日（周一）暂停时已过期限，超期天数继续计算。",
			tone: ToneRed,
		},
		{
			name: "paused by a person",
			in:   Situation{State: procedure.Running, Pause: &Standing{Who: "示例-钱二", For: "听证", Since: now}},
			want: "已暂停计时：等待听证的结果，由 **示例-钱二** 登记，自9月21日（周一）起不计入期限。",
			tone: TonePaused,
		},
		{
			name: "a result that repeats the ending",
			in:   Situation{State: procedure.Refused, Closed: &closed, Result: "不予受理"},
			want: "**不予受理**，12月21日（周一）。",
			tone: ToneDone,
		},
		{
			name: "suspended",
			in: Situation{
				State: procedure.Running,
				Open:  []Pending{red},
				Pause: &Standing{For: "听证"},
				Suspended: &procedure.Suspension{
					By:    "示例-白运（运行监控）",
					Since: day(t, "2026-09-09").Add(15 * time.Hour),
					Why:   "核查中。",
				},
			},
			want: "已挂起：**示例-白运（运行监控）** 自9月9日（周三）起暂停办理，解除后方可办理。理由：核查中。",
			tone: TonePaused,
		},
		{
			name: "calendar days are named",
			in: Situation{
				State: procedure.Running,
				Open:  []Pending{ask(street, &calendar.Left{Unit: calendar.Day, N: 2})},
			},
			want: "当前等待 **梧桐里街道办事处** 填报意见，**9月23日（周三）** 前，剩余 **2 日**。",
			tone: ToneNormal,
		},
		{
			name: "last day",
			in:   Situation{State: procedure.Running, Open: []Pending{ask(street, left(0))}},
			want: "当前等待 **梧桐里街道办事处** 填报意见，**今天** 到期。",
			tone: ToneNormal,
		},
		{
			name: "yellow",
			in:   Situation{State: procedure.Running, Open: []Pending{yellow}},
			want: "已亮黄牌：当前等待 **梧桐里街道办事处** 填报意见，**9月23日（周三）** 前，剩余 **1 个工作日**。",
			tone: ToneYellow,
		},
		{
			name: "three side by side, and another stage",
			in: Situation{
				State: procedure.Running,
				Open:  []Pending{ask(street, left(2)), ask(finance, left(2)), ask(civil, left(2)), red},
			},
			want: "当前等待 **梧桐里街道办事处**、**区财政局** 等 3 家 填报意见，**9月23日（周三）** 前，剩余 **2 个工作日**；另有 1 项待办。",
			tone: ToneNormal,
		},
		{
			name: "one waits for a signer: the signer is named",
			in:   Situation{State: procedure.Running, Open: []Pending{blocked, ask(finance, left(2))}},
			want: "当前等待 **区财政局** 填报意见，**9月23日（周三）** 前，剩余 **2 个工作日**；另有 1 项待办。",
			tone: ToneNormal,
		},
		{
			name: "the task that waits for a signer",
			in:   Situation{State: procedure.Running, Open: []Pending{blocked}},
			want: "当前等待 **梧桐里街道办事处** 填报意见，须待加签人或受委派人先行办理。",
			tone: ToneNormal,
		},
		{
			name: "nobody",
			in:   Situation{State: procedure.Running, Open: []Pending{empty}},
			want: "会审无人可办：**区财政局** 的「联审成员」岗位空缺，请系统管理员任命，任命后即可办理；也可由运行监控改派。已超期。",
			tone: ToneRed,
		},
		{
			name: "nobody, in time",
			in: Situation{
				State: procedure.Running,
				Open:  []Pending{{Holder: finance, Title: "会审", Unmanned: true, Due: end(t, "2026-09-23")}},
			},
			want: "会审无人可办：**区财政局** 的「联审成员」岗位空缺，请系统管理员任命，任命后即可办理；也可由运行监控改派。期限为 **9月23日（周三）**。",
			tone: ToneRed,
		},
		{
			name: "paused for a task",
			in: Situation{
				State: procedure.Running,
				Open:  []Pending{{Holder: finance, Expected: calendar.DateOf(now).AddDays(2)}},
				Pause: &Standing{Who: "区财政局", For: "补正材料", Since: now},
			},
			want: "已暂停计时：等待 **区财政局** 补正材料，预计 **9月23日（周三）** 前，自9月21日（周一）起不计入期限。",
			tone: TonePaused,
		},
		{
			name: "in force",
			in: Situation{
				State:  procedure.Running,
				AtOnce: true,
				Open:   []Pending{{Holder: finance, Expected: calendar.DateOf(now).AddDays(2)}},
			},
			want: "**已生效**；尚未确认收到回执：**区财政局**，预计 **9月23日（周三）** 前。",
			tone: ToneDone,
		},
		{
			name: "advice to the holder",
			in:   Situation{State: procedure.Running, Open: []Pending{{Holder: finance, Does: "答复询问；供应商看得到意见"}}},
			want: "当前等待 **区财政局** 答复询问（未设期限）。",
			tone: ToneNormal,
		},
		{
			name: "refused with a reason",
			in:   Situation{State: procedure.Refused, Closed: &closed, Result: "不予受理", Reason: "这是部门的职责。"},
			want: "**不予受理**，12月21日（周一）。理由：这是部门的职责。",
			tone: ToneDone,
		},
		{
			name: "provisional, next year",
			in:   Situation{State: procedure.Running, Open: []Pending{provisional}},
			want: "当前等待 **梧桐里街道办事处** 填报意见，暂定 **2027年1月5日（周二）** 前，剩余 **3 个工作日**。",
			tone: ToneNormal,
		},
		{
			name: "a wait",
			in: Situation{
				State: procedure.Executing,
				Waits: []procedure.Waiting{{For: "执行期届满", AwaitedParty: "时间", Until: end(t, "2026-12-20")}},
			},
			want: "当前等待 **执行期届满**，至 **12月20日（周日）**，剩余 **90 日**。",
			tone: ToneNormal,
		},
		{
			name: "a wait for somebody",
			in: Situation{
				State: procedure.Running,
				Waits: []procedure.Waiting{{For: "提交响应文件", AwaitedParty: "供应商", Until: end(t, "2026-09-29")}},
			},
			want: "当前等待 **供应商** 提交响应文件，**9月29日（周二）24:00** 截止，剩余 **8 日**。",
			tone: ToneNormal,
		},
		{
			name: "one of several posts of a unit",
			in:   Situation{State: procedure.Running, Open: []Pending{{Holder: street, Post: "街道负责人", Does: "审批"}}},
			want: "当前等待 **梧桐里街道办事处（街道负责人）** 审批（未设期限）。",
			tone: ToneNormal,
		},
		{
			name: "a wait that says 等待 itself",
			in: Situation{
				State: procedure.Executing,
				Waits: []procedure.Waiting{{For: "等待事项开始", AwaitedParty: "时间"}},
			},
			want: "当前等待 **事项开始**。",
			tone: ToneNormal,
		},
		{
			name: "a task beside a wait for somebody",
			in: Situation{
				State: procedure.Running,
				Open:  []Pending{ask(street, left(0))},
				Waits: []procedure.Waiting{{For: "服务开始", AwaitedParty: "时间"}, {For: "提交最后报价", AwaitedParty: "供应商"}},
			},
			want: "当前等待 **梧桐里街道办事处** 填报意见，**今天** 到期；同时等待 **供应商** 提交最后报价。",
			tone: ToneNormal,
		},
		{
			name: "no deadline",
			in: Situation{
				State: procedure.Running,
				Open:  []Pending{{Holder: street, Does: "确认", Expected: calendar.DateOf(now)}},
			},
			want: "当前等待 **" + street.Title() + "** 确认，预计 **" + formatDay(now, now) + "** 前。",
			tone: ToneNormal,
		},
		{
			name: "past the expected day",
			in: Situation{
				State: procedure.Running,
				Open:  []Pending{{Holder: street, Does: "确认", Expected: calendar.DateOf(now).AddDays(-1)}},
			},
			want: "当前等待 **" + street.Title() + "** 确认，原预计 **" + formatDay(now.AddDate(0, 0, -1), now) + "** 前，至今未办理。",
			tone: ToneNormal,
		},
		{
			name: "done",
			in:   Situation{State: procedure.Completed, Closed: &closed, Result: "到期退出。"},
			want: "**已办结**，12月21日（周一）：到期退出。",
			tone: ToneDone,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			test.in.Now = now
			got := test.in.Say()
			if marked(got) != test.want || got.Tone != test.tone {
				t.Errorf("got  %s (%s)\nwant %s (%s)", marked(got), got.Tone, test.want, test.tone)
			}
			if got.Text != strings.ReplaceAll(test.want, "**", "") {
				t.Errorf("text %q does not match its parts", got.Text)
			}
		})
	}
}

func TestEveryEndHasWords(t *testing.T) {
	t.Parallel()
	for _, state := range []procedure.CaseState{
		procedure.Completed, procedure.Rejected, procedure.Refused, procedure.Withdrawn,
		procedure.Cancelled, procedure.Revoked, procedure.Lapsed, procedure.Terminated,
	} {
		if s := (Situation{State: state}).Say(); s.Tone != ToneDone || s.Text == "。" {
			t.Errorf("%s: %+v", state, s)
		}
	}
}

func TestTheOtherTasksOfOneStageAreNamedByIt(t *testing.T) {
	t.Parallel()
	at := func(stage, unit string) Pending {
		return Pending{Stage: stage, Title: stage, Holder: procedure.Holder{Unit: unit}}
	}
	first := at("听取街道意见", "01")
	require.Equal(t, "；「听取社区意见」尚有 2 个单位未办理",
		describeOtherTasks(first, []Pending{at("听取社区意见", "0101"), at("听取社区意见", "0102")}))
	require.Equal(t, "；另有 2 项待办", describeOtherTasks(first, []Pending{at("听取社区意见", "0101"), at("会审", "CZ")}))
	require.Equal(t, "；另有 2 项待办", describeOtherTasks(first, []Pending{at("听取街道意见", "02"), at("听取街道意见", "03")}))
}

func TestAUnitWithTwoTasksIsNamedOnce(t *testing.T) {
	t.Parallel()
	office := procedure.Holder{Unit: "XW-01", UnitName: "梧桐里街道", Role: procedure.StreetOffice}
	head := procedure.Holder{Unit: "XW-01", UnitName: "梧桐里街道", Role: procedure.StreetHead}
	require.Equal(t, "梧桐里街道",
		sentenceBuilder{}.addHolders([]Pending{{Holder: office}, {Holder: head}}).build(ToneNormal).Text)
}
