package main

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/small"
	"gongzhi/internal/sampleform"
	"gongzhi/rules"
)

// The accounts of the demo that the quarter names.
const (
	quarterOperator = "ops.bai"
	quarterBuyer    = "jd01.jin"
	quarterHead     = "jd01.shao"
)

// quarterDay returns the day n days after Monday, 7 September 2026, on which a demo begins.
func quarterDay(n int) calendar.Date { return calendar.Date{Year: 2026, Month: 9, Day: 7}.AddDays(n) }

// matter is a case of the quarter.
type matter struct {
	filed calendar.Date // a working day
	by    string        // login
	title string
	kind  procedure.Kind
	form  any
	never string // the task that nobody answers: a stage, or "stage/unit"
}

// quarterScript returns the cases of the quarter. Four of their tasks are never answered; answerDay
// decides on the others.
func quarterScript() []matter {
	const lights = "地下车库照明改造"
	vote := sampleform.OwnersVote(lights, "更换车库照明为感应灯，工期 20 日。")
	vote.Cost = "预算 8 万元，从住宅专项维修资金列支。"
	care := sampleform.Purchase(quarterDay(37), "0101", "0102", "0103")
	care.Contact = purchase.Contact{Name: "示例-金街", Phone: "010-5550100", Address: "梧桐路 1 号"}

	return []matter{
		admissionMatter(0, "tjj.sun", "劳动力抽样调查入户引导", 3, "funding"),
		admissionMatter(1, "wjj.wu", "老年人免费体检预约", 5, ""),
		admissionMatter(3, "swj.zhou", "一刻钟便民生活圈需求座谈", 2, "handover/0102"),
		admissionMatter(8, "tjj.sun", "时间利用调查预约", 2, admission.Supplement.Name),
		admissionMatter(15, "wjj.wu", "急救培训场地借用", 2, "joint-review/XW-CZJ"),
		admissionMatter(36, "swj.zhou", "旧家电回收点选址", 3, ""),
		smallMatter(2, "邻里节的音响租赁", "活动服务", "示例-东风商行"),
		smallMatter(16, "防诈骗宣传册印刷", "印刷服务", "示例-西湖广告"),
		smallMatter(38, "活动室空调维修", "维修服务", "示例-北辰电器"),
		smallMatter(57, "社工急救培训", "培训服务", "示例-南山培训"),
		{filed: quarterDay(4), by: "ywh0103.wan", title: lights, kind: consent.Kind, form: vote},
		{filed: quarterDay(37), by: quarterBuyer, title: care.Title, kind: purchase.Kind, form: care},
	}
}

// admissionMatter is five weeks of work in some communities, which begins soon after the earliest day allowed.
func admissionMatter(day int, by, title string, communities int, never string) matter {
	f := sampleform.AdmissionOn(quarterDay(day), title)
	f.Content = title
	f.Communities = f.Communities[:communities]
	f.Start = quarterDay(day + 49)
	f.End = f.Start.AddDays(35)
	return matter{filed: quarterDay(day), by: by, title: title, kind: admission.Kind, form: f, never: never}
}

const smallAmount = 2800_00

func smallMatter(day int, title, item, supplier string) matter {
	f := small.Form{
		Title:      title,
		Item:       item,
		Supplier:   supplier,
		Amount:     smallAmount,
		BudgetLine: "社区工作经费",
		From:       quarterDay(day),
	}
	return matter{filed: quarterDay(day), by: quarterBuyer, title: title, kind: small.Kind, form: f}
}

// file files m, and notes its number.
func (q *quarterRun) file(ctx context.Context, m *matter) error {
	number, err := q.users[m.by].fileToday(ctx, m.kind, m.form)
	q.matters[number] = m
	return err
}

// keepContract does today's work on a contract without a case. It is accepted four days after its milestone,
// and paid in time.
func (q *quarterRun) keepContract(ctx context.Context) error {
	const price = 45_000_00
	enter := func(login, part string, entry any) error {
		return q.users[login].Post(ctx, "/contracts/"+q.contract+"/entries", map[string]any{part: entry}, nil)
	}
	switch q.today {
	case quarterDay(0):
		items := []contracts.Item{{Name: "上门维修", Standard: "报修后两日内上门", Fen: price}}
		terms := contracts.Terms{
			Number:      "WTL-2026-03",
			Title:       "困难老人家庭小维修",
			Item:        "居家维修服务",
			Communities: []string{"0101"},
			Channel:     rules.BelowLimit,
			Price:       price,
			Budget:      price,
			Signed:      q.today,
			PayWithin:   30,
			Term:        rules.Term{From: "2026-09-08", Until: "2026-10-23"},
			Funds:       []contracts.Fund{{Year: 2026, Fen: price, Basis: "星梧区 2026 年部门预算"}},
			Milestones:  []contracts.Milestone{{Name: "全部", Due: quarterDay(46), Items: items}},
		}
		terms.Provider.Name = "示例-邻里家政"
		terms.Provider.Code = "91510100MA0000032T"
		var made struct{ ID string }
		err := q.users[quarterBuyer].Post(ctx, "/contracts", terms, &made)
		q.contract = made.ID
		return err
	case quarterDay(2):
		return enter(quarterHead, "review", contracts.Review{Seq: contracts.Registration, Approved: true})
	case quarterDay(44):
		return enter("sq0101.tao", "work", contracts.Work{
			Milestone: 1,
			Community: "0101",
			Day:       q.today,
			People:    23,
			Text:      "修水管、换灯具",
		})
	case quarterDay(50):
		return enter(quarterBuyer, "acceptance", contracts.Acceptance{
			Milestone: 1,
			Day:       q.today,
			Items:     []contracts.Judged{{Item: 1, Verdict: contracts.Passed}},
			Asked:     20,
			Satisfied: 19,
			Opinion:   "上门及时",
			Group:     []string{"示例-金经办", "示例-陶主任"},
		})
	case quarterDay(78):
		return enter(quarterBuyer, "payment", contracts.Payment{
			Milestone: 1,
			Fen:       price,
			Day:       q.today,
			Voucher:   "WTL-1",
		})
	}

	return nil
}
