package procedure

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/rules"
)

// A rule pack holds the legal periods and limits ("figures") of a procedure, each with its source. A case copies
// ("pins") them when it is filed, so that a later change of the rules does not affect it.

// Rules provides rule packs as they apply to one case. A rules.District provides those in force for a new filing, and a
// Filing those that a running case has pinned.
type Rules interface {
	Load(id string) (rules.Pack, error)
}

// Load returns a rule pack from the filer's rules, or the embedded pack if the filer has no rules. It implements Rules.
func (who Filer) Load(id string) (rules.Pack, error) {
	if who.Rules == nil {
		return rules.Load(id)
	}
	return who.Rules.Load(id)
}

// Load returns a rule pack with the figures and sources that the case pinned when it was filed; a figure that a later
// release added has its default. Any other pack than the case's own is returned as embedded. It implements Rules.
func (f Filing) Load(id string) (rules.Pack, error) {
	pack, err := rules.Load(id)
	if err != nil || cmp.Or(f.Pack, id) != id {
		return pack, err
	}
	return pack.WithValues(f.Figures).WithSources(f.Sources), nil
}

// WithFallback returns the rules that take the case's own pack from the filing, and every other pack from others.
func (f Filing) WithFallback(others Rules) Rules { return fallbackRules{f, others} }

type fallbackRules struct {
	filing Filing
	others Rules
}

// Load returns the case's own rule pack as pinned in its filing, and any other pack from p.others.
func (p fallbackRules) Load(id string) (rules.Pack, error) {
	if p.filing.Pack == id {
		return p.filing.Load(id)
	}
	return p.others.Load(id)
}

// FilingOf returns the filing among a case's events, or the zero Filing if the first event is not among them.
func FilingOf(events []Event) (Filing, error) {
	i := slices.IndexFunc(events, func(e Event) bool { return e.Type == CaseStarted })
	if i < 0 {
		return Filing{}, nil
	}
	var started Started
	if err := json.Unmarshal(events[i].Data, &started); err != nil {
		return Filing{}, fmt.Errorf("the filing of %s: %w", events[i].Case, err)
	}
	return started.Filing, nil
}

// DefaultBasis returns the basis of a rule that the platform sets unless a province or a district does. key names its
// figure or provision.
func DefaultBasis(key, text string) Basis {
	return Basis{Text: rules.SystemDefault + "：" + text, Tag: rules.Default, Figure: key}
}

// WithFigure returns b linked to the key of a figure in the rule pack, so that Under can cite a local
// rule that sets it.
func (b Basis) WithFigure(figure string) Basis {
	b.Figure = figure
	return b
}

// Under returns the legal basis under local rules. If one of them sets the basis's figure, its citation replaces the
// clauses that state the platform's default; the other clauses, which cite national law, stay. span is the period that
// b is given for, or nil.
func (b Basis) Under(local rules.Sources, span *Span) Basis {
	key := b.Figure
	if key == "" && span != nil {
		key = span.Figure
	}
	source, set := local[key]
	if !set {
		return b
	}
	cited := source.Citation() + "：" + source.Text
	clauses := slices.DeleteFunc(strings.Split(strings.TrimSuffix(b.Text, cited), "；"), func(clause string) bool {
		return clause == "" || strings.Contains(clause, rules.SystemDefault)
	})
	return Basis{Text: strings.Join(append(clauses, cited), "；"), Tag: source.Tag, Figure: b.Figure}
}

// Under returns the stage with the basis that local rules give it.
func (s Stage) Under(local rules.Sources) Stage {
	s.Basis = s.Basis.Under(local, s.Within)
	return s
}

// Under returns p with its figures, legal bases and help texts adapted to r, such as a district's rules, or unchanged
// if p has no Pack.
func (p Procedure) Under(r Rules) (Procedure, error) {
	if p.Pack == "" {
		return p, nil
	}

	pack, err := r.Load(p.Pack)
	if err != nil {
		return p, err
	}
	p.Figures = pack.Values()
	if len(pack.Local) == 0 {
		return p, nil
	}

	requote, err := newQuoteReplacer(pack)
	if err != nil {
		return p, err
	}

	p.Duration = requote.Replace(p.Duration)
	p.Stages = slices.Clone(p.Stages)
	p.Displays = slices.Clone(p.Displays)
	p.Schema, p.UI = json.RawMessage(requote.Replace(string(p.Schema))), json.RawMessage(requote.Replace(string(p.UI)))
	if p.UI, err = withFigures(p.UI, pack); err != nil {
		return p, fmt.Errorf("the layout of %s: %w", p.Kind, err)
	}

	for i, s := range p.Stages {
		p.Stages[i] = s.Under(pack.Local)
		p.Stages[i].Undated = requote.Replace(s.Undated)
	}

	for i, d := range p.Displays {
		p.Displays[i].Basis = d.Basis.Under(pack.Local, nil)
	}
	return p, nil
}

// withFigures returns a form's layout with the pack's values in its hint "figures", which names the figures that decide
// what the form offers.
func withFigures(layout json.RawMessage, pack rules.Pack) (json.RawMessage, error) {
	var named struct{ Figures map[string]int64 }
	_ = json.Unmarshal(layout, &named) // an unreadable layout names no figures
	if len(named.Figures) == 0 {
		return layout, nil
	}
	//workflowcheck:ignore it fills a map
	for key := range named.Figures {
		named.Figures[key] = pack.Figures[key].Value
	}

	var hints map[string]any
	if err := json.Unmarshal(layout, &hints); err != nil {
		return nil, err
	}
	hints["figures"] = named.Figures
	return json.Marshal(hints)
}

// LoadLaw returns what every application is validated against: the rule pack of its procedure and the current
// working calendar.
func LoadLaw(ctx context.Context, c Calendars, r Rules, pack string) (rules.Pack, *calendar.Calendar, error) {
	figures, err := r.Load(pack)
	if err != nil {
		return figures, nil, err
	}
	cal, err := c.Calendar(ctx, "")
	return figures, cal, err
}

// Period returns the length of a stage's time limit (span), from p.Figures or else from the embedded rule pack. known
// is false if the pack has no such figure, or the length depends on the case.
func (p Procedure) Period(span Span) (period calendar.Period, known bool) {
	n, applied := p.Figures[span.Figure]
	if !applied && p.Pack != "" {
		pack, _ := rules.Load(p.Pack) // one that cannot be read has no figures
		n = pack.Figures[span.Figure].Value
	}
	return calendar.Period{N: int(n), Unit: span.Unit}, n > 0
}
