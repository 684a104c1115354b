package reporting

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/reports/registers"
	"gongzhi/internal/spreadsheet"
	"gongzhi/server/rest"
)

// RegisterImports stores the files that are imported into registers.
type RegisterImports interface {
	RowIdentifier(ctx context.Context, district string, p procedure.Registered) (record.RowIdentifier, error)
	RegisterImports(ctx context.Context, register string, units []string) ([]record.RegisterImport, error)
	ImportRegister(ctx context.Context, district string, p procedure.Registered, i record.RegisterImport, earlier int,
		rows []record.ImportedRow) (record.RegisterImport, error)
	WithdrawRegisterImport(ctx context.Context, id, by string, at time.Time) error
}

// RegisterTarget is a register into which the session may import, with the procedure that gives its columns.
type RegisterTarget struct {
	Register  string                    `json:"register"`
	Kind      procedure.Kind            `json:"kind"`
	Procedure string                    `json:"procedure" doc:"the name of the procedure"`
	Unit      string                    `json:"unit" doc:"the unit of the post that may file the procedure"`
	UnitName  string                    `json:"unit_name"`
	Key       procedure.RegisterKey     `json:"key" enum:"case,field,name"`
	Readers   procedure.RegisterReaders `json:"readers" enum:"case,posts,district"`

	post       record.Post
	district   string
	definition *flow.Definition
	written    flow.Written
}

// RegisterTargetChoice chooses one of the session's targets.
type RegisterTargetChoice struct {
	Register string `query:"register" required:"true" minLength:"1" maxLength:"100" doc:"the title of the register"`
	Kind     string `query:"kind" maxLength:"100" doc:"the code of the procedure; by default the first that writes the register"`
	Unit     string `query:"unit" maxLength:"32" doc:"the code of the unit; by default that of the first post that may import"`
}

// RegisterReport is the result of checking a file.
type RegisterReport struct{ registers.Report }

type registerCheckInput struct {
	RegisterTargetChoice
	RawBody huma.MultipartFormFiles[struct {
		File    huma.FormFile `form:"file" required:"true" doc:"the table to read, as a spreadsheet or a CSV file"`
		Answers string        `form:"answers" required:"false" maxLength:"200000" doc:"the answers to the questions that a check of this file has returned, as a JSON object: {\"<questions[].id>\": \"<choices[].value>\"}"`
	}]
}

type registerImportInput struct {
	RegisterTargetChoice
	RawBody huma.MultipartFormFiles[struct {
		File    huma.FormFile `form:"file" required:"true" doc:"the table to read, as a spreadsheet or a CSV file"`
		Accept  bool          `form:"accept" required:"false" doc:"whether the report was read and the rows are to be stored"`
		SkipBad bool          `form:"skip_bad" required:"false" doc:"whether to leave out the rows that cannot be used"`
		Answers string        `form:"answers" required:"false" maxLength:"200000" doc:"the answers to the questions that a check of this file has returned, as a JSON object: {\"<questions[].id>\": \"<choices[].value>\"}"`
	}]
}

type registerWithdrawalInput struct {
	RegisterTargetChoice
	ID string `path:"id" maxLength:"64"`
}

var errRegisterTooLarge = rest.NewProblem(http.StatusRequestEntityTooLarge, "file.too_large",
	"文件超过 10 MB。请仅保留台账所需字段，或拆分为多个文件。")

// listTargets lists the registers into which the session may import: those written by a defined procedure that one of
// its posts may file.
func (s *Service) listTargets(ctx context.Context) ([]RegisterTarget, error) {
	units := access.From(ctx).Units()
	list := []RegisterTarget{}
	for _, post := range access.From(ctx).Usable() {
		unit, district := units[post.Unit], access.DistrictOf(post.Unit, units)
		for _, p := range s.Cases.Catalog() {
			listed := slices.ContainsFunc(list, func(t RegisterTarget) bool {
				return t.Kind == p.Kind && t.Unit == post.Unit
			})

			isOffered := !p.Retired && district != "" && units.IsOfferedAt(p, post.Unit)
			if listed || p.Definition == "" || !isOffered || !p.CanBeStartedBy(post.Role) || unit.Disabled ||
				unit.MergedInto != "" {
				continue
			}

			published, err := s.Cases.Definitions.Published(ctx, p.Kind, p.Version)
			if err != nil {
				return nil, err
			}
			if published == nil {
				continue
			}

			for _, w := range published.Definition.Registers() {
				list = append(list, RegisterTarget{
					Register:   w.Register,
					Kind:       p.Kind,
					Procedure:  p.Name,
					Unit:       unit.Code,
					UnitName:   unit.Name,
					Key:        w.Key,
					Readers:    w.Readers,
					post:       post,
					district:   district,
					definition: published.Definition,
					written:    w,
				})
			}
		}
	}

	return list, nil
}

// listImportTargets lists the registers into which the session may import.
func (s *Service) listImportTargets(ctx context.Context, _ *struct{}) (*rest.Reply[[]RegisterTarget], error) {
	return rest.ReplyOf(s.listTargets(ctx))
}

// findTarget returns the first of listTargets that matches in, and its register without stored rows. It
// refuses if none matches.
func (s *Service) findTarget(ctx context.Context, in RegisterTargetChoice) (RegisterTarget, registers.Register, error) {
	list, err := s.listTargets(ctx)
	if err != nil {
		return RegisterTarget{}, registers.Register{}, err
	}

	i := slices.IndexFunc(list, func(t RegisterTarget) bool {
		return t.Register == in.Register && (in.Kind == "" || string(t.Kind) == in.Kind) &&
			(in.Unit == "" || t.Unit == in.Unit)
	})
	if i < 0 {
		return RegisterTarget{}, registers.Register{}, procedure.Errorf(procedure.Forbidden, "register.import",
			"您无权导入该台账。台账须由本单位有权发起关联事项的岗位导入。")
	}

	t, units := list[i], access.From(ctx).Units()
	r := registers.Register{
		Written:    t.written,
		Definition: t.definition,
		Unit:       t.Unit,
		Units:      map[string]record.Unit{},
		Today:      calendar.DateOf(s.Clock.Now()),
	}

	for code, u := range units {
		if access.DistrictOf(code, units) == t.district {
			r.Units[code] = u
		}
	}

	return t, r, nil
}

// getRegisterTemplate returns the empty workbook for an import into a register.
func (s *Service) getRegisterTemplate(ctx context.Context, in *RegisterTargetChoice) (*rest.Stream, error) {
	t, r, err := s.findTarget(ctx, *in)
	if err != nil {
		return nil, err
	}
	content, err := registers.Template(r)
	return rest.File(t.Register+"（空表）.xlsx", rest.XLSX, content), err
}

// compareUpload reports how an uploaded file differs from the register rows that the session may read, and returns
// its file name. answers is the JSON of the user's answers to the questions of an earlier report. An empty or
// oversized file is refused.
func (s *Service) compareUpload(
	ctx context.Context, t RegisterTarget, r registers.Register, file huma.FormFile, answers string,
) (registers.Report, string, error) {
	upload, err := rest.TableUpload(file, answers, registers.MaxBytes)
	if err != nil {
		return registers.Report{}, "", err
	}
	if err := upload.CheckSize(registers.MaxBytes, errRegisterTooLarge); err != nil {
		return registers.Report{}, "", err
	}
	if err := s.loadStoredRows(ctx, t, &r); err != nil {
		return registers.Report{}, "", err
	}

	all, err := spreadsheet.WithRemembered(ctx, s.Registers, t.Unit, upload.Answers)
	if err != nil {
		return registers.Report{}, "", err
	}
	report, err := registers.Read(ctx, upload.Name, upload.Content, all, r)
	return report, upload.Name, err
}

// loadStoredRows fills r with the register's columns, the rows that the session may read, and r.Identify, which
// computes a row's id.
func (s *Service) loadStoredRows(ctx context.Context, t RegisterTarget, r *registers.Register) error {
	f := record.RegisterFilter{Reader: registerReader(access.From(ctx)), District: t.district, Register: t.Register}
	all, err := s.Registers.Registers(ctx, f.Reader, f.District)
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(all, func(one record.Register) bool { return one.Title == t.Register }); i >= 0 {
		r.Shape = all[i]
	}
	if r.Stored, err = s.Registers.WholeRegister(ctx, f); err != nil {
		return err
	}
	r.Identify, err = s.Registers.RowIdentifier(ctx, t.district, r.Registered)
	return err
}

// checkRegister reports what an uploaded file would add to a register or change in it. Nothing is stored.
func (s *Service) checkRegister(ctx context.Context, in *registerCheckInput) (*rest.Reply[RegisterReport], error) {
	t, r, err := s.findTarget(ctx, in.RegisterTargetChoice)
	if err != nil {
		return nil, err
	}
	form := in.RawBody.Data()
	report, _, err := s.compareUpload(ctx, t, r, form.File, form.Answers)
	if err != nil {
		return nil, err
	}
	err = report.OfferCorrections()
	return rest.Answer(RegisterReport{report}), err
}

// importRegister stores an uploaded file's new and changed rows. It refuses if the user has not accepted the report, if
// a question is unanswered, if a row is bad and SkipBad is not set, or if there is nothing to store.
func (s *Service) importRegister(
	ctx context.Context, in *registerImportInput,
) (*rest.Reply[record.RegisterImport], error) {
	t, r, err := s.findTarget(ctx, in.RegisterTargetChoice)
	if err != nil {
		return nil, err
	}

	form := in.RawBody.Data()
	if !form.Accept {
		return nil, procedure.Invalidf("register.accept", "请先核对导入报告，确认后再导入。")
	}
	earlier, err := s.Registers.RegisterImports(ctx, t.Register, []string{t.Unit}) // before the rows are compared
	if err != nil {
		return nil, err
	}

	report, name, err := s.compareUpload(ctx, t, r, form.File, form.Answers)
	switch open := spreadsheet.CountUnanswered(report.Questions); {
	case err != nil:
		return nil, err
	case open > 0:
		return nil, procedure.Invalidf("register.questions", "核对报告中尚有 %d 个问题待确认，请确认后再导入。",
			open)
	case report.BadRows > 0 && !form.SkipBad:
		return nil, procedure.Invalidf("register.bad_rows",
			"有 %d 行数据有误，本次未导入。请更正后重新上传，或选择跳过这些行。", report.BadRows)
	case len(report.Rows) == 0:
		return nil, procedure.Invalidf("register.empty", "文件中无可新增或更新的行，未导入。")
	}

	ctx = access.Prefer(ctx, access.PostID(t.post.ID))
	i := record.RegisterImport{Kind: t.Kind, Unit: t.Unit, File: name, By: callerNameOrID(ctx), At: s.Clock.Now()}
	if err := s.Registers.SaveTableAnswers(ctx, t.Unit, report.Remembered(), i.By, i.At); err != nil {
		return nil, err
	}

	i, err = s.Registers.ImportRegister(ctx, t.district, r.Registered, i, len(earlier), report.Rows)
	return rest.Answer(i), err
}

func callerNameOrID(ctx context.Context) string {
	user := access.From(ctx).User
	return cmp.Or(user.Name, user.ID)
}

// listImports lists the imports into r by the units that r.Unit may import for, including units that were
// merged into those.
func (s *Service) listImports(ctx context.Context, r registers.Register) ([]record.RegisterImport, error) {
	var codes []string
	for code := range r.Units {
		if registers.Covers(r.Units[r.Unit], r.Units[record.Tree(r.Units).Successor(code)]) {
			codes = append(codes, code)
		}
	}
	return s.Registers.RegisterImports(ctx, r.Register, codes)
}

func (s *Service) listRegisterImports(
	ctx context.Context, in *RegisterTargetChoice,
) (*rest.Reply[[]record.RegisterImport], error) {
	_, r, err := s.findTarget(ctx, *in)
	if err != nil {
		return nil, err
	}
	return rest.ReplyOf(s.listImports(ctx, r))
}

func (s *Service) withdrawRegisterImport(ctx context.Context, in *registerWithdrawalInput) (*rest.Done, error) {
	t, r, err := s.findTarget(ctx, in.RegisterTargetChoice)
	if err != nil {
		return nil, err
	}
	list, err := s.listImports(ctx, r)
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(list, func(i record.RegisterImport) bool { return i.ID == in.ID }) {
		return nil, procedure.Errorf(procedure.NotFound, "register.import_not_found",
			"未找到该导入记录，或该记录不属于本单位。")
	}
	ctx = access.Prefer(ctx, access.PostID(t.post.ID))
	return &rest.Done{}, s.Registers.WithdrawRegisterImport(ctx, in.ID, callerNameOrID(ctx), s.Clock.Now())
}
