package rest

import (
	"archive/zip"
	"bytes"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/danielgtaylor/huma/v2"
	"github.com/stretchr/testify/require"
)

// officeArchive returns a zip archive with a main part of the given content type.
func officeArchive(t *testing.T, main, contentType string) string {
	t.Helper()
	var out bytes.Buffer
	z := zip.NewWriter(&out)
	for _, name := range []string{"[Content_Types].xml", main} {
		w, err := z.Create(name)
		require.NoError(t, err)
		_, err = w.Write([]byte(contentType))
		require.NoError(t, err)
	}
	require.NoError(t, z.Close())
	return out.String()
}

var oleHeader = "\xD0\xCF\x11\xE0\xA1\xB1\x1A\xE1" + strings.Repeat("\x00", 4096)

func TestAFileGetsTheExtensionOfItsContent(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, content, trueName, mediaType string }{
		{"截图.JPG", "\x89PNG\r\n\x1a\n", "截图.png", "image/png"},
		{"照片.jfif", "\xFF\xD8\xFF\xE0", "照片.jpg", "image/jpeg"},
		{"照片.JPEG", "\xFF\xD8\xFF\xE0", "照片.JPEG", "image/jpeg"},
		{"纪要10.12", "%PDF-1.7", "纪要10.12.pdf", PDF},
		{"凭证.pdf.exe", "%PDF-1.7", "凭证.pdf", PDF},
		{"方案.doc", officeArchive(t, "word/document.xml", DOCX), "方案.docx", DOCX},
		{"预算.xls", officeArchive(t, "xl/workbook.xml", XLSX), "预算.xlsx", XLSX},
		{"预算.xlsx", oleHeader + "W\x00o\x00r\x00k\x00b\x00o\x00o\x00k\x00", "预算.xls", typeXLS},
		{"发票.zip", officeArchive(t, "OFD.xml", ""), "发票.ofd", typeOFD},
		{"说明.doc", "说明", "说明.txt", typeText},
	} {
		name, mediaType, err := FileType(c.name, []byte(c.content))
		require.NoError(t, err, c.name)
		require.Equal(t, c.trueName, name)
		require.Equal(t, c.mediaType, mediaType, c.name)
	}
}

func TestTheRefusalOfAFileSaysWhatToDo(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, content, remedy string }{
		{"材料.zip", officeArchive(t, "a.pdf", ""), "解压"},
		{"扫描.jpg", "II*\x00\x08\x00\x00\x00", "另存为 JPG"},
		{"名单.csv", "a,b\n1,2\n", "另存为 .xlsx"},
		{"加密.docx", oleHeader, "取消密码"},
		{"宏.xlsm", officeArchive(t, "xl/workbook.xml", "application/vnd.ms-excel.sheet.macroEnabled.main+xml"), "另存为"},
		{"网页.doc", "<html><body>1</body></html>", "另存为"},
		{"通知.doc", `{\rtf1 a}`, "另存为"},
	} {
		_, _, err := FileType(c.name, []byte(c.content))
		require.ErrorContains(t, err, c.remedy, c.name)
	}
}

func TestAnEmptyFileWithoutAMediaTypeReachesItsRoute(t *testing.T) {
	t.Parallel()
	const body = "--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.pdf\"\r\n\r\n\r\n--x--\r\n"
	r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/", strings.NewReader(body))
	r.Header.Set("Content-Type", "multipart/form-data; boundary=x")
	require.NoError(t, parseUpload(r, &huma.Schema{}))
	validator := huma.NewMimeTypeValidator(&huma.Encoding{ContentType: "application/octet-stream"})
	_, refusal := validator.Validate(r.MultipartForm.File["file"][0], "file")
	require.Nil(t, refusal)
}
