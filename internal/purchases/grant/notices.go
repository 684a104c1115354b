package grant

import (
	"fmt"
	"strconv"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/purchase/noticeformat"
	"gongzhi/rules"
)

// This file lists the public notices of a call for grant proposals, from the call itself to the summary of all
// projects, and writes their texts.

// The codes of a call's notices (procedure.Posted.What).
const (
	NoticeCall    = "call"    // 征集公告
	NoticeChange  = "change"  // 更正公告
	NoticeList    = "list"    // 拟资助名单
	NoticeResult  = "result"  // 资助名单
	NoticeNext    = "next"    // 递补公告, followed by the place: next-4
	NoticeNobody  = "nobody"  // 征集没有结果
	NoticeVoid    = "void"    // 终止公告: the call was ended early
	NoticeSummary = "summary" // 全部项目的结果
)

// Notice returns the title and opening text of the notice whose code is what, such as NoticeCall. WriteNotice
// adds the body later.
func (f Facts) Notice(what string) procedure.Posted {
	title, text := "", ""
	switch kind, _, _ := strings.Cut(what, "-"); kind {
	case NoticeCall:
		title = "征集公告"
		text = "面向社会组织征集社区公益项目，服务" + strings.Join(f.Places, "、") + "。申报截止：" + f.Last.Long() +
			" 24 时。"
	case NoticeChange:
		title, text = "更正公告", "现对征集公告作出更正。申报截止："+f.Last.Long()+" 24 时。"
	case NoticeList:
		title, text = "拟资助名单公示", "评审结果和拟资助的项目如下。有异议的，请在公示期内向街道提出。"
	case NoticeResult:
		title, text = "资助名单", "资助的项目如下。"
	case NoticeNext:
		title, text = "递补公告", "有社会组织放弃资助，由下一名递补。"
	case NoticeNobody:
		title, text = "征集结果公告", "本次征集未资助任何项目。"
	case NoticeVoid:
		title, text = "终止公告", "本次征集现予终止。重新征集的，另行公告。"
	case NoticeSummary:
		title, text = "项目结果公告", "资助的项目全部办结，结果如下。"
	}
	return procedure.Posted{What: what, Title: f.Title + "：" + title, Text: text, Signed: f.Host}
}

// WriteNotice returns a notice's body, followed by the call's number and contact.
func (intake) WriteNotice(notice procedure.Posted, raw []byte, before []procedure.Event) (procedure.Content, error) {
	f, s, err := purchases.ParseAndFold[Form](raw, before, Fold)
	if err != nil {
		return procedure.Content{}, err
	}
	body, err := f.noticeBody(notice, s)
	return procedure.Content{Body: blocks.Join(body, noticeformat.Field("征集编号", s.Pinned.Case), f.Contact.Lines())}, err
}

func (f Form) noticeBody(notice procedure.Posted, s State) (blocks.Body, error) {
	if place, is := strings.CutPrefix(notice.What, NoticeNext+"-"); is {
		at, err := strconv.Atoi(place)
		p, there := f.ProposalAt(at)
		if err != nil || !there {
			return nil, err
		}
		return blocks.Join(
			f.declinedRows(s),
			blocks.Pair("递补", fmt.Sprintf("第 %d 名 %s《%s》，资助 %s 元", at, p.Name, p.Title, rules.Yuan(p.Price))),
			blocks.Text("此前公布的资助名单与本公告不一致的，以本公告为准。"),
		), nil
	}
	switch notice.What {
	case NoticeCall:
		return f.callText(s.Pinned)
	case NoticeChange:
		return blocks.Join(blocks.Text(f.Change), f.projectDatesRow(), howToApplyRow(s.Pinned.Case)), nil
	case NoticeList:
		return blocks.Join(blocks.Text(f.grantListText(), voidListText(s)), noticeformat.DisplayRow(notice)), nil
	case NoticeVoid:
		if s.Closing != nil {
			return blocks.Pair("理由", purchase.AbortReason("征集", *s.Closing)), nil
		}
	case NoticeNobody:
		return blocks.Join(blocks.Text(voidListText(s)), noticeformat.Field("公示期内的异议和处理", f.Answers)), nil
	case NoticeResult:
		return blocks.Join(blocks.Text(f.grantListText()), f.objectionRows(s)), nil
	case NoticeSummary:
		return f.closedProjectResultRows(s), nil
	}
	return nil, nil
}

// declinedRows returns a row for each organisation that has declined its grant so far.
func (f Form) declinedRows(s State) (rows blocks.Body) {
	for _, project := range s.Outcomes {
		place, _ := strconv.Atoi(project.Key)
		if p, there := f.ProposalAt(place); there && project.Outcome != nil && project.Outcome.Asks == purchase.Next {
			rows = blocks.Join(rows, blocks.Pair("放弃资助", fmt.Sprintf("第 %d 名 %s《%s》", place, p.Name, p.Title)))
		}
	}
	return rows
}

// voidListText returns the sentence that declares a list void after an upheld objection; empty if there was none.
func voidListText(s State) string {
	if !s.ListVoided {
		return ""
	}
	return "因异议成立，此前公示的拟资助名单作废。"
}

func (f Form) closedProjectResultRows(s State) (rows blocks.Body) {
	for _, child := range s.Outcomes {
		place, _ := strconv.Atoi(child.Key)
		if p, there := f.ProposalAt(place); there && child.Outcome != nil {
			rows = blocks.Join(rows, blocks.Pair(p.Name+"《"+p.Title+"》", child.Outcome.Result))
		}
	}
	return rows
}

// noticeOfAnswer maps a stage and its answer to the code of the notice that they publish.
var noticeOfAnswer = map[string]map[procedure.Answer]string{
	Notice.Name:   {procedure.Publish: NoticeCall},
	Change.Name:   {procedure.Publish: NoticeChange},
	None.Name:     {procedure.Abandon: NoticeNobody},
	Few.Name:      {procedure.Abandon: NoticeNobody},
	Decision.Name: {procedure.Agree: NoticeList, procedure.Object: NoticeNobody},
	Result.Name:   {procedure.Publish: NoticeResult},
}

// announce returns the notice that an answer at a stage will publish, or nil. It also returns nil for NoticeNext and
// NoticeSummary, because those notices need the event log.
func (f Facts) announce(stage string, answer procedure.Answer, _ hook.NoticeInputs) []procedure.Posted {
	what := noticeOfAnswer[stage][answer]
	if stage == Objections.Name && answer == procedure.Agree {
		what = f.noticeAfterObjections()
	}
	if what == "" {
		return nil
	}
	return []procedure.Posted{f.Notice(what)}
}

// noticeAfterObjections returns the code of the notice that follows at once when the list stands, or "".
func (f Facts) noticeAfterObjections() string {
	switch {
	case !f.FundsAny():
		return NoticeNobody
	case f.Has(ResultApart):
		return ""
	}
	return NoticeResult
}
