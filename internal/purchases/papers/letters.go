package papers

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

const (
	awardLetterKey = "purchase.award_letter"
	replyKey       = "purchase.challenge_reply"
)

// AwardLetter holds the placeholders of the letter to the winner.
type AwardLetter struct {
	Head
	Winner     string `doc:"供应商,required" help:"单位名称；联合体列明各成员名称"`
	Consortium bool   `doc:"联合体" help:"成交供应商是否为联合体"`
	Sum        string `doc:"金额,required" help:"小写金额和大写金额"`
	Term       string `doc:"服务期限" help:"起止日期"`
	Places     string `doc:"服务地点" help:"服务的社区"`
	Signing    int64  `doc:"签约期限" help:"通知书发出后的签约天数"`
	SignBy     string `doc:"最迟签约日" help:"草稿留空"`
	Contact    string `doc:"联系方式" help:"采购人的联系人和电话"`
	Fee        string `doc:"代理费" help:"由成交供应商支付的代理费（元）"`
}

// defineAwardLetter defines the letter to the winner (成交通知书): its template, sample and loader.
func (s Source) defineAwardLetter() document.Kind {
	return document.Define(document.Spec[AwardLetter]{
		Key:        awardLetterKey,
		Title:      "成交通知书",
		Procedures: []procedure.Kind{purchaseKind},
		Template:   readTemplates("award_letter"),
		Sample:     sample.awardLetters()[0].data,
		OnePage:    true,
		List: newListFunc(s, func(_ context.Context, f caseFile) ([]actDocument[AwardLetter], error) {
			return f.awardLetters(), nil
		}, func(f caseFile) (string, string) {
			return methodTerms(f.Channel).Win + "通知书", textIf(f.takesOffers(), "公告结果后")
		}),
	})
}

// awardID returns the document id of an award letter or contract, from the purchase's round and the supplier's rank. If
// a rank is awarded again, the earlier documents keep their ids and the new one gets a further number: 1-1, 1-1-2.
func awardID[T any](earlier []actDocument[T], round, place int) string {
	id := fmt.Sprintf("%d-%d", round, place)
	isTaken := func(d actDocument[T]) bool { return d.id == id }
	for n := 2; slices.ContainsFunc(earlier, isTaken); n++ {
		id = fmt.Sprintf("%d-%d-%d", round, place, n)
	}
	return id
}

// awardLetters returns a letter for each award. Drafts are left out for a user who may not read the evaluation.
func (f caseFile) awardLetters() (all []actDocument[AwardLetter]) {
	for _, a := range f.Awards {
		if a.Draft && !canReadEvaluation(f.Case) { // the winner is not public yet
			continue
		}

		d := AwardLetter{
			Head:       f.commonPlaceholders(a.Act, a.Project, "结果尚未公告，不得发出"),
			Winner:     a.Winner.Name,
			Consortium: len(a.Winner.Members) > 0,
			Sum:        formatSum(a.Winner.Final),
			Term:       formatServicePeriod(a.Project),
			Places:     f.communityNames(a.Act, a.Communities),
			Signing:    f.Figures["signing"],
			SignBy:     formatDay(a.SignBy),
			Contact:    "联系人：" + orBlank(a.Contact.Name) + "；电话：" + orBlank(a.Contact.Phone),
			Fee:        textIf(a.WinnerPays, yuan(a.AgencyFee)),
		}

		title := d.Win + "通知书" + textIf(a.Place > 1, fmt.Sprintf("·第 %d 名", a.Place))
		all = append(all, actDocument[AwardLetter]{
			Act:   a.Act,
			id:    awardID(all, a.Round, a.Place),
			title: title,
			data:  d,
		})
	}
	return all
}

// Reply holds the placeholders of the answer to a 质疑.
type Reply struct {
	Head
	By         string   `doc:"质疑供应商,required" help:"名称"`
	Received   string   `doc:"收到日期" help:"收到质疑函的日期"`
	About      string   `doc:"质疑对象" help:"如：质疑采购结果"`
	Points     []string `doc:"质疑事项" help:"质疑函的内容，每行为一段"`
	Reasons    []string `doc:"答复,required" help:"办理意见：事实和法律依据，每行为一段"`
	Ruling     string   `doc:"结论,required" help:"质疑是否成立及采购的后续处理"`
	Authority  string   `doc:"投诉机关,required" help:"本级财政部门"`
	Complaint  int64    `doc:"投诉期限" help:"答复期满后可投诉的工作日数"`
	ComplainBy string   `doc:"最迟投诉日" help:"该年度放假安排尚未载入时为空"`
}

// defineReply defines the reply to a supplier's challenge (质疑答复函): its template, sample and loader.
func (s Source) defineReply() document.Kind {
	return document.Define(document.Spec[Reply]{
		Key:        replyKey,
		Title:      "质疑答复函",
		Procedures: []procedure.Kind{challengeKind},
		Template:   readTemplates("reply"),
		Sample:     sample.replies()[0].data,
		OnePage:    true,
		List: newListFunc(s, func(_ context.Context, f caseFile) ([]actDocument[Reply], error) {
			return f.replies(), nil
		}, func(caseFile) (string, string) { return "", "登记质疑后" }),
	})
}

// replies returns the reply letter of a case about a supplier's challenge (质疑), or nil if the case has none.
func (f caseFile) replies() []actDocument[Reply] {
	if f.Remedy == nil || f.Remedy.Reply == nil {
		return nil
	}

	r, reply := f.Remedy, f.Remedy.Reply
	d := Reply{
		Head: f.commonPlaceholders(reply.Act, purchases.Project{
			Number:  r.Number,
			Title:   r.Project,
			Channel: f.Channel,
		}, "尚未答复，签发前不得发出"),
		By:         r.By,
		Received:   formatDay(r.Received),
		About:      r.About,
		Points:     nonBlankLines(r.Points),
		Reasons:    nonBlankLines(orBlank(reply.Reasons)),
		Ruling:     orBlank(reply.Ruling),
		Authority:  cmp.Or(reply.Authority, "本级财政部门"),
		Complaint:  f.Figures["complaint"],
		ComplainBy: textIf(!reply.ComplainBy.IsZero(), formatDay(reply.ComplainBy)),
	}

	return []actDocument[Reply]{{Act: reply.Act, id: "reply", title: "质疑答复函", data: d}}
}
