package definitions

import (
	"bytes"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/yamlfile"
	"gongzhi/internal/spreadsheet"
)

// parseDefinitionFile parses a definition from text, or from saved (file bytes in UTF-8, UTF-16 or GBK). Giving
// both is an error.
func parseDefinitionFile(text string, saved []byte) (*flow.Definition, error) {
	if len(saved) == 0 {
		return yamlfile.Read([]byte(text))
	}
	if text != "" {
		return nil, procedure.Invalidf("definition.unreadable", "file 和 bytes 仅可提供一项。")
	}
	if bytes.HasPrefix(saved, []byte("PK\x03\x04")) || bytes.HasPrefix(saved, []byte("\xd0\xcf\x11\xe0")) {
		return nil, procedure.Invalidf("definition.unreadable",
			"不支持 Word、Excel 或压缩文件。请选择从「事项设计」导出的文件，或另存为纯文本。")
	}
	text, _ = spreadsheet.Decode(saved) // Read names the line of what could not be decoded
	return yamlfile.Read([]byte(text))
}
