package apiclient

import (
	"bytes"
	"encoding/json"
	"maps"
	"mime/multipart"
	"net/url"
	"slices"
)

// Content is an encoded request body.
type Content struct {
	Type string // media type
	Data []byte
}

// File is a file in a multipart form.
type File struct {
	Field, Name string
	Content     []byte
}

// Form encodes values as a URL-encoded request body, as a browser submits an HTML form.
func Form(values url.Values) Content {
	return Content{Type: "application/x-www-form-urlencoded", Data: []byte(values.Encode())}
}

// Multipart encodes a form with files. The fields come first, in the order of their names.
func Multipart(fields map[string]string, files ...File) Content {
	var body bytes.Buffer // writing to it cannot fail
	form := multipart.NewWriter(&body)
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		_ = form.WriteField(name, fields[name])
	}
	for _, f := range files {
		part, _ := form.CreateFormFile(f.Field, f.Name)
		_, _ = part.Write(f.Content)
	}
	_ = form.Close()
	return Content{Type: form.FormDataContentType(), Data: body.Bytes()}
}

func encodeBody(body any) (Content, error) {
	switch body := body.(type) {
	case nil:
		return Content{}, nil
	case Content:
		return body, nil
	}
	data, err := json.Marshal(body)
	return Content{Type: "application/json", Data: data}, err
}
