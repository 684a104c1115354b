package document

import (
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/document/docx"
)

// This file recognises the paragraphs and table rows of a template where somebody signs or stamps a seal, so that
// they can be kept on one page with the text before them.

// signatureWords matches a paragraph of a template, without its spaces, that is signed or sealed. An uploaded
// template has no markup for that, so only its wording can show it. The values of a case are never matched.
var signatureWords = regexp.MustCompile(strings.Join([]string{
	// "Party A (seal)": 甲方（盖章）
	`(盖章|公章|签章|签字|签名)([()（）:：]|$)`,
	// A role and a blank to sign in: 监票人：＿＿＿＿
	`人[:：][_＿]`,
	// A role with an explanation in brackets: 移交人（上一届主任）：
	`人（.*）：$`,
	// "Confirmed by the supplier": 供应商确认
	`^(供应商|承接单位)确认$`,
	// "Handled by": 经办人： 年 月 日, or 经办人 {{经办人}}
	`^经办人[:：{｛][^，。；]*$`,
	// "Date": 日期
	`^日期$`,
	// A placeholder for the issuing body: {{落款}}
	`[{｛](落款|发文机关|组织单位)[}｝]+$`,
	// A date to fill in, or its placeholder: 签订日期：＿＿年＿月＿日, or {{成文日期}}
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
