package rest

import (
	"bytes"
	"errors"
	"os"
	"strings"
	"testing"

	"github.com/danielgtaylor/huma/v2"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

type memoryFile struct {
	*bytes.Reader
	closed bool
}

func (f *memoryFile) Close() error { f.closed = true; return nil }

// uploaded returns a file as parseUpload leaves it.
func uploaded(t *testing.T, content string) *memoryFile {
	t.Helper()
	var encrypted bytes.Buffer
	require.NoError(t, encryptUpload(&encrypted, strings.NewReader(content)))
	return &memoryFile{Reader: bytes.NewReader(encrypted.Bytes())}
}

func TestTheTemporaryFileOfAnUploadIsEncrypted(t *testing.T) {
	t.Parallel()
	content := strings.Repeat("诊断", 1<<18)
	form, err := readUpload(t, nil, blob("file", content))
	require.NoError(t, err)
	file, err := form.File["file"][0].Open()
	require.NoError(t, err)

	onDisk, err := os.ReadFile(file.(*os.File).Name())
	require.NoError(t, err)
	require.False(t, bytes.Contains(onDisk, []byte("诊断")))

	read, err := Upload(huma.FormFile{File: file}, MaxFile)
	require.NoError(t, err)
	require.True(t, content == string(read))
}

func TestUploadLimits(t *testing.T) {
	t.Parallel()
	tooLarge := errors.New("too large")
	read := func(content string) FormFile {
		source := uploaded(t, content)
		f, err := NamedUpload(huma.FormFile{File: source, Filename: `C:\桌面\名单.csv`}, 4)
		require.NoError(t, err)
		require.True(t, source.closed)
		require.Equal(t, "名单.csv", f.Name)
		return f
	}
	require.NoError(t, read("1234").CheckSize(4, tooLarge))
	require.Equal(t, "12345", string(read("123456789").Content))
	require.ErrorIs(t, read("12345").CheckSize(4, tooLarge), tooLarge)
	require.Equal(t, "file.empty", procedure.AsError(read("").CheckSize(4, tooLarge)).Code)
}

func TestTableUpload(t *testing.T) {
	t.Parallel()
	read := func(name, answers string) (UploadedTable, error) {
		return TableUpload(huma.FormFile{File: uploaded(t, "姓名"), Filename: name}, answers, 100)
	}
	got, err := read("名单.csv", `{"q":"a"}`)
	require.NoError(t, err)
	require.Equal(t, UploadedTable{FormFile{Name: "名单.csv", Content: []byte("姓名")}, map[string]string{"q": "a"}}, got)
	_, err = read("名单.csv", `{"q":`)
	require.Error(t, err)
	_, err = read(".csv", "")
	require.ErrorIs(t, err, errFileName)
}
