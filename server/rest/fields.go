package rest

import (
	"errors"
	"io"
	"maps"
	"mime/multipart"
	"net/http"
	"net/url"

	"github.com/danielgtaylor/huma/v2"
)

// maxFields limits the text fields of an upload together. net/http alone would hold 10 MiB of them in memory.
const maxFields = 1 << 20

var errFieldsTooLarge = NewProblem(http.StatusRequestEntityTooLarge, "input.too_large",
	"填写的内容过长，请精简后重新提交。")

// parseUpload is ParseMultipartForm with a limit on the text fields, which it normalises. Files beyond the first MiB go
// to temporary files. All files are encrypted, and only Upload reads them. form is the schema of the body.
func parseUpload(r *http.Request, form *huma.Schema) error {
	source := *r // MultipartReader would mark r as read
	parts, err := source.MultipartReader()
	if err != nil {
		return err
	}

	in, out := io.Pipe()
	limited, copied := multipart.NewWriter(out), make(chan struct{})
	go func() {
		defer close(copied)
		out.CloseWithError(copyParts(limited, parts, form))
	}()
	r.Header.Set("Content-Type", limited.FormDataContentType())
	r.Body = in
	err = r.ParseMultipartForm(1 << 20)
	_ = in.Close() // never fails
	<-copied
	return err
}

// copyParts copies a multipart body and normalises its text fields, which may hold maxFields bytes together.
//
// A part with a file name is a file, unless form declares its field as text. A browser sends such a part for a Blob,
// and curl for -F answers=@answers.json. It is copied as a text field, or dropped if the field also has a plain part.
func copyParts(to *multipart.Writer, from *multipart.Reader, form *huma.Schema) error {
	left := int64(maxFields)
	plain := map[string]bool{}
	withFileName := url.Values{}

	for {
		part, err := from.NextRawPart()
		if err == io.EOF { //nolint:errorlint // a body that breaks off gives a wrapped EOF
			break
		}
		if err != nil {
			return err
		}

		switch name := part.FormName(); {
		case part.FileName() == "":
			plain[name] = true
			err = copyField(to, part, &left)
		case isTextField(form.Properties[name]):
			var text string
			text, err = readField(part, &left)
			withFileName.Add(name, text)
		default:
			err = copyFile(to, part)
		}
		if err != nil {
			return err
		}
	}

	maps.DeleteFunc(withFileName, func(name string, _ []string) bool { return plain[name] })
	for name, texts := range withFileName {
		for _, text := range texts {
			if err := to.WriteField(name, text); err != nil {
				return err
			}
		}
	}
	return to.Close()
}

// binaryFormat is the format of a file's schema.
const binaryFormat = "binary"

// isTextField reports whether a field of a multipart form takes text, which includes numbers and booleans. field is nil
// if the form has no such field.
func isTextField(field *huma.Schema) bool {
	if field != nil && field.Items != nil {
		field = field.Items
	}
	return field != nil && field.Format != binaryFormat
}

func copyFile(to *multipart.Writer, file *multipart.Part) error {
	w, err := to.CreatePart(file.Header)
	if err != nil {
		return err
	}
	return encryptUpload(w, file)
}

// copyField copies a text field as readField returns it.
func copyField(to *multipart.Writer, field *multipart.Part, left *int64) error {
	text, err := readField(field, left)
	if err != nil {
		return err
	}
	w, err := to.CreatePart(field.Header)
	if err != nil {
		return err
	}
	_, err = io.WriteString(w, text)
	return err
}

// readField returns the normalised text of a field, and subtracts its size from the bytes that are left for fields.
func readField(field *multipart.Part, left *int64) (string, error) {
	text, err := io.ReadAll(io.LimitReader(field, *left+1))
	*left -= int64(len(text))
	if *left < 0 {
		err = errors.Join(err, errFieldsTooLarge)
	}
	if err != nil {
		return "", err
	}
	return normalizeField(field.FormName(), string(text)), nil
}
