package flow

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/width"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/procedure/finance"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// Reads is the read access needed to validate a definition's form.
type Reads interface {
	procedure.Calendars
	procedure.Units
	procedure.Registers
}

// FormIntake validates the forms of all procedures defined as data.
type FormIntake struct {
	Reads
	*Published
}

// Intake returns the functions that validate this version's forms, convert them to filings, and read their
// parties and communities.
func (p *Published) Intake(r Reads) hook.Intake {
	i := FormIntake{r, p}
	return hook.Intake{
		// A revision may change which fields the applicant would have been asked for, and may name a unit
		// that he could not.
		StepRules:   procedure.StepRules{Codes: []string{"form.unasked", "form.required", "form.unit", "form.ahead"}},
		Check:       i.Check,
		File:        i.File,
		Parties:     i.Parties,
		Concerned:   i.Concerned,
		Corrections: i.correctionRules(),
		MarkNotices: p.markNotices,
		Matter:      i.describeMatter,
		Tiers:       p.TiersOfCase,
	}
}

// FieldLimits are the default and the maximum limit of each field type.
var FieldLimits = map[procedure.FieldType][2]int64{
	procedure.FieldText: {80, 200}, procedure.FieldLong: {2000, 10_000}, procedure.FieldPhone: {24, 24},
	procedure.FieldNumber: {1e9, 1e9}, procedure.FieldMoney: {1e13, 1e13}, procedure.FieldUnits: {50, 200},
	procedure.FieldChoices: {MaxChoices, MaxChoices}, procedure.FieldRows: {20, 100},
	procedure.FieldFile: {usualFiles, maxFiles},
}

// Limit returns the field's maximum (characters, items or value): Most, or the default of its type.
func (f Field) Limit() int64 { return cmp.Or(f.Most, FieldLimits[f.Type][0]*f.Scale()) }

// FormReader holds the values and findings of a form while it is validated.
type FormReader struct {
	FormIntake
	who      procedure.Filer
	today    calendar.Date
	Values   Values
	Findings []procedure.Finding
	computedState
}

// NewFormReader returns a reader that has read these values of a form of d. It knows no district and no earlier case.
func NewFormReader(d *Definition, values Values) *FormReader {
	return &FormReader{
		FormIntake:    FormIntake{Published: &Published{Definition: d}},
		Values:        values,
		computedState: computedState{Derived: map[string]any{}},
	}
}

// ReadForm parses a form and computes its computed fields. It validates only the fields that who.Stage fills in,
// corrects or revises: invalid values become findings of the returned reader. A malformed form is an error.
func (i FormIntake) ReadForm(ctx context.Context, raw []byte, who procedure.Filer, now time.Time) (*FormReader, error) {
	d := i.Definition
	var form map[string]json.RawMessage
	if json.Unmarshal(raw, &form) != nil {
		return nil, errMalformed
	}
	for _, name := range slices.Sorted(maps.Keys(form)) {
		if i.isUnknownMember(name) {
			return nil, procedure.Errorf(procedure.Invalid, errMalformed.Code, "表单格式有误：不存在字段 %.40q", name)
		}
	}

	r := &FormReader{FormIntake: i, who: who, today: calendar.DateOf(now)}
	r.Derived, r.cases = map[string]any{}, map[string][]claims.PersonCase{}
	filed := calendar.DateOf(cmp.Or(who.Filed, now))
	filer, err := i.readFiler(ctx, applicantOf(who), filed)
	if err != nil {
		return nil, err
	}
	r.Values = Values{{Name: FiledOn, Is: filed.String()}, filer}
	r.markForTriage(form)

	for _, f := range d.Form {
		if f.Computed != nil {
			err = r.ComputeField(ctx, f, form)
		} else {
			err = r.readEnteredField(ctx, f, form[f.Name])
		}
		if err != nil {
			return nil, err
		}
	}

	r.checkBanks()
	r.checkReportedChange()
	return r, nil
}

// readEnteredField parses the value of a field that is not computed, and adds it to the reader's values. A value that
// is missing, or was not asked for, becomes a finding.
func (r *FormReader) readEnteredField(ctx context.Context, f Field, raw json.RawMessage) error {
	v, err := f.parseValue(raw)
	if errors.Is(err, errMalformed) {
		return procedure.Errorf(procedure.Invalid, errMalformed.Code, "表单格式有误：「%s」（%s）的内容类型不符",
			f.Title, f.Name)
	}
	if err != nil {
		return err
	}

	d, who := r.Definition, r.who
	later := d.isAskedLater(f, who.Stage)
	asked := !later && r.Values.Hold(f.When)
	judged := r.validatesFieldAt(f, who.Stage)
	isFilingResident := who.Case == "" && who.Actor.Role == procedure.Resident

	switch {
	case !asked && v.Is != "" && (judged || later): // an earlier stage's value may outlive a correction
		r.addError("form.unasked", f, "此处无需填写「%s」", f.Title)
	case !asked, v.Is == "" && r.leavesToTriage(f):
	case v.Is != "" && isFilingResident && f.Name != d.Triage && d.IsOfHotline(f.Name):
		r.addError("form.unasked", f, "此处无需填写「%s」", f.Title)
	case v.Is != "":
		return r.addValue(ctx, f, v, judged)
	case judged && !f.Optional && f.Type == procedure.FieldFile:
		r.addError("form.required", f, "请上传「%s」", f.Title)
	case judged && !f.Optional && f.Type != procedure.FieldYes:
		r.addError("form.required", f, "请填写「%s」", f.Title)
	}
	return nil
}

// validatesFieldAt reports whether a stage fills in, corrects or revises f. Earlier values are not validated again: a
// date may have passed since, or a unit been disabled.
func (r *FormReader) validatesFieldAt(f Field, stage string) bool {
	s := r.Definition.Stage(stage)
	corrects := f.At == "" && s != nil && s.Corrects
	return f.At == stage || corrects || s.Rewrites(f.Name)
}

var errMalformed = procedure.Errorf(procedure.Invalid, "form.malformed", "表单格式有误：含有无法识别的字段，或内容类型不符")

// parseValue decodes a field's JSON. An empty field gives a Value whose Is is empty.
func (f Field) parseValue(raw json.RawMessage) (Value, error) {
	v := Value{Name: f.Name}
	if len(raw) == 0 || string(raw) == "null" {
		return v, nil
	}

	var err error
	switch f.Type {
	case procedure.FieldNumber, procedure.FieldMoney:
		var n int64
		err = json.Unmarshal(raw, &n)
		if v.Is = strconv.FormatInt(n, 10); f.FormatNumber(n) != v.Is {
			v.Text = f.FormatNumber(n)
		}
	case procedure.FieldChoices:
		return f.parseChoices(raw)
	case procedure.FieldRows:
		return f.parseRows(raw)
	case procedure.FieldFile:
		return f.parseAttachments(raw)
	case procedure.FieldYes:
		var set bool
		err = json.Unmarshal(raw, &set)
		if set {
			v.Is, v.Text = Yes, "是"
		}
	case procedure.FieldUnits:
		var codes []string
		err = json.Unmarshal(raw, &codes)
		for _, code := range codes {
			v.Is, v.Holders = "units", append(v.Holders, procedure.Holder{Unit: code})
		}
	default:
		err = json.Unmarshal(raw, &v.Is)
		v.Is = strings.TrimSpace(v.Is)
		switch f.Type { // addValue refuses an invalid number
		case procedure.FieldUnit:
			v.Holders = []procedure.Holder{{Unit: v.Is}}
		case procedure.FieldID:
			card, _ := identity.ParseCard(v.Is)
			v.Is = cmp.Or(card.Number, v.Is)
		case procedure.FieldAccount:
			number, _ := finance.ParseAccount(v.Is)
			v.Is = cmp.Or(number, v.Is)
		}
	}

	if err != nil {
		return v, errMalformed
	}
	return v, nil
}

func (r *FormReader) addError(code string, f Field, format string, args ...any) {
	r.Findings = append(r.Findings, procedure.Finding{
		Level:   procedure.Block,
		Code:    code,
		Field:   f.Name,
		Message: fmt.Sprintf(format, args...),
	})
}

// addValue validates v and appends it to r.values with its display text, even if it is invalid. If judged is false, it
// drops v's findings.
func (r *FormReader) addValue(ctx context.Context, f Field, v Value, judged bool) (err error) {
	before := len(r.Findings)
	switch f.Type {
	case procedure.FieldText, procedure.FieldLong, procedure.FieldPhone:
		r.checkText(f, v.Is)
	case procedure.FieldNumber, procedure.FieldMoney:
		r.CheckNumber(f, v.Is)
	case procedure.FieldChoice:
		if c := f.findChoice(v.Is); c != nil {
			v.Group = c.Group
		} else {
			r.addError("form.choice", f, "「%s」无此选项", f.Title)
		}
	case procedure.FieldFile:
		r.checkAttachmentCount(f, v)
	case procedure.FieldChoices:
		r.checkChoices(f, v)
	case procedure.FieldID:
		r.checkIdentityNumber(f, v.Is)
	case procedure.FieldAccount:
		r.checkAccount(f, v.Is)
	case procedure.FieldRows:
		err = r.checkRows(ctx, f, v)
		if r.Definition.Stage(r.who.Stage).ReplacesHead(f) {
			r.checkHead(f, v)
		} else {
			r.checkListed(f, v)
		}
	case procedure.FieldDate:
		err = r.checkDate(ctx, f, &v)
	case procedure.FieldUnit, procedure.FieldUnits:
		err = r.checkUnits(ctx, f, &v)
	}

	r.Values = append(r.Values, v)
	if !judged {
		r.Findings = r.Findings[:before]
	}
	return err
}

func (r *FormReader) checkText(f Field, text string) {
	switch {
	case int64(utf8.RuneCountInString(text)) > f.Limit():
		r.addError("form.long", f, "「%s」最多 %d 字", f.Title, f.Limit())
	case f.Type != procedure.FieldLong && strings.ContainsFunc(text, unicode.IsControl):
		r.addError("form.one_line", f, "「%s」不得换行", f.Title)
	case f.Type == procedure.FieldPhone && !isPhoneNumber(text):
		r.addError("form.phone", f, "「%s」格式有误，请填写 11 位手机号或固定电话号码", f.Title)
	}
}

// isPhoneNumber reports whether a text is a plausible telephone number: half- or full-width digits with the usual
// separators. Some digits may be masked with asterisks, as hotlines do.
func isPhoneNumber(text string) bool {
	digits := strings.Map(func(c rune) rune {
		if unicode.In(c, unicode.White_Space, unicode.Dash) || strings.ContainsRune("()+转", c) {
			return -1
		}
		return c
	}, width.Fold.String(text))
	if strings.HasPrefix(digits, "1") && len(digits) != 11 {
		return false
	}
	return len(digits) >= 7 && strings.Trim(digits, "0123456789*") == "" && strings.Trim(digits, "*") != ""
}

// CheckNumber adds a finding if a number is outside the bounds of its field.
func (r *FormReader) CheckNumber(f Field, text string) {
	n, _ := strconv.ParseInt(text, 10, 64) // parseValue formatted it
	bound, none := strconv.ParseInt(r.Values.Get(f.Within).Is, 10, 64)
	switch {
	case n < f.Least && f.Least > 0:
		r.addError("form.range", f, "「%s」不得少于 %s", f.Title, f.FormatNumber(f.Least))
	case n < 0 || n > f.Limit():
		r.addError("form.range", f, "「%s」应在 %s 至 %s 之间",
			f.Title, cmp.Or(phrase.If(f.Least > 0, f.FormatNumber(f.Least)), "0"), f.FormatNumber(f.Limit()))
	case none == nil && n > bound:
		limit := r.Definition.Field(f.Within)
		// The message omits the value of a private field, which this stage may not be allowed to read.
		figure := phrase.If(len(limit.Only) == 0, "（"+limit.FormatNumber(bound)+"）")
		r.addError("form.within", f, "「%s」不得多于「%s」%s", f.Title, limit.Title, figure)
	}
}

// checkDate adds findings for a date that is malformed or outside its field's limits, and sets v's display text.
func (r *FormReader) checkDate(ctx context.Context, f Field, v *Value) error {
	day, err := calendar.ParseDate(v.Is)
	if err != nil {
		r.addError("form.date", f, "「%s」不是有效日期，格式如 2026-10-26", f.Title)
		return nil
	}

	v.Text = day.Long()
	if v.Is < r.Values.Get(f.Within).Is {
		limit := r.Definition.Field(f.Within)
		// The message omits the value of a private field, which this stage may not be allowed to read.
		shown := phrase.If(len(limit.Only) == 0, "（"+procedure.WithoutWeekdays(r.Values.Get(f.Within).Text)+"）")
		r.addError("form.within", f, "「%s」不得早于「%s」%s", f.Title, limit.Title, shown)
	} else {
		r.checkPastDate(f, day)
	}

	if f.Ahead == nil {
		return nil
	}
	cal, err := r.Calendar(ctx, "")
	if err != nil {
		return err
	}

	from := r.today
	if f.At == "" && !r.who.Filed.IsZero() { // a correction does not make it late
		from = calendar.DateOf(r.who.Filed)
	}
	rule := calendar.Within(f.Ahead.Length())
	rule.Roll = calendar.None

	least, err := cal.Deadline(from.Start(), rule, nil)
	if err == nil && day.Before(least.Day) {
		r.addError("form.ahead", f, "「%s」须提前 %s，最早为 %s", f.Title, f.Ahead.Length(), least.Day.Long())
		r.Findings[len(r.Findings)-1].Earliest = least.Day.String()
	}

	return err
}

// checkUnits adds findings for units that are unknown, repeated, too many or outside the filer's area, and sets
// their names in v.
func (r *FormReader) checkUnits(ctx context.Context, f Field, v *Value) error {
	if f.Type == procedure.FieldUnits && int64(len(v.Holders)) > f.Limit() {
		r.addError("form.range", f, "「%s」最多 %d 个", f.Title, f.Limit())
		return nil
	}

	known, err := r.UnitsAt(ctx, r.who.District, f.Level)
	if err != nil {
		return err
	}

	var codes []string
	for _, h := range v.Holders {
		if !slices.Contains(known, h.Unit) || slices.Contains(codes, h.Unit) {
			r.addError("form.unit", f, "「%s」仅可选择本区在用的%s，且不得重复", f.Title, f.Level.Title())
		}
		codes = append(codes, h.Unit)
	}

	if own := r.ownCommunity(); own != "" && f.Name == r.Definition.Concerned && v.Is != own {
		r.addError("form.unit", f, "社区仅可发起本社区的办件")
	}

	if f.Name == r.Definition.Concerned {
		err := r.checkWithinStreet(ctx, f, slices.DeleteFunc(slices.Clone(codes), func(code string) bool {
			return !slices.Contains(known, code)
		}))
		if err != nil {
			return err
		}
	}

	names, err := r.UnitNames(ctx, codes...)
	for i, name := range names {
		v.Holders[i].UnitName = name
	}
	v.Text = strings.Join(names, "、")
	return err
}

// checkWithinStreet adds a finding unless the units concerned lie in the street that files the case, or whose
// own procedure it is.
func (r *FormReader) checkWithinStreet(ctx context.Context, f Field, codes []string) error {
	streets := []string{r.Definition.StreetCode()}
	if r.who.Case == "" && r.who.Actor.Role.Level() == procedure.Street {
		streets[0] = r.who.Actor.Unit
	}
	if streets[0] == "" {
		return nil
	}

	var err error
	if merges, ok := r.Reads.(procedure.Merges); ok {
		if streets, err = merges.Successors(ctx, streets...); err != nil {
			return err
		}
	}

	own, err := r.CommunitiesOf(ctx, streets[0])
	switch {
	case !slices.ContainsFunc(codes, func(code string) bool {
		return code != streets[0] && !slices.Contains(own, code)
	}):
	case f.Level == procedure.Street:
		r.addError("form.unit", f, "「%s」仅可选择本街道，其他街道的事务由相应街道办理", f.Title)
	default:
		r.addError("form.unit", f, "「%s」仅可选择本街道的社区，其他社区的事务由其所在街道办理", f.Title)
	}

	return err
}

// ownCommunity returns the filer's community if the form must name it as the one concerned, or "" if the
// filer may choose.
func (r *FormReader) ownCommunity() string {
	f := r.Definition.Field(r.Definition.Concerned)
	if f == nil || f.Type != procedure.FieldUnit || f.Level != procedure.Community || r.who.Case != "" ||
		r.who.Actor.Role.Level() != f.Level {
		return ""
	}
	return r.who.Actor.Unit
}

// Check validates a form, and returns the findings with the computed and the suggested values.
func (i FormIntake) Check(
	ctx context.Context,
	raw []byte,
	who procedure.Filer,
	now time.Time,
) (hook.Check, error) {
	r, err := i.ReadForm(ctx, raw, who, now)
	if err != nil {
		return hook.Check{}, err
	}

	persons, err := r.collectPersons(ctx)
	if err != nil {
		return hook.Check{}, err
	}
	proposed, err := r.proposeValues(ctx)
	maps.Copy(r.Derived, r.obsoleteFields())

	return hook.Check{
		Findings: slices.Compact(r.Findings),
		Proposed: proposed,
		Derived:  r.Derived,
		Persons:  persons,
	}, err
}

// proposeValues returns suggested values by field, so that users need not enter them again: the filer's own community,
// and the values of the register rows that the form names. It adds a finding for each such row.
func (r *FormReader) proposeValues(ctx context.Context) (map[string]any, error) {
	proposed := map[string]any{}
	if own := r.ownCommunity(); own != "" {
		proposed[r.Definition.Concerned] = own
	}

	for _, e := range r.Definition.RegisterEntries() {
		name := r.Values.Get(e.Fields[0]).Is
		if name == "" || !r.Definition.mergesByName(e) || r.who.Actor.Role == procedure.Resident {
			continue
		}

		row, err := r.Registered(ctx, r.who.District, r.who.Actor, e.Register, name)
		if err != nil {
			return nil, err
		}

		for _, field := range e.Fields[1:] {
			f := r.Definition.Field(field)
			if row == nil || f.At != r.who.Stage || f.Type == procedure.FieldDate || f.Places > 0 ||
				proposed[field] != nil {
				continue
			}
			if v, err := f.parseValue(row.Values[f.Title]); err == nil && v.Is != "" {
				proposed[field] = row.Values[f.Title]
				r.Findings = append(r.Findings, procedure.Finding{
					Level: procedure.Fine,
					Code:  "form.known",
					Field: e.Fields[0],
					Message: fmt.Sprintf("「%s」已在台账「%s」中（%s），未填写的内容将从台账带入",
						name, e.Register, row.Case),
				})
			}
		}
	}

	return proposed, nil
}

// FiledIn returns the unit in which a resident's form is filed: the unit that it names or else the procedure's street,
// or the district if the case is hidden from that community. It does not validate the form; Check does.
func (p *Published) FiledIn(raw []byte) string {
	class := p.Definition.Classify(raw)
	if class.Discreet {
		return p.Procedure.District
	}
	return cmp.Or(class.Community, p.Procedure.Street)
}

func (f Field) findChoice(title string) *Choice {
	return slicex.Locate(f.Choices, func(c Choice) bool { return c.Title == title })
}

// maxTitle is how long the title of a case is at most, in characters.
const maxTitle = 80

// File converts a form to a filing and returns it with the case's title. It stores nothing and ignores findings:
// call Check first.
func (i FormIntake) File(
	ctx context.Context, raw []byte, who procedure.Filer, now time.Time,
) (procedure.Filing, string, error) {
	r, err := i.ReadForm(ctx, raw, who, now)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	host, err := i.UnitNames(ctx, who.Actor.Unit)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	facts := i.Definition.Facts(r.Values, procedure.Holder{Unit: who.Actor.Unit, UnitName: host[0]})
	p := i.Procedure

	f := procedure.Filing{
		Kind:       p.Kind,
		Version:    p.Version,
		District:   who.District,
		Initiator:  who.Actor,
		Definition: p.Definition,
	}

	if class := i.Definition.Classify(raw); class.Discreet {
		f.KeptFrom = class.Community
	}
	f.Confined = i.Definition.Confined
	f.Urgency = procedure.Ordinary
	if facts.Urgent {
		f.Urgency = procedure.Emergency
	}

	title := facts.Title
	facts.Title = "" // it quotes the form, such as the place of a complaint: the store adds it to the record
	f.Facts, err = json.Marshal(facts)
	return f, title, err
}

// Suppose implements hook.Intake.Suppose for a forecast. It never supplies assumed facts; it only sets Unknown if
// the stage s.Stage fills in a field that some line reads, so that the forecast cannot go on past that stage.
func (d *Definition) Suppose(s schedule.Supposing) (schedule.Supposed, error) {
	used := d.UsedNames()
	return schedule.Supposed{
		Unknown: slices.ContainsFunc(d.Form, func(f Field) bool {
			return f.At == s.Stage && slices.Contains(used, f.Name)
		}),
	}, nil
}

// Facts returns what the workflow needs of a form: the case's title, communities and urgency, and the values that lines
// read. host is the unit that files the case.
func (d *Definition) Facts(form Values, host procedure.Holder) Facts {
	title := []rune(d.titlePrefix(form) + strings.Join(strings.Fields(d.withUnsortedTexts(form).Fill(d.Title)), " "))
	if len(title) > maxTitle {
		title = append(title[:maxTitle-1], '…')
	}

	facts := Facts{
		Title:       string(title),
		Host:        host.UnitName,
		Communities: []string{host.Unit},
		Urgent:      d.isUrgent(form),
	}

	if d.Concerned != "" {
		facts.Communities = nil
		for _, h := range form.Get(d.Concerned).Holders {
			facts.Communities = append(facts.Communities, h.Unit)
		}
	}

	used := d.UsedNames()
	facts.Values = slices.DeleteFunc(slices.Clone(form), func(v Value) bool { return !slices.Contains(used, v.Name) })
	facts.Values = append(facts.Values, d.emptyFieldTexts(form)...)
	if filer := facts.Values.Get(CaseFiler); len(filer.Holders) > 0 {
		filer.Holders = slices.Clone(filer.Holders)
		filer.Holders[0].UnitName = host.UnitName
		facts.Values = facts.Values.With(filer)
	}

	return facts
}
