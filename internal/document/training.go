package document

import (
	"slices"

	"gongzhi/internal/document/docx"
	"gongzhi/internal/training"
)

// withTrainingNotice returns the section with the notice of training in the header of each of its pages.
func withTrainingNotice(s docx.Section) docx.Section {
	style := docx.New("w:rPr").Add(docx.New("w:b"), docx.Val("w:color", "C00000"), docx.Val("w:sz", "20"))
	notice := docx.New("w:p").Add(docx.New("w:pPr").Add(docx.Val("w:jc", "left")), docx.Run(style, training.Notice))

	margins := slices.Clone(s.Margins)
	if s.Margin("w:hdr", docx.OtherPages) == nil {
		margins = append(margins, docx.Margin{Pages: docx.OtherPages, Root: docx.New("w:hdr")})
	}
	if s.Props.On("w:titlePg") && s.Margin("w:hdr", docx.FirstPage) == nil {
		margins = append(margins, docx.Margin{Pages: docx.FirstPage, Root: docx.New("w:hdr")})
	}

	for i, m := range margins {
		if m.Root.Name == "w:hdr" {
			margins[i].Root = docx.New("w:hdr").Add(notice).Add(slices.Collect(m.Root.Children)...)
		}
	}
	s.Margins = margins
	return s
}
