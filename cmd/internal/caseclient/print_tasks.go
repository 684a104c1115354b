package caseclient

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

func printTasks(w io.Writer, list []cases.TaskRow) {
	if len(list) == 0 {
		fmt.Fprintln(w, "没有待办 / No open tasks")
		return
	}

	rows := [][]string{{"待办 TASK", "事项 KIND", "期限 DUE", "环节 STAGE", "标题 TITLE"}}
	for _, row := range list {
		task := row.Task
		stage := task.Stage + " " + task.Title
		rows = append(rows, []string{task.ID, string(task.Kind), task.Day, stage, task.CaseTitle})
	}
	printTable(w, rows)
}

func printTask(w io.Writer, detail cases.TaskDetail) {
	task := detail.Task
	printTable(w, [][]string{
		{"待办 TASK", task.ID},
		{"标题 TITLE", task.CaseTitle},
		{"环节 STAGE", task.Stage + " " + task.Title},
		{"办理人 HOLDER", describeHolder(task.Holder)},
		{"状态 STATE", string(task.State)},
		{"期限 DUE", task.Day},
	})

	rows := [][]string{{"答复 ANSWER", "名称 LABEL", "需要 NEEDS"}}
	for _, action := range detail.Actions {
		if action.Action != procedure.ActAnswer {
			continue
		}
		needs := describeNeeds(action.Needs)
		if !action.Allowed {
			needs = "现在不能选 / not allowed now: " + action.WhyNot
		}
		rows = append(rows, []string{string(action.Answer), action.Label, needs})
	}

	if len(rows) > 1 {
		fmt.Fprintln(w)
		printTable(w, rows)
	}
}

// describeHolder returns the codes of a task's holder, and then its name.
func describeHolder(holder procedure.Holder) string {
	codes := "unit=" + holder.Unit
	if holder.Role != "" {
		codes = "role=" + string(holder.Role) + " " + codes
	}
	if holder.User != "" {
		codes = "user=" + holder.User + " " + codes
	}
	return codes + " " + holder.Title()
}

// describeNeeds returns the flags of `gongzhi case answer` that an answer takes. Those in brackets may be optional.
func describeNeeds(needs cases.Needs) string {
	var flags []string
	add := func(isNeeded bool, flag string) {
		if isNeeded {
			flags = append(flags, flag)
		}
	}
	stages := slicex.Map(needs.ReturnTo, func(to cases.StageRef) string { return to.Stage })

	add(needs.Opinion, "--opinion TEXT")
	add(needs.Attachment, "--file FILE")
	add(len(stages) > 0, "--return-to "+strings.Join(stages, "|")+" --mode rerun|straight")
	add(needs.Opens != "", "--form FILE (kind "+string(needs.Opens)+")")
	add(needs.Form && needs.Opens == "", "[--form FILE]")
	add(needs.Target || needs.To != nil, "--body FILE (target)")
	add(needs.Join, "--body FILE (join)")
	add(needs.Disputed, "[--body FILE (disputed)]")
	return strings.Join(flags, " ")
}

// caseForm is what a case says of its form: the schema, the widgets, and the fields that each stage writes.
type caseForm struct {
	Procedure struct {
		Stages []struct {
			Name   string
			Writes []string
		}
	}
	Filing struct {
		Schema fieldSchema
		UI     struct{ Widgets map[string]string } // by the path of a field, such as parts.price
	}
}

// fieldSchema is the part of a JSON Schema that tells how a value is written.
type fieldSchema struct {
	Title, Format string
	Type          any
	Unit          string
	Places        int // how many of an integer's last digits are decimal places
	OneOf         []struct{ Const any }
	Items         *fieldSchema
	Properties    map[string]fieldSchema
}

// moneyWidget declares that a field is an amount in fen.
const moneyWidget = "money"

// label returns the field's title, without the unit in which the console shows it if the API takes a smaller one.
func (f fieldSchema) label(widget string) string {
	switch {
	case widget == moneyWidget:
		return strings.TrimSuffix(f.Title, "（元）")
	case f.Places > 0:
		return strings.TrimSuffix(f.Title, "（"+f.Unit+"）")
	default:
		return f.Title
	}
}

// shape returns how the value at path is written, such as [{day: date, by: mail|hand}].
func (f fieldSchema) shape(path string, widgets map[string]string) string {
	switch {
	case len(f.OneOf) > 0:
		codes := slicex.Map(f.OneOf, func(choice struct{ Const any }) string { return fmt.Sprint(choice.Const) })
		return strings.Join(codes, "|")
	case f.Items != nil:
		return "[" + f.Items.shape(path, widgets) + "]"
	case len(f.Properties) > 0:
		var fields []string
		for _, name := range slices.Sorted(maps.Keys(f.Properties)) {
			fields = append(fields, name+": "+f.Properties[name].shape(path+"."+name, widgets))
		}
		return "{" + strings.Join(fields, ", ") + "}"
	case widgets[path] == moneyWidget:
		return "integer (单位：分 / in fen)"
	case f.Places > 0:
		step := "0." + strings.Repeat("0", f.Places-1) + "1"
		return fmt.Sprintf("integer (单位：%s%s / in units of %[1]s)", step, f.Unit)
	case f.Format != "":
		return f.Format
	default:
		return fmt.Sprint(f.Type)
	}
}

func printWritableFields(w io.Writer, form caseForm, stage string) {
	widgets := form.Filing.UI.Widgets
	rows := [][]string{{"栏目 FIELD", "名称 TITLE", "写法 TYPE"}}
	for _, declared := range form.Procedure.Stages {
		if declared.Name != stage {
			continue
		}
		for _, name := range declared.Writes {
			field := form.Filing.Schema.Properties[name]
			rows = append(rows, []string{name, field.label(widgets[name]), field.shape(name, widgets)})
		}
	}

	if len(rows) > 1 {
		fmt.Fprintln(w)
		printTable(w, rows)
		fmt.Fprintln(w, "现在的内容 / Present values: gongzhi case show CASE --json | jq .filing.form")
	}
}

func printAnswered(w io.Writer, result cases.ActionResult) {
	if result.State == record.CommandPending {
		fmt.Fprintln(w, "答复已经保存，流程引擎还没有确认，不必重新办理 / Stored, but not yet confirmed by the engine")
		return
	}
	fmt.Fprintln(w, "已办理 / Answered")
}
