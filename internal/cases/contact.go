package cases

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

var errNoContact = procedure.Invalidf("answer.no_contact",
	"居民没有留电话，不能替他这样答复。请等他凭查询码自己答复，或者选别的答复、写明核实的情况。")

// answersNeedingPhone returns the answers of t that report what the resident said, if the form has phone fields and all are empty. Staff
// cannot give these answers then; the resident can still give them online. Answers that need an opinion state the official's own
// finding, and are not returned.
func (s *Service) answersNeedingPhone(ctx context.Context, p procedure.Procedure, t record.Task) (answers []procedure.Answer, err error) {
	for _, o := range t.Options {
		if o.IsCallBack() && !o.Opinion {
			answers = append(answers, o.Answer)
		}
	}
	if len(answers) == 0 {
		return nil, nil
	}
	version, err := s.Definitions.Published(ctx, p.Kind, p.Version)
	if version == nil {
		return nil, err
	}
	raw, err := s.Reader.CaseForm(ctx, t.Case)
	if err != nil {
		return nil, err
	}
	var form map[string]any
	if err := json.Unmarshal(raw, &form); err != nil {
		return nil, err
	}
	var given []bool
	for _, f := range version.Definition.Form {
		if f.Type == procedure.FieldPhone {
			number, _ := form[f.Name].(string)
			given = append(given, strings.TrimSpace(number) != "")
		}
	}
	if len(given) == 0 || slices.Contains(given, true) {
		return nil, nil
	}
	return answers, nil
}
