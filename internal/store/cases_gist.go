package store

import (
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// This file reads the gist of a case: a short summary (who asks, when and for how much) that lists and messages add to
// its title. flow.Published.Gist derives it from the current form. No private field is decrypted for it.

func (r *Reader) isBuiltIn(kind procedure.Kind) bool {
	return slices.ContainsFunc(r.published.compiled, func(p procedure.Procedure) bool { return p.Kind == kind })
}

// ReadGists returns the gists of some cases by their numbers. kinds has the procedure of each case; a
// built-in one has no gist.
func (r *Reader) ReadGists(tx *gorm.DB, kinds map[string]procedure.Kind) (map[string]string, error) {
	var numbers []string
	for number, kind := range kinds {
		if !r.isBuiltIn(kind) {
			numbers = append(numbers, number)
		}
	}

	if len(numbers) == 0 {
		return nil, nil
	}
	list, err := projection.ListOfCases[projection.CaseDoc](
		projection.WithBodies(db.Fresh(tx).Table(projection.CasesTable).Where("number IN ?", numbers)),
		"cases",
	)
	if err := each.IgnoreBadItems(err); err != nil { // a damaged case has no gist
		return nil, err
	}

	forms, err := readStoredForms(tx, db.Map(list, formChangesOf)...)
	if err != nil {
		return nil, err
	}

	gists := map[string]string{}
	for _, c := range list {
		published, err := r.definitionOf(db.Fresh(tx), c)
		if err != nil {
			return nil, err
		}
		if published != nil {
			gists[c.Number] = published.Gist(c.Title, c.Filer(), forms[c.Number])
		}
	}

	return gists, nil
}

// addGist adds the gist of the case c to those of its messages that show one. events have caused them, and may
// not be stored yet.
func (o *outbox) addGist(messages []notify.Message, c projection.CaseDoc, events []procedure.Event) error {
	if o.reader.isBuiltIn(c.Kind) || !slices.ContainsFunc(messages, notify.Message.ShowsGist) {
		return nil
	}

	published, err := o.reader.definitionOf(o.tx, c)
	if err != nil || published == nil {
		return err
	}
	latest, _ := formToIndex(c, events)

	form := latest.corrected
	if len(form) == 0 {
		stored, err := readStoredForms(o.tx, formChangesOf(c))
		if err != nil {
			return err
		}
		form = stored[c.Number]
	}

	for i, m := range messages {
		asker := c.Filer()
		if m.IsOwnResult() || m.To.User == c.Initiator {
			asker.Name = ""
		}
		if m.ShowsGist() {
			messages[i].Gist = published.Gist(m.Title, asker, form)
		}
	}

	return nil
}
