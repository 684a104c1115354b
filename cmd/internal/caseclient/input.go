package caseclient

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// This file reads and uploads the files that a filing or an answer is made of.

const maxForm = 256 << 10

// inputFiles are the flags that name the files of a filing or an answer.
type inputFiles struct {
	body, form    string
	files, papers []string
}

func (in *inputFiles) addInputFlags(c *cobra.Command) {
	flags := c.Flags()
	flags.StringVar(&in.body, "body", "", "完整的请求，JSON 文件；- 表示标准输入 / a JSON file with the whole request, or -")
	flags.StringVar(&in.form, "form", "", "申请表，JSON 文件；- 表示标准输入 / a JSON file with only the form, or -")
	flags.StringArrayVar(&in.files, "file", nil, "附件；可多次指定 / an attachment; may be repeated")
	flags.StringArrayVar(&in.papers, "paper", nil,
		"申请表中材料字段的文件，格式为 字段=文件；可多次指定 / FIELD=FILE, for a field of the form that takes files")
}

// read decodes the file of --body into body, and returns the form: that of --form, else that in the body, else nil.
func (in *inputFiles) read(stdin io.Reader, body any) (form map[string]json.RawMessage, _ error) {
	if in.body != "" {
		fields, err := readObject("--body 的文件", in.body, stdin)
		if err != nil {
			return nil, err
		}
		if err := decodeFields(fields, body); err != nil {
			return nil, fmt.Errorf("--body 的文件不符合该接口的请求格式：%w", err)
		}
		if fields["form"] != nil && json.Unmarshal(fields["form"], &form) != nil {
			return nil, errors.New("--body 中的 form 须为 JSON 对象\nThe form in --body must be a JSON object")
		}
	}

	switch {
	case in.form == "":
		return form, nil
	case form != nil:
		return nil, errors.New("--body 中已有 form，请勿同时指定 --form\nGive the form either in --body or with --form")
	default:
		return readObject("申请表", in.form, stdin)
	}
}

// decodeFields decodes the fields of an object into the struct into, and refuses a field that it does not have.
func decodeFields(fields map[string]json.RawMessage, into any) error {
	text, err := json.Marshal(fields)
	if err != nil {
		return err
	}
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.DisallowUnknownFields()
	return decoder.Decode(into)
}

// readObject reads a JSON object from the file name, or from stdin if name is "-". Its errors call the file what.
func readObject(what, name string, stdin io.Reader) (map[string]json.RawMessage, error) {
	if name != "-" {
		file, err := os.Open(name)
		if err != nil {
			return nil, fmt.Errorf("%s无法读取：%w", what, err)
		}
		defer file.Close()
		stdin = file
	}

	text, err := io.ReadAll(io.LimitReader(stdin, maxForm+1))
	if err != nil {
		return nil, fmt.Errorf("%s无法读取：%w", what, err)
	}

	object, err := parseJSONForm(text)
	if _, isRefusal := errors.AsType[refusal](err); err != nil && !isRefusal {
		return nil, fmt.Errorf("%s%w", what, err)
	}
	return object, err
}

func parseJSONForm(text []byte) (form map[string]json.RawMessage, _ error) {
	text = bytes.TrimPrefix(text, []byte(byteOrderMark))
	switch {
	case len(text) > maxForm:
		return nil, errors.New("超过 256 KiB")
	case !utf8.Valid(text):
		return nil, errors.New("不是 UTF-8 编码，请另存为 UTF-8")
	}

	err := json.Unmarshal(text, &form)
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		return nil, fmt.Errorf("第 %d 行不是有效的 JSON。引号、逗号、冒号均须使用半角字符",
			1+bytes.Count(text[:syntax.Offset], []byte("\n")))
	}
	if err != nil || form == nil {
		return nil, errors.New(`须为 JSON 对象：{"字段": "内容"}`)
	}

	if _, err := rest.Strict(text); err != nil { // a map has kept only the last of two fields of one name
		if p, ok := errors.AsType[*rest.Problem](err); ok {
			return nil, refusal{*p}
		}
		return nil, err
	}

	return form, nil
}

// uploadFiles uploads the files of --file, and returns their ids. The idempotency keys are derived from seed.
func (in *inputFiles) uploadFiles(ctx context.Context, api *client, seed string) ([]string, error) {
	ids := []string{}
	for _, name := range in.files {
		id, err := api.upload(ctx, seed, name)
		if err != nil {
			return nil, err
		}
		ids = append(ids, id)
	}
	return ids, nil
}

// formWithPapers uploads the files of --paper, and returns form with their ids in their fields, which must be unset.
// The result is nil if there is neither a form nor a paper.
func (in *inputFiles) formWithPapers(
	ctx context.Context, api *client, seed string, form map[string]json.RawMessage,
) (json.RawMessage, error) {
	if form == nil && len(in.papers) == 0 {
		return nil, nil
	}

	ids := map[string][]string{}
	for _, paper := range in.papers {
		field, name, ok := strings.Cut(paper, "=")
		if !ok || field == "" || form[field] != nil {
			return nil, errors.New("--paper 的格式应为 字段=文件，且该字段不得在申请表中重复填写")
		}
		id, err := api.upload(ctx, seed, name)
		if err != nil {
			return nil, err
		}
		ids[field] = append(ids[field], id)
	}

	whole := map[string]any{}
	for field, value := range form {
		whole[field] = value
	}
	for field, list := range ids {
		whole[field] = list
	}
	return json.Marshal(whole)
}

// upload uploads the file at path name as an attachment and returns its ID. The same seed, file name and content
// give the same ID.
func (c *client) upload(ctx context.Context, seed, name string) (id string, _ error) {
	file, err := os.Open(name)
	if err != nil {
		return "", fmt.Errorf("附件无法读取：%w", err)
	}
	defer file.Close()

	content, err := io.ReadAll(io.LimitReader(file, rest.MaxFile+1))
	if err != nil {
		return "", fmt.Errorf("附件无法读取：%w", err)
	}
	if len(content) > rest.MaxFile {
		return "", fmt.Errorf("附件 %s 超过 %d MiB", name, rest.MaxFile>>20)
	}

	key := idempotency.Digest("upload", seed, filepath.Base(name), content)
	var body bytes.Buffer
	parts := multipart.NewWriter(&body)
	if err := parts.SetBoundary(key); err != nil { // the same file makes the same request
		return "", err
	}

	part, err := parts.CreateFormFile("file", filepath.Base(name))
	if err != nil {
		return "", err
	}
	_, err = part.Write(content)
	if err := errors.Join(err, parts.Close()); err != nil {
		return "", err
	}

	var stored record.Attachment
	err = c.sendWithRetries(ctx, request{
		method:      http.MethodPost,
		path:        "/attachments",
		key:         key,
		contentType: parts.FormDataContentType(),
		body:        body.Bytes(),
	}, &stored)
	if err != nil {
		return "", fmt.Errorf("附件 %s：%w", name, err)
	}

	return stored.ID, nil
}
