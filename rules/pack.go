package rules

import (
	"bytes"
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"
)

// A rule pack (规则配置) is a table of the legal periods, limits and options for a procedure. Each value, called a
// figure, has its source and a tag that says how well that source was verified. The packs are embedded JSON files.

// Confidence says how well a figure's source was verified.
type Confidence string

// The confidence tags.
const (
	TextRead    Confidence = "T" // the full article was read
	ExcerptRead Confidence = "X" // the words were seen in an excerpt
	FromMemory  Confidence = "M" // not checked: a person must confirm it
	Practice    Confidence = "P" // seen in practitioners' systems
	Default     Confidence = "D" // a product default, not a legal rule
)

// NeedsConfirmation reports whether an administrator must confirm a figure with this tag locally: it is
// FromMemory or Default.
func (c Confidence) NeedsConfirmation() bool { return c == FromMemory || c == Default }

// Source says where a figure comes from.
type Source struct {
	Article string     `json:"article" doc:"the instrument and its article, in Chinese"`
	Text    string     `json:"text" doc:"a paraphrase of what the article says"`
	Tag     Confidence `json:"tag" doc:"the reliability of the source: T (the full article was read), X (the words were seen in an excerpt), M (not checked), P (seen in practitioners' systems) or D (a product default, not a legal rule)"`
}

// Units of a Figure. The units of time have the names of package calendar.
const (
	UnitHour    = "hour"
	UnitDay     = "day"
	UnitWorkday = "workday"
	UnitMonth   = "month"
	UnitYear    = "year"
	UnitCount   = "count"
	UnitPercent = "percent" // 0 to 100
	UnitYuan    = "yuan"
	UnitFlag    = "flag"   // 1 for yes, 0 for no
	UnitStated  = "stated" // no figure: what the application states is the limit
	UnitChoice  = "choice" // index into Choices
)

// Figure is one legal figure of a pack.
type Figure struct {
	Key    string `json:"key"`
	Value  int64  `json:"value"`
	Unit   string `json:"unit"`
	Source Source `json:"source"`
	Fixed  bool   `json:"fixed"` // set by law: no locality may change it
	Title  string `json:"title"` // in Chinese, for screens
	// Choices are the options of a UnitChoice figure, in Chinese. Cases store the index, so new options
	// must be appended.
	Choices []string `json:"choices,omitempty"`
	// Least and Most bound what a locality may set; nil: only the unit does.
	Least *int64 `json:"least,omitempty"`
	Most  *int64 `json:"most,omitempty"`
	// Informative marks a figure that is shown for reference. No procedure computes with it.
	Informative bool `json:"informative,omitempty"`
}

// Override records a local change of a figure.
type Override struct {
	Pack   string    `json:"pack"`
	Key    string    `json:"key"`
	From   int64     `json:"from"`
	To     int64     `json:"to"`
	By     string    `json:"by"`
	Reason string    `json:"reason"`
	At     time.Time `json:"at"`
}

// Pack is a rule pack (规则配置): the figures of one procedure in one locality. A pack is a value; Override
// returns a changed copy.
type Pack struct {
	ID      string            `json:"id"`
	Base    string            `json:"base,omitempty"` // the pack whose figures are included
	Version string            `json:"version"`
	Name    string            `json:"name"`
	Figures map[string]Figure `json:"figures"`
	// Overrides lists the local changes, in order.
	Overrides []Override `json:"overrides,omitempty"`
	// Local holds the provincial and district rules that apply: see District.Load.
	Local Sources `json:"-"`
}

//go:embed data
var data embed.FS

// Load returns the embedded pack of that id, with the figures of its base.
func Load(id string) (Pack, error) {
	if p, ok := packCache.Load(id); ok {
		return p.(Pack).clone(), nil
	}
	p, err := parseEmbedded(id)
	if err != nil {
		return p, err
	}
	packCache.Store(id, p.clone())
	return p, nil
}

// packCache holds the embedded packs already parsed, by id: validating a form loads its pack several times.
var packCache sync.Map

// clone returns a deep copy of p's figures and overrides.
func (p Pack) clone() Pack {
	p.Figures, p.Overrides = maps.Clone(p.Figures), slices.Clone(p.Overrides)
	for key, f := range p.Figures {
		if f.Choices != nil || f.Least != nil || f.Most != nil {
			f.Choices = slices.Clone(f.Choices)
			f.Least = cloneInt(f.Least)
			f.Most = cloneInt(f.Most)
			p.Figures[key] = f
		}
	}
	return p
}

func cloneInt(n *int64) *int64 {
	if n == nil {
		return nil
	}
	return new(*n)
}

func parseEmbedded(id string) (Pack, error) {
	if !slices.Contains(IDs(), id) {
		return Pack{}, newError(CodePackUnknown, "未找到规则配置 %.60q", id)
	}
	raw, err := data.ReadFile("data/" + id + ".json")
	if err != nil {
		return Pack{}, fmt.Errorf("rules: pack %s: %w", id, err)
	}
	return Parse(raw)
}

// Parse parses and validates a pack file, and adds the figures of its base, which must be an embedded pack.
func Parse(raw []byte) (Pack, error) {
	p, err := parsePack(raw)
	if err != nil || p.Base == "" {
		return p, err
	}
	base, err := Load(p.Base)
	if err != nil {
		return Pack{}, err
	}
	return p.mergeOnto(base)
}

// IDs returns the ids of the embedded packs in order.
func IDs() []string {
	entries, err := data.ReadDir("data")
	if err != nil {
		return nil
	}
	var ids []string
	for _, e := range entries {
		if id, ok := strings.CutSuffix(e.Name(), ".json"); ok && !e.IsDir() {
			ids = append(ids, id)
		}
	}
	return ids
}

// parsePack parses and validates a pack file, without adding the figures of its base.
func parsePack(raw []byte) (Pack, error) {
	var p Pack
	if err := decodeStrict(raw, &p); err != nil {
		return Pack{}, newError(CodePackInvalid, "规则配置不是有效的 JSON:%v", err)
	}
	if p.ID == "" || p.Version == "" || p.Name == "" || len(p.Figures) == 0 {
		return Pack{}, newError(CodePackInvalid, "规则配置 %q 缺少编号、版本、名称或数值", p.ID)
	}

	for key, f := range p.Figures {
		f.Key = key
		if err := f.validate(); err != nil {
			return Pack{}, err
		}
		p.Figures[key] = f
	}

	return p, nil
}

// decodeStrict decodes JSON, and refuses unknown fields and trailing data.
func decodeStrict(raw []byte, into any) error {
	dec := json.NewDecoder(bytes.NewReader(raw))
	dec.DisallowUnknownFields()
	if err := dec.Decode(into); err != nil {
		return err
	}
	if _, err := dec.Token(); err != io.EOF {
		return fmt.Errorf("trailing data")
	}
	return nil
}

const maxFigureValue = 36_500

// validate refuses a figure without title or source, with an unknown tag or unit, or with choices or a value that do
// not fit its unit.
func (f Figure) validate() error {
	if f.Title == "" || f.Source.Article == "" || f.Source.Text == "" {
		return newError(CodePackInvalid, "参数 %q 缺少名称或来源", f.Key)
	}
	if !slices.Contains([]Confidence{TextRead, ExcerptRead, FromMemory, Practice, Default}, f.Source.Tag) {
		return newError(CodePackInvalid, "参数 %q 的可信度 %q 无效", f.Key, f.Source.Tag)
	}
	if (f.Unit == UnitChoice) != (len(f.Choices) > 1) {
		return newError(CodePackInvalid, "参数 %q 的选项无效：选项类参数须至少有两个选项，其他参数不得设置选项", f.Key)
	}
	return f.checkValue(f.Value)
}

// unitRange returns the smallest and largest value of the figure's unit; known is false for an unknown unit. For a unit
// of time the smallest is 1, or 0 (meaning no period) if f.Least is 0.
func (f Figure) unitRange() (low, high int64, known bool) {
	high = maxFigureValue
	switch f.Unit {
	case UnitHour, UnitDay, UnitWorkday, UnitMonth, UnitYear:
		if f.Least == nil || *f.Least != 0 {
			low = 1
		}
	case UnitCount:
	case UnitPercent:
		high = 100
	case UnitYuan:
		high = maxFen / 100
	case UnitFlag:
		high = 1
	case UnitStated:
		high = 0
	case UnitChoice:
		high = int64(len(f.Choices)) - 1
	default:
		return 0, 0, false
	}
	return low, high, true
}

// checkValue refuses a value outside f.unitRange, and an unknown unit. It does not enforce the local bounds
// f.Least and f.Most.
func (f Figure) checkValue(value int64) error {
	low, high, known := f.unitRange()
	if !known {
		return newError(CodePackInvalid, "参数 %q 的单位 %q 无效", f.Key, f.Unit)
	}
	if value < low || value > high {
		return newError(CodeFigureValue, "“%s”的数值 %d 无效：应在 %d 至 %d 之间", f.Title, value, low, high)
	}
	return nil
}

// mergeOnto returns p with the figures of base that p does not redefine. It refuses if p redefines a figure
// that the law fixes.
func (p Pack) mergeOnto(base Pack) (Pack, error) {
	figures := maps.Clone(base.Figures)
	for key, f := range p.Figures {
		if old, ok := figures[key]; ok && old.Fixed {
			return Pack{}, newError(CodeFigureFixed, "“%s”由法律规定（%s），地方不得修改", old.Title, old.Source.Citation())
		}
		figures[key] = f
	}
	p.Figures = figures
	return p, nil
}

// Figure returns the figure of that key, or an error with CodeFigureUnknown.
func (p Pack) Figure(key string) (Figure, error) {
	f, ok := p.Figures[key]
	if !ok {
		return Figure{}, newError(CodeFigureUnknown, "规则配置 %s 中未找到参数 %.60q", p.ID, key)
	}
	return f, nil
}

// Change asks for a figure of a pack to be changed.
type Change struct {
	Key    string
	Value  int64
	By     string // who changes it
	Reason string // compulsory
	At     time.Time
}

// Values returns the value of each figure by its key. A case stores this map.
func (p Pack) Values() map[string]int64 {
	values := make(map[string]int64, len(p.Figures))
	for key, f := range p.Figures {
		values[key] = f.Value
	}
	return values
}

// WithValues returns a copy of p with the values stored with a case. Sources and titles are those of p; unknown
// keys are ignored.
func (p Pack) WithValues(values map[string]int64) Pack {
	p.Figures = maps.Clone(p.Figures)
	for key, f := range p.Figures {
		if n, kept := values[key]; kept {
			f.Value = n
			p.Figures[key] = f
		}
	}
	return p
}

// Override returns a copy of p with one figure changed and the change appended to Overrides. It refuses a figure fixed
// by law (CodeFigureFixed), an unknown figure, a value that checkValue refuses, and a change without author or reason.
func (p Pack) Override(c Change) (Pack, error) {
	f, err := p.Figure(c.Key)
	if err != nil {
		return p, err
	}
	if f.Fixed {
		return p, newError(CodeFigureFixed, "“%s”由法律规定（%s），不得修改", f.Title, f.Source.Citation())
	}
	if strings.TrimSpace(c.By) == "" || strings.TrimSpace(c.Reason) == "" {
		return p, newError(CodeOverrideReason, "修改“%s”须写明修改人和理由", f.Title)
	}
	if err := f.checkValue(c.Value); err != nil {
		return p, err
	}

	record := Override{Pack: p.ID, Key: c.Key, From: f.Value, To: c.Value, By: c.By, Reason: c.Reason, At: c.At}
	f.Value = c.Value
	p.Figures = maps.Clone(p.Figures)
	p.Figures[c.Key] = f
	p.Overrides = append(slices.Clone(p.Overrides), record)
	return p, nil
}

// Unconfirmed returns the figures that an administrator must confirm locally, in order of their keys.
func (p Pack) Unconfirmed() []Figure {
	var out []Figure
	for _, key := range slices.Sorted(maps.Keys(p.Figures)) {
		if f := p.Figures[key]; f.Source.Tag.NeedsConfirmation() {
			out = append(out, f)
		}
	}
	return out
}

// Digest returns a SHA-256 over the id, the version and the figures as they apply,
// to pin into a case. Two packs with the same digest decide alike.
func (p Pack) Digest() string {
	raw, err := json.Marshal(Pack{ID: p.ID, Base: p.Base, Version: p.Version, Name: p.Name, Figures: p.Figures})
	if err != nil { // strings and integers always marshal
		panic("rules: digest: " + err.Error())
	}
	sum := sha256.Sum256(raw)
	return "sha256:" + hex.EncodeToString(sum[:])
}
