package rest

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"mime"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/gin-gonic/gin"
)

// The largest bodies.
const (
	MaxBody = 256 << 10 // an update of more could block its workflow
	MaxFile = 20 << 20
)

// ReadBody limits and checks the body of a write, and gives its canonical form. Files are limited here and read by their handler. now is
// the time of the machine, for the deadlines of connections.
func ReadBody(g *gin.Context, op *huma.Operation, now time.Time) (canonical []byte, err error) {
	if op.RequestBody == nil {
		g.Request.Body = http.NoBody
		return nil, nil
	}
	media, _, err := mime.ParseMediaType(g.GetHeader("Content-Type"))
	if err != nil || op.RequestBody.Content[media] == nil {
		if op.RequestBody.Content["multipart/form-data"] != nil {
			return nil, NewProblem(http.StatusUnsupportedMediaType, "input.media_type", "请以表单文件（multipart/form-data）的方式上传。")
		}
		return nil, NewProblem(http.StatusUnsupportedMediaType, "input.media_type", "只接受 JSON 格式（application/json）。")
	}
	if media == "multipart/form-data" {
		defer readWithin(g, now.Add(FileWithin))()
		return nil, limitUpload(g)
	}
	defer readWithin(g, now.Add(textWithin))()
	raw, err := io.ReadAll(http.MaxBytesReader(g.Writer, g.Request.Body, MaxBody))
	if err != nil {
		var tooLarge *http.MaxBytesError
		if errors.As(err, &tooLarge) {
			return nil, NewProblem(http.StatusRequestEntityTooLarge, "input.too_large", "提交的内容超过 256 KiB，请精简文字，或改用附件。")
		}
		return nil, NewProblem(http.StatusBadRequest, "input.incomplete", "请求没有传完，请检查网络后重试。")
	}
	g.Request.Body = io.NopCloser(bytes.NewReader(raw))
	return Strict(raw)
}

// Strict checks JSON as every body is checked, and gives its canonical form.
func Strict(raw []byte) ([]byte, error) {
	tree, err := parseStrict(raw)
	if err != nil {
		return nil, malformed(err)
	}
	return json.Marshal(tree) // sorted names, no white space, numbers as written
}

// The time in which a body must have arrived.
const (
	textWithin = 20 * time.Second
	FileWithin = 2 * time.Minute // 20 MiB over a slow line
)

// readWithin bounds the reading of a body, against callers who send it drop by drop. The function it returns lifts the bound:
// left in place, it would end a request that is still being worked on.
func readWithin(g *gin.Context, end time.Time) (lift func()) {
	c := http.NewResponseController(g.Writer)
	if err := c.SetReadDeadline(end); err != nil {
		return func() {} // not a network connection
	}
	return func() { _ = c.SetReadDeadline(time.Time{}) } // it could be set, so it can be lifted
}

func limitUpload(g *gin.Context) error {
	const overhead = 64 << 10 // of the form around the file
	if g.Request.ContentLength > MaxFile+overhead {
		return ErrFileTooLarge
	}
	g.Request.Body = http.MaxBytesReader(g.Writer, g.Request.Body, MaxFile+overhead)
	if err := g.Request.ParseMultipartForm(1 << 20); err != nil {
		var tooLarge *http.MaxBytesError
		if errors.As(err, &tooLarge) {
			return ErrFileTooLarge
		}
		return NewProblem(http.StatusBadRequest, "input.malformed", "上传的内容不完整，请重新选择文件上传。")
	}
	return nil
}

// ErrFileTooLarge refuses a file of more than MaxFile.
var ErrFileTooLarge = NewProblem(http.StatusRequestEntityTooLarge, "file.too_large", "文件超过 20 MiB，请压缩或拆分后上传。")

// DropUpload removes what an upload has left in the system's folder for temporary files. The HTTP server does that only for the
// request it made itself, and the one that carries the span is a copy.
func DropUpload(g *gin.Context) {
	if form := g.Request.MultipartForm; form != nil {
		_ = form.RemoveAll() // nothing of the request depends on it
	}
}
