package rules

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// This file applies a district's own values to the rule packs, the embedded tables of legal periods and limits. A
// figure is one value of a pack.

// District holds a district's choices: its province, its budget level, and the figures that it sets itself. Over
// the embedded packs they form three layers (nation, province, district), of which the nearest applies. The zero
// value changes nothing.
type District struct {
	Province string `json:"province,omitempty"` // one of Provinces; empty: national rules only
	// the level of the buyers' budget, for the purchase limits; empty: CountyLevel
	Level    Level     `json:"level,omitempty"`
	Settings []Setting `json:"settings,omitempty"`
}

// Setting is a figure that a district sets, with the document that says so.
type Setting struct {
	Pack     string `json:"pack"` // one of DistrictPacks
	Key      string `json:"key"`
	Value    int64  `json:"value"`
	Document string `json:"document"` // its title, and the article if there is one
	Number   string `json:"number"`   // 文号
}

// DistrictPacks returns the ids of the packs that procedures use and districts can change, in display order. The other
// embedded packs are their bases.
func DistrictPacks() []string {
	return []string{
		"local.xw.admission", "local.xw.consent", "cn.rcl2025.convention", "local.xw.election", "local.xw.party",
		"purchase", "grant", "general",
	}
}

// Inherited returns the embedded pack id with the rules of d's province and the purchase limits of d's level, but
// without d.Settings.
func (d District) Inherited(id string) (Pack, error) {
	p, err := Load(id)
	if err != nil {
		return p, err
	}
	return p.applyProvince(d.Province, cmp.Or(d.Level, CountyLevel))
}

// Load returns a pack as it applies in the district. A setting that the law no longer allows, because a later release
// has fixed or bounded its figure, is ignored; Check reports it.
func (d District) Load(id string) (Pack, error) {
	p, err := d.Inherited(id)
	if err != nil {
		return p, err
	}

	for _, s := range d.Settings {
		if f, known := p.Figures[s.Key]; s.Pack == id && known && d.checkSetting(f, s) == nil {
			f.Value = s.Value
			f.Source = Source{
				Article: s.Document + "（" + s.Number + "）",
				Text:    f.Title + "：" + f.Text(),
				Tag:     TextRead,
			}
			p.Figures[s.Key], p.Local[s.Key] = f, f.Source
		}
	}

	return p, nil
}

// Normalized returns d in its canonical form: texts trimmed, settings in order, and the default level left out.
func (d District) Normalized() District {
	if d.Level == CountyLevel {
		d.Level = ""
	}
	d.Settings = slices.Clone(d.Settings)
	for i, s := range d.Settings {
		d.Settings[i].Document, d.Settings[i].Number = strings.TrimSpace(s.Document), strings.TrimSpace(s.Number)
	}
	slices.SortStableFunc(d.Settings, func(a, b Setting) int {
		return cmp.Or(cmp.Compare(a.Pack, b.Pack), cmp.Compare(a.Key, b.Key))
	})
	return d
}

// Editable reports whether a district may set the figure.
func (f Figure) Editable() bool { return !f.Fixed && !f.Informative && f.Unit != UnitStated }

// maxSettingByUnit is the largest value of each unit that a district may set. Deadlines beyond it cannot be planned.
var maxSettingByUnit = map[string]int64{
	UnitHour:    720,
	UnitDay:     1825,
	UnitWorkday: 500,
	UnitMonth:   60,
	UnitYear:    5,
	UnitCount:   1000,
}

// Range returns the smallest and the largest value that a district may set.
func (f Figure) Range() (least, most int64) {
	least, most, _ = f.unitRange()
	most = cmp.Or(maxSettingByUnit[f.Unit], most)
	if f.Least != nil {
		least = *f.Least
	}
	if f.Most != nil {
		most = *f.Most
	}
	return least, most
}

// checkSetting refuses the setting s if the inherited figure f is not editable, or if the value is outside its range.
func (d District) checkSetting(f Figure, s Setting) error {
	least, most := f.Range()
	switch {
	case f.Fixed && f.Value == 0 && len(f.Choices) == 0:
		return newError(CodeFigureFixed, "%s规定：%s。本区不得增设“%s”：请取消该项设定",
			f.Source.Citation(), f.Source.Text, f.Title)
	case f.Fixed:
		return newError(CodeFigureFixed, "“%s”由%s规定为%s，本区不得另定：请取消该项设定",
			f.Title, f.Source.Citation(), prefixSpaceIfDigit(f.Text()))
	case !f.Editable():
		return newError(CodeFigureFixed, "“%s”仅供查阅，不参与办件计算，无法设定", f.Title)
	case len(f.Choices) > 0 || f.Unit == UnitFlag:
		return f.checkValue(s.Value)
	case s.Value < least:
		return newError(CodeFigureValue, "“%s”不得少于%s%s，当前为 %d",
			f.Title, f.boundText(least), d.boundSource(f, s, true), s.Value)
	case s.Value > most:
		return newError(CodeFigureValue, "“%s”不得超过%s%s，当前为 %d",
			f.Title, f.boundText(most), d.boundSource(f, s, false), s.Value)
	}
	return nil
}

// boundText formats a lower or upper bound with the figure's unit, and with a space before a leading
// digit. 0 has no unit.
func (f Figure) boundText(bound int64) string {
	if bound == 0 {
		return " 0"
	}
	return prefixSpaceIfDigit(f.formatValue(bound))
}

func prefixSpaceIfDigit(text string) string {
	if text != "" && text[0] >= '0' && text[0] <= '9' {
		return " " + text
	}
	return text
}

// boundSource cites, in brackets, the law that sets f's upper bound, or its lower bound if lower is set: the
// province's law if the bound differs from the national one. s supplies the pack and the key. The result is empty
// if no law sets the bound.
func (d District) boundSource(f Figure, s Setting, lower bool) string {
	pack, _ := Load(s.Pack) // f is from this pack
	national := pack.Figures[s.Key]
	own, base := f.Most, national.Most
	if lower {
		own, base = f.Least, national.Least
	}
	switch {
	case own == nil:
	case base == nil || *base != *own:
		return "（" + f.Source.Citation() + "）"
	case national.Source.Tag != Default:
		return "（" + national.Source.Citation() + "）"
	}
	return ""
}

// Objection is a validation error in a district's choices. Pack and Key name the figure; they are empty for an error in
// the province or the level.
type Objection struct {
	Pack, Key  string
	Code, Text string
}

// Check validates the district's choices and returns all violations: a setting that the law fixes or bounds, a setting
// without its document, and figures that contradict each other.
func (d District) Check() ([]Objection, error) {
	provinces, err := Provinces()
	if err != nil {
		return nil, err
	}

	if d.Province != "" && !slices.ContainsFunc(provinces, func(p Province) bool { return p.Name == d.Province }) {
		return []Objection{
			newObjection(
				"",
				"",
				newError(CodePackUnknown, "尚未收录“%.20s”的规定。请将省份留空，并在本区设定中填写本省规定的数值",
					d.Province),
			),
		}, nil
	}

	if !slices.Contains([]Level{"", CountyLevel, CityLevel, ProvinceLevel}, d.Level) {
		return []Objection{
			newObjection("", "", newError(CodePackInvalid, "预算级次 %.20q 无效：须为区县级、市级或省级", d.Level)),
		}, nil
	}

	inherited := map[string]Pack{}
	for _, id := range DistrictPacks() {
		if inherited[id], err = d.Inherited(id); err != nil {
			return nil, err
		}
	}

	var found []Objection
	faulty, seen := map[string]bool{}, map[[2]string]bool{}
	for _, s := range d.Settings {
		f, known := inherited[s.Pack].Figures[s.Key]
		var refusal error
		switch {
		case !known:
			refusal = newError(CodeFigureUnknown, "规则配置 %.60q 中未找到参数 %.60q", s.Pack, s.Key)
		case seen[[2]string{s.Pack, s.Key}]:
			refusal = newError(CodePackInvalid, "“%s”重复设定", f.Title)
		default:
			refusal = d.checkSetting(f, s)
		}
		seen[[2]string{s.Pack, s.Key}] = true
		faulty[s.Pack] = faulty[s.Pack] || refusal != nil
		if refusal = cmp.Or(refusal, s.checkDocument(f.Title)); refusal != nil {
			found = append(found, newObjection(s.Pack, s.Key, refusal))
		}
	}

	for _, id := range DistrictPacks() {
		p, err := d.Load(id)
		if err != nil {
			return nil, err
		}
		if !faulty[id] { // otherwise a refused value would be compared as the inherited one
			found = append(found, p.contradictions()...)
		}
	}

	return found, nil
}

func newObjection(pack, key string, err error) Objection {
	f := toFault(err)
	return Objection{Pack: pack, Key: key, Code: f.Code, Text: f.Text}
}

const maxDocumentLength, maxNumberLength = 100, 40 // characters

// checkDocument refuses a setting whose source document or document number (文号) is missing or malformed. title
// names the figure.
func (s Setting) checkDocument(title string) error {
	document, number := strings.TrimSpace(s.Document), strings.TrimSpace(s.Number)
	switch {
	case document == "" || number == "":
		return newError(CodeOverrideReason, "请写明“%s”依据的本地文件和文号", title)
	case len([]rune(document)) > maxDocumentLength || len([]rune(number)) > maxNumberLength ||
		strings.ContainsFunc(document+number, isInvisible):
		return newError(CodeOverrideReason, "“%s”的文件名称最多 %d 个字，文号最多 %d 个字，均不得换行",
			title, maxDocumentLength, maxNumberLength)
	case !strings.ContainsAny(number, "0123456789０１２３４５６７８９一二三四五六七八九十"):
		return newError(CodeOverrideReason, "“%s”的文号“%s”缺少编号，请按文件填写，如“某政办〔2026〕3号”",
			title, number)
	}
	return nil
}

// Keys returns the keys of the pack's figures in the order of its files, its own before those of its base.
func (p Pack) Keys() []string {
	var keys []string
	for _, id := range []string{p.ID, p.Base} {
		raw, err := data.ReadFile("data/" + id + ".json")
		if err != nil {
			continue
		}
		at := func(key string) int { return strings.Index(string(raw), `"`+key+`": {`) }
		own := slices.DeleteFunc(slices.Collect(maps.Keys(p.Figures)), func(key string) bool {
			return at(key) < 0 || slices.Contains(keys, key)
		})
		slices.SortFunc(own, func(a, b string) int { return at(a) - at(b) })
		keys = append(keys, own...)
	}
	return keys
}
