package elections

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/access/partial"
	"gongzhi/internal/elections"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// Terms stores the end dates of committees' terms (届满).
type Terms interface {
	Terms(ctx context.Context) ([]elections.Term, error)
	Rulings(ctx context.Context) (elections.Rulings, error)
	TermRules(ctx context.Context, district string) (elections.TermRules, error)
	EnterTerms(ctx context.Context, entries map[string]elections.TermEntry) error
}

// TermList is the current terms of the committees that the session may see, earliest end first.
type TermList struct {
	Items []TermView `json:"items"`
	Years int        `json:"years" doc:"the length of a term, in years"`
	partial.View
}

// TermView is the term of one community's committee.
type TermView struct {
	Community string `json:"community" doc:"unit code"`
	Name      string `json:"name"`
	Street    string `json:"street" doc:"the name of the street above the community"`
	Ends      string `json:"ends,omitempty" doc:"the last day; empty: nobody knows"`
	Elected   string `json:"elected,omitempty" doc:"the day on which people last voted here"`
	EnteredBy string `json:"entered_by,omitempty" doc:"the person who entered the term's last day; empty: it is reckoned from the last election"`
	Postponed string `json:"postponed,omitempty" doc:"the case in which the day was approved"`
	Case      string `json:"case,omitempty" doc:"the election that is under way"`
	Soon      bool   `json:"soon,omitempty" doc:"whether the term ends soon, or has ended, and no election has begun"`
	May       bool   `json:"may,omitempty" doc:"the session may enter the day"`
}

// TermsInput is a request to enter the last days of terms.
type TermsInput struct {
	Items []TermInput `json:"items" minItems:"1" maxItems:"2000"`
}

// TermInput is the last day of one community's term.
type TermInput struct {
	Community string `json:"community" minLength:"1" maxLength:"32"`
	Ends      string `json:"ends" maxLength:"10" doc:"the term's last day: 2027-03-01; empty takes back what was entered"`
}

// editableTermPaths returns the unit paths below which the user may enter the ends of terms.
func (s *Service) editableTermPaths(ctx context.Context) ([]string, error) {
	units, err := s.Access.Units(ctx)
	var g record.Grant
	for _, post := range access.From(ctx).Usable() {
		if slices.Contains(enterTermsPolicy.Roles, post.Role) {
			g = access.WidenGrant(g, post, units)
		}
	}
	return g.Paths, err
}

// listTerms returns the terms of the committees that the user may see, earliest end first.
func (s *Service) listTerms(ctx context.Context, in *unitInput) (*rest.Reply[TermList], error) {
	rules, err := s.Terms.TermRules(ctx, access.From(ctx).District)
	if err != nil {
		return nil, err
	}

	terms, err := s.Terms.Terms(ctx)
	if each.IgnoreBadItems(err) != nil { // the chore that reminds of terms reports those that cannot be read
		return nil, err
	}
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	enters, err := s.editableTermPaths(ctx)
	if err != nil {
		return nil, err
	}
	today := calendar.DateOf(s.Clock.Now())
	elections.SortByEnd(terms)

	list := TermList{Items: []TermView{}, Years: rules.Years, View: s.describeView(ctx, in.Unit)}
	for _, t := range terms {
		seen := slices.ContainsFunc(access.From(ctx).Scope, func(g record.Grant) bool {
			return g.Everything || access.IsBelowAny(t.Path, g.Paths)
		})
		if !seen || (in.Unit != "" && !access.IsBelowAny(t.Path, []string{units[in.Unit].Path})) {
			continue
		}

		v := TermView{
			Community: t.Community,
			Name:      t.Name,
			Ends:      t.Ends.String(),
			Elected:   t.Elected.String(),
			Street:    units[t.Street].Name,
			Case:      t.Case,
			Postponed: t.Postponed.Case,
			Soon:      t.Listed(t.Rules, today),
			May:       access.IsBelowAny(t.Path, enters),
		}

		if !t.Entry.Ends.IsZero() {
			v.EnteredBy = t.Entry.By
		}
		list.Items = append(list.Items, v)
	}

	return rest.Answer(list), nil
}

// enterTerms stores the last days of terms for communities that the user manages, all or none. An empty day
// removes the entry.
func (s *Service) enterTerms(ctx context.Context, in *rest.Body[TermsInput]) (*rest.Done, error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	enters, err := s.editableTermPaths(ctx)
	if err != nil {
		return nil, err
	}

	on := calendar.DateOf(s.Clock.Now())
	entries := map[string]elections.TermEntry{}
	for _, item := range in.Body.Items {
		u, known := units[item.Community]
		if !known || u.Level != procedure.Community || !access.IsBelowAny(u.Path, enters) {
			return nil, procedure.Errorf(procedure.NotFound, "term.community",
				"未找到编码为 %.32s 的社区，或该社区不在您的管理范围内。", item.Community)
		}
		entry := elections.TermEntry{On: on, By: access.From(ctx).User.Name}
		if item.Ends != "" {
			if err := calendar.CheckTyped(item.Ends); err != nil {
				return nil, procedure.Invalidf("term.day", "%s的届满%s。", u.Name, err)
			}
			if entry.Ends, err = calendar.ParseDate(item.Ends); err != nil {
				return nil, procedure.Invalidf("term.day", "%s的届满日期无效：请选择有效的日期。", u.Name)
			}
		}
		entries[item.Community] = entry
	}

	return &rest.Done{}, s.Terms.EnterTerms(ctx, entries)
}
