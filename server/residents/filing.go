package residents

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/personal"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/platform/picture"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/telemetry"
	"gongzhi/server/rest"
)

// Residents file public procedures (我要报事) without an account and follow them with a tracking code (查询码). Only
// what they type identifies them: neither their IP address nor the metadata of their pictures is stored.

// ResidentCodes stores which tracking code belongs to which filing.
type ResidentCodes interface {
	SaveResidentCode(ctx context.Context, digest, command string, notice int) error
	// ReplaceResidentCode makes a code the only one of its filing.
	ReplaceResidentCode(ctx context.Context, digest, command string, notice int, entry record.AuditEntry) error
	// ResidentCommand returns the ID of the command that filed the case of a code, or "" if there is none.
	ResidentCommand(ctx context.Context, digest string) (string, error)
}

// PublicForm is a procedure that residents can file.
type PublicForm struct {
	Kind        procedure.Kind    `json:"kind"`
	Name        string            `json:"name"`
	Summary     string            `json:"summary"`
	Duration    string            `json:"duration,omitempty"`
	Prepare     []string          `json:"prepare,omitempty" doc:"the things to have at hand"`
	District    string            `json:"district" doc:"the name of the district, or of the street for a street's own procedure"`
	Fields      []flow.Field      `json:"fields" doc:"the fields of the form; the one of type unit is the community, or the street"`
	Communities []PublicCommunity `json:"communities"`
	Notice      personal.Notice   `json:"notice"`
	Complaint   *PublicComplaint  `json:"complaint,omitempty"`
	Application bool              `json:"application,omitempty" doc:"whether this is an application, and not the report of a problem"`
	Urgent      []flow.Test       `json:"urgent,omitempty" doc:"the conditions of an emergency: when all of these hold, the page shows the emergency numbers"`
}

// PublicComplaint is the privacy notice for a filing that is hidden from the resident's community.
type PublicComplaint struct {
	When   []flow.Test     `json:"when" doc:"the conditions under which the complaint's notice replaces the form's; all must hold"`
	Notice personal.Notice `json:"notice"`
}

// PublicCommunity is a community that a resident can choose.
type PublicCommunity struct {
	Code   string `json:"code"`
	Name   string `json:"name"`
	Street string `json:"street" doc:"the name of the street"`
}

type publicCaseInput struct {
	RawBody huma.MultipartFormFiles[struct {
		Kind     string          `form:"kind" required:"true" maxLength:"64"`
		Form     string          `form:"form" required:"true" maxLength:"30000" doc:"the values of the form, as JSON"`
		Notice   int             `form:"notice" required:"false" doc:"the version of the privacy notice that was shown"`
		Pictures []huma.FormFile `form:"pictures" required:"false" doc:"the pictures, as JPEG or PNG: three at most, of 5 MiB and 16 megapixels each"`
		Papers   []huma.FormFile `form:"papers" required:"false" doc:"the papers, as pictures or as PDF of 10 MiB: thirty at most. A field of type file lists each as upload:<index>"`
	}]
}

// PublicReceipt is the response to a resident's filing, with the tracking code.
type PublicReceipt struct {
	Number string `json:"number"`
	Code   string `json:"code" doc:"the lookup code of 16 digits; the same Idempotency-Key gives the same"`
	Urgent bool   `json:"urgent,omitempty" doc:"whether the case is an emergency"`
	Texted bool   `json:"texted,omitempty" doc:"whether the number and the result go to the resident's mobile number as SMS"`
}

// listPublicForms lists the procedures that residents can file, with their fields, communities and privacy notices.
func (s *Service) listPublicForms(ctx context.Context, _ *rest.None) (*rest.Reply[[]PublicForm], error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	var reports, others []PublicForm // reports first: most residents come to file one
	for _, p := range s.Cases.Catalog() {
		if !p.Public || p.Retired {
			continue
		}

		version, err := s.Cases.Definitions.Published(ctx, p.Kind, p.Version)
		if err != nil {
			return nil, err
		}
		audience := audienceOf(version.Definition)

		form := PublicForm{
			Kind:        p.Kind,
			Name:        p.Name,
			Summary:     p.Summary,
			Duration:    p.Duration,
			District:    units[p.District].Name,
			Notice:      s.privacyNotice(version.Definition, audience),
			Application: audience == personal.Applicant,
			Fields:      s.residentFields(version.Definition),
			Prepare:     version.Definition.Prepare,
			Urgent:      version.Definition.Urgent,
		}

		if when := version.Definition.Discreet; len(when) > 0 {
			form.Complaint = &PublicComplaint{when, s.privacyNotice(version.Definition, personal.Complainer)}
		}
		if p.Street != "" {
			form.District = units[record.Tree(units).Successor(p.Street)].Name
		}

		for _, u := range units {
			if u.Level == version.Definition.ConcernedLevel() && !u.Disabled &&
				record.Tree(units).IsOfferedAt(p, u.Code) {
				form.Communities = append(form.Communities, PublicCommunity{
					Code:   u.Code,
					Name:   u.Name,
					Street: units[u.Parent].Name,
				})
			}
		}

		slices.SortFunc(form.Communities, func(a, b PublicCommunity) int {
			return cmp.Compare(units[a.Code].Path, units[b.Code].Path)
		})

		if audience == personal.Reporter {
			reports = append(reports, form)
		} else {
			others = append(others, form)
		}
	}

	return rest.Answer(append(reports, others...)), nil
}

// audienceOf returns the audience of a definition's privacy notice: reporters for the template "report",
// otherwise applicants.
func audienceOf(d *flow.Definition) personal.Audience {
	if d.TakesReports() {
		return personal.Reporter
	}
	return personal.Applicant
}

// privacyNotice returns the privacy notice for audience a, adapted to d's retention. It appends what
// the SMS provider receives, which fields are published, and which private fields can be inferred from open ones.
func (s *Service) privacyNotice(d *flow.Definition, a personal.Audience) personal.Notice {
	periods, posted := s.Periods, ""
	if d.Retained != "" {
		periods.Private = 0
	}

	notice := periods.FilerNotice(a)
	for _, f := range d.Form {
		if d.PublishesField(f.Name) {
			posted += "「" + f.Title + "」"
		}
	}

	if s.smsField(d) != "" {
		notice.Text += "发送短信时，手机号、编号和结果将提供给短信服务商。"
	}
	if posted != "" {
		notice.Text += "如办理中需要公示，" + posted + "将予以公开。"
	}

	notice.Text += describeDisclosures(d)
	return notice
}

// describeDisclosures returns a sentence that names the non-private fields from which private ones can be
// inferred, or "" if none.
func describeDisclosures(d *flow.Definition) string {
	var open, private []flow.Field
	for _, x := range d.Disclosures() {
		if len(x.Field.Only) == 0 {
			open = append(open, x.Field)
			private = append(private, x.Private...)
		}
	}
	if len(open) == 0 {
		return ""
	}
	return flow.QuoteTitles(open) + "不保密，他人可能据此推算出" + flow.QuoteTitles(private) + "的部分或全部内容。"
}

// maxReports is how many filings one address may make before it must pause. It is high because carriers put many phones
// behind one address.
const maxReports = 60

// withResidentCaller returns a context whose caller is an anonymous resident of unit, with digest as the
// request's digest. It replaces the idempotency key by a hash of it, because the key is the resident's secret
// and officials see command IDs.
func withResidentCaller(ctx context.Context, unit, digest string) context.Context {
	by := procedure.ResidentOf(unit)
	who := &access.Principal{
		User:   record.User{ID: by.User, Name: by.Name},
		Active: record.Post{Unit: by.Unit, Role: by.Role},
	}
	return access.NewContext(rest.WithCall(ctx, idempotency.Call{
		User:   by.User,
		Key:    "r-" + idempotency.Digest("command", rest.CallOf(ctx).Key)[:40],
		Digest: digest,
	}), who)
}

// CodeOf derives a case's tracking code (查询码) from the Idempotency-Key of its filing.
func CodeOf(key string) string {
	sum := sha256.Sum256([]byte("code " + key))
	return fmt.Sprintf("%016d", binary.BigEndian.Uint64(sum[:])%1e16)
}

// filePublicly files a resident's case without an account, and returns its number and tracking code.
func (s *Service) filePublicly(ctx context.Context, in *publicCaseInput) (*rest.Reply[PublicReceipt], error) {
	sent, code := in.RawBody.Data(), CodeOf(rest.CallOf(ctx).Key)
	p, _ := s.Cases.Procedure(procedure.Kind(sent.Kind))
	if !p.Public {
		return nil, cases.ErrNoProcedure
	}

	version, err := s.Cases.Definitions.Published(ctx, p.Kind, p.Version)
	if err != nil {
		return nil, err
	}
	form, err := s.parseForm(p.Kind, sent.Form)
	if err != nil {
		return nil, err
	}
	if err := refuseReopeningFields(version.Definition, form); err != nil {
		return nil, err
	}

	pictures, err := readPictures(sent.Pictures)
	if err != nil {
		return nil, err
	}
	papers, err := readAttachments(version.Definition, form, nil, sent.Papers)
	if err != nil {
		return nil, err
	}

	// Only the number of pictures counts: a page that re-encodes them for a retry sends other bytes
	// for the same report.
	ctx = withResidentCaller(ctx, version.FiledIn(form), idempotency.Digest(sent.Kind, form, len(pictures)))
	stored, err := s.Cases.StoredOnce(ctx, rest.CallOf(ctx), func() (*record.Command, error) {
		return s.storePublicFiling(ctx, p, version.Definition, form, pictures, papers, code, sent.Notice)
	})
	if err != nil {
		return nil, err
	}

	s.startCase(ctx, *stored)
	return rest.Answer(PublicReceipt{
		Number: stored.Case,
		Code:   code,
		Urgent: version.Definition.Classify(form).Urgent,
		Texted: s.sendsSMS(version.Definition, form),
	}), nil
}

// startCase sends a stored filing to the engine. A failure is only logged, because the relay sends it again.
func (s *Service) startCase(ctx context.Context, filing record.Command) {
	telemetry.NoteCase(ctx, filing.Case)
	if _, err := s.Cases.Send(ctx, filing); err != nil {
		s.Logger.WarnContext(ctx, "start is not confirmed yet", "command", filing.ID, "case", filing.Case, "error", err)
	}
}

// storePublicFiling validates and rate-limits a resident's report or application, and stores its files, its
// tracking code and, last, its filing command, which makes the others reachable. notice is the version of the
// privacy notice that was shown.
func (s *Service) storePublicFiling(
	ctx context.Context,
	p procedure.Procedure,
	d *flow.Definition,
	form []byte,
	pictures []picture.Picture,
	papers []sentAttachment,
	code string,
	notice int,
) (*record.Command, error) {
	if p.Retired {
		return nil, cases.ErrRetired(p)
	}

	intake, err := s.Cases.IntakeOf(ctx, p)
	if err != nil {
		return nil, err
	}
	who := procedure.Filer{Actor: access.From(ctx).Actor(), District: p.District}
	if err := s.Cases.ValidateFiling(ctx, cases.WithCommonRules(intake, p, nil), form, who); err != nil {
		return nil, err
	}
	if err := s.rateLimit(ctx, "report", maxReports); err != nil {
		return nil, err
	}

	in, audience := cases.CaseInput{Kind: p.Kind}, audienceOf(d)
	if in.Form, err = s.storeAttachments(ctx, d, form, papers); err != nil {
		return nil, err
	}
	if in.Files, err = s.storePictures(ctx, pictures); err != nil {
		return nil, err
	}

	if d.Classify(form).Discreet {
		audience = personal.Complainer
	}
	told := personal.NoticeVersion(audience, notice)
	err = s.Residents.SaveResidentCode(ctx, idempotency.Digest(code), rest.CallOf(ctx).Key, told.Version)
	if err != nil {
		return nil, err
	}

	return s.Cases.StoreFiling(ctx, cases.Application{
		CaseInput: in,
		Call:      rest.CallOf(ctx),
		Intake:    intake,
		Filer:     who,
	})
}

// rateLimit counts the action what for the client's IP address. After limit attempts it returns a 429 problem
// for residentPause.
func (s *Service) rateLimit(ctx context.Context, what string, limit int) error {
	from, _ := record.AuditActorOf(ctx)
	allowed, err := s.Auth.Throttle(ctx, "resident "+what, from.Address, residentPause, limit)
	if err == nil && !allowed {
		return rest.NewProblem(http.StatusTooManyRequests, "resident.paced",
			"当前网络的请求过于频繁，请 5 分钟后重试；如有急事，请拨打 12345。")
	}
	return err
}

// parseForm returns the canonical JSON of a resident's form. A refusal names the field.
func (s *Service) parseForm(kind procedure.Kind, sent string) ([]byte, error) {
	form, err := rest.Strict([]byte(sent))
	return form, rest.NameFormField(err, func() procedure.Procedure {
		p, _ := s.Cases.Procedure(kind)
		return p
	})
}
