package papers

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/rules"
)

// This file defines the acceptance certificate (验收书), in which the buyer states whether each item of the
// contracted work was delivered as agreed. It is filled from the contract's book, its record of entries.

// Acceptance holds the placeholders of the certificate of one acceptance.
type Acceptance struct {
	Head
	ContractNumber string   `doc:"合同编号" help:"登记的合同编号"`
	Provider       string   `doc:"承接单位" help:"合同的乙方"`
	Term           string   `doc:"合同期限" help:"起止日期"`
	Places         string   `doc:"服务地点" help:"服务的社区"`
	Part           string   `doc:"验收节点" help:"期次及验收次数"`
	Items          []Item   `doc:"验收项目,required" help:"本次验收的各项内容"`
	Agreed         string   `doc:"约定合计" help:"单位为元"`
	Taken          string   `doc:"认定合计" help:"单位为元；空白表中留空"`
	Verdict        string   `doc:"验收结论" help:"空白表留空"`
	Asked          string   `doc:"参加人数" help:"听取意见的服务对象人数；无服务对象时为空"`
	Satisfied      string   `doc:"满意人数" help:"其中表示满意的人数"`
	Opinion        string   `doc:"服务对象意见,required" help:"空白表留空"`
	Group          []string `doc:"验收小组" help:"成员的姓名；未登记时留空"`
}

// Item is a requirement with its verdict.
type Item struct {
	Name     string `doc:"内容" help:"服务内容"`
	Standard string `doc:"标准" help:"验收标准"`
	Agreed   string `doc:"约定金额" help:"单位为元"`
	Verdict  string `doc:"结果" help:"合格、整改或者减价接收"`
	Taken    string `doc:"认定金额" help:"单位为元；须整改的项目留空"`
	Why      string `doc:"问题" help:"整改、减价的理由"`
}

// defineAcceptance defines the acceptance certificate (验收书): its template, sample and loader.
func (s Source) defineAcceptance() document.Kind {
	return document.Define(document.Spec[Acceptance]{
		Key:           "purchase.acceptance",
		Title:         "验收书",
		NotesReadings: true,
		Procedures:    []procedure.Kind{purchaseKind, projectKind, purchases.Small},
		Template:      readTemplates("acceptance"),
		Sample:        sample.acceptances(sampleContractBooks())[0].data,
		OnePage:       true,
		List: func(ctx context.Context, c document.Case) ([]document.Document[Acceptance], error) {
			// a book in force that has no certificate was ended before any acceptance, so none will come
			registered := false
			return newListFunc(s, withBooks(s, func(f caseFile, books []book) []actDocument[Acceptance] {
				registered = slices.ContainsFunc(books, func(b book) bool {
					return b.Summary(b.id).IsInForceFor(f.Number)
				})
				return f.acceptances(books)
			}), func(f caseFile) (string, string) {
				// most small purchases have no contract
				return "", textIf(!registered && !f.Divided && f.Kind != purchases.Small, "登记合同后")
			})(ctx, c)
		},
	})
}

// acceptances returns the certificates of all acceptances, and a blank one for each part that is still to be accepted.
func (f caseFile) acceptances(books []book) (all []actDocument[Acceptance]) {
	for _, b := range books {
		times := map[int]int{}
		for _, e := range b.Entries {
			if a := e.Acceptance; a != nil {
				act := purchases.Act{
					At: e.At,
					Void: cmp.Or(textIf(b.Undone(e.Seq), "本次验收登记已冲销"),
						textIf(b.Void, "合同登记已作废")),
				}
				p := f.newCertificate(b, act, a.Milestone, times[a.Milestone]+1)
				p.id = fmt.Sprintf("%s-%d", b.id, e.Seq)
				p.data.fillVerdicts(b.Stages[a.Milestone-1], e)
				all = append(all, p)
				if !b.Undone(e.Seq) {
					times[a.Milestone]++
				}
			}
		}
		for n, stage := range b.Stages {
			if !stage.Settled() && !stage.Reversed && !b.Void && f.State.Open() {
				p := f.newCertificate(b, purchases.Act{
					At:    b.Entries[len(b.Entries)-1].At,
					Draft: true,
				}, n+1, times[n+1]+1)
				p.id, p.title = fmt.Sprintf("%s-blank-%d", b.id, n+1), "空白"+p.title
				p.data.leaveBlank(stage)
				all = append(all, p)
			}
		}
	}
	return all
}

// newCertificate returns the certificate of a milestone's nth acceptance, without its verdicts.
func (f caseFile) newCertificate(b book, act purchases.Act, milestone, nth int) actDocument[Acceptance] {
	part := b.Stages[milestone-1].Name + textIf(nth > 1, fmt.Sprintf("，第 %d 次验收", nth))
	d := Acceptance{
		Head: f.commonPlaceholders(act, purchases.Project{
			Number:  cmp.Or(f.ProjectNumber, f.Number),
			Title:   b.Title,
			Channel: b.Channel,
		}, "供现场填写、签字，验收结果尚未登记"),
		ContractNumber: b.Number,
		Provider:       b.Provider.Label(),
		Term:           formatISODay(b.Term.From) + "至" + formatISODay(b.Term.Until),
		Places:         f.communityNames(act, b.Communities),
		Part:           part,
		Group:          slices.Repeat([]string{""}, spareRows),
	}

	var form struct{ Communities []string }
	// A small purchase that names no community has the buyer as its place of service, as in its contract.
	if f.Kind == purchases.Small && json.Unmarshal(f.Form, &form) == nil && len(form.Communities) == 0 {
		d.Places = f.UnitName(b.Unit, act.At)
	}

	return actDocument[Acceptance]{Act: act, title: "验收书·" + part, data: d}
}

func (d *Acceptance) fillVerdicts(stage contracts.Stage, e contracts.Entry) {
	a := *e.Acceptance
	var agreed, taken, advanced int64
	count := map[contracts.Verdict]int{}
	for _, j := range a.Items {
		item := stage.Items[j.Item-1]
		price := e.StatedPrice(item)
		fen := map[contracts.Verdict]int64{contracts.Passed: price, contracts.Reduced: j.Amount()}[j.Verdict]
		d.Items = append(d.Items, Item{
			Name:     item.Name,
			Standard: item.Standard,
			Agreed:   yuan(price),
			Verdict:  j.Verdict.Title(),
			Taken:    textIf(j.Verdict != contracts.Rework, rules.Yuan(fen)),
			Why:      j.Why,
		})
		agreed, taken = agreed+price, taken+fen
		if j.Verdict != contracts.Rework {
			advanced += price - item.Fen
		}
		count[j.Verdict]++
	}

	d.Verdict = fmt.Sprintf("本次验收 %d 项", len(a.Items))
	for _, v := range []contracts.Verdict{contracts.Passed, contracts.Reduced, contracts.Rework} {
		d.Verdict += textIf(count[v] > 0, fmt.Sprintf("，%s %d 项", v.Title(), count[v]))
	}
	d.Verdict += "。" + stage.DescribeEarlyAcceptance(a) +
		textIf(count[contracts.Rework] > 0, "须整改的项目，整改后再次验收。")
	d.Verdict += textIf(advanced > 0, "付款时从认定的金额中扣回预付款 "+rules.Yuan(advanced)+" 元"+
		textIf(advanced > taken, "，不足部分从其他各期扣回或退回")+"。")
	d.Day = formatDay(a.Day)
	d.Agreed = yuan(agreed)
	d.Taken = rules.Yuan(taken)
	d.Asked = textIf(a.Asked > 0, fmt.Sprint(a.Asked))
	d.Satisfied = textIf(a.Asked > 0, fmt.Sprint(a.Satisfied))
	d.Opinion = a.Opinion
	d.Opinion = strings.TrimSpace(d.Opinion + e.DescribeSaid())
	if len(a.Group) > 0 {
		d.Group = a.Group
	}
}

// leaveBlank lists a milestone's open items with empty boxes for their verdicts.
func (d *Acceptance) leaveBlank(stage contracts.Stage) {
	var agreed int64
	for _, item := range stage.Items {
		if item.Verdict == "" || item.Verdict == contracts.Rework {
			d.Items, agreed = append(d.Items, Item{
				Name:     item.Name,
				Standard: item.Standard,
				Agreed:   yuan(item.Price()),
				Verdict:  "□合格\n□整改\n□减价接收",
			}), agreed+item.Price()
		}
	}
	d.Agreed = yuan(agreed)
	d.Asked = "＿＿"
	d.Satisfied = "＿＿"
}
