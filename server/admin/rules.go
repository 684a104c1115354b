package admin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

// PackText is the file of a rule pack.
type PackText struct {
	Text string `json:"text" minLength:"1" maxLength:"200000"`
}

// PackChanges is what a rule pack would change. Packs ship with the program, and a case keeps the figures with which it
// was filed.
type PackChanges struct {
	Name    string         `json:"name"`
	Was     string         `json:"was" doc:"the version in force"`
	Version string         `json:"version"`
	Figures []FigureChange `json:"figures" doc:"against the pack in force: they hold for cases that are filed afterwards"`
	Cases   []PinnedCase   `json:"cases" doc:"running cases that would go on with other figures than the pack has"`
	More    bool           `json:"more,omitempty" doc:"only the newest 200 running cases were compared"`
}

// FigureChange is one changed figure, as text.
type FigureChange struct {
	Title string `json:"title"`
	Was   string `json:"was"`
	Is    string `json:"is"`
	Fixed bool   `json:"fixed,omitempty" doc:"set by law"`
}

// PinnedCase is a running case with the figures that it keeps.
type PinnedCase struct {
	Number  string         `json:"number"`
	Title   string         `json:"title"`
	Figures []FigureChange `json:"figures"`
}

func (s *Service) previewRules(ctx context.Context, in *rest.Body[PackText]) (*rest.Reply[PackChanges], error) {
	next, err := rules.Parse([]byte(strings.TrimPrefix(in.Body.Text, "\ufeff")))
	now, unknown := rules.Load(next.ID)
	if err = cmp.Or(err, unknown); err != nil {
		if no := (*rules.Error)(nil); errors.As(err, &no) {
			err = rest.Invalid(no.Code, "%s", procedure.FullStop(no.Text))
		}
		return nil, err
	}
	v := PackChanges{Name: next.Name, Was: now.Version, Version: next.Version, Figures: figureChanges(now, next)}
	running := record.CaseFilter{Open: new(true), Sort: "started", Limit: 200}
	for _, p := range s.Cases.Catalog() {
		if pack, err := rules.Load(p.Pack); err == nil && (pack.ID == next.ID || pack.Base == next.ID) {
			running.Kinds = append(running.Kinds, p.Kind)
		}
	}
	if len(running.Kinds) == 0 {
		return rest.Answer(v), nil
	}
	page, err := s.Reader.Cases(ctx, access.From(ctx).Scope, running)
	v.More = page.Next != ""
	for _, c := range page.Items {
		filed, err := s.Cases.Filed(ctx, c.Number)
		if err != nil {
			return nil, err
		}
		if kept := figureChanges(now.WithValues(filed.Figures), next); len(kept) > 0 {
			v.Cases = append(v.Cases, PinnedCase{c.Number, c.Title, kept})
		}
	}
	return rest.Answer(v), err
}

func figureChanges(old, next rules.Pack) (changes []FigureChange) {
	all := maps.Clone(next.Figures)
	maps.Copy(all, old.Figures)
	for _, key := range slices.Sorted(maps.Keys(all)) {
		if was, is := formatFigure(old.Figures[key]), formatFigure(next.Figures[key]); was != is {
			changes = append(changes, FigureChange{all[key].Title, was, is, all[key].Fixed})
		}
	}
	return changes
}

func formatFigure(f rules.Figure) string {
	switch f.Unit {
	case "":
		return "没有这一项"
	case rules.UnitHour, rules.UnitDay, rules.UnitWorkday, rules.UnitMonth, rules.UnitYear:
		return calendar.Period{N: int(f.Value), Unit: calendar.Unit(f.Unit)}.String()
	case rules.UnitPercent:
		return fmt.Sprintf("%d%%", f.Value)
	case rules.UnitYuan:
		return fmt.Sprintf("%d 元", f.Value)
	case rules.UnitFlag:
		f.Choices = []string{"否", "是"}
	}
	if f.Value >= 0 && f.Value < int64(len(f.Choices)) {
		return f.Choices[f.Value]
	}
	return fmt.Sprint(f.Value)
}
