package revision

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/worklist"
)

// intake validates revisions of the district's list of community tasks, and previews how each will change the list.
type intake struct{ procedure.Reads }

// Intake returns the functions that validate, file and preview revisions of the district's list.
func Intake(r procedure.Reads) hook.Intake {
	i := intake{r}
	return hook.Intake{
		Check:       hook.CheckParsed(Parse, i.Check),
		File:        hook.FileParsed(Parse, i.File),
		Publishes:   i.Publishes,
		Corrections: corrections(),
		DraftNotice: hook.DraftParsed(Form.draftNotice),
		Matter:      i.describeMatter,
	}
}

// Check validates a revision against the current list, and proposes keywords for each added or changed item.
func (i intake) Check(ctx context.Context, form Form, who procedure.Filer, _ time.Time) (hook.Check, error) {
	list, err := i.CurrentList(ctx, who.District)
	if err != nil {
		return hook.Check{}, err
	}
	check := hook.Check{Findings: Check(form, list.Items), Proposed: map[string]any{}}
	for n, c := range form.withNumbers(list.Items).Changes {
		if words := DefaultKeywords(c, list.Items); c.Op != "remove" && len(words) > 0 {
			check.Proposed[fmt.Sprintf("changes.%d.item.keywords", n)] = words
		}
	}
	return check, nil
}

// File returns the filing and the title of a revision, with the items' numbers and default keywords filled in.
func (i intake) File(
	ctx context.Context, form Form, who procedure.Filer, _ time.Time,
) (procedure.Filing, string, error) {
	list, err := i.CurrentList(ctx, who.District)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	filing, err := Procedure().File(who, form.withNumbers(list.Items).WithKeywords(list.Items))
	return filing, form.Title, err
}

// Publishes previews the changes that a case will make to the current task list. The preview is empty if
// there is no such case.
func (i intake) Publishes(ctx context.Context, number string, _ calendar.Date) (worklist.ListPreview, error) {
	kase, err := i.Filed(ctx, number)
	if err != nil || kase == nil {
		return worklist.ListPreview{}, err
	}

	form, err := Parse(kase.Form)
	if err != nil {
		return worklist.ListPreview{}, err
	}

	list, err := i.CurrentList(ctx, kase.District)
	view := worklist.PreviewList(form.Title, "")
	for _, c := range form.withNumbers(list.Items).WithKeywords(list.Items).Changes {
		change := worklist.ItemChange{Op: c.Op, No: c.Item.No}
		if n := slices.IndexFunc(list.Items, func(o procedure.ListItem) bool { return o.No == c.Item.No }); n >= 0 {
			change.Old = &list.Items[n]
		}
		if change.Old != nil && change.Old.Case != "" {
			c.Item = worklist.WithAdmissionOf(c.Item, *change.Old)
		}
		if c.Op != "remove" {
			change.New = &c.Item
		}
		view.Changes = append(view.Changes, change)
	}

	return view, err
}
