package project

import (
	"fmt"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/purchase/noticeformat"
	"gongzhi/rules"
)

// NoticeResult is the code of the notice of the project's result.
const NoticeResult = "result"

// Notice returns the notice of the project's result. Figures are added when it is recorded: see WriteNotice.
func (f Facts) Notice() procedure.Posted {
	return procedure.Posted{
		What:   NoticeResult,
		Title:  f.Title + "：项目结果公告",
		Text:   "资助的项目已结清，结果如下。",
		Signed: f.Host,
	}
}

// WriteNotice returns the body of the result notice: an early end, the verdicts, the opinions and the amounts.
func (intake) WriteNotice(_ procedure.Posted, raw []byte, before []procedure.Event) (procedure.Content, error) {
	f, s, err := purchases.ParseAndFold[Form](raw, before, Fold)
	if err != nil {
		return procedure.Content{}, err
	}

	ended := ""
	if s.Stopped != nil {
		ended = map[string]string{
			Termination.Name: "项目提前终止",
			Midterm.Name:     "项目未通过中期评估，提前终止",
		}[s.Stopped.Stage]
	}

	var lines []string
	if f.Heard > 0 {
		lines = append(lines, fmt.Sprintf("听取 %d 名服务对象的意见，%d 人满意", f.Heard, f.Satisfied))
	}
	for _, opinion := range s.opinions() {
		lines = append(lines, opinion.Public)
	}

	if f.Spent != nil {
		lines = append(lines, fmt.Sprintf("资助 %s 元，认定支出 %s 元", rules.Yuan(f.Fen), rules.Yuan(*f.Spent)))
	}
	if s.Refunded {
		lines = append(lines, "已拨付但未使用的资助款已退回")
	}
	if s.WrittenOff {
		lines = append(lines, "已拨付但未使用的资助款未全部收回，已核销或转追偿")
	}

	for i, c := range f.Checked {
		if c.Item == rules.Grant.Label() { // the ledger's name for the whole project
			f.Checked[i].Item = "项目验收"
		}
	}

	numbers := blocks.Join(noticeformat.Field("项目编号", s.Pinned.Case), noticeformat.Field("征集编号", f.Call))
	return procedure.Content{
		Body: blocks.Join(blocks.Text(ended), purchase.VerdictRows(f.Checked), blocks.Text(lines...), numbers),
	}, nil
}

// announce returns the result notice if the answer publishes it at the stage Closing, and otherwise nil.
func (f Facts) announce(stage string, answer procedure.Answer, _ hook.NoticeInputs) []procedure.Posted {
	if stage != Closing.Name || answer != procedure.Publish {
		return nil
	}
	return []procedure.Posted{f.Notice()}
}
