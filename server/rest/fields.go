package rest

import (
	"errors"
	"io"
	"mime/multipart"
	"net/http"
)

// maxFields limits the text fields of an upload together. net/http alone would hold 10 MiB of them in memory.
const maxFields = 1 << 20

var errFieldsTooLarge = NewProblem(http.StatusRequestEntityTooLarge, "input.too_large",
	"填写的内容过长，请精简后重新提交。")

// parseUpload is ParseMultipartForm with a limit on the text fields, which it normalises. Files beyond the first MiB go
// to temporary files.
func parseUpload(r *http.Request) error {
	source := *r // MultipartReader would mark r as read
	parts, err := source.MultipartReader()
	if err != nil {
		return err
	}

	in, out := io.Pipe()
	limited, copied := multipart.NewWriter(out), make(chan struct{})
	go func() {
		defer close(copied)
		out.CloseWithError(copyParts(limited, parts))
	}()
	r.Header.Set("Content-Type", limited.FormDataContentType())
	r.Body = in
	err = r.ParseMultipartForm(1 << 20)
	_ = in.Close() // never fails
	<-copied
	return err
}

// copyParts copies a multipart body and normalises its text fields, which may hold maxFields bytes together.
func copyParts(to *multipart.Writer, from *multipart.Reader) error {
	for left := int64(maxFields); ; {
		part, err := from.NextRawPart()
		if err == io.EOF { //nolint:errorlint // a body that breaks off gives a wrapped EOF
			return to.Close()
		}
		if err != nil {
			return err
		}

		if part.FileName() != "" && part.Header.Get("Content-Type") == "" {
			// Otherwise huma sniffs the type, and fails on an empty file before the route can say that it is empty.
			part.Header.Set("Content-Type", "application/octet-stream")
		}
		w, err := to.CreatePart(part.Header)
		if err != nil {
			return err
		}

		if part.FileName() != "" {
			_, err = io.Copy(w, part)
		} else {
			err = copyField(w, part, &left)
		}

		if err != nil {
			return err
		}
	}
}

// copyField copies a text field in its normalised form, and subtracts its size from the bytes that are left for fields.
func copyField(to io.Writer, field *multipart.Part, left *int64) error {
	text, err := io.ReadAll(io.LimitReader(field, *left+1))
	*left -= int64(len(text))
	if *left < 0 {
		err = errors.Join(err, errFieldsTooLarge)
	}
	if err != nil {
		return err
	}
	_, err = io.WriteString(to, normalizeField(field.FormName(), string(text)))
	return err
}
