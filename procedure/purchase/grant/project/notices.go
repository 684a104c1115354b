package project

import (
	"encoding/json"
	"fmt"
	"strings"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/rules"
)

// PaperResult is the notice of what the project has come to.
const PaperResult = "result"

// Paper is that notice. Figures are added when it is recorded: see Names.
func (f Facts) Paper() procedure.Posted {
	return procedure.Posted{What: PaperResult, Title: f.Title + "：项目结果公告", Text: "资助的项目已经结清，结果如下。", Signed: f.Host}
}

// Names implements procedure.Writer: the verdict on each item, who was heard, and the money.
func (intake) Names(_ procedure.Posted, raw []byte, _ []procedure.Event) (string, error) {
	f, err := Parse(raw)
	if err != nil {
		return "", err
	}
	lines := purchase.Verdicts(f.Checked)
	if f.Heard > 0 {
		lines = append(lines, fmt.Sprintf("听取 %d 名服务对象的意见，%d 人满意", f.Heard, f.Satisfied))
	}
	if f.Spent != nil {
		lines = append(lines, fmt.Sprintf("资助 %s 元，认定支出 %s 元", rules.Yuan(f.Fen), rules.Yuan(*f.Spent)))
	}
	return strings.Join(lines, "\n"), nil
}

// Announce implements procedure.Announcer.
func (intake) Announce(facts []byte, stage string, answer procedure.Answer, _ procedure.Hanging) ([]procedure.Posted, error) {
	var f Facts
	if err := json.Unmarshal(facts, &f); err != nil || stage != Closing.Name || answer != procedure.Publish {
		return nil, err
	}
	return []procedure.Posted{f.Paper()}, nil
}
