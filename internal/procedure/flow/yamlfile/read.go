// Package yamlfile reads and writes a definition as the YAML file that people edit. Begin with [Read], which refuses
// an ambiguous file with its line number, and [Write].
package yamlfile

import (
	"bytes"
	"encoding/json"
	"reflect"
	"strconv"

	"go.yaml.in/yaml/v3"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/slicex"
)

func unreadableError(format string, args ...any) error {
	return procedure.Errorf(procedure.Invalid, "definition.unreadable", format, args...)
}

var errTooLarge = unreadableError("事项定义最多 %d KB。", flow.MaxBytes>>10)

// Read parses a definition from a UTF-8 file in YAML or JSON, and names its unnamed lines. It refuses, with
// line number and cause, a file that is ambiguous, exceeds MaxBytes or could not be saved by the editor. Check
// validates everything else.
func Read(file []byte) (*flow.Definition, error) {
	if len(file)-bytes.Count(file, []byte("\r\n")) > flow.MaxBytes {
		return nil, errTooLarge
	}

	lines, err := sourceLines(file)
	if err != nil {
		return nil, err
	}

	roots, err := parseYAMLDocuments(lines)
	r := &fileReader{lines: lines}
	switch {
	case err != nil:
		return nil, syntaxError(lines, err)
	case len(roots) == 0:
		return nil, unreadableError("文件为空，请选择事项定义文件。")
	case len(roots) > 1:
		return nil, lineError(roots[1].Line, "每个文件仅可包含一个事项定义")
	case roots[0].Kind != yaml.MappingNode:
		return nil, r.errorAt(roots[0], "该文件不是事项定义文件，开头应有 format: %d", flow.Format)
	}

	top, err := r.readMembers(roots[0], 0)
	if err != nil {
		return nil, err
	}
	if format, _ := strconv.Atoi(foldText(memberText(top, "format"))); format > flow.Format {
		return nil, unreadableError("该文件由更高版本的系统生成（格式 %d），请先升级。", format)
	}

	r.collectNames(roots[0])
	r.size = 0
	tree, err := r.readValue(roots[0], reflect.TypeFor[flow.Definition](), valueSlot{key: "文件"})
	if err != nil {
		return nil, err
	}

	text, err := json.Marshal(tree)
	var d flow.Definition
	if err != nil || json.Unmarshal(text, &d) != nil {
		return nil, unreadableError("该文件不是事项定义文件。")
	}
	if !flow.IsReadableFormat(d.Format) {
		return nil, unreadableError("文件开头应有 format: %d。", flow.Format)
	}
	if err := findUndeclared(&d); err != nil {
		return nil, err
	}

	if d.Format >= flow.Format9 && d.GuessesPayments() {
		return nil, unreadableError("付款环节缺少 payment。请写明付款金额（amount）、收款人（payees）和账号（accounts）的字段。")
	}
	if l := flow.FindLine(d.Order, (*flow.Line).HasUndeclaredLetter); l != nil && d.Format >= flow.Format11 {
		return nil, unreadableError("文书「%.30s」缺少 means。请写明其含义：consent（批准）、refusal（不予批准）或 done（不作决定）。",
			l.Issue.Title)
	}

	d.NameLines()
	if len(d.Text()) > flow.MaxBytes {
		return nil, errTooLarge
	}
	return &d, nil
}

// findUndeclared returns an error for the first answer without a meaning in a file whose format requires one, or nil.
func findUndeclared(d *flow.Definition) error {
	if d.Format < flow.MeaningsFormat || (d.Street != nil && !d.NeedsMeanings()) {
		return nil
	}
	for _, l := range d.Lines() {
		if l.Ask == nil {
			continue
		}
		if a := slicex.Locate(l.Ask.Answers, func(a flow.Answer) bool { return a.Means == "" }); a != nil {
			return unreadableError("「%.20s」的答复「%.30s」缺少 means。请写明其含义：consent（同意）、refusal（不同意）、return（退回）或 done（完成）。",
				l.Ask.Title, a.Label)
		}
	}
	return nil
}
