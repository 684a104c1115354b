package refusal

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/plaintext"
	"gongzhi/internal/procedure/worklist"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file is the entry point through which the server validates a community's refusal of work and starts a case
// from it. The "matter" is the description of the refused work.

type intake struct{ procedure.Reads }

// Intake returns the functions that validate and file refusals.
func Intake(r procedure.Reads) hook.Intake {
	i := intake{r}
	return hook.Intake{
		Check:       hook.CheckParsed(Parse, i.Check),
		File:        hook.FileParsed(Parse, i.File),
		Corrections: corrections(),
		DraftNotice: hook.DraftParsed(Facts.draftReceipt),
		Matter:      describeMatter,
		Parties:     findParties,
		Brief:       i.Brief,
		WarnsOnly:   warnedStages(),
	}
}

// Check validates a refusal against the district's lists, returns the matching items, and proposes the
// date and the reason.
func (i intake) Check(ctx context.Context, form Form, who procedure.Filer, now time.Time) (hook.Check, error) {
	today := calendar.DateOf(now)
	items, elsewhere, err := i.loadItems(ctx, who, form.Matter, today)
	if err != nil {
		return hook.Check{}, err
	}

	assigners, err := i.UnitsAt(ctx, who.District, procedure.Department)
	if err != nil {
		return hook.Check{}, err
	}
	isByStreet, err := i.isOwnStreet(ctx, who, form.Department)
	if err != nil {
		return hook.Check{}, err
	}
	if isByStreet {
		assigners = append(assigners, form.Department)
	}

	check := hook.Check{
		Findings: Check(form, today, assigners, items),
		Hits:     procedure.Hits(items, form.Matter),
		Proposed: map[string]any{},
	}

	for _, item := range elsewhere {
		check.Findings = append(check.Findings, procedure.Finding{
			Level:   procedure.Fine,
			Code:    "refusal.other_communities",
			Field:   "matter",
			Message: fmt.Sprintf("%s的准入范围不含本社区，本社区可予以拒绝", item.Citation()),
		})
	}

	emergencies, err := i.warnOfEmergencies(ctx, who, form.Matter, today)
	if err != nil {
		return hook.Check{}, err
	}
	check.Findings = append(check.Findings, emergencies...)

	if form.Matter != "" { // an empty form stays empty: looking at it makes no draft
		check.Proposed["demanded"] = today.String()
	}
	found := SuggestReason(items, form.Matter)
	isInDoubt := found == OffList && len(emergencies)+len(check.Hits) > 0
	if found != "" && !isInDoubt {
		check.Proposed["reason"] = found
	}
	if isInDoubt && form.Reason == "" {
		check.Findings = append(check.Findings, askForReason())
	}

	return check, nil
}

// warnOfEmergencies returns a warning for each emergency work of the filer's community that matter resembles. Such work
// is done before it is on the list.
func (i intake) warnOfEmergencies(
	ctx context.Context, who procedure.Filer, matter string, today calendar.Date,
) (out procedure.Findings, err error) {
	if strings.TrimSpace(matter) == "" {
		return nil, nil
	}
	all, err := worklist.FindEmergencyWork(ctx, i, who.District, today, matter)
	if err != nil {
		return nil, err
	}

	for _, work := range all {
		ordered, err := i.Successors(ctx, work.Communities...)
		if err != nil {
			return nil, err
		}
		if slices.Contains(ordered, who.Actor.Unit) {
			out.Warn("refusal.emergency", "matter",
				"与本社区的紧急事项相近：%s。如属同一事项，应先行开展，请核对后再拒绝", work.Sentence())
		}
	}
	return out, nil
}

// isOwnStreet reports whether a unit is the street of the filer's community.
func (i intake) isOwnStreet(ctx context.Context, who procedure.Filer, unit string) (bool, error) {
	streets, err := i.UnitsAt(ctx, who.District, procedure.Street)
	if err != nil || !slices.Contains(streets, unit) {
		return false, err
	}
	communities, err := i.CommunitiesOf(ctx, unit)
	return slices.Contains(communities, who.Actor.Unit), err
}

// findParties returns the assigner, whose staff do not judge the refusal of their own work.
func findParties(_ context.Context, raw []byte) ([]procedure.Party, error) {
	form, err := Parse(raw)
	return []procedure.Party{{Kind: assigning, Unit: form.Department, Why: "在布置该项工作的单位任职"}}, err
}

// loadItems returns the list items in force for the filer's community, or nil in a district without a list. Items that
// match matter, the description of the refused work, but were admitted only for other communities are returned
// separately, in elsewhere. If the matter is admitted work, only a negative item with that very title is kept.
func (i intake) loadItems(
	ctx context.Context, who procedure.Filer, matter string, today calendar.Date,
) (items, elsewhere []rules.Item, err error) {
	list, err := i.CurrentList(ctx, who.District)
	if !list.IsImported || err != nil {
		return nil, nil, err
	}
	uncovered, err := worklist.UnboundCommunities(ctx, list, i, today, matter, []string{who.Actor.Unit})
	isCleared := isAdmittedWork(list, matter, today)
	items = slices.DeleteFunc(list.ItemsOn(today), func(item rules.Item) bool {
		_, other := uncovered[item.No]
		if other {
			elsewhere = append(elsewhere, item)
		}
		return other || (isCleared && item.Kind == rules.Negative && !item.IsTitled(matter))
	})
	return items, elsewhere, err
}

// isAdmittedWork reports whether matter is the title of admitted work that has not expired. Its reviewers have then
// judged that it is not forbidden, whatever words it shares with the negative list.
func isAdmittedWork(list procedure.List, matter string, today calendar.Date) bool {
	admitted := slicex.Filter(list.Items, func(item procedure.ListItem) bool { return item.Case != "" })
	return slices.ContainsFunc(procedure.List{Items: admitted}.ItemsOn(today), func(item rules.Item) bool {
		return item.IsTitled(matter)
	})
}

// File builds the filing of a refusal, with the text of its receipt, and returns it with the case's title.
// It stores nothing.
func (i intake) File(
	ctx context.Context, form Form, who procedure.Filer, now time.Time,
) (procedure.Filing, string, error) {
	names, err := i.UnitNames(ctx, who.Actor.Unit, form.Department)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	today := calendar.DateOf(now)
	items, elsewhere, err := i.loadItems(ctx, who, form.Matter, today)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	isByStreet, err := i.isOwnStreet(ctx, who, form.Department)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	title := plaintext.Excerpt("拒绝："+form.Matter, 60)
	filing, err := Procedure().File(who, Facts{
		Version:    form.Version,
		Title:      title,
		Community:  who.Actor.Unit,
		Department: form.Department,
		IsByStreet: isByStreet,
		Receipt:    Receipt(form.Normalized(items, today), items, names[0], names[1], today, elsewhere...),
	})
	return filing, title, err
}
