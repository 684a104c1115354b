package caseapi

import (
	"context"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/internal/access"
	"gongzhi/internal/lists"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
	"gongzhi/server/rest"
)

// ListKeeper stores imported lists of duties.
type ListKeeper interface {
	spreadsheet.Memory
	// ImportNextList stores the next version. It refuses with list.moved when the list in force is no longer v.Base.
	ImportNextList(ctx context.Context, v record.ListVersion) (record.ListVersion, error)
}

// ListReport is the result of a dry run of a list import: how the file would change the list in force.
type ListReport struct {
	spreadsheet.Summary
	Base     string           `json:"base" doc:"the version compared with; empty for none"`
	Items    int              `json:"items"`
	Kept     int              `json:"kept" doc:"the number of items that cases admitted: they stay whatever the file says"`
	Changes  []ItemChange     `json:"changes"`
	Notes    []string         `json:"notes" doc:"the notes on how the file was read, each with its position"`
	Wordless []lists.Wordless `json:"wordless" doc:"the items without keywords; these may be sent in answers"`
}

type listCheckInput struct {
	DistrictPath
	RawBody huma.MultipartFormFiles[struct {
		File    huma.FormFile `form:"file" required:"true" doc:"the table to read, as a spreadsheet or a CSV file"`
		Answers string        `form:"answers" required:"false" maxLength:"200000" doc:"the answers to the questions that a check of this file has returned, as a JSON object: {\"<questions[].id>\": \"<choices[].value>\"}"`
	}]
}

type listImportInput struct {
	DistrictPath
	RawBody huma.MultipartFormFiles[struct {
		File    huma.FormFile `form:"file" required:"true" doc:"the table to read, as a spreadsheet or a CSV file"`
		Accept  bool          `form:"accept" required:"false" doc:"whether the differences were read and the list is to be published"`
		Base    string        `form:"base" required:"false" maxLength:"32" doc:"the version of the list with which the check compared the file: copy base from the check's response, which is empty if there is no list yet"`
		Why     string        `form:"why" required:"false" maxLength:"200" doc:"a description of what has changed, for the notice"`
		Answers string        `form:"answers" required:"false" maxLength:"200000" doc:"the answers to the questions that a check of this file has returned, as a JSON object: {\"<questions[].id>\": \"<choices[].value>\"}"`
	}]
}

// downloadListWorkbook returns the district's task list (清单) as an Excel file to edit, without the items
// that cases admitted.
func (s *Service) downloadListWorkbook(ctx context.Context, in *DistrictPath) (*rest.Stream, error) {
	current, err := s.currentListOrEmpty(ctx, in.District)
	if err != nil {
		return nil, err
	}
	content, err := lists.Write(lists.WithoutAdmitted(current.Items))
	name := "社区工作清单.xlsx"
	if current.Version != "" {
		name = "社区工作清单（" + current.Version + "）.xlsx"
	}
	return rest.File(name, rest.XLSX, content), err
}

func (s *Service) currentListOrEmpty(ctx context.Context, district string) (record.ListVersion, error) {
	list, err := s.Reader.List(ctx, district, "")
	if procedure.IsNotFound(err) {
		return record.ListVersion{District: district}, nil
	}
	return list, err
}

// readList parses an uploaded task list, and also returns the list in force. It refuses a caller who may not change the
// list. answered is the JSON of the user's answers to the questions of an earlier check.
func (s *Service) readList(
	ctx context.Context, district string, file huma.FormFile, answered string,
) (lists.Report, record.ListVersion, error) {
	defer file.Close()
	if err := s.requireListKeeper(ctx, district, "导入"); err != nil {
		return lists.Report{}, record.ListVersion{}, err
	}

	upload, err := rest.TableUpload(file, answered, lists.MaxBytes)
	if err != nil {
		return lists.Report{}, record.ListVersion{}, err
	}
	current, err := s.currentListOrEmpty(ctx, district)
	if err != nil {
		return lists.Report{}, current, err
	}

	answers, err := spreadsheet.WithRemembered(ctx, s.Lists, district, upload.Answers)
	if err != nil {
		return lists.Report{}, current, err
	}
	report, err := lists.Read(ctx, upload.Name, upload.Content, current.Items, answers)
	return report, current, err
}

// checkList reports how an uploaded file would change the list in force. Nothing is stored.
func (s *Service) checkList(ctx context.Context, in *listCheckInput) (*rest.Reply[ListReport], error) {
	form := in.RawBody.Data()
	r, current, err := s.readList(ctx, in.District, form.File, form.Answers)
	if err != nil {
		return nil, err
	}

	own := r.OwnItems()
	next := lists.MergeAdmitted(own, current.Items)
	if err := r.OfferCorrections(); err != nil {
		return nil, err
	}

	view := ListReport{
		Summary:  r.Summary,
		Base:     current.Version,
		Items:    len(r.Items),
		Kept:     len(next) - len(own),
		Notes:    []string{},
		Wordless: r.Wordless,
		Changes:  lists.Diff(current.Items, next),
	}

	for _, n := range r.Notes {
		view.Notes = append(view.Notes, n.String())
	}
	return rest.Answer(view), nil
}

// importList publishes an uploaded list. Nothing is stored unless the user has confirmed the differences.
func (s *Service) importList(ctx context.Context, in *listImportInput) (*rest.Reply[record.ListVersion], error) {
	form := in.RawBody.Data()
	if !form.Accept {
		return nil, procedure.Invalidf("list.accept", "请先核对与现行清单的差别，确认后再导入。")
	}

	why := strings.TrimSpace(form.Why)
	if err := rest.OneLine("why", why); err != nil {
		return nil, err
	}

	r, current, err := s.readList(ctx, in.District, form.File, form.Answers)
	switch {
	case err != nil:
		return nil, err
	case spreadsheet.CountUnanswered(r.Questions) > 0:
		return nil, procedure.Invalidf("list.questions", "核对报告中尚有 %d 个问题未确认，无法导入。请先逐项确认。",
			spreadsheet.CountUnanswered(r.Questions))
	case len(r.Bad) > 0:
		return nil, procedure.Invalidf("list.bad_lines", "表中有 %d 处须先修改，本次未导入。", len(r.Bad))
	case form.Base != current.Version:
		return nil, errListChanged(current)
	}

	err = s.Lists.SaveTableAnswers(ctx, in.District, r.Remembered(), access.From(ctx).Actor().Title(), s.Clock.Now())
	if err != nil {
		return nil, err
	}
	return s.publishList(ctx, current, why, r.OwnItems())
}

// publishList stores the list version after current: the items in own, plus those that cases admitted. why is the
// reason for the notice. It refuses an unchanged list, and returns the new version without its items.
func (s *Service) publishList(
	ctx context.Context, current record.ListVersion, why string, own []procedure.ListItem,
) (*rest.Reply[record.ListVersion], error) {
	next := lists.MergeAdmitted(own, current.Items)
	if len(lists.Diff(current.Items, next)) == 0 {
		return nil, procedure.Invalidf("list.same", "与现行清单一致，无需公布新版。")
	}
	v, err := s.Lists.ImportNextList(ctx, record.ListVersion{
		District:  current.District,
		Base:      current.Version,
		Why:       lists.VersionReason(why, current.Version),
		By:        access.From(ctx).Actor().Title(),
		Published: s.Clock.Now(),
		Items:     next,
	})
	v.Items = nil
	return rest.Answer(v), err
}

func errListChanged(current record.ListVersion) error {
	return procedure.Conflictf("list.moved", "清单在核对后已变更，当前为 %s 版。请重新核对差异后确认。",
		current.Version)
}
