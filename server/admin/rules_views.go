package admin

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"gongzhi/rules"
)

// This file has the API types of the page on which a district adapts its rules. A rule pack is a set of legal periods
// and limits ("figures"), each with the document that it comes from.

// RuleChoices are a district's province, its budget level and the figures that it sets itself.
type RuleChoices struct {
	Province string        `json:"province,omitempty" maxLength:"20" doc:"the province, one of provinces; absent: national rules only"`
	Level    string        `json:"level,omitempty" maxLength:"20" doc:"the level of the buyers' budget, for the purchase limits: county (the default), city or province"`
	Settings []RuleSetting `json:"settings" maxItems:"500"`
}

// RuleSetting is a figure that a district sets, with its document.
type RuleSetting struct {
	Pack     string `json:"pack" maxLength:"60"`
	Key      string `json:"key" maxLength:"60"`
	Value    int64  `json:"value"`
	Document string `json:"document" maxLength:"1000"`
	Number   string `json:"number" maxLength:"1000" doc:"the number of the official document (文号)"`
}

func (c RuleChoices) toDistrictRules() rules.District {
	d := rules.District{Province: c.Province, Level: rules.Level(c.Level)}
	for _, s := range c.Settings {
		d.Settings = append(d.Settings, rules.Setting(s))
	}
	return d.Normalized()
}

func choicesOf(d rules.District) RuleChoices {
	c := RuleChoices{Province: d.Province, Level: string(d.Level), Settings: []RuleSetting{}}
	for _, s := range d.Settings {
		c.Settings = append(c.Settings, RuleSetting(s))
	}
	return c
}

// DistrictRules are the rules in force in a district, with their history.
type DistrictRules struct {
	District   string            `json:"district"`
	Districts  []RuleDistrict    `json:"districts" doc:"all districts that the session administers"`
	Version    int               `json:"version" doc:"the version of the rules; 0 if the district has changed nothing"`
	Choices    RuleChoices       `json:"choices"`
	Provinces  []RuleProvince    `json:"provinces"`
	Packs      []RulePack        `json:"packs"`
	Versions   []RuleVersionView `json:"versions" doc:"the newest 50 versions, newest first"`
	Proposal   *RuleProposal     `json:"proposal,omitempty" doc:"the proposal for the next version"`
	Joined     []RuleDistrict    `json:"joined,omitempty" doc:"the streets that had rules of their own before they joined; these can be exported"`
	Confirmers []string          `json:"confirmers" doc:"the names of those who can confirm it, or a change by the caller"`
}

// RuleDistrict is a unit that has rules of its own.
type RuleDistrict struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

// RuleProvince is a province whose rules ship with the program.
type RuleProvince struct {
	Name    string `json:"name"`
	Summary string `json:"summary"`
}

// RulePack is a rule pack as it applies in a district.
type RulePack struct {
	ID      string       `json:"id"`
	Name    string       `json:"name"`
	Figures []RuleFigure `json:"figures"`
}

// RuleFigure is a figure as it applies in a district.
type RuleFigure struct {
	Key       string    `json:"key"`
	Title     string    `json:"title"`
	Unit      string    `json:"unit"`
	Choices   []string  `json:"choices,omitempty"`
	InForce   RuleValue `json:"in_force"`
	Inherited RuleValue `json:"inherited" doc:"the value without the district's own setting"`
	Fixed     bool      `json:"fixed" doc:"whether the figure is fixed by national or provincial law"`
	Editable  bool      `json:"editable"`
	Least     int64     `json:"least"`
	Most      int64     `json:"most"`
}

// RuleValue is the value of a figure with its source.
type RuleValue struct {
	Value   int64  `json:"value"`
	Text    string `json:"text" doc:"the value in words, with its unit"`
	Layer   string `json:"layer" enum:"default,national,province,district"`
	Article string `json:"article"`
	Says    string `json:"says"`
	Excerpt bool   `json:"excerpt,omitempty" doc:"whether the full text of the source was not checked"`
}

// RuleChange is one difference between two versions of a district's rules.
type RuleChange struct {
	Pack   string `json:"pack,omitempty" doc:"the name of the pack; absent for the province and the level"`
	Title  string `json:"title"`
	Was    string `json:"was"`
	Is     string `json:"is"`
	Source string `json:"source,omitempty" doc:"the source of the new value"`
}

// RuleVersionView is a version of a district's rules.
type RuleVersionView struct {
	Version   int          `json:"version"`
	At        time.Time    `json:"at"`
	By        string       `json:"by"`
	Confirmed string       `json:"confirmed"`
	Reason    string       `json:"reason"`
	Choices   RuleChoices  `json:"choices"`
	Changes   []RuleChange `json:"changes" doc:"the changes against the version before"`
}

// RuleProposal is a change of a district's rules that waits for the second person, or has failed.
type RuleProposal struct {
	ID      string       `json:"id"`
	State   string       `json:"state" enum:"pending,declined,withdrawn"`
	By      string       `json:"by"`
	At      time.Time    `json:"at"`
	Decider string       `json:"decider,omitempty" doc:"the person who declined or withdrew the proposal"`
	Opinion string       `json:"opinion,omitempty" doc:"the reason why the proposal was declined"`
	Reason  string       `json:"reason"`
	Choices RuleChoices  `json:"choices"`
	Changes []RuleChange `json:"changes"`
}

// RuleProblem is a reason why choices cannot be proposed.
type RuleProblem struct {
	Pack    string `json:"pack,omitempty"`
	Key     string `json:"key,omitempty"`
	Code    string `json:"code"`
	Message string `json:"message"`
}

// RulePreview is what other choices would change.
type RulePreview struct {
	Problems []RuleProblem `json:"problems"`
	Changes  []RuleChange  `json:"changes" doc:"the changes for cases that are filed afterwards"`
	Cases    []PinnedCase  `json:"cases" doc:"the running cases that keep another value of a changed figure"`
	More     bool          `json:"more,omitempty" doc:"whether there are more running cases than the newest 200, which alone were compared"`
	Packs    []RulePack    `json:"packs" doc:"the rule packs as they would apply"`
}

// RuleDraft is a request to preview new choices for a district.
type RuleDraft struct {
	District string      `json:"district,omitempty" maxLength:"32" doc:"the code of the district; by default the caller's"`
	Choices  RuleChoices `json:"choices"`
}

// RuleProposalInput proposes the next version of a district's rules.
type RuleProposalInput struct {
	RuleDraft
	Base   int    `json:"base" minimum:"0" doc:"the version that was edited"`
	Reason string `json:"reason" minLength:"1" maxLength:"500" text:"lines"`
}

// RuleImport is a request to merge a rules file into a district's choices.
type RuleImport struct {
	Choices RuleChoices `json:"choices"`
	Text    string      `json:"text" minLength:"1" maxLength:"200000" text:"lines"`
}

type rulesInput struct {
	District string `query:"district" maxLength:"32" doc:"the code of the district; by default the caller's"`
}

type ruleFileInput struct {
	District string `query:"district" maxLength:"32" doc:"the code of the district; by default the caller's"`
	Version  int    `query:"version" minimum:"0" doc:"the version of the rules; by default the one in force"`
}

// packsOf returns the views of the rule packs that a district can adapt, with each figure's inherited value and
// its value under d.
func packsOf(d rules.District) ([]RulePack, error) {
	var list []RulePack
	for _, id := range rules.DistrictPacks() {
		inherited, err := d.Inherited(id)
		if err != nil {
			return nil, err
		}

		pack, err := d.Load(id)
		if err != nil {
			return nil, err
		}

		view := RulePack{ID: id, Name: pack.Name}
		for _, key := range pack.Keys() {
			f, base := pack.Figures[key], inherited.Figures[key]
			v := RuleFigure{
				Key:       key,
				Title:     f.Title,
				Unit:      f.Unit,
				Choices:   f.Choices,
				Fixed:     f.Fixed,
				Editable:  f.Editable(),
				Inherited: ruleValueOf(base, "national"),
			}

			v.Least, v.Most = pack.Range(key)
			if base.Source.Tag == rules.Default {
				v.Inherited.Layer = "default"
			} else if _, local := inherited.Local[key]; local {
				v.Inherited.Layer = "province"
			}

			v.InForce = v.Inherited
			if f.Source != base.Source {
				v.InForce = ruleValueOf(f, "district")
			}
			view.Figures = append(view.Figures, v)
		}

		list = append(list, view)
	}
	return list, nil
}

// ruleValueOf returns the view of a figure's value and source. layer says who set it: default, national,
// province or district.
func ruleValueOf(f rules.Figure, layer string) RuleValue {
	return RuleValue{
		Value:   f.Value,
		Text:    f.Text(),
		Layer:   layer,
		Article: f.Source.Citation(),
		Says:    f.Source.Text,
		Excerpt: f.Source.Tag == rules.ExcerptRead || f.Source.Tag == rules.FromMemory,
	}
}

// changesBetween lists how two versions of a district's rules differ in province, budget level, and the value or
// source of each figure.
func changesBetween(old, next rules.District) ([]RuleChange, error) {
	changes := []RuleChange{}
	if old.Province != next.Province {
		changes = append(changes, RuleChange{
			Title: "省份",
			Was:   cmp.Or(old.Province, "未选择"),
			Is:    cmp.Or(next.Province, "未选择"),
		})
	}

	levels := map[rules.Level]string{"": "区县级", rules.CityLevel: "市级", rules.ProvinceLevel: "省级"}
	if old.Level != next.Level {
		changes = append(changes, RuleChange{Title: "预算级次", Was: levels[old.Level], Is: levels[next.Level]})
	}

	for _, id := range rules.DistrictPacks() {
		was, err := old.Load(id)
		if err != nil {
			return nil, err
		}

		is, err := next.Load(id)
		if err != nil {
			return nil, err
		}

		for _, key := range slices.Sorted(maps.Keys(is.Figures)) {
			if f, before := is.Figures[key], was.Figures[key]; f.Value != before.Value || f.Source != before.Source {
				changes = append(changes, RuleChange{
					Pack:   is.Name,
					Title:  f.Title,
					Was:    before.Text(),
					Is:     f.Text(),
					Source: f.Source.Citation(),
				})
			}
		}
	}

	same := func(c RuleChange) bool { return c.Was == c.Is } // only its source changes: these come last
	return append(slices.DeleteFunc(slices.Clone(changes), same),
		slices.DeleteFunc(changes, func(c RuleChange) bool { return !same(c) })...), nil
}

// String describes the change for the second person and the audit log.
func (c RuleChange) String() string {
	switch {
	case c.Pack == "":
		return c.Title + "：" + c.Was + " → " + c.Is
	case c.Was == c.Is:
		return c.Pack + "·" + c.Title + "：仍为 " + c.Is + "，依据改为" + c.Source
	}
	return c.Pack + "·" + c.Title + "：" + c.Was + " → " + c.Is + "，依据" + c.Source
}
