package rest

import (
	"cmp"
	"fmt"
	"net/http"
	"regexp"
	"strings"

	"github.com/danielgtaylor/huma/v2"
)

// phrase is one message of huma's validator in Chinese.
type phrase struct {
	english *regexp.Regexp
	code    string
	chinese string // with the groups of the expression as %s
}

// missingProperty matches the message about a required member. Its location is the object that lacks the member.
var missingProperty = regexp.MustCompile(`^expected required property \S+ to be present$`)

// phrases are all messages that our schemas can cause.
var phrases = []phrase{
	{english: regexp.MustCompile(`^unexpected property$`), code: "input.unknown", chinese: "无法识别的字段"},
	{english: regexp.MustCompile(`^unknown query parameter$`), code: "input.unknown", chinese: "无法识别的查询参数"},
	{english: missingProperty, code: "input.required", chinese: "未填写"},
	{english: regexp.MustCompile(`^required \w+ parameter is missing$`), code: "input.required", chinese: "未填写"},
	{
		english: regexp.MustCompile(`^(?:File required|At least one file is required)$`),
		code:    "input.required",
		chinese: "未上传",
	},
	{english: regexp.MustCompile(`^request body is required$`), code: "input.required", chinese: "缺少内容"},
	{english: regexp.MustCompile(`^expected length >= 1$`), code: "input.short", chinese: "不能为空"},
	{english: regexp.MustCompile(`^expected length >= (\d+)$`), code: "input.short", chinese: "至少 %s 个字"},
	{english: regexp.MustCompile(`^expected length <= (\d+)$`), code: "input.long", chinese: "最多 %s 个字"},
	{english: regexp.MustCompile(`^expected array length >= (\d+)$`), code: "input.few", chinese: "至少 %s 项"},
	{english: regexp.MustCompile(`^expected array length <= (\d+)$`), code: "input.many", chinese: "最多 %s 项"},
	{english: regexp.MustCompile(`^expected number >= (\S+)$`), code: "input.small", chinese: "不得小于 %s"},
	{english: regexp.MustCompile(`^expected number <= (\S+)$`), code: "input.large", chinese: "不得大于 %s"},
	{
		english: regexp.MustCompile(`^expected value to be one of "(.*)"$`),
		code:    "input.choice",
		chinese: "须为以下之一：%s",
	},
	{
		english: regexp.MustCompile(`^expected string to match pattern`),
		code:    "input.pattern",
		chinese: "格式不符合要求",
	},
	{
		english: regexp.MustCompile(`^expected string to be RFC 3339 date$`),
		code:    "input.date",
		chinese: "应为日期，格式如 2026-09-28",
	},
	{
		english: regexp.MustCompile(`^expected string to be RFC 3339 date-time$`),
		code:    "input.time",
		chinese: "应为时间，格式如 2026-09-28T09:00:00+08:00",
	},
	{english: regexp.MustCompile(`^expected string`), code: "input.type", chinese: "应为文字"},
	{english: regexp.MustCompile(`^(?:expected integer|invalid integer)$`), code: "input.type", chinese: "应为整数"},
	{
		english: regexp.MustCompile(`^(?:expected number|invalid float|invalid number)$`),
		code:    "input.type",
		chinese: "应为数字",
	},
	{
		english: regexp.MustCompile(`^(?:expected boolean|invalid boolean|invalid bool\w*)$`),
		code:    "input.type",
		chinese: "应为是或否",
	},
	{english: regexp.MustCompile(`^expected array`), code: "input.type", chinese: "应为列表"},
	{english: regexp.MustCompile(`^expected object$`), code: "input.type", chinese: "应为一组字段"},
}

// translateMessage returns the code and Chinese text of a validator message. An unknown one could show internals: it
// gets a generic text.
func translateMessage(message string) (code, text string) {
	for _, p := range phrases {
		found := p.english.FindStringSubmatch(message)
		if found == nil {
			continue
		}
		var groups []any
		for _, g := range found[1:] {
			groups = append(groups, g)
		}
		return p.code, fmt.Sprintf(p.chinese, groups...)
	}
	return "input.invalid", "填写不符合要求"
}

// translateErrors turns huma's own errors into problems: in Chinese, with codes, and without echoing the input.
func translateErrors(hc huma.Context, _ string, v any) (any, error) {
	model, ok := v.(*huma.ErrorModel)
	if !ok {
		return v, nil
	}

	p := NewProblem(model.Status, "input.invalid", "填写内容有误，请按提示修改后重试。")
	switch model.Status {
	case http.StatusUnsupportedMediaType:
		p = NewProblem(model.Status, "input.media_type", "仅支持 JSON 格式（application/json）。")
	case http.StatusInternalServerError:
		p = NewProblem(model.Status, "server.fault", "系统出现故障，本次操作未确认完成，请稍后重试。")
	case http.StatusRequestEntityTooLarge:
		p = NewProblem(model.Status, "input.too_large", "提交的内容过大。")
	case http.StatusBadRequest:
		p.Code = "input.malformed"
	}

	op := hc.Operation()
	var sentences []string
	for _, e := range model.Errors {
		if e == nil {
			continue
		}
		field := translateDetail(e)
		named := field
		if op.RequestBody != nil && op.RequestBody.Content["multipart/form-data"] != nil {
			named.Path = strings.TrimPrefix(field.Path, "form.") // huma's location of an upload's fields
		}
		field.Message = describeError(op.OperationID, named)
		p.Errors = append(p.Errors, field)
		sentences = append(sentences, field.Message)
	}

	const maxSentences = 5
	if len(sentences) > maxSentences {
		sentences = append(sentences[:maxSentences], fmt.Sprintf("另有 %d 处", len(sentences)-maxSentences))
	}
	if len(sentences) > 0 {
		p.Detail = strings.Join(sentences, "；") + "。"
	}

	return p, nil
}

// translateDetail translates one of huma's errors, and gives it the path of the field that it is about.
func translateDetail(e *huma.ErrorDetail) ProblemError {
	if strict, ok := parseStrictError(e.Message); ok {
		strict.Path = cmp.Or(strict.Path, e.Location)
		return strict
	}
	location := e.Location
	if missingProperty.MatchString(e.Message) {
		location += "." + strings.Fields(e.Message)[3]
	}
	code, text := translateMessage(e.Message)
	return ProblemError{Path: strings.TrimPrefix(location, "body."), Code: code, Message: text}
}
