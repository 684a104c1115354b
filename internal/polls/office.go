package polls

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
)

// Office is where residents reach the organiser of a vote, to ask, to hand in a ballot or to object. It is part of the
// form and never passes through the workflow, so notices, letters and pages all read it from there.
type Office struct {
	OfficeAddress string `json:"office_address,omitempty" doc:"the address where residents hand in ballots and objections"`
	OfficePhone   string `json:"office_phone,omitempty" doc:"the number that residents ring"`
}

// OfficeFields returns the form's fields of Office.
func OfficeFields() []string { return []string{"office_address", "office_phone"} }

// CodeNoOffice is the code of the warning that a form lacks a part of its Office.
const CodeNoOffice = "form.office"

// OfficeReads is the read access that CheckOffice needs.
type OfficeReads interface {
	procedure.Reads
	// OfficePhone returns the office number of an account, or "".
	OfficePhone(ctx context.Context, user string) (string, error)
}

// ReadOffice returns the office that a stored form names.
func ReadOffice(form []byte) (office Office, err error) {
	if len(form) == 0 {
		return office, nil
	}
	if err := json.Unmarshal(form, &office); err != nil {
		return office, fmt.Errorf("read the office of the form: %w", err)
	}
	return Office{strings.TrimSpace(office.OfficeAddress), strings.TrimSpace(office.OfficePhone)}, nil
}

// NoticeRows returns the address and the telephone as the last rows of a notice.
func (o Office) NoticeRows() (rows blocks.Body) {
	if o.OfficeAddress != "" {
		rows = blocks.Pair("联系地点", o.OfficeAddress)
	}
	if o.OfficePhone != "" {
		rows = blocks.Join(rows, blocks.Pair("联系电话", o.OfficePhone))
	}
	return rows
}

// CheckOffice completes the check of a new filing of a kind. It warns of an incomplete office, and proposes the filer's
// office number and whatever else the unit's latest such case has named.
func CheckOffice(
	ctx context.Context, r OfficeReads, kind procedure.Kind, who procedure.Filer, typed Office, check *hook.Check,
) error {
	var found procedure.Findings
	if strings.TrimSpace(typed.OfficeAddress) == "" {
		found.Warn(CodeNoOffice, "office_address", "联系地点未填写，居民将无法从公告得知反映意见的地点。")
	}
	if strings.TrimSpace(typed.OfficePhone) == "" {
		found.Warn(CodeNoOffice, "office_phone", "联系电话未填写，居民将无法从公告得知咨询方式。")
	}
	check.Findings = append(check.Findings, found...)

	known, err := loadKnownOffice(ctx, r, kind, who.Actor)
	for field, value := range map[string]string{
		"office_address": known.OfficeAddress,
		"office_phone":   known.OfficePhone,
	} {
		if value == "" {
			continue
		}
		if check.Proposed == nil {
			check.Proposed = map[string]any{}
		}
		check.Proposed[field] = value
	}
	return err
}

// loadKnownOffice returns the office of the unit's latest case of a kind that names one. The filer's own office number
// takes the place of that case's.
func loadKnownOffice(ctx context.Context, r OfficeReads, kind procedure.Kind, by procedure.Actor) (Office, error) {
	earlier, err := r.Concerning(ctx, by.Unit, kind)
	if err != nil {
		return Office{}, err
	}

	var known Office
	for _, filed := range slices.Backward(earlier) {
		office, _ := ReadOffice(filed.Form) // a form that cannot be read proposes nothing
		if filed.Unit == by.Unit && office != (Office{}) {
			known = office
			break
		}
	}

	own, err := r.OfficePhone(ctx, by.User)
	known.OfficePhone = cmp.Or(own, known.OfficePhone)
	return known, err
}
