package rest

import (
	"io"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/internal/procedure"
)

// Upload reads and closes an uploaded file. It returns at most limit+1 bytes, so that the caller can tell an oversized
// file and refuse it with its own error code.
func Upload(file huma.FormFile, limit int64) ([]byte, error) {
	defer file.Close()
	content, err := decryptUpload(file)
	if err != nil {
		return nil, err
	}
	return io.ReadAll(io.LimitReader(content, limit+1))
}

// NamedUpload reads a file like Upload, and returns it with its name. It refuses a name that FileName refuses.
func NamedUpload(file huma.FormFile, limit int64) (FormFile, error) {
	content, err := Upload(file, limit)
	if err != nil {
		return FormFile{}, err
	}
	name, err := FileName(file.Filename)
	return FormFile{Name: name, Content: content}, err
}

// CheckSize refuses an empty file, and returns tooLarge for one of more than limit bytes.
func (f FormFile) CheckSize(limit int, tooLarge error) error {
	switch {
	case len(f.Content) > limit:
		return tooLarge
	case len(f.Content) == 0:
		return procedure.Invalidf("file.empty", "文件「%s」内容为空。", f.Name)
	}
	return nil
}

// UploadedTable is an uploaded spreadsheet with the user's answers to the questions of an earlier
// check, by question ID.
type UploadedTable struct {
	FormFile
	Answers map[string]string
}

// TableUpload reads a spreadsheet like NamedUpload, and decodes answers, the user's answers to an earlier check,
// with ParseAnswers.
func TableUpload(file huma.FormFile, answers string, limit int64) (t UploadedTable, err error) {
	t.FormFile, err = NamedUpload(file, limit)
	if err != nil {
		return t, err
	}
	t.Answers, err = ParseAnswers(answers)
	return t, err
}

// ParseAnswers decodes the form field "answers" of a spreadsheet upload: a JSON object of strings, or empty.
func ParseAnswers(field string) (map[string]string, error) {
	answers := map[string]string{}
	if field == "" {
		return answers, nil
	}
	err := readJSON(field, &answers)
	return answers, err
}
