package procedure

import (
	"context"
	"encoding/json"
	"time"

	"gongzhi/calendar"
	"gongzhi/rules"
)

// Intake validates the applications of one procedure before anything is stored. It never writes.
type Intake interface {
	Check(ctx context.Context, form []byte, who Filer, now time.Time) (Check, error)
	// File converts a form that Check passed into a Filing, without a case number, and its title.
	File(ctx context.Context, form []byte, who Filer, now time.Time) (Filing, string, error)
}

// Publisher is an Intake whose cases change the district's list: it previews the change.
type Publisher interface {
	Publishes(ctx context.Context, number string) (ListPreview, error)
}

// Comparer is an Intake that finds other running applications for the same work.
type Comparer interface {
	Alike(ctx context.Context, number string) ([]AlikeCase, error)
}

// Filer is who applies, in which post, for which district.
type Filer struct {
	Actor    Actor
	District string // unit code
	// Rules are the district's rules for a new application, and the case's own for a correction; nil: the embedded packs.
	Rules Rules
	// For an application that is being corrected (补正): its case, and when it was filed. Its own case does not count as a conflicting one,
	// and its lead time counts from the filing day.
	Case  string
	Filed time.Time
	Stage string // at which it is corrected
	// Opened is when the case came to that stage; rounds that follow each other directly count as one. Zero: not known.
	Opened time.Time
}

// Check is the validation result of an application that is still being typed. Money is in fen (分).
type Check struct {
	OK       bool       `json:"ok"`
	Findings []Finding  `json:"findings"`
	Hits     []ListHit  `json:"hits"`
	Plan     []PlanStep `json:"plan"`
	Money    *Money     `json:"money,omitempty"`
	// Proposed are suggested values for empty fields, by path: the reason that was found, the words of a title.
	Proposed map[string]any `json:"proposed,omitempty"`
	// Given are the fields of a child case's form that its parent determines.
	Given []GivenField `json:"given,omitempty"`
	// Derived are values that the intake has computed for an answer's form, by field. They are stored with it; nil removes a field.
	// A filing takes only those of Procedure.Computed and Procedure.Fixed.
	Derived map[string]any `json:"-"`
	// Persons are the identity numbers in the form of a definition.
	Persons []PersonSeen `json:"-"`
}

// ListHit is an item of a list that a text matches, with the words that matched.
type ListHit struct {
	Item  ListItem `json:"item"`
	Words []string `json:"words"`
	Kind  string   `json:"kind" enum:"duty,assist,negative"`
	Why   string   `json:"why,omitempty" doc:"the reason, in Chinese"`
	Near  bool     `json:"near,omitempty" doc:"the item only resembles the text: it decides nothing, a person judges"`
}

// Money is what the department pays (费随事转), in fen.
type Money struct {
	PerCommunityFen int64 `json:"per_community_fen"`
	TotalFen        int64 `json:"total_fen"`
}

// ListPreview is how a case will change the district's list, and the notice that will say so.
type ListPreview struct {
	Changes []ItemChange `json:"changes"`
	Title   string       `json:"title" doc:"of the notice; empty when the case changes no list"`
	Text    string       `json:"text"`
}

// ItemChange is what happened to one item between two versions of a list.
type ItemChange struct {
	Op  string    `json:"op" enum:"add,change,remove"`
	No  string    `json:"no"`
	Old *ListItem `json:"old,omitempty" doc:"as it was; absent when added"`
	New *ListItem `json:"new,omitempty" doc:"as it is; absent when removed"`
}

// AlikeCase is all that is disclosed about another application for the same work. Those who may see that case find the rest there.
type AlikeCase struct {
	Number   string    `json:"number"`
	UnitName string    `json:"unit_name"`
	State    CaseState `json:"state"`
	Visible  bool      `json:"visible" doc:"the caller may open it"`
}

// Law returns what every application is validated against: the rule pack of its procedure and the current working calendar.
func Law(ctx context.Context, c Calendars, r Rules, pack string) (rules.Pack, *calendar.Calendar, error) {
	figures, err := r.Load(pack)
	if err != nil {
		return figures, nil, err
	}
	cal, err := c.Calendar(ctx, "")
	return figures, cal, err
}

// File builds a Filing and pins the figures and local sources of the filer's rule pack in it, so that a change of law never changes a running case.
func (p Procedure) File(who Filer, facts any) (Filing, error) {
	pack, err := who.Load(p.Pack)
	if err != nil {
		return Filing{}, err
	}
	raw, err := json.Marshal(facts)
	if err != nil {
		return Filing{}, err
	}
	return Filing{Kind: p.Kind, Version: p.Version, District: who.District, Initiator: who.Actor,
		Pack: pack.ID, PackDigest: pack.Digest(), Figures: Figures(pack), Sources: pack.Local, Facts: raw}, nil
}

// Period returns the length of a span by the rules that Under has applied, or else by the embedded pack. known is false if the rule pack has no such figure, or only the case can tell.
func (p Procedure) Period(span Span) (period calendar.Period, known bool) {
	n, applied := p.Figures[span.Figure]
	if !applied && p.Pack != "" {
		pack, _ := rules.Load(p.Pack) // one that cannot be read has no figures
		n = pack.Figures[span.Figure].Value
	}
	return calendar.Period{N: int(n), Unit: span.Unit}, n > 0
}

// Figures returns the values of a rule pack by key.
func Figures(pack rules.Pack) map[string]int64 {
	m := make(map[string]int64, len(pack.Figures))
	for key, f := range pack.Figures {
		m[key] = f.Value
	}
	return m
}

// PreviewList returns the preview of the notice of a list version that has no number yet.
func PreviewList(why, more string) ListPreview {
	view := ListPreview{Changes: []ItemChange{}, Title: "社区工作清单变更公告", Text: "清单新版自公布之日起施行。" + why + "。"}
	if more != "" {
		view.Text += "\n" + more
	}
	return view
}
