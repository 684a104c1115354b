package rest

import (
	"net/url"
	"path"
	"strings"

	"gongzhi/internal/procedure"
)

var errFileName = procedure.Invalidf("file.name", "文件名无效，请重命名后重新上传。")

// FileName strips the folders from a file name sent by a browser. It refuses a name that is empty, hidden, too long or
// contains control characters.
func FileName(raw string) (string, error) {
	name := strings.TrimSpace(path.Base(strings.ReplaceAll(raw, `\`, "/")))
	const longest = 120
	switch {
	case name == "" || name == "/" || strings.HasPrefix(name, ".") || checkControlCharacters("", name, false) != nil:
		return "", errFileName
	case len([]rune(name)) > longest:
		return "", procedure.Invalidf("file.name", "文件名过长，最多 %d 个字。", longest)
	}
	return name, nil
}

// Disposition returns a download's Content-Disposition header, with an ASCII name for old browsers and the
// real one (RFC 5987).
func Disposition(name string) string {
	ascii := strings.Map(func(r rune) rune {
		if r < 0x20 || r > 0x7e || r == '"' || r == '\\' || r == '%' {
			return '_'
		}
		return r
	}, name)
	return `attachment; filename="` + ascii + `"; filename*=UTF-8''` +
		strings.ReplaceAll(url.QueryEscape(name), "+", "%20")
}
