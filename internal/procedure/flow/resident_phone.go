package flow

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// ResidentPhone returns the name of the field with the resident's own telephone, to which text messages go, or "".
// Of several telephones only the one named phone counts: another may be that of a neighbour or of the person
// complained about.
func (d *Definition) ResidentPhone() string {
	phones := slices.DeleteFunc(d.ResidentFields(), func(f Field) bool {
		return f.Type != procedure.FieldPhone || !d.IsResidentField(f)
	})
	return slicex.First(phones, func(f Field) bool { return f.Name == "phone" || len(phones) == 1 }).Name
}
