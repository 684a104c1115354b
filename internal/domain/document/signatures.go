package document

import (
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/domain/document/docx"
)

// signatureWords matches a paragraph of a template, without its spaces, that is signed or sealed. A district's template
// has nothing but its words to tell that by. The values of a case are never matched.
var signatureWords = regexp.MustCompile(strings.Join([]string{
	// 甲方（盖章）
	`(盖章|公章|签章|签字|签名)([()（）:：]|$)`,
	// 监票人：＿＿＿＿
	`人[:：][_＿]`,
	// 移交人（上一届主任）：
	`人（.*）：$`,
	// 供应商确认
	`^(供应商|承接单位)确认$`,
	// 经办人：　　年　月　日, or 经办人 {{经办人}}
	`^经办人[:：{｛][^，。；]*$`,
	// 日期
	`^日期$`,
	// {{落款}}
	`[{｛](落款|发文机关|组织单位)[}｝]+$`,
	// 签订日期：＿＿年＿月＿日, or {{成文日期}}
	`^(签订日期：|移交日期：)?([{｛]+(成文日期|落款日期|签订日期|投票日)[}｝]|[_＿]*年[_＿]*月[_＿]*日)`,
}, "|"))

// markSignatures sets Node.Signature on the paragraphs of a template's body that are signed or sealed.
func markSignatures(body *docx.Node) {
	for _, block := range body.Kids {
		switch {
		case block.Name == "w:p":
			block.Signature = isSignature(block)
		case block.Name == "w:tbl" && !docx.IsFloating(block):
			markSignedRows(block)
		}
	}
}

// markSignedRows marks the rows that have a signature or stand below a heading for one. A row of exact height is a card
// with its own text.
func markSignedRows(table *docx.Node) {
	hasSignedColumn := false
	for _, row := range table.Kids {
		paragraphs := slices.DeleteFunc(slices.Collect(row.All), func(n *docx.Node) bool { return n.Name != "w:p" })
		if docx.IsHeaderRow(row) {
			hasSignedColumn = slices.ContainsFunc(paragraphs, isSignatureHeading)
			continue
		}
		isCard := row.Child("w:trPr", "w:trHeight").Attr("w:hRule") == "exact"
		isSigned := hasSignedColumn || slices.ContainsFunc(paragraphs, isSignature)
		for _, p := range paragraphs {
			p.Signature = isSigned && !isCard
		}
	}
}

func isSignature(p *docx.Node) bool {
	isHeading := p.Child("w:pPr", "w:outlineLvl") != nil && p.Child("w:pPr").On("w:keepNext")
	return !isHeading && signatureWords.MatchString(textWithoutSpaces(p))
}

func isSignatureHeading(p *docx.Node) bool {
	return slices.Contains([]string{"签字", "签名", "盖章"}, textWithoutSpaces(p))
}

func textWithoutSpaces(p *docx.Node) string { return strings.Join(strings.Fields(docx.Text(p)), "") }
