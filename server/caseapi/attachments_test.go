package caseapi_test

import (
	"archive/zip"
	"bytes"
	"image"
	"image/jpeg"
	"image/png"
	"net/http"
	"net/url"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/server/rest"
	"gongzhi/server/servertest"
)

func office(t *testing.T, main string) []byte {
	t.Helper()
	return zipped(t, "[Content_Types].xml", "_rels/.rels", main)
}

func zipped(t *testing.T, parts ...string) []byte {
	t.Helper()
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for _, name := range parts {
		f, err := z.Create(name)
		require.NoError(t, err)
		_, err = f.Write([]byte(`<?xml version="1.0"?><x/>`))
		require.NoError(t, err)
	}
	require.NoError(t, z.Close())
	return b.Bytes()
}

func TestUpload(t *testing.T) {
	t.Parallel()
	picture := image.NewGray(image.Rect(0, 0, 1, 1))
	var pngFile, jpgFile bytes.Buffer
	require.NoError(t, png.Encode(&pngFile, picture))
	require.NoError(t, jpeg.Encode(&jpgFile, picture, nil))

	ole := append([]byte{0xd0, 0xcf, 0x11, 0xe0, 0xa1, 0xb1, 0x1a, 0xe1}, make([]byte, 1024)...)
	pdf := []byte("%PDF-1.7\n1 0 obj\n")
	for _, test := range []struct {
		name    string
		content []byte
		saved   string // name under which it is kept; empty: refused
		code    string
	}{
		{name: "拨付凭证.pdf", content: pdf, saved: "拨付凭证.pdf", code: ""},
		{name: "照片.PNG", content: pngFile.Bytes(), saved: "照片.PNG", code: ""},
		{name: "照片.jpg", content: jpgFile.Bytes(), saved: "照片.jpg", code: ""},
		{name: "方案.docx", content: office(t, "word/document.xml"), saved: "方案.docx", code: ""},
		{name: "预算.xlsx", content: office(t, "xl/workbook.xml"), saved: "预算.xlsx", code: ""},
		{name: "旧.doc", content: ole, saved: "旧.doc", code: ""},
		{name: "旧.xls", content: ole, saved: "旧.xls", code: ""},
		{name: "金山.wps", content: ole, saved: "金山.wps", code: ""},
		{name: "金山.et", content: ole, saved: "金山.et", code: ""},
		{name: "说明.txt", content: []byte("说明"), saved: "说明.txt", code: ""},
		{name: "名单.txt", content: []byte("姓名,电话\n李四,13800000000\n王五,13900000000\n"), saved: "名单.txt", code: ""},
		{name: "制表.txt", content: []byte("姓名\t电话\n李四\t138\n王五\t139\n"), saved: "制表.txt", code: ""},
		{name: "数据.txt", content: []byte(`{"街道":["一","二"]}`), saved: "数据.txt", code: ""},
		{name: "配置.txt", content: []byte(`<?xml version="1.0"?><a>1</a>`), saved: "配置.txt", code: ""},
		{name: "脚本.txt", content: []byte("#!/bin/sh\necho 1\n"), saved: "脚本.txt", code: ""},
		{name: "公文.ofd", content: zipped(t, "OFD.xml", "Doc_0/Document.xml"), saved: "公文.ofd", code: ""},
		{name: "凭证.OFD", content: zipped(t, "Doc_0/Document.xml", "OFD.xml"), saved: "凭证.OFD", code: ""},
		{
			name:    "照片.heic",
			content: []byte("\x00\x00\x00\x18ftypheic\x00\x00\x00\x00mif1heic"),
			saved:   "照片.heic",
			code:    "",
		},
		{name: "照片.webp", content: []byte("RIFF\x24\x00\x00\x00WEBPVP8 \x18\x00\x00\x00"), saved: "照片.webp", code: ""},
		{name: "新.wps", content: zipped(t, "docProps/app.xml", "word/document.xml"), saved: "新.wps", code: ""},
		{name: `C:\用户\李\说明.txt`, content: []byte("说明"), saved: "说明.txt", code: ""},
		{name: "../../etc/说明.txt", content: []byte("说明"), saved: "说明.txt", code: ""},
		{
			name:    "画.svg",
			content: []byte(`<svg xmlns="http://www.w3.org/2000/svg"><script/></svg>`),
			saved:   "",
			code:    "file.type",
		},
		{name: "页.html", content: []byte(`<html><script>1</script></html>`), saved: "", code: "file.type"},
		{name: "程序.exe", content: []byte("MZ"), saved: "", code: "file.type"},
		{name: "无", content: []byte("x"), saved: "无.txt", code: ""},
		{name: "页.pdf", content: []byte(`<html><script>1</script></html>`), saved: "", code: "file.mismatch"},
		{
			name:    "页.txt",
			content: []byte(`<!DOCTYPE html><html><script>1</script></html>`),
			saved:   "",
			code:    "file.mismatch",
		},
		{
			name: "带声明的页.txt",
			content: []byte(
				`<?xml version="1.0"?><html xmlns="http://www.w3.org/1999/xhtml"><script>1</script></html>`,
			),
			saved: "",
			code:  "file.mismatch",
		},
		{
			name:    "画.txt",
			content: []byte(`<?xml version="1.0"?><svg xmlns="http://www.w3.org/2000/svg"><script/></svg>`),
			saved:   "",
			code:    "file.mismatch",
		},
		{name: "程序.txt", content: append([]byte("MZ"), make([]byte, 300)...), saved: "", code: "file.mismatch"},
		{name: "压缩.ofd", content: zipped(t, "any/thing.bin"), saved: "", code: "file.mismatch"},
		{name: "页.ofd", content: []byte(`<html><script>1</script></html>`), saved: "", code: "file.mismatch"},
		{name: "压缩.wps", content: zipped(t, "any/thing.bin"), saved: "", code: "file.mismatch"},
		{name: "压缩.et", content: zipped(t, "any/thing.bin"), saved: "", code: "file.mismatch"},
		{name: "画.png", content: []byte(`<svg xmlns="http://www.w3.org/2000/svg"/>`), saved: "", code: "file.mismatch"},
		{name: "预算.docx", content: office(t, "xl/workbook.xml"), saved: "预算.xlsx", code: ""},
		{name: "截图.jpg", content: pngFile.Bytes(), saved: "截图.png", code: ""},
		{name: "压缩.docx", content: office(t, "any/thing.bin"), saved: "", code: "file.mismatch"},
		{name: "空.txt", content: nil, saved: "", code: "file.empty"},
		{name: ".htaccess.txt", content: []byte("x"), saved: "", code: "file.name"},
		{name: strings.Repeat("长", 121) + ".txt", content: []byte("x"), saved: "", code: "file.name"},
		{name: "翻转\u202etxt.txt", content: []byte("x"), saved: "", code: "file.name"},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			w := servertest.New(t)
			client := w.As("clerk")
			form := servertest.FileForm(test.name, test.content, nil)
			key := servertest.NewKey()
			r := client.Keyed(key, http.MethodPost, "/attachments", form)
			if test.saved == "" {
				servertest.RefusedWith(t, r, 422, test.code)
				require.Zero(t, w.Rows("attachments"))
				require.Empty(t, w.Blobs)
				return
			}
			require.Equal(t, 200, r.Code, r.Body.String())
			a := servertest.Read[record.Attachment](t, r)
			require.Equal(t, test.saved, a.Name)
			require.Equal(t, test.content, w.Blobs[a.SHA256])
			require.Equal(t, a.ID,
				servertest.Read[record.Attachment](t, client.Keyed(key, http.MethodPost, "/attachments", form)).ID)
			require.Equal(t, 1, w.Rows("attachments"))

			got := client.Do(http.MethodGet, "/attachments/"+a.ID, nil)
			require.Equal(t, test.content, got.Body.Bytes())
			require.Equal(t, a.Type, got.Header().Get("Content-Type"))
			require.Equal(t, "nosniff", got.Header().Get("X-Content-Type-Options"))
			require.Contains(t, got.Header().Get("Content-Disposition"), "attachment; filename=\"")
			_, encoded, _ := strings.Cut(got.Header().Get("Content-Disposition"), "filename*=UTF-8''")
			name, err := url.PathUnescape(encoded)
			require.NoError(t, err)
			require.Equal(t, test.saved, name)
			require.Contains(t, got.Header().Get("Content-Security-Policy"), "sandbox")

			shown := client.Do(http.MethodGet, "/attachments/"+a.ID+"?inline=true", nil).Header()
			require.Equal(t, strings.HasSuffix(strings.ToLower(test.saved), ".pdf"),
				strings.HasPrefix(shown.Get("Content-Disposition"), "inline; "))
			require.Equal(t, a.Type, shown.Get("Content-Type"))
			require.Contains(t, shown.Get("Content-Security-Policy"), "default-src 'none'")
		})
	}
}

// TestFilesOfOthers: nobody takes another person's file into a draft or an application, and with it into
// what he may read.
func TestFilesOfOthers(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Stock()
	w.Uploaded(servertest.Attachment("theirs", "member"))

	c := w.As("clerk")
	for _, file := range []string{"theirs", "none"} {
		files := `"form":{},"files":["` + file + `"]}`
		servertest.RefusedWith(t, c.Do(http.MethodPost, "/drafts", `{"kind":"admission","title":"x",`+files), 422,
			"attachment.unknown")
		servertest.RefusedWith(t, c.Do(http.MethodPut, "/drafts/d1", `{"version":1,"title":"x",`+files), 422,
			"attachment.unknown")
		servertest.RefusedWith(t, c.Do(http.MethodPost, "/cases", `{"kind":"admission",`+files), 422,
			"attachment.unknown")
	}

	require.Equal(t, 200,
		c.Do(http.MethodPut, "/drafts/d1", `{"version":1,"title":"x","form":{},"files":["f1"]}`).Code, "control")
	servertest.RefusedWith(t, c.Do(http.MethodPut, "/drafts/d1", `{"version":1,"title":"y","form":{}}`), 409,
		"draft.stale")
}

func TestUploadTooLarge(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	form := servertest.FileForm("大.txt", bytes.Repeat([]byte("x"), rest.MaxFile+1), nil)
	servertest.RefusedWith(t, w.As("clerk").Do(http.MethodPost, "/attachments", form), 413, "file.too_large")
	require.Empty(t, w.Blobs)
}

func TestUploadLeavesNothingBehind(t *testing.T) {
	w := servertest.New(t)
	temporary := t.TempDir()
	t.Setenv("TMPDIR", temporary)

	form := servertest.FileForm("大.txt", bytes.Repeat([]byte("x"), 3<<20), nil) // too large to be kept in memory
	require.Equal(t, 200, w.As("clerk").Do(http.MethodPost, "/attachments", form).Code)
	left, err := os.ReadDir(temporary)
	require.NoError(t, err)
	require.Empty(t, left)
}

// TestWhoSeesAFile: the uploader; then those who see its case; for everybody else it does not exist.
func TestWhoSeesAFile(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Stock()
	see := func(login string) int { return w.As(login).Do(http.MethodGet, "/attachments/f1", nil).Code }
	require.Equal(t, 200, see("clerk"))
	require.Equal(t, 404, see("member"))
	w.Exec("UPDATE attachments SET case_number = 'XW-ZR-2026-014' WHERE id = 'f1'")
	require.Equal(t, 200, see("member"))
	require.Equal(t, 404, see("street2"))
	servertest.RefusedWith(t, w.As("clerk").Do(http.MethodGet, "/attachments/none", nil), 404, "attachment.not_found")
	servertest.RefusedWith(t, w.As("stranger").Do(http.MethodGet, "/attachments/f1", nil), 404, "attachment.not_found")
}
