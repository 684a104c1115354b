package elections

import (
	"context"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/internal/access"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/roll"
	"gongzhi/internal/spreadsheet"
	"gongzhi/server/rest"
)

// This file imports the voters' roll (选民名单), the list of who may vote, from an uploaded spreadsheet. A dry run
// reports the problems of the file, and the user then accepts the import.

// Electorates stores the voters' rolls of elections.
type Electorates interface {
	electorate.Reader
	BringElectorate(
		ctx context.Context, number string, p electorate.Place, voters []electorate.Elector, v electorate.Edition,
	) (electorate.Edition, error)
	CorrectElectorate(
		ctx context.Context, number string, strike []string, add []electorate.Elector, v electorate.Edition,
	) (electorate.Edition, error)
	RestoreVoters(
		ctx context.Context, number string, back []electorate.Elector, v electorate.Edition,
	) (electorate.Edition, error)
	AddRollObjection(ctx context.Context, number string, o electorate.Appeal) (electorate.Appeal, error)
	AnswerRollObjection(ctx context.Context, number string, o electorate.Appeal) error
	HandOut(ctx context.Context, number string, h electorate.Handout) (electorate.Handout, error)
	TakeBackHandout(ctx context.Context, number string, h electorate.Handout) error
}

type electorateTemplateInput struct {
	Format string `query:"format" enum:"xlsx,csv" default:"xlsx"`
}

func (s *Service) downloadRollTemplate(_ context.Context, in *electorateTemplateInput) (*rest.Stream, error) {
	content, err := electorate.Template(in.Format)
	if err != nil {
		return nil, err
	}
	kind := "text/csv; charset=utf-8"
	if in.Format == "xlsx" {
		kind = rest.XLSX
	}
	return rest.File("选民名单模板."+in.Format, kind, content), nil
}

type electorateCheckInput struct {
	rest.CasePath
	RawBody huma.MultipartFormFiles[struct {
		File    huma.FormFile `form:"file" required:"true" doc:"the table of voters, as a spreadsheet or a CSV file"`
		Answers string        `form:"answers" required:"false" maxLength:"200000" doc:"the answers to the questions that a check of this file has returned, as a JSON object: {\"<questions[].id>\": \"<choices[].value>\"}"`
		Add     bool          `form:"add" required:"false" doc:"whether to add the file to the current version; the file of rejected rows that a check offers for correction is always added"`
	}]
}

type electorateImportInput struct {
	rest.CasePath
	RawBody huma.MultipartFormFiles[struct {
		File    huma.FormFile `form:"file" required:"true" doc:"the table of voters, as a spreadsheet or a CSV file"`
		Accept  bool          `form:"accept" required:"false" doc:"whether the report was read, and the voters are to be stored"`
		SkipBad bool          `form:"skip_bad" required:"false" doc:"whether to leave out the rows that cannot be used"`
		Why     string        `form:"why" required:"false" maxLength:"200" doc:"a note on what is corrected; needed from the second version on"`
		Answers string        `form:"answers" required:"false" maxLength:"200000" doc:"the answers to the questions that a check of this file has returned, as a JSON object: {\"<questions[].id>\": \"<choices[].value>\"}"`
		Add     bool          `form:"add" required:"false" doc:"whether to add the file to the current version; the file of rejected rows that a check offers for correction is always added"`
	}]
}

// ElectorateReport is the result of a dry run of a roll import.
type ElectorateReport struct {
	electorate.Report
	Good        int                        `json:"good"`
	Groups      []electorate.ResidentGroup `json:"groups"`
	Twice       []TwiceView                `json:"twice" doc:"the people who are on the roll of another community too"`
	Fingerprint string                     `json:"fingerprint"`
}

// loadRollReadOptions returns the eligibility rules for importing a roll, and the district's key that matches
// people across rolls.
func (s *Service) loadRollReadOptions(ctx context.Context, f rollAccess) (electorate.Occasion, error) {
	key, err := s.PeopleKey(ctx, "elections of "+f.place.District)
	return electorate.Occasion{
		Day:          f.rules.Day,
		Mode:         f.rules.Mode,
		Months:       f.rules.Months,
		Residence:    f.rules.Residence,
		ResidenceLaw: f.rules.ResidenceLaw,
		Key:          key,
	}, err
}

var rollImport = roll.Import{
	Name:        "选民名单",
	NotAccepted: "electorate.accept",
	NoReason:    "electorate.why",
	Unanswered:  "electorate.questions",
	BadRows:     "electorate.bad_rows",
}

// readElectorate parses an uploaded roll without storing it. answered is the JSON of the user's answers to the
// importer's questions; the community's saved answers apply too. With add, the file extends the current roll
// instead of replacing it.
func (s *Service) readElectorate(
	ctx context.Context, f rollAccess, file huma.FormFile, answered string, add bool,
) (electorate.Report, error) {
	upload, err := rest.TableUpload(file, answered, electorate.MaxBytes)
	if err != nil {
		return electorate.Report{}, err
	}

	o, err := s.loadRollReadOptions(ctx, f)
	if err != nil {
		return electorate.Report{}, err
	}
	if o.Answers, err = spreadsheet.WithRemembered(ctx, s.TableAnswers, f.place.Community, upload.Answers); err != nil {
		return electorate.Report{}, err
	}
	if o.Current, err = electorate.AllVoters(ctx, s.Electorates, f.kase.Number); err != nil {
		return electorate.Report{}, err
	}

	units, err := s.Access.Units(ctx)
	if err != nil {
		return electorate.Report{}, err
	}
	o.Add, o.Community = add, record.Tree(units).CommunityName(f.place.Community)
	return electorate.Read(ctx, upload.Name, upload.Content, o)
}

// previewRollImport reads an uploaded roll and reports what an import would store. It stores nothing.
func (s *Service) previewRollImport(
	ctx context.Context, in *electorateCheckInput,
) (*rest.Reply[ElectorateReport], error) {
	f, err := s.authorizeRollChange(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	form := in.RawBody.Data()
	r, err := s.readElectorate(ctx, f, form.File, form.Answers, form.Add)
	if err != nil {
		return nil, err
	}
	if err := r.OfferCorrections(); err != nil {
		return nil, err
	}

	v := ElectorateReport{
		Report:      r,
		Good:        len(r.Voters),
		Groups:      []electorate.ResidentGroup{},
		Fingerprint: electorate.Fingerprint(r.Voters),
	}

	if r.Kept > 0 {
		v.Fingerprint = "" // the numbers of those who are added are given when they are stored
	}

	for _, voter := range r.Voters {
		if n := len(v.Groups); n == 0 || v.Groups[n-1].Name != voter.Group {
			v.Groups = append(v.Groups, electorate.ResidentGroup{Name: voter.Group})
		}
		v.Groups[len(v.Groups)-1].Voters++
	}

	twice, err := s.Electorates.OnRolls(ctx, in.Number, f.place, r.Voters)
	if err != nil {
		return nil, err
	}
	v.Twice, err = s.duplicateViews(ctx, roll.TruncateList(twice))
	return rest.Answer(v), err
}

// importElectorate stores an uploaded roll as a new version that replaces or extends the current one. The user must
// have accepted the preview. It also saves the user's answers about the file for the next import.
func (s *Service) importElectorate(
	ctx context.Context, in *electorateImportInput,
) (*rest.Reply[electorate.Edition], error) {
	f, err := s.authorizeRollChange(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	form := in.RawBody.Data()
	if err := rollImport.CheckAccepted(form.Accept); err != nil {
		return nil, err
	}
	current, err := s.Electorates.Electorate(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	if err := rest.OneLine("why", form.Why); err != nil {
		return nil, err
	}

	why, err := rollImport.Reason(form.Why, current.Version)
	if err != nil {
		return nil, err
	}
	r, err := s.readElectorate(ctx, f, form.File, form.Answers, form.Add)
	if err != nil {
		return nil, err
	}
	if err := rollImport.CheckReport(r.Questions, r.BadRows, form.SkipBad); err != nil {
		return nil, err
	}
	if err := s.TableAnswers.SaveTableAnswers(
		ctx, f.place.Community, r.Remembered(), f.by.Title(), s.Clock.Now(),
	); err != nil {
		return nil, err
	}

	v := electorate.Edition{
		Why:        why,
		By:         f.by.Title(),
		At:         s.Clock.Now(),
		Deferred:   r.Deferred,
		Housemates: r.Housemates,
	}
	switch {
	case r.Kept == 0:
		v, err = s.Electorates.BringElectorate(ctx, in.Number, f.place, r.Voters, v)
	case len(r.Voters) == 0:
		err = procedure.Invalidf(electorate.CodeEmpty, "文件中无可补充的人员，未导入。")
	default:
		v, err = s.Electorates.CorrectElectorate(ctx, in.Number, nil, r.Voters, v)
	}

	return rest.Answer(v), err
}

// findPreviousRoll returns the community's last roll if f's case is a by-election in the same mode as that roll's
// election, or else nil.
func (s *Service) findPreviousRoll(ctx context.Context, f rollAccess) (*electorate.Former, error) {
	if !f.rules.Partial || f.rules.Mode == "" {
		return nil, nil
	}

	previous, err := s.Electorates.PreviousRoll(ctx, f.kase.Number, f.place)
	if err != nil || previous.Case == "" {
		return nil, err
	}
	kase, err := s.Reader.Case(ctx, access.Everything, previous.Case)
	if err != nil {
		return nil, err
	}
	of, err := s.loadFranchise(ctx, kase)
	if err != nil || of.Mode != f.rules.Mode {
		return nil, err
	}

	return &previous, nil
}

// copyPreviousRoll stores the community's last roll, renumbered, as a by-election's first version. It refuses a case
// that has a version.
func (s *Service) copyPreviousRoll(ctx context.Context, in *rest.CasePath) (*rest.Reply[electorate.Edition], error) {
	f, err := s.authorizeRollChange(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	roll, err := s.Electorates.Electorate(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	if roll.Version > 0 {
		return nil, procedure.Errorf(procedure.Conflict, electorate.CodeNoPreviousRoll,
			"选民名单已有第 %d 版，请在该版本上更正。", roll.Version)
	}

	previous, err := s.findPreviousRoll(ctx, f)
	if err != nil {
		return nil, err
	}
	if previous == nil {
		return nil, procedure.Errorf(procedure.NotFound, electorate.CodeNoPreviousRoll,
			"无可沿用的名单，请导入名单。仅补选可沿用名单，且选举方式须与上次相同。")
	}

	voters, err := electorate.AllVoters(ctx, s.Electorates, previous.Case)
	if err != nil {
		return nil, err
	}
	electorate.AssignNumbers(voters)
	housemates, err := s.Electorates.Housemates(ctx, previous.Case)
	if err != nil {
		return nil, err
	}

	v, err := s.Electorates.BringElectorate(ctx, in.Number, f.place, voters, electorate.Edition{
		Housemates: housemates,
		Why:        "沿用 " + previous.Case + " 的选民名单",
		By:         f.by.Title(),
		At:         s.Clock.Now(),
	})
	return rest.Answer(v), err
}
