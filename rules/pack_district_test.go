package rules

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const electionPack = "local.xw.election"

func setting(pack, key string, value int64) Setting {
	return Setting{Pack: pack, Key: key, Value: value, Document: "临河区实施办法", Number: "临政办〔2026〕3号"}
}

func loadIn(t *testing.T, d District, id string) Pack {
	t.Helper()
	p, err := d.Load(id)
	require.NoError(t, err)
	return p
}

func TestTheNearestLayerApplies(t *testing.T) {
	t.Parallel()
	d := District{}
	require.Equal(t, load(t, electionPack).Digest(), loadIn(t, d, electionPack).Digest())
	require.Equal(t, PlatformDefault, loadIn(t, d, electionPack).Local.Cite("final_notice"))

	d.Province = "四川"
	require.Equal(t, "四川省城市居民委员会选举条例第二十二条", loadIn(t, d, electionPack).Figures["final_notice"].Source.Article)
	require.Equal(t, "四川省城市居民委员会选举条例第二十六条", loadIn(t, d, electionPack).Local.Cite("staff"))

	d.Settings = []Setting{setting(electionPack, "final_notice", 6), setting(electionPack, "roll_notice", 10)}
	p := loadIn(t, d, electionPack)
	require.Equal(t, int64(6), p.Figures["final_notice"].Value)
	require.Equal(t, "临河区实施办法（临政办〔2026〕3号）", p.Local.Cite("final_notice"))
	require.Equal(t, int64(20), p.Figures["roll_notice"].Value, "a stored setting never overrides the law")
	require.Equal(t,
		p.Digest(),
		load(t, electionPack).WithValues(p.Values()).WithSources(p.Local).withBoundsOf(p).Digest(),
		"values and sources restore it",
	)
}

// withBoundsOf copies what a case does not pin.
func (p Pack) withBoundsOf(other Pack) Pack {
	for key, f := range p.Figures {
		f.Fixed = other.Figures[key].Fixed
		f.Least = other.Figures[key].Least
		f.Most = other.Figures[key].Most
		p.Figures[key] = f
	}
	return p
}

func TestPurchaseLimitsFollowProvinceAndLevel(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		d             District
		limit, tender int64
	}{
		{d: District{}, limit: 300_000, tender: 2_000_000},
		{d: District{Province: "福建"}, limit: 300_000, tender: 2_000_000},
		{d: District{Province: "福建", Level: ProvinceLevel}, limit: 1_000_000, tender: 4_000_000},
		{d: District{Province: "黑龙江", Level: ProvinceLevel}, limit: 600_000, tender: 4_000_000},
		{
			d:      District{Province: "黑龙江", Settings: []Setting{setting("purchase", PurchaseLimit, 500_000)}},
			limit:  500_000,
			tender: 2_000_000,
		},
	} {
		l := loadIn(t, c.d, "purchase").Limits()
		require.Equal(t, [2]int64{c.limit, c.tender}, [2]int64{l.Limit, l.Tender}, "%+v", c.d)
	}
}

func TestEveryProvinceIsConsistent(t *testing.T) {
	t.Parallel()
	layers, err := provinceLayers()
	require.NoError(t, err)

	for _, l := range append(layers[:len(layers):len(layers)], provinceLayer{}) {
		for _, level := range []Level{CountyLevel, CityLevel, ProvinceLevel} {
			found, err := District{Province: l.Name, Level: level}.Check()
			require.NoError(t, err)
			require.Empty(t, found, l.Name)
		}
		for id, figures := range l.Figures {
			for key := range figures {
				require.True(t, load(t, id).Figures[key].Editable() && load(t, id).Figures[key].Title != "",
					"%s sets %s", l.Name, key)
			}
		}
	}

	places := regexp.MustCompile("星梧|北京|上海|成都|杭州|四川|浙江|海南|郑州|清远|达州|济南|潍坊|福建")
	for _, id := range DistrictPacks() {
		p := load(t, id)
		require.Len(t, p.Keys(), len(p.Figures))
		require.NotRegexp(t, places, p.Name)
		for key, f := range p.Figures {
			require.NotRegexp(t, places, f.Source.Article+f.Source.Text, key)
		}
		for _, o := range figureOrders[id] {
			require.Contains(t, p.Figures, o.small)
			require.Contains(t, p.Figures, o.large)
		}
	}
}

func TestDistrictCheck(t *testing.T) {
	t.Parallel()
	one := func(province, pack, key string, value int64) District {
		return District{Province: province, Settings: []Setting{setting(pack, key, value)}}
	}

	paper := func(document, number string) District {
		return District{
			Settings: []Setting{{Pack: "grant", Key: "window", Value: 20, Document: document, Number: number}},
		}
	}
	for name, test := range map[string]struct {
		d          District
		code, says string
	}{
		"at the legal minimum": {d: one("", "purchase", "talks_window", 10)},
		"below the legal minimum": {
			d:    one("", "purchase", "talks_window", 9),
			code: CodeFigureValue,
			says: "不得少于 10 日（政府采购竞争性磋商",
		},
		"above the legal maximum": {
			d:    one("", "purchase", "term", 13),
			code: CodeFigureValue,
			says: "不得超过 12 个月（政府购买服务管理办法",
		},
		"limit below the guide": {
			d:    one("福建", "purchase", PurchaseLimit, 299_999),
			code: CodeFigureValue,
			says: "财库〔2019〕69号",
		},
		"free elsewhere": {d: one("", electionPack, "final_notice", 3)},
		"bounded by the province": {
			d:    one("四川", electionPack, "final_notice", 3),
			code: CodeFigureValue,
			says: "不得少于 5 日（四川省",
		},
		"fixed by the province": {
			d:    one("甘肃", electionPack, "residence_months", 3),
			code: CodeFigureFixed,
			says: "甘肃省",
		},
		"fixed by the nation": {d: one("", electionPack, "roll_notice", 25), code: CodeFigureFixed, says: "第十七条"},
		"for reference only": {
			d:    one("", "local.xw.admission", "list_revision", 2),
			code: CodeFigureFixed,
			says: "仅供查阅",
		},
		"no time at all":   {d: one("", "grant", "review", 0), code: CodeFigureValue, says: "不得少于 1 个工作日"},
		"too long to plan": {d: one("", "grant", "review", 501), code: CodeFigureValue, says: "不得超过 500"},
		"no such choice":   {d: one("", electionPack, "day_decider", 2), code: CodeFigureValue, says: "0 至 1"},
		"no such figure":   {d: one("", "grant", "x", 1), code: CodeFigureUnknown, says: "未找到参数"},
		"steps out of order": {
			d:    one("", electionPack, "final_notice", 7),
			code: CodeFigureConflict,
			says: "公布正式候选人",
		},
		"limit at the threshold": {
			d:    one("", "purchase", PurchaseLimit, 2_000_000),
			code: CodeFigureConflict,
			says: "公开招标数额",
		},
		"weight beyond the law": {
			d:    one("", "purchase", "price_weight", 31),
			code: CodeFigureConflict,
			says: "第二十四条",
		},
		"weight below the law": {
			d:    one("", "purchase", "price_weight", 0),
			code: CodeFigureConflict,
			says: "价格分”不得少于 10%（",
		},
		"none in the province": {
			d:    one("四川", electionPack, "residence_months", 12),
			code: CodeFigureFixed,
			says: "不要求住满多久。本区不得增设",
		},
		"tiers out of order": {
			d:    one("", "purchase", "tier2_from", 30_000),
			code: CodeFigureConflict,
			says: "须少于“小额采购第三档的起点”",
		},
		"a tier at the limit": {
			d:    one("", "purchase", "tier3_from", 300_000),
			code: CodeFigureConflict,
			says: "须少于“服务的采购限额",
		},
		"fewer quotes for more": {d: one("", "purchase", "tier3_quotes", 2), code: CodeFigureConflict, says: "不得多于"},
		"a lower approver": {
			d:    one("", "purchase", "tier3_approver", 0),
			code: CodeFigureConflict,
			says: "不得严于",
		},
		"shares above the whole": {d: one("", "grant", "first_share", 71), code: CodeFigureConflict, says: "101"},
		"scores below the whole": {d: one("", "grant", "score_need", 20), code: CodeFigureConflict, says: "95"},
		"unknown province":       {d: District{Province: "江南"}, code: CodePackUnknown, says: "江南"},
		"unknown level":          {d: District{Level: "town"}, code: CodePackInvalid, says: "town"},
		"set twice": {
			d:    District{Settings: []Setting{setting("grant", "window", 20), setting("grant", "window", 20)}},
			code: CodePackInvalid,
			says: "重复设定",
		},
		"with its document":     {d: paper("办法", "第十二号")},
		"without a document":    {d: paper(" ", "3号"), code: CodeOverrideReason, says: "本地文件和文号"},
		"number that is none":   {d: paper("办法", "无"), code: CodeOverrideReason, says: "缺少编号"},
		"document of two lines": {d: paper("办\n法", "3号"), code: CodeOverrideReason, says: "不得换行"},
	} {
		found, err := test.d.Check()
		require.NoError(t, err, name)
		if test.code == "" {
			require.Empty(t, found, name)
			continue
		}
		require.Len(t, found, 1, name)
		require.Equal(t, test.code, found[0].Code, name)
		require.Contains(t, found[0].Text, test.says, name)
	}
}

func TestImport(t *testing.T) {
	t.Parallel()
	d := District{Province: "甘肃", Level: CityLevel, Settings: []Setting{setting("grant", "window", 20)}}
	file, err := d.File()
	require.NoError(t, err)
	got, err := District{Province: "四川"}.Import(append([]byte("\ufeff"), file...))
	require.NoError(t, err)
	require.Equal(t, d, got)

	for _, id := range IDs() {
		raw, err := data.ReadFile("data/" + id + ".json")
		require.NoError(t, err)
		got, err := District{Province: "甘肃"}.Import(raw)
		require.NoError(t, err, id)
		require.Equal(t, District{Province: "甘肃"}, got, id)
	}
	base, err := data.ReadFile("data/cn.gpl.purchase_limits.json")
	require.NoError(t, err)
	got, err = d.Import([]byte(strings.Replace(string(base), `"value": 300000`, `"value": 600000`, 1)))
	require.NoError(t, err)
	require.Equal(t, []Setting{d.Settings[0], {Pack: "purchase", Key: PurchaseLimit, Value: 600_000}}, got.Settings)

	for text, code := range map[string]string{
		strings.ReplaceAll(string(file), "2026-1", "2031-1"):       CodePackVersion,
		strings.ReplaceAll(string(base), "2026-1", "2031-1"):       CodePackVersion,
		strings.ReplaceAll(string(file), "rules/1", "rules/2"):     CodePackVersion,
		strings.ReplaceAll(string(file), "settings", "figures"):    CodePackInvalid,
		strings.ReplaceAll(string(base), `"yuan"`, `"count"`):      CodeFigureValue,
		strings.ReplaceAll(string(base), `"day"`, `"workday"`):     CodePackInvalid,
		strings.ReplaceAll(string(base), `"low_next"`, `"lowest"`): CodeFigureUnknown,
		"姓名,岗位": CodePackInvalid,
	} {
		_, err := d.Import([]byte(text))
		requireCode(t, err, code)
	}
}

func TestRangeIsNarrowedByFixedFigures(t *testing.T) {
	t.Parallel()
	p, err := Load("purchase")
	require.NoError(t, err)
	least, most := p.Range("price_weight")
	require.Equal(t, []int64{10, 30}, []int64{least, most})
}

func TestALocalTermIsNotAttributedToNationalLaw(t *testing.T) {
	t.Parallel()
	term := Term{From: "2027-01-01", Until: "2028-06-30"}
	require.ErrorContains(t, PurchaseRule{Term: 12, TermLong: 36}.CheckTerm(term), "第二十四条")
	require.NotContains(t, PurchaseRule{Term: 6, TermLong: 36}.CheckTerm(term).Error(), "第二十四条")
	require.NotContains(t, PurchaseRule{Term: 6, TermLong: 12}.CheckTerm(term).Error(), "第二十四条")
}
