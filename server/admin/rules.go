package admin

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

// PackText is the file of a rule pack: a set of legal periods and limits ("figures"), each with its source.
type PackText struct {
	Text string `json:"text" minLength:"1" maxLength:"200000" text:"lines"`
}

// PackChanges is what the rule pack of another release would change in the embedded one. A case keeps the figures with
// which it was filed.
type PackChanges struct {
	Name    string         `json:"name"`
	Was     string         `json:"was" doc:"the version in force"`
	Version string         `json:"version"`
	Figures []FigureChange `json:"figures" doc:"the figures that differ from the pack in force: they hold for cases that are filed afterwards"`
	Cases   []PinnedCase   `json:"cases" doc:"the running cases that would go on with other figures than the pack has"`
	More    bool           `json:"more,omitempty" doc:"whether there are more running cases than the newest 200, which alone were compared"`
}

// FigureChange is one changed figure, as text.
type FigureChange struct {
	Title string `json:"title"`
	Was   string `json:"was"`
	Is    string `json:"is"`
	Fixed bool   `json:"fixed,omitempty" doc:"whether the figure is set by law"`
}

// PinnedCase is a running case with the figures that it keeps.
type PinnedCase struct {
	Number  string         `json:"number"`
	Title   string         `json:"title"`
	Figures []FigureChange `json:"figures"`
}

// previewRules returns how an uploaded rule pack differs from the built-in one, and the running cases whose
// figures differ from it.
func (s *Service) previewRules(ctx context.Context, in *rest.Body[PackText]) (*rest.Reply[PackChanges], error) {
	next, err := rules.Parse([]byte(strings.TrimPrefix(in.Body.Text, "\ufeff")))
	now, unknown := rules.Load(next.ID)
	if err = cmp.Or(err, unknown); err != nil {
		return nil, asInvalidPack(err)
	}
	v := PackChanges{Name: next.Name, Was: now.Version, Version: next.Version, Figures: figureChanges(now, next)}
	changed := map[string]rules.Pack{}
	for _, id := range rules.DistrictPacks() {
		if pack, err := rules.Load(id); err == nil && (pack.ID == next.ID || pack.Base == next.ID) {
			changed[id] = next
		}
	}
	v.Cases, v.More, err = s.findPinnedCases(ctx, access.From(ctx).Scope, changed)
	return rest.Answer(v), err
}

// asInvalidPack converts a rules.Error to a refusal of the request, and returns other errors unchanged.
func asInvalidPack(err error) error {
	if no := (*rules.Error)(nil); errors.As(err, &no) {
		return procedure.Invalidf(no.Code, "%s", procedure.FullStop(no.Text))
	}
	return err
}

// findPinnedCases returns the running cases that keep a figure whose value differs in changed, which maps pack IDs to
// the new packs. It ignores figures that a new pack lacks. It compares only the newest 200 running cases of these
// packs; more reports that older ones exist.
func (s *Service) findPinnedCases(
	ctx context.Context, scope record.Scope, changed map[string]rules.Pack,
) (list []PinnedCase, more bool, err error) {
	running := record.CaseFilter{Open: new(true), Sort: "started", Limit: 200}
	packs := map[procedure.Kind]string{}
	for _, p := range s.Cases.Catalog() {
		if _, concerned := changed[p.Pack]; concerned {
			running.Kinds, packs[p.Kind] = append(running.Kinds, p.Kind), p.Pack
		}
	}

	list = []PinnedCase{}
	if len(running.Kinds) == 0 {
		return list, false, nil
	}

	page, err := s.Reader.Cases(ctx, scope, running)
	for _, c := range page.Items {
		filed, err := s.Cases.Filed(ctx, c.Number)
		if damage.Is(err) {
			damage.Note(ctx, err)
			list = append(list, PinnedCase{Number: c.Number, Title: damage.Title})
			continue
		}
		if err != nil {
			return nil, false, err
		}
		own, err := filed.Load(packs[c.Kind])
		if err != nil {
			return nil, false, err
		}
		next := changed[own.ID]
		maps.DeleteFunc(own.Figures, func(key string, _ rules.Figure) bool { return next.Figures[key].Unit == "" })
		if kept := figureChanges(own, next); len(kept) > 0 {
			list = append(list, PinnedCase{Number: c.Number, Title: c.Title, Figures: kept})
		}
	}

	return list, page.Next != "", err
}

func figureChanges(old, next rules.Pack) (changes []FigureChange) {
	all := maps.Clone(next.Figures)
	maps.Copy(all, old.Figures)
	for _, key := range slices.Sorted(maps.Keys(all)) {
		if was, is := formatFigure(old.Figures[key]), formatFigure(next.Figures[key]); was != is {
			changes = append(changes, FigureChange{Title: all[key].Title, Was: was, Is: is, Fixed: all[key].Fixed})
		}
	}
	return changes
}

func formatFigure(f rules.Figure) string {
	if f.Unit == "" {
		return "无此项"
	}
	return f.Text()
}
