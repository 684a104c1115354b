package cases

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// After a resident's report has been dealt with, staff call the resident back. This file blocks the answers of that
// step that contradict whether the resident has left a telephone number.

var errNoContact = procedure.Invalidf("answer.no_contact",
	"居民未留电话，不得代其作此答复。请等待居民凭查询码答复，或选择其他答复并写明核实情况。")

var errHasContact = procedure.Invalidf("answer.has_contact",
	"本办件留有居民电话，办理后须回访。请选择答复居民的选项。")

// unreported is the answer that closes a case without a call-back, because no resident has reported it. It belongs to
// the procedure template 我要报事 (report a problem). The telephone number is a private field, so the template's own
// conditions cannot ask whether there is one.
const unreported procedure.Answer = "unreported"

// blockByContact adds to blocked the answers of t that contradict the form's phone fields. If all are empty, staff
// cannot report what the resident said; the resident can still say it online. An answer that needs an opinion states
// the official's own finding, and stays. If there is a number, staff cannot skip the call-back.
func (s *Service) blockByContact(
	ctx context.Context, p procedure.Procedure, t record.Task, blocked map[procedure.Answer]Blocker,
) error {
	quotesResident := func(o procedure.Option) bool { return o.IsCallBack() && !o.Opinion }
	if !slices.ContainsFunc(t.Options, func(o procedure.Option) bool {
		return quotesResident(o) || o.Answer == unreported
	}) {
		return nil
	}

	version, err := s.Definitions.Published(ctx, p.Kind, p.Version)
	if version == nil {
		return err
	}
	raw, err := s.Reader.CaseForm(ctx, t.Case)
	if err != nil {
		return err
	}

	var form map[string]any
	if err := json.Unmarshal(raw, &form); err != nil {
		return err
	}

	var given []bool
	for _, f := range version.Definition.Form {
		if f.Type == procedure.FieldPhone {
			number, _ := form[f.Name].(string)
			given = append(given, strings.TrimSpace(number) != "")
		}
	}

	hasNumber := slices.Contains(given, true)
	for _, o := range t.Options {
		switch {
		case quotesResident(o) && len(given) > 0 && !hasNumber:
			blocked[o.Answer] = Blocker{Why: errNoContact}
		case o.Answer == unreported && hasNumber && version.Definition.Template == "report":
			blocked[o.Answer] = Blocker{Why: errHasContact}
		}
	}

	return nil
}
