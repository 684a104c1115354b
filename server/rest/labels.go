package rest

import (
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"

	"gongzhi/internal/procedure"
)

//go:embed labels.json
var labelFile []byte

// labels are the Chinese names of the API's input fields, for refusals. A key is a field's name, or where the name has
// several meanings "operation.name" or "parent.name". The parent of a parameter is "query" or "path".
var labels = sync.OnceValue(func() map[string]string {
	all := map[string]string{}
	if err := json.Unmarshal(labelFile, &all); err != nil {
		panic(fmt.Errorf("read the labels of fields: %w", err)) // a test reads the same file
	}
	return all
})

// labelKey returns the first of "parent.name", "operation.name" and "name" that is a key of labels, or "" if none is.
func labelKey(operation, parent, name string) string {
	for _, key := range []string{parent + "." + name, operation + "." + name, name} {
		if labels()[key] != "" {
			return key
		}
	}
	return ""
}

// describePath names the field at a path of the input as a clerk would: add[0].name is 「补登的人」第 1 项的「姓名」.
// The description ends at a member that has no label, and at a form, whose members are labelled by its procedure.
func describePath(operation, path string) string {
	var parts []string
	parent := ""
	for i, member := range strings.Split(path, ".") {
		if i == 0 && path != member && (member == "query" || member == "path") {
			parent = member
			continue
		}

		name, index, _ := strings.Cut(member, "[")
		key := labelKey(operation, parent, name)
		if key == "" {
			break
		}

		part := "「" + labels()[key] + "」"
		if n, err := strconv.Atoi(strings.TrimSuffix(index, "]")); err == nil {
			part += fmt.Sprintf("第 %d 项", n+1)
		}
		parts = append(parts, part)
		if member == "form" {
			break
		}

		parent = name
	}

	return strings.Join(parts, "的")
}

// describeError returns the sentence about an invalid field, without a full stop. A field that the API does not know
// has no label, and is named as it was sent.
func describeError(operation string, e ProblemError) string {
	if e.Code == "input.unknown" || e.Code == "input.duplicate" {
		return "「" + e.Path + "」" + e.Message
	}
	return describePath(operation, e.Path) + e.Message
}

// NameFormField adds the field's title to err, in place, if err refuses control characters in a case's form; other
// errors pass unchanged. find returns the form's procedure, which is unknown while a body is parsed, and is called only
// for such a refusal.
func NameFormField(err error, find func() procedure.Procedure) error {
	p, ok := errors.AsType[*Problem](err)
	if !ok || p.Code != "input.control" || len(p.Errors) != 1 {
		return err
	}

	refused := &p.Errors[0]
	field, inForm := strings.CutPrefix(refused.Path, "form.")
	if !inForm {
		return err
	}

	if end := strings.IndexAny(field, ".["); end >= 0 {
		field = field[:end]
	}
	titles, _ := find().Fields()
	if title := titles[field]; title != "" {
		refused.Message = "「" + title + "」" + strings.TrimPrefix(refused.Message, "「"+labels()["form"]+"」")
		p.Detail = refused.Message + "。"
	}

	return p
}
