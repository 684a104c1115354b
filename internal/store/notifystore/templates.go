package notifystore

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/platform/each"
)

// templates are the texts of messages, for one batch.
type templates struct {
	edited   map[notify.Kind]notify.Words
	defaults map[notify.Kind]notify.Words // parsed when they are first needed
	failed   each.Error                   // the edited ones that have failed, each once
}

// loadTemplates reads the edited templates. It leaves out one that no longer parses.
func loadTemplates(tx *gorm.DB) (templates, error) {
	t := templates{edited: map[notify.Kind]notify.Words{}, defaults: map[notify.Kind]notify.Words{}}
	list, err := readEditedTemplates(tx)
	for _, edit := range list {
		if words, err := edit.Parse(); err == nil { // a reset template has no text, and does not parse
			t.edited[edit.Kind] = words
		}
	}
	return t, err
}

// use calls render with the edited template of a kind and, if there is none or render fails, with the default.
func (t *templates) use(kind notify.Kind, render func(notify.Words) error) error {
	if words, isEdited := t.edited[kind]; isEdited {
		err := render(words)
		if err == nil {
			return nil
		}

		name := "消息模板「" + kind.Title() + "」"
		if !slices.ContainsFunc(t.failed.Items, func(f each.Failure) bool { return f.Name == name }) {
			t.failed.Add(name, err)
		}
	}

	if _, isParsed := t.defaults[kind]; !isParsed {
		words, err := notify.Default(kind).Parse()
		if err != nil {
			return fmt.Errorf("template %s: %w", kind, err)
		}
		t.defaults[kind] = words
	}
	return render(t.defaults[kind])
}
