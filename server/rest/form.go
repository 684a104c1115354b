package rest

import (
	"errors"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/gin-gonic/gin"
)

// Form is a form submitted by a server-rendered page. Its texts are normalised. Its files are held in memory and
// never written to disk.
type Form struct {
	url.Values
	Files []FormFile
}

// FormFile is an uploaded file in memory.
type FormFile struct {
	Field   string // the input that it came from
	Name    string
	Content []byte
}

// maxDrained is how much of an oversized body is read and discarded: a browser shows the response only once it has sent
// everything.
const maxDrained = 10 * MaxFile

// ReadForm parses the form of a server-rendered page. files limits the total size of its files in bytes. With an error,
// f still has the parts that were read before it. now is wall-clock time, for the read deadline.
func ReadForm(g *gin.Context, now time.Time, files int64) (f Form, err error) {
	allowUploadTime(g, now)
	const overhead = 64 << 10
	body := g.Request.Body
	limit := files + overhead
	if g.Request.ContentLength > limit { // it will be refused: read the fields before the files, and hold no file
		limit = overhead
	}

	g.Request.Body = http.MaxBytesReader(nil, body, limit)
	if f, err = readForm(g.Request); err == nil {
		return f, nil
	}

	if errors.As(err, new(*http.MaxBytesError)) {
		_, _ = io.Copy(io.Discard, io.LimitReader(body, maxDrained)) // the client may have disconnected
		if files == 0 {
			return f, NewProblem(http.StatusRequestEntityTooLarge, "input.too_large",
				"填写的内容过长，请精简后重新提交。")
		}
		return f, NewProblem(http.StatusRequestEntityTooLarge, "file.too_large",
			"文件超过 20 MB，上传失败。请压缩后重新上传；多个文件须一并上传。")
	}

	return f, NewProblem(http.StatusBadRequest, "input.malformed", "内容传输不完整，请检查网络后重试。")
}

// readForm parses a URL-encoded or multipart form and normalises its texts.
func readForm(r *http.Request) (f Form, err error) {
	if !strings.HasPrefix(r.Header.Get("Content-Type"), "multipart/form-data") {
		err := r.ParseForm()
		for name, values := range r.PostForm {
			for i, value := range values {
				values[i] = normalizeField(name, value)
			}
		}
		return Form{Values: r.PostForm}, err
	}

	f.Values = url.Values{}
	parts, err := r.MultipartReader()
	if err != nil {
		return f, err
	}

	for {
		part, err := parts.NextPart()
		if errors.Is(err, io.EOF) {
			return f, nil
		}
		if err != nil {
			return f, err
		}
		if err := f.add(part); err != nil {
			return f, err
		}
	}
}

// add reads one part of a multipart body into f, as a file or a normalised text field. It skips a file input
// that was left empty.
func (f *Form) add(part *multipart.Part) error {
	content, err := io.ReadAll(part)
	switch {
	case err != nil:
		return err
	case part.FileName() != "":
		f.Files = append(f.Files, FormFile{Field: part.FormName(), Name: part.FileName(), Content: content})
	case !strings.Contains(part.Header.Get("Content-Disposition"), "filename="):
		// a file that nobody has chosen has an empty one
		f.Add(part.FormName(), normalizeField(part.FormName(), string(content)))
	}
	return nil
}

// Line returns the first value of the text field name without surrounding white space. It does not
// check for line breaks.
func (f Form) Line(name string) string { return strings.TrimSpace(f.Get(name)) }
