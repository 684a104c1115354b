package flow

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
)

// This file handles form fields for uploaded documents, such as a household register (户口簿). Form validation only
// counts the files. Who owns them is checked when they are attached to the case.

// The default and the maximum limit of files in one field.
const (
	usualFiles = 10
	maxFiles   = 30
)

func (f Field) parseAttachments(raw json.RawMessage) (Value, error) {
	var ids []string
	if json.Unmarshal(raw, &ids) != nil ||
		slices.ContainsFunc(ids, func(id string) bool { return id == "" || strings.Contains(id, " ") }) {
		return Value{}, errMalformed
	}
	v := Value{Name: f.Name, Is: strings.Join(ids, " ")}
	if len(ids) > 0 {
		v.Text = strconv.Itoa(len(ids)) + " 份"
	}
	return v, nil
}

func (r *FormReader) checkAttachmentCount(f Field, v Value) {
	if int64(strings.Count(v.Is, " ")) >= f.Limit() {
		r.addError("form.range", f, "「%s」最多 %d 个文件", f.Title, f.Limit())
	}
}
