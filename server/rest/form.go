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

// Form is what the form of a page sends. Its files are held in memory: nothing of them is written to the disk of this machine.
type Form struct {
	url.Values
	Files []FormFile
}

// FormFile is a file of a form.
type FormFile struct {
	Name    string
	Content []byte
}

// maxDrained is how much of a body that is too large is taken in all the same: a browser shows the answer only once it has sent everything.
const maxDrained = 10 * MaxFile

// ReadForm reads the form of a page, with files of so many bytes together. now is the time of the machine, for the deadlines of connections.
func ReadForm(g *gin.Context, now time.Time, files int64) (f Form, err error) {
	defer readWithin(g, now.Add(FileWithin))()
	const overhead = 64 << 10
	body := g.Request.Body
	g.Request.Body = http.MaxBytesReader(nil, body, files+overhead)
	if f, err = readForm(g.Request); err == nil {
		return f, nil
	}
	var tooLarge *http.MaxBytesError
	if errors.As(err, &tooLarge) {
		_, _ = io.Copy(io.Discard, io.LimitReader(body, maxDrained)) // whoever goes away hears no answer
		if files == 0 {
			return f, NewProblem(http.StatusRequestEntityTooLarge, "input.too_large", "填写的内容过长，请缩短以后重新提交。")
		}
		return f, NewProblem(http.StatusRequestEntityTooLarge, "file.too_large", "文件合计超过 20 MiB，请压缩或者拆分以后重新上传。")
	}
	return f, NewProblem(http.StatusBadRequest, "input.malformed", "内容没有传完整，请检查网络后重试。")
}

func readForm(r *http.Request) (f Form, err error) {
	if !strings.HasPrefix(r.Header.Get("Content-Type"), "multipart/form-data") {
		err := r.ParseForm()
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

func (f *Form) add(part *multipart.Part) error {
	content, err := io.ReadAll(part)
	switch {
	case err != nil:
		return err
	case part.FileName() != "":
		f.Files = append(f.Files, FormFile{Name: part.FileName(), Content: content})
	case !strings.Contains(part.Header.Get("Content-Disposition"), "filename="): // a file that nobody has chosen has an empty one
		f.Add(part.FormName(), string(content))
	}
	return nil
}

// Line is a text of one line as it was typed; Text may have several.
func (f Form) Line(name string) string { return strings.TrimSpace(f.Get(name)) }

// Text is a text as it was typed. Browsers send the ends of its lines as two characters.
func (f Form) Text(name string) string {
	return strings.TrimSpace(strings.ReplaceAll(f.Get(name), "\r\n", "\n"))
}
