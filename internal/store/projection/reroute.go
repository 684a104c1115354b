package projection

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/visibility"
)

// This file updates the tables that pages read when a case is merged into another one (并案, a "joinder"), and when a
// revised form changes which community the case concerns.

// foldCaseJoined records or undoes a joinder (并案): p.Case was joined to this case, or else this case was
// joined to p.Into.
func foldCaseJoined(f *Fold, e procedure.Event, p procedure.Joined) error {
	switch {
	case p.Case != "" && p.Undone:
		f.Doc.Joined = slices.DeleteFunc(
			slices.Clone(f.Doc.Joined),
			func(number string) bool { return number == p.Case },
		)
	case p.Case != "":
		f.Doc.Joined = append(slices.Clip(f.Doc.Joined), p.Case)
	case p.Undone:
		f.Doc.JoinedTo, f.Doc.JoinedAt = "", nil
	default:
		f.Doc.JoinedTo, f.Doc.JoinedAt = p.Into, new(db.Clean(e.At))
	}
	return nil
}

// reroute applies a new form that shows the case to belong elsewhere. It does nothing for any other form.
func (f *Fold) reroute(a procedure.Amends) error {
	switch {
	case a.KeptFrom != "": // it has become a complaint about that unit, and is the district's to handle
		f.hideFromUnit(a.KeptFrom)
		f.moveResidentsCase(f.Doc.District)
	case a.Community != "": // it concerns another community, which now sees it
		f.addHolder(procedure.Holder{Unit: a.Community, Role: procedure.Resident})
		f.moveResidentsCase(a.Community)
	default:
		return nil
	}

	return f.markTasksMisrouted()
}

// moveResidentsCase files a resident's case under another unit. A clerk's case stays with the clerk's unit.
func (f *Fold) moveResidentsCase(unit string) {
	if f.Doc.InitiatorRole == procedure.Resident {
		f.Doc.Unit = unit
	}
}

// markTasksMisrouted marks all tasks so far, so that the case does not count as work of their units.
func (f *Fold) markTasksMisrouted() error {
	tasks, err := f.Tasks.AllItems()
	for _, it := range tasks {
		it.Value.Misrouted = true
		it.dirty = true
	}
	return err
}

// hideFromUnit hides a complaint case from unit, and removes all its holders but the user who filed it and that user's
// role. A role of a street or community, a resident and the service role are moved to the district, so that the user's
// own unit loses access.
func (f *Fold) hideFromUnit(unit string) {
	f.holders, f.holdersReset = nil, true
	f.addHolder(procedure.Holder{Role: procedure.Role(visibility.HiddenFromRole(unit))})
	filer := procedure.Holder{Unit: f.Doc.Unit, Role: f.Doc.InitiatorRole}
	level := filer.Role.Level()
	if level == procedure.Community || level == procedure.Street || filer.Role == procedure.Resident ||
		filer.Role == procedure.Service {
		filer.Unit = f.Doc.District
	}
	f.addHolder(filer)
	filer.User = f.Doc.Initiator
	f.addHolder(filer)
}

// clearHolders deletes the holder and area rows of some cases.
func clearHolders(tx *gorm.DB, numbers []string) error {
	if len(numbers) == 0 {
		return nil
	}
	for _, row := range []any{&HolderRow{}, &areaRow{}} {
		if err := tx.Where("case_number IN ?", numbers).Delete(row).Error; err != nil {
			return fmt.Errorf("clear the holders of cases: %w", err)
		}
	}
	return nil
}
