package rest

import (
	"archive/zip"
	"bytes"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/gabriel-vasile/mimetype"

	"gongzhi/internal/procedure"
)

// DOCX is the media type of a Word document.
const DOCX = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"

const (
	typeDOC  = "application/msword"
	typeXLS  = "application/vnd.ms-excel"
	typeOLE  = "application/x-ole-storage" // the container of .doc, .xls and other formats
	typeOFD  = "application/ofd"           // GB/T 33190
	typeText = "text/plain"
)

// allowedTypes maps each allowed media type to its extensions, the usual one first. SVG and HTML can carry script
// and are not allowed.
var allowedTypes = map[string][]string{
	PDF:                   {".pdf"},
	typeOFD:               {".ofd"},
	"image/png":           {".png"},
	"image/jpeg":          {".jpg", ".jpeg"},
	"image/heic":          {".heic"},
	"image/heic-sequence": {".heic"},
	"image/heif":          {".heic"},
	"image/heif-sequence": {".heic"},
	"image/webp":          {".webp"},
	DOCX:                  {".docx", ".wps"},
	XLSX:                  {".xlsx", ".et"},
	typeDOC:               {".doc", ".wps"},
	typeXLS:               {".xls", ".et"},
	typeOLE:               {".doc", ".xls", ".wps", ".et"},
	typeText:              {".txt"},
}

// FileType judges a file by its content. It returns its name, with the extension corrected if necessary, and its media
// type. It refuses content of a type that is not allowed, and says what to do instead.
func FileType(name string, content []byte) (trueName, mediaType string, err error) {
	found := mimetype.Detect(content)
	mediaType = mediaTypeOf(found, content)
	extension := extensionOf(name)
	if slices.Contains(allowedTypes[mediaType], extension) {
		return name, mediaType, nil
	}

	if mediaType == typeOLE {
		mediaType = oleType(content)
	}

	extensions, allowed := allowedTypes[mediaType]
	switch mediaType {
	case typeText: // a script, an RTF document or a .csv is text too, but would be useless as .txt
		isPlain := slices.ContainsFunc([]string{typeText, "text/csv", "text/tab-separated-values"}, found.Is)
		allowed = isPlain && (extension == "" || isAllowedExtension(extension))
	case DOCX, XLSX:
		allowed = isOrdinaryOfficeFile(content)
	}

	if !allowed {
		return "", "", refuseFile(name, found)
	}
	name = name[:len(name)-len(extension)]
	if !slices.Contains(extensions, extensionOf(name)) {
		name += extensions[0]
	}

	trueName, err = FileName(name)
	return trueName, mediaType, err
}

// IsPDF reports whether content is a PDF file.
func IsPDF(content []byte) bool { return mimetype.Detect(content).Is(PDF) }

// extensionPattern does not match the end of a name such as 纪要10.12.
var extensionPattern = regexp.MustCompile(`^\.[0-9]?[A-Za-z][A-Za-z0-9]*$`)

// extensionOf returns the extension of a name in lower case, or "".
func extensionOf(name string) string {
	return strings.ToLower(extensionPattern.FindString(path.Ext(name)))
}

func isAllowedExtension(extension string) bool {
	for _, extensions := range allowedTypes {
		if slices.Contains(extensions, extension) {
			return true
		}
	}
	return false
}

// mediaTypeOf refines the result of sniffing, which sees only the beginning of a zip archive and does not know OFD.
func mediaTypeOf(found *mimetype.MIME, content []byte) string {
	switch {
	case isText(found):
		return typeText
	case found.Is("image/apng"):
		return "image/png"
	case !found.Is("application/zip"):
		return found.String()
	case zipEntry(content, "OFD.xml") != nil:
		return typeOFD
	case zipEntry(content, "word/document.xml") != nil:
		return DOCX
	case zipEntry(content, "xl/workbook.xml") != nil:
		return XLSX
	}
	return found.String()
}

// oleType tells .doc from .xls by the name of the main stream, which is stored in UTF-16. It returns "" for
// any other format.
func oleType(content []byte) string {
	hasStream := func(name string) bool {
		return bytes.Contains(content, []byte(strings.Join(strings.Split(name, ""), "\x00")))
	}
	switch {
	case hasStream("PowerPoint Document"): // it may embed the others
		return ""
	case hasStream("WordDocument"):
		return typeDOC
	case hasStream("Workbook"):
		return typeXLS
	}
	return ""
}

// officeVariant matches the content type of a template or of a file with macros.
var officeVariant = regexp.MustCompile(`(document|sheet|template|addin)\.macroEnabled(Template)?\.main|template\.main`)

// isOrdinaryOfficeFile tells .docx and .xlsx from formats such as .docm, .xltx and .xlsb, which
// sniffing takes for them.
func isOrdinaryOfficeFile(content []byte) bool {
	entry := zipEntry(content, "[Content_Types].xml")
	if entry == nil || zipEntry(content, "xl/workbook.bin") != nil {
		return false
	}
	r, err := entry.Open()
	if err != nil {
		return false
	}
	defer r.Close()
	types, err := io.ReadAll(io.LimitReader(r, 1<<20))
	return err == nil && !officeVariant.Match(types)
}

// refuseFile returns the refusal of a file with its remedy. The code tells clients whether the extension
// alone was acceptable.
func refuseFile(name string, found *mimetype.MIME) error {
	extension := extensionOf(name)
	code := "file.type"
	if isAllowedExtension(extension) {
		code = "file.mismatch"
	}

	remedy := "请将文件另存为 PDF、Word（.docx）、Excel（.xlsx）或图片后上传；如无法打开，请重新获取文件。"
	family, _, _ := strings.Cut(found.String(), "/")
	switch {
	case slices.Contains([]string{".zip", ".rar", ".7z", ".gz", ".tar"}, found.Extension()):
		remedy = "压缩包请先解压，再上传其中的文件。"
	case family == "image":
		remedy = "请将图片另存为 JPG、PNG 或 PDF 后上传。"
	case family == "audio" || family == "video":
		remedy = "录音、录像请另行保存，此处请上传截图或文字记录。"
	case found.Is(typeOLE):
		remedy = "如文件设有打开密码，请取消密码或另存为 PDF 后上传。"
	case extension == ".csv":
		remedy = "请用 Excel 或 WPS 打开，另存为 .xlsx 后上传。"
	}

	return procedure.Invalidf(code, "不支持该文件类型：「%s」。%s", name, remedy)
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

// zipEntry returns an entry of a zip archive, or nil.
func zipEntry(content []byte, name string) *zip.File {
	z, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return nil
	}
	for _, f := range z.File {
		if strings.TrimPrefix(f.Name, "/") == name {
			return f
		}
	}
	return nil
}
