package purchases

import (
	"context"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// callKind is the procedure of a call for projects (公益创投), in which social organisations apply for grants.
const callKind procedure.Kind = "grant"

// archiveWords are the words in which the archives of a purchase and of a call differ.
type archiveWords struct{ round, firm, offer, price string }

// archiveWordsOf returns the Chinese terms for round, firm, offer and price: those of a call for projects,
// or of a purchase.
func archiveWordsOf(c record.Case) archiveWords {
	if c.Kind == callKind {
		return archiveWords{round: "征集", firm: "社会组织", offer: "申报书", price: "申请金额"}
	}
	return archiveWords{round: "采购", firm: "供应商", offer: "响应文件", price: "报价"}
}

// archiveProjectLinks adds, for each project of a call, a pointer to the project's own archive.
func (s *Service) archiveProjectLinks(ctx context.Context, c record.Case, list *cases.Archive) error {
	if c.Kind != callKind {
		return nil
	}

	family, err := s.Cases.Reader.Family(ctx, access.From(ctx).Scope, c.Number)
	if err != nil || family == nil {
		return err
	}

	for _, child := range family.Children {
		list.Add(child.KindName+" "+child.Number, cases.ArchiveFile{
			Name: "资助协议、验收书、结果公告和合同台账",
			What: "已形成的文件存于办件 " + child.Number + " 的档案，须另行导出",
			At:   child.StartedAt,
			Link: cases.CasePage(child.Number, ""),
		})
	}

	return nil
}

// archiveParentLink links the archive of a lot or a renewal to the case that it continues, which has the
// earlier documents.
func (s *Service) archiveParentLink(ctx context.Context, c record.Case, list *cases.Archive) error {
	if s.Hooks[c.Kind].Lots == nil || c.Parent == "" {
		return nil
	}
	parent, err := s.Reader.Case(ctx, access.Everything, c.Parent)
	if err == nil && parent.Kind == c.Kind {
		list.Add("所属的采购", cases.ArchiveFile{
			Name: parent.Number + " " + parent.Title,
			What: "此前各环节的材料见该办件的档案",
			At:   parent.StartedAt,
			Link: cases.CasePage(parent.Number, ""),
		})
	}
	return err
}
