package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file decides whether a user may export a case's record, and what the export must leave out. With a hidden
// value it also leaves out the hashes that cover it, because they could confirm a guess.

// Export is what a session may export of a case.
type Export struct {
	Case    record.Case
	Private []string // the form's private fields, and the withheld choices in its tables, also as table.column
	// Omitted are the titles of the fields that the archive leaves out, together with all hashes.
	Omitted []string
	hidden  []string
	// hidesSupplier is set if the archive does not say which supplier has sent an inquiry or a challenge.
	hidesSupplier bool
	// Sensitive are the names of the people whom the case concerns, and the names and opinions in the archive that not
	// every reader of the case may read.
	Sensitive   []string
	hasWithheld bool
	reader      Loaded
	posts       ShownPosts
}

// Exportable returns a case and what its export must omit: the computed fields and suppliers that are hidden from the
// user. It refuses if any other field is hidden from the user, even an erased one, because hashes made by earlier
// program versions can confirm a guess.
func (s *Service) Exportable(ctx context.Context, number string) (Export, error) {
	loaded, err := s.LoadForReading(ctx, number)
	if err != nil {
		return Export{}, err
	}

	x := Export{Case: loaded.Case, reader: loaded}
	if x.hidden, err = loaded.HiddenFields(); err != nil {
		return Export{}, err
	}

	titles, _ := loaded.Proc.Fields()
	for _, field := range x.hidden {
		if !slices.Contains(loaded.Proc.Computed, field) {
			return Export{}, procedure.Errorf(procedure.Forbidden, "archive.hidden",
				"本办件含有您的岗位无权查看的保密字段（包括已到期删除的），您无法导出。请由%s导出档案。",
				strings.Join(loaded.exporterNames(), "、"))
		}
		x.Omitted = append(x.Omitted, cmp.Or(titles[field], field))
	}

	events, err := s.Reader.Events(ctx, number, 0, 0)
	if err != nil {
		return Export{}, err
	}
	x.hidesSupplier = slices.ContainsFunc(events, loaded.hidesSupplier)
	if x.hidesSupplier {
		x.Omitted = append(x.Omitted, "来函的供应商")
	}

	verbatim := loaded
	verbatim.conceal = nil // reworded events get a reason of their own
	if x.hasWithheld, err = s.hasWithheld(ctx, verbatim); err != nil {
		return Export{}, err
	}
	if x.hasWithheld {
		x.Omitted = append(x.Omitted, "涉及个人情况的姓名或者意见")
	}
	if slices.ContainsFunc(events, loaded.concealsEvent) {
		x.hasWithheld = true
		x.Omitted = append(x.Omitted, "涉及投票秘密的原文（本档案中已改写）")
	}

	if x.posts, err = s.LoadShownPosts(ctx, loaded); err != nil {
		return Export{}, err
	}

	subjects, err := s.listSubjects(ctx, x)
	if err != nil {
		return Export{}, err
	}
	x.Sensitive = append(loaded.listSensitiveTexts(events), subjects...)

	private, err := loaded.Proc.Private()
	x.Private = slices.Sorted(maps.Keys(private))
	for _, withheld := range loaded.Proc.Withheld.Names {
		if withheld.IsChoice {
			x.Private = append(x.Private, withheld.Column, withheld.Table+"."+withheld.Column)
		}
	}
	return x, err
}

// listSubjects returns the names in procedure.Procedure.Subjects, from every version of the form in the export.
func (s *Service) listSubjects(ctx context.Context, x Export) (names []string, _ error) {
	filing, err := s.Reader.CaseFiling(ctx, x.Case.Number)
	if err != nil {
		return nil, err
	}
	if filing, err = x.Filing(filing); err != nil {
		return nil, err
	}

	for _, version := range append(filing.Versions, record.FormVersion{Form: filing.Form}) {
		var form any
		_ = json.Unmarshal(version.Form, &form) // an absent form names nobody
		for _, path := range x.reader.Proc.Subjects {
			names = append(names, listTextsAt(form, strings.Split(path, "."))...)
		}
	}

	slices.Sort(names)
	return slices.Compact(names), nil
}

// listTextsAt returns the texts at a path in a JSON value, from all rows of its lists. A text that lists several names
// is split. A space may separate names or stand within one, so both readings count. Single letters, such as 无, are
// left out.
func listTextsAt(value any, path []string) []string {
	switch v := value.(type) {
	case []any:
		return slicex.FlatMap(v, func(row any) []string { return listTextsAt(row, path) })
	case map[string]any:
		if len(path) > 0 {
			return listTextsAt(v[path[0]], path[1:])
		}
	case string:
		names := strings.FieldsFunc(v, func(r rune) bool { return strings.ContainsRune("、，,；;（）()", r) })
		names = slicex.FlatMap(names, func(part string) []string {
			return append(strings.Fields(part), strings.TrimSpace(part))
		})
		return slicex.Filter(slices.Compact(names), func(name string) bool { return utf8.RuneCountInString(name) > 1 })
	}
	return nil
}

// Filing returns a copy of f without the hidden fields, the withheld names and the hashes that cover them.
func (x Export) Filing(f record.Filing) (_ record.Filing, err error) {
	f.Form, f.FormHash = hashedWithoutNames(f.Form, f.FormHash, x.reader.Withheld.Names)
	f.Versions = versionsWithoutNames(f.Versions, x.reader.Withheld.Names)
	if len(x.hidden) == 0 {
		return f, nil
	}
	if f.Form, err = omitMembers(f.Form, x.hidden); err != nil {
		return f, err
	}
	f.FormHash = ""
	f.Versions, err = versionsWithout(f.Versions, x.hidden)
	return f, err
}

// Event returns an event without what the user may not read, and without the hashes that cover that.
func (x Export) Event(e procedure.Event) (procedure.Event, error) {
	if x.hidesSupplier {
		e = EventWithoutSupplier(e)
	}
	if x.hasWithheld {
		e = x.reader.EventWithoutWithheld(e)
	}
	return RedactEvent(e, x.hidden)
}

// Sentence returns the Chinese sentence that describes a result of Event.
func (x Export) Sentence(e procedure.Event) string {
	text, _ := x.reader.Who.Units().Sentence(x.posts.ApplyToEvent(e))
	return text
}

// exporterNames returns the names of the posts that may read every private field of the case.
func (loaded Loaded) exporterNames() (names []string) {
	if loaded.Case.Initiator != procedure.ResidentOf("").User {
		names = append(names, "发起单位")
	}
	for _, t := range loaded.Tasks {
		stage, known := loaded.Proc.Stage(t.Stage)
		name := "办理「" + stage.Title + "」的岗位"
		if hidden, _ := loaded.Proc.Hidden([]string{t.Stage}); known && len(hidden) == 0 &&
			!slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return append(names, "督查或审计")
}
