package sim

import (
	"maps"
	"regexp"
	"slices"
)

// A correction spares the confirmers who have nothing to decide. This file says which corrections may
// then take effect without anybody, independently of what the procedures declare.

// informativeField matches the fields of built-in procedures that only inform. The numbers of vouchers, invoices and
// contracts are not among them.
var informativeField = regexp.MustCompile(
	`^(contact|phone|office_address|office_phone|finance|awardee|proposal|remark|seal|by)$`)

// phoneLen is the maxLength of a definition's field for a telephone number.
const phoneLen = 24

// onlyInform reports whether there are fields, and each of them only informs.
func (c *Case) onlyInform(fields []string) bool {
	isPhone := func(s valueSchema) bool { return s.MaxLength == phoneLen }
	decides := func(field string) bool {
		if !c.Procedure.Defined {
			return !informativeField.MatchString(field)
		}
		schema := c.schema().Properties[field]
		return !isPhone(schema) && !slices.ContainsFunc(slices.Collect(maps.Values(schema.item().Properties)), isPhone)
	}
	return len(fields) > 0 && !slices.ContainsFunc(fields, decides)
}

// maySpareConfirmers reports whether a correction of fields may need nobody, although it changes a notice
// or a closed case, or goes back.
func (c *Case) maySpareConfirmers(fields []string, goesBack bool) bool {
	if !goesBack {
		return c.onlyInform(fields)
	}
	isPostedAfresh := c.Case.Kind == "consent" && (slices.Contains(fields, "cost") || slices.Contains(fields, "effect"))
	mayDropVacancy := c.Case.Kind == "party" && slices.Equal(fields, []string{"departments"})
	return isPostedAfresh || mayDropVacancy
}
