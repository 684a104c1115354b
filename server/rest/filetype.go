package rest

import (
	"archive/zip"
	"bytes"
	"path"
	"slices"
	"strings"

	"github.com/gabriel-vasile/mimetype"

	"gongzhi/procedure"
)

// Generic media types that content sniffing reports for office files.
const (
	typeOLE  = "application/x-ole-storage"
	typeZIP  = "application/zip"
	typeText = "text/plain"
)

// allowedTypes maps each allowed extension to the media types that its content may have. SVG and HTML can carry script and
// are not allowed.
var allowedTypes = map[string][]string{
	".pdf":  {"application/pdf"},
	".ofd":  {typeZIP},
	".png":  {"image/png"},
	".jpg":  {"image/jpeg"},
	".jpeg": {"image/jpeg"},
	".heic": {"image/heic", "image/heic-sequence", "image/heif", "image/heif-sequence"},
	".webp": {"image/webp"},
	".docx": {"application/vnd.openxmlformats-officedocument.wordprocessingml.document"},
	".xlsx": {"application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"},
	".doc":  {"application/msword", typeOLE},
	".xls":  {"application/vnd.ms-excel", typeOLE},
	".wps":  {"application/msword", typeOLE, "application/vnd.openxmlformats-officedocument.wordprocessingml.document", typeZIP},
	".et":   {"application/vnd.ms-excel", typeOLE, "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", typeZIP},
	".txt":  {typeText},
}

// requiredEntry maps an extension to an entry that its zip archive must contain, since sniffing cannot tell these formats from
// any other zip.
var requiredEntry = map[string]string{
	".ofd": "OFD.xml", // GB/T 33190, the entry of the document
	".wps": "word/document.xml",
	".et":  "xl/workbook.xml",
}

// typeOFD is the media type of a GB/T 33190 document.
const typeOFD = "application/ofd"

var errFileType = procedure.Invalidf("file.type", "不接受这种文件。可上传：pdf、ofd、png、jpg、heic、webp、docx、xlsx、doc、xls、wps、et、txt。")

// FileType returns the media type of a file by sniffing its content. It refuses an extension that is not allowed, and
// content that does not match the extension.
func FileType(name string, content []byte) (string, error) {
	extension := strings.ToLower(path.Ext(name))
	types, known := allowedTypes[extension]
	if !known {
		return "", errFileType
	}
	found := mimetype.Detect(content)
	for _, t := range types {
		switch {
		case t == typeText && isText(found):
			return t, nil
		case !found.Is(t):
			continue
		case t == typeZIP && !hasZipEntry(content, requiredEntry[extension]):
			continue
		case extension == ".ofd":
			return typeOFD, nil
		}
		return t, nil
	}
	return "", procedure.Invalidf("file.mismatch", "文件「%s」的内容与扩展名不符，可能已损坏或被改名。", name)
}

// isText reports whether content is plain text of any kind, such as CSV or JSON. HTML and SVG are not, because browsers
// run script in them.
func isText(found *mimetype.MIME) bool {
	for ; found != nil; found = found.Parent() {
		if slices.ContainsFunc([]string{"text/html", "image/svg+xml", "application/xhtml+xml"}, found.Is) {
			return false
		}
		if found.Is(typeText) {
			return true
		}
	}
	return false
}

func hasZipEntry(content []byte, part string) bool {
	z, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	return err == nil && slices.ContainsFunc(z.File, func(f *zip.File) bool { return strings.TrimPrefix(f.Name, "/") == part })
}

// DOCX is the media type of a Word document.
const DOCX = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
