package cases

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// WithUnitFindings returns found, the validation messages of a form, together with those about organisational units
// that were merged. If a refused field names a merged unit, its message is replaced by one that names the successor.
//
// For a new filing (isNew) it also refuses a merged community. If by is a department clerk of a street (subdistrict)
// that used to stand alone (see access.JoinedStreet), it refuses a new filing's communities outside that street.
func WithUnitFindings(
	found procedure.Findings, form []byte, by procedure.Actor, units map[string]record.Unit, isNew bool,
) procedure.Findings {
	var fields map[string]any
	if json.Unmarshal(form, &fields) != nil {
		return found
	}

	street, joined := access.JoinedStreet(by.Unit, units)
	for _, field := range slices.Sorted(maps.Keys(fields)) {
		values, many := fields[field].([]any)
		if !many {
			values = []any{fields[field]}
		}

		refuses := func(f procedure.Finding) bool { return f.Field == field && IsBlocking(f) }
		var own procedure.Findings
		for _, v := range values {
			code, _ := v.(string)
			switch u, known := units[code]; {
			case !known:
			case u.MergedInto != "" && ((isNew && field == "community") || slices.ContainsFunc(found, refuses)):
				own.Block("unit.merged", field, "「%s」已并入「%s」，请改选", u.Name, units[u.MergedInto].Name)
			case isNew && joined && by.Role == procedure.DepartmentClerk && field == "communities" && len(own) == 0 &&
				!strings.HasPrefix(u.Path, street.Path):
				own.Block("form.unit", field, "「%s」不属于%s。您的岗位设在街道，其他街道的社区请由区级部门申请",
					u.Name, street.Name)
			}
		}

		if len(own) > 0 {
			found = append(slices.DeleteFunc(found, refuses), own...)
		}
	}

	return found
}
