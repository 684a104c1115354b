package rest

import (
	"bytes"
	"errors"
	"io"
	"mime"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/gin-gonic/gin"
)

// Size limits of request bodies.
const (
	MaxBody = 256 << 10 // a larger Temporal update could block its workflow
	MaxFile = 20 << 20
)

// ReadBody validates a JSON body within MaxBody, leaves it readable, and returns its canonical form. It returns nil
// after parsing a multipart body for Upload, or dropping a body that op does not take. now is wall-clock time, for
// an upload's deadline.
func ReadBody(g *gin.Context, op *huma.Operation, now time.Time) (canonical []byte, err error) {
	if op.RequestBody == nil {
		g.Request.Body = http.NoBody
		return nil, nil
	}

	media, _, err := mime.ParseMediaType(g.GetHeader("Content-Type"))
	if err != nil || op.RequestBody.Content[media] == nil {
		if op.RequestBody.Content["multipart/form-data"] != nil {
			return nil, NewProblem(http.StatusUnsupportedMediaType, "input.media_type",
				"请以表单文件（multipart/form-data）的方式上传。")
		}
		return nil, NewProblem(http.StatusUnsupportedMediaType, "input.media_type",
			"仅支持 JSON 格式（application/json）。")
	}

	if media == "multipart/form-data" {
		allowUploadTime(g, now)
		return nil, parseLimitedUpload(g, op.RequestBody.Content[media].Schema)
	}

	raw, err := io.ReadAll(http.MaxBytesReader(g.Writer, g.Request.Body, MaxBody))
	if errors.As(err, new(*http.MaxBytesError)) {
		return nil, NewProblem(http.StatusRequestEntityTooLarge, "input.too_large",
			"提交的内容超过 256 KiB，请精简文字，或改用附件。")
	}
	if err != nil {
		return nil, NewProblem(http.StatusBadRequest, "input.incomplete", "请求传输不完整，请检查网络后重试。")
	}

	g.Request.Body = io.NopCloser(bytes.NewReader(raw))
	return (&parser{body: true}).canonicalize(op.OperationID, raw)
}

// Strict validates a form's JSON as strictly as a request body, and returns it in canonical form: equal values
// give equal bytes.
func Strict(form []byte) ([]byte, error) { return (&parser{root: "form"}).canonicalize("", form) }

// FileWithin is the time for sending an upload: 20 MiB over a slow line.
const FileWithin = 2 * time.Minute

// allowUploadTime extends the deadline of the request's body to FileWithin.
func allowUploadTime(g *gin.Context, now time.Time) {
	_ = http.NewResponseController(g.Writer).SetReadDeadline(now.Add(FileWithin)) // fails only without a connection
}

// parseLimitedUpload parses a multipart body, and refuses one that is too large or incomplete.
func parseLimitedUpload(g *gin.Context, form *huma.Schema) error {
	const overhead = 64 << 10 // the bytes of the form around the file
	if g.Request.ContentLength > MaxFile+overhead {
		return ErrFileTooLarge
	}
	g.Request.Body = http.MaxBytesReader(g.Writer, g.Request.Body, MaxFile+overhead)
	switch err := parseUpload(g.Request, form); {
	case errors.Is(err, errFieldsTooLarge):
		return errFieldsTooLarge
	case errors.As(err, new(*http.MaxBytesError)):
		return ErrFileTooLarge
	case err != nil:
		return NewProblem(http.StatusBadRequest, "input.malformed", "上传的内容不完整，请重新选择文件上传。")
	}
	return nil
}

// ErrFileTooLarge refuses a file of more than MaxFile.
var ErrFileTooLarge = NewProblem(http.StatusRequestEntityTooLarge, "file.too_large",
	"文件超过 20 MB，请压缩或拆分后上传。")

// DropUpload removes an upload's temporary files. net/http does so only for the request that it created, and the
// request that carries the trace span is a copy.
func DropUpload(g *gin.Context) {
	if form := g.Request.MultipartForm; form != nil {
		_ = form.RemoveAll() // nothing of the request depends on it
	}
}
