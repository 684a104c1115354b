package liststore

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// JoinList merges the list of community work of a street that joins a district. A district without a list takes over
// the street's. Otherwise the work that the street's cases have admitted is added to the district's list. The street's
// running cases then publish to that list (see ListOwner). It may refuse: see requireNoRevision.
func JoinList(o *store.Reorganiser) error {
	var own, theirs []projection.ListRow
	if err := o.TX.Where("district = ?", o.Unit).Order("year, n").Find(&own).Error; err != nil {
		return err
	}
	if err := o.TX.Where("district = ?", o.To).Order("year, n").Find(&theirs).Error; err != nil {
		return err
	}

	if len(theirs) > 0 {
		if err := requireNoRevision(o); err != nil {
			return err
		}
	}

	if len(own) == 0 {
		return nil
	}
	items, err := computeListItems(o.TX, own)
	if err != nil {
		return err
	}

	if len(theirs) == 0 {
		err = adoptList(o, own[len(own)-1], items)
	} else {
		err = addAdmittedWork(o, theirs, items)
	}

	o.AddEffect("街道在办的准入以后记入区里的清单；街道的各版清单仍可查阅。")
	return err
}

// requireNoRevision refuses the join while the street revises its list. A revision names items by their numbers, which
// mean other items in the district's list.
func requireNoRevision(o *store.Reorganiser) error {
	var numbers []string
	err := o.TX.Table(projection.CasesTable).
		Where("open = ? AND kind = ? AND unit IN ?", true, "revision", o.Moved).
		Order("number").
		Pluck("number", &numbers).Error
	if err != nil {
		return fmt.Errorf("read the revisions of the list: %w", err)
	}
	if len(numbers) > 0 {
		return db.Conflict("unit.revising",
			"街道的清单调整 %s 仍在办理，划入后须改用区级清单。请先办结或撤销该办件，再划转",
			strings.Join(numbers, "、"))
	}
	return nil
}

// adoptList continues the street's list as the district's. Items keep their numbers, and versions count on from the
// street's newest, so that no later item gets one of those numbers.
func adoptList(o *store.Reorganiser, newest projection.ListRow, items []procedure.ListItem) error {
	v, err := allocateListVersion(o, newest, "沿用"+o.Before[o.Unit].Name+"的清单")
	if err != nil {
		return err
	}
	v.Items = items
	o.AddEffect("区里还没有清单，街道的现行清单（%d 项）成为区里的第一版。", len(items))
	return importList(o.TX, v)
}

// addAdmittedWork publishes a new version of the district's list, with the unexpired admitted work among the
// street's items added under new numbers. theirs are the district's versions, oldest first. It publishes nothing if
// there is no such work.
func addAdmittedWork(o *store.Reorganiser, theirs []projection.ListRow, items []procedure.ListItem) error {
	o.AddEffect("以后用区里的清单。")
	items = slices.DeleteFunc(items, func(it procedure.ListItem) bool {
		return it.Case == "" || (it.ValidUntil != "" && it.ValidUntil < o.Day.String())
	})
	if len(items) == 0 {
		return nil
	}

	newest := theirs[len(theirs)-1]
	v, err := allocateListVersion(o, newest, "列入"+o.Before[o.Unit].Name+"已准入的事项")
	if err != nil {
		return err
	}
	if v.Items, err = computeListItems(o.TX, theirs); err != nil {
		return err
	}

	var titles []string
	for i, it := range items {
		it.No = projection.ItemNumber(v.Version, i+1)
		v.Items, titles = append(v.Items, it), append(titles, it.Title)
	}

	v.Base = newest.Version
	o.AddEffect("街道已经准入的事项列入区里的清单（%s 版），到期照常退出：%s。", v.Version, strings.Join(titles, "、"))
	return importList(o.TX, v)
}

// allocateListVersion allocates and returns a new version of the district's list, without items, numbered
// higher than after.
func allocateListVersion(o *store.Reorganiser, after projection.ListRow, why string) (record.ListVersion, error) {
	now := o.Now()
	year := max(calendar.DateOf(now).Year, after.Year)
	n, err := store.NextCounterValue(o.TX, o.To, listCounter, year)
	if year == after.Year {
		n = max(n, int64(after.N)+1) // importList advances the counter
	}
	by, _ := record.AuditActorOf(o.TX.Statement.Context)
	return record.ListVersion{
		District:  o.To,
		Version:   projection.FormatListVersion(year, int(n)),
		Why:       why,
		By:        by.By.Name,
		Published: now,
	}, err
}
