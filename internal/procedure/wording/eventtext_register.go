package wording

import (
	"encoding/json"

	"gongzhi/internal/procedure"
)

// describeRegisterEntry returns the log's sentence for a register row that a case has written, named by its first
// column in e.Fields. If that column was not filled in, the sentence says that no row was written.
func describeRegisterEntry(e procedure.Event, p procedure.Registered) string {
	if p.Withdrawn {
		return "撤回此前记入台账「" + p.Register + "」的一条记录：内容更正后已不符合记入条件。"
	}

	text := "记入台账「" + p.Register + "」"
	var values map[string]json.RawMessage
	if len(p.Columns) > 0 && json.Unmarshal(e.Fields, &values) == nil {
		first := p.Columns[0]
		value, filled := values[first.Field]
		if !filled {
			return "未" + text + "：未填写「" + first.Title + "」。"
		}
		var name string
		if first.Type != procedure.FieldUnit &&
			json.Unmarshal(value, &name) == nil { // the code of a unit says nothing to people
			text += "：" + name
		}
	}

	if p.State != "" {
		text += "（" + p.State + "）"
	}
	return text + "。"
}
