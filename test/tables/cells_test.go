package tables

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestTablesOfOneImporter has the forms that only one importer meets. Cells are separated by commas and
// rows by semicolons.
func TestTablesOfOneImporter(t *testing.T) {
	t.Parallel()
	const (
		owners   = "楼栋,房号,用途,建筑面积,面积来源,业主姓名,证件号码"
		home     = ",住宅,80,登记簿,"
		voters   = "姓名,证件号码,居民小组,类别"
		contract = "节点,完成日期,服务内容,金额"
	)
	for name, test := range map[string]struct{ who, rows, answers, total, has string }{
		"a tenant above the owner": {
			who:     "owners",
			rows:    owners + ",关系;1,101" + home + "陈一,#0,业主;1,102" + home + "林二,#1,租户;,,,,,周三,#2,业主",
			answers: "none",
			total:   "2 heads, 160 of 160 m²",
			has:     "Room:102 Use:residential Area:8000 AreaSource:register Owners:[{Name:周三",
		},
		"not delivered, as a remark": {
			who:     "owners",
			rows:    owners + ",备注;1,101" + home + "陈一,#0,十月才收房;1,102" + home + "林二,#1,",
			answers: "~as:0",
			total:   "2 heads, 160 of 160 m²",
			has:     "Delivered:false",
		},
		"empty cells among ticks": {
			who:     "owners",
			rows:    owners + ",是否交付;1,101" + home + "陈一,#0,√;1,102" + home + "林二,#1,",
			answers: "否",
			total:   "2 heads, 160 of 160 m²",
			has:     "Delivered:false",
		},
		"a spouse who is an owner": {
			who:     "owners",
			rows:    owners + ",配偶,配偶身份证号;1,101" + home + "陈一,#0,林二,#1;1,102" + home + "陈一,#0,,",
			answers: "column:业主姓名",
			total:   "2 heads, 160 of 160 m²",
			has:     "Name:林二",
		},
		"numbered owners": {
			who:   "owners",
			rows:  "楼栋,房号,用途,建筑面积,面积来源,产权人1,身份证号1,产权人2,身份证号2;1,101" + home + "陈一,#0,林二,#1",
			total: "1 heads, 80 of 80 m²",
			has:   "Name:林二",
		},
		"one owner in two scripts": {
			who:     "owners",
			rows:    owners + ";1,101" + home + "陈伟,990101********0015;1,102" + home + "陳偉,990101********0015",
			answers: "yes",
			total:   "1 heads, 160 of 160 m²",
		},
		"a spouse who is none": {
			who:     "owners",
			rows:    owners + ",配偶,配偶身份证号;1,101" + home + "陈一,#0,林二,#1;1,102" + home + "陈一,#0,,",
			answers: "no",
			total:   "1 heads, 160 of 160 m²",
		},
		"sold or not": {
			who:     "owners",
			rows:    owners + ",是否已售;1,101" + home + "陈一,#0,是;1,102" + home + "林二,#1,否",
			answers: "each keep as:1",
			total:   "2 heads, 160 of 160 m²",
			has:     "Developer:true",
		},
		"a remark for a telephone": {
			who:     "households",
			rows:    "楼栋,房号,户主,电话;1,101,陈一,13800000000;1,102,林二,跟儿子走了",
			answers: "none",
			total:   "1 heads, 0 of 0 m²",
		},
		"grids with the same numbers": {
			who:     "households",
			rows:    "网格,楼栋,房号,户主;东区,1,101,陈一;东区,1,102,林二;西区,1,101,周三;西区,1,102,吴四",
			answers: "=网格:小区",
			total:   "4 heads, 0 of 0 m²",
		},
		"signatures in their own cells": {
			who:   "households",
			rows:  "楼栋,房号,户主;1,101,陈一;填表人：王强,审核人：刘芳,日期：2026.9.1",
			total: "1 heads, 0 of 0 m²",
		},
		"a group in the title": {
			who:   "voters",
			rows:  "第一居民小组选民登记表;姓名,证件号码,类别;陈一,#0,本地户籍",
			total: "1 voters in 1 groups",
			has:   "Group:第一居民小组",
		},
		"one household at two addresses": {
			who:   "delegates",
			rows:  voters + ",户号,房号;陈一,#0,1组,本地户籍,7,101;林二,#1,1组,本地户籍,7,102",
			total: "1 voters in 1 groups",
		},
		"ticks for the kinds": {
			who:   "list",
			rows:  "事项名称,职责,协助,负面;调解纠纷,√,,;代收费用,,,√",
			total: "duty negative",
		},
		"a term in one cell": {
			who:   "staff",
			rows:  "单位,姓名,账号,岗位,任期;槐荫社区,陈一,chen,社区主任,2026.1-2027.12",
			total: "2026-01-01 to 2027-12-31",
		},
		"a unit in a column": {
			who:   "contract",
			rows:  contract + ",单位;首期,2027-05-31,启动,3,万元;首期,2027-05-31,小计,3,万元",
			total: "30,000.00, in advance 0.00",
		},
		"a part of an item": {
			who:     "contract",
			rows:    contract + ";首期,2027-05-31,启动,3000;,,其中：人员经费,1000",
			answers: "yes",
			total:   "3,000.00, in advance 0.00",
		},
		"a way of paying": {
			who:     "contract",
			rows:    contract + ",付款方式;首期,2027-05-31,启动,3000,预付;末期,2027-06-30,助餐,1000,验收后",
			answers: "column:预付 否",
			total:   "4,000.00, in advance 3,000.00",
		},
		"a remark behind a room": {
			who:     "households",
			rows:    "楼栋,房号,户主;1,101,陈一;1,102（倒塌）,林二",
			answers: "~none",
			total:   "1 heads, 0 of 0 m²",
		},
		"a sign beside a name": {
			who:     "households",
			rows:    "楼栋,房号,户主;1,101,陈一;1,102,林二△;注：带△者已迁出",
			answers: "keep none",
			total:   "1 heads, 0 of 0 m²",
		},
		"a section with a stair": {
			who:   "households",
			rows:  "楼栋,房号,户主;3号楼1单元（共1户）;3,101,陈一",
			total: "1 heads, 0 of 0 m²",
		},
		"a cancelled basis": {
			who:     "list",
			rows:    "事项,类别,依据;调解纠纷,职责,示例法;代收费用,协助,文件已废止",
			answers: "none",
			total:   "duty",
		},
		"an adjusted sum": {
			who:     "contract",
			rows:    contract + ",调整后金额;首期,2027-05-31,启动,4000,3600",
			answers: "column:金额",
			total:   "3,600.00, in advance 0.00",
		},
		"an advance by its name": {
			who:     "contract",
			rows:    contract + ";预付款,2027-05-31,启动,3000",
			answers: "是",
			total:   "3,000.00, in advance 3,000.00",
		},
		"numbered parts": {
			who:     "contract",
			rows:    contract + ";首期,2027-05-31,启动,3000;,,（1）人工费,1000;合同总价,2027-05-31,全部,3000",
			answers: "yes",
			total:   "3,000.00, in advance 0.00",
		},
		"a total that differs": {
			who:     "contract",
			rows:    contract + ";首期,2027-05-31,启动,3.6;合计,,,3.6万元",
			answers: "items",
			total:   "3.60, in advance 0.00",
		},
		"a unit without 元": {
			who:   "contract",
			rows:  "币种：人民币 单位：万;" + contract + ";首期,2027-05-31,启动,3.6",
			total: "36,000.00, in advance 0.00",
		},
		"a basis under another heading": {
			who:     "list",
			rows:    "事项,类别,出处;调解纠纷,职责,示例法;代收费用,协助,示例条例",
			answers: "=出处:依据",
			total:   "duty assist",
			has:     "Basis:示例条例",
		},
		"a register under its own headings": {
			who:     "register",
			rows:    "序号,受助者,救助款,家在哪里;1,陈一,500,槐荫巷",
			answers: "column:受助者 column:金额 =家在哪里:住址",
			has:     "sum:50000",
		},
		"a footnote about one of two namesakes": {
			who:     "households",
			rows:    "楼栋,房号,户主;1,101,王芳;1,102,王芳;注：王芳已故",
			answers: "keep none",
			total:   "1 heads, 0 of 0 m²",
			has:     "Room:101",
		},
		"a name in Latin letters": {
			who:   "households",
			rows:  "楼栋,房号,户主;1,101,SMITH， JOHN",
			total: "1 heads, 0 of 0 m²",
			has:   "Name:SMITH， JOHN",
		},
		"members of a household": {
			who:   "households",
			rows:  "楼栋,房号,姓名,与户主关系;1,101,陈一,户主;,,林二,妻;,,陈三,子;1,102,吴四,户主",
			total: "2 heads, 0 of 0 m²",
		},
		"buildings as sections": {
			who:   "households",
			rows:  "房号,户主;1号楼;101,陈一;2号楼;101,林二",
			total: "2 heads, 0 of 0 m²",
			has:   "Building:2号楼",
		},
		"a building for many rows": {
			who:   "households",
			rows:  "楼栋,房号,户主;1,101,陈一;,102,林二;,103,周三",
			total: "3 heads, 0 of 0 m²",
			has:   "Code:1-103",
		},
		"phases of an estate": {
			who:   "households",
			rows:  "期数,楼栋,房号,户主;1,1,101,陈一;2,1,101,林二",
			total: "2 heads, 0 of 0 m²",
			has:   "Building:2期1",
		},
		"groups as sections": {
			who:   "voters",
			rows:  "姓名,证件号码,类别;一组;陈一,#0,本地户籍;二组;林二,#1,本地户籍",
			total: "2 voters in 2 groups",
		},
		"ages beside masked numbers": {
			who:   "voters",
			rows:  voters + ",年龄;陈一,990101********0015,1组,本地户籍,66;林二,990101********0023,1组,本地户籍,12",
			total: "1 voters in 1 groups",
		},
		"a day of death": {
			who:     "voters",
			rows:    voters + ",死亡日期;陈一,#0,1组,本地户籍,;林二,#1,1组,本地户籍,2026-03-02",
			answers: "not:0",
			total:   "1 voters in 1 groups",
		},
		"a home with more words": {
			who:     "delegates",
			rows:    voters + ",楼栋,房号;陈一,#0,1组,本地户籍,1号楼,101;林二,#1,1组,本地户籍,示例花园1号楼,101",
			answers: "yes",
			total:   "1 voters in 1 groups",
		},
		"a home without a stair": {
			who:     "delegates",
			rows:    voters + ",住址;陈一,#0,1组,本地户籍,1号楼1单元101;林二,#1,1组,本地户籍,1号楼101",
			answers: "no",
			total:   "2 voters in 1 groups",
		},
		"a section within a list": {
			who:     "list",
			rows:    "序号,事项;一、职责清单;1,调解纠纷;（二）其他;2,居务公开;二、负面清单;3,代收费用",
			answers: "together",
			total:   "duty duty negative",
		},
		"a list against its title": {who: "list", rows: "负面清单;事项,类别;上门执法,协助", answers: "负面", total: "negative"},
		"a unit in a heading": {
			who:   "contract",
			rows:  contract + "（万元）;首期,2027年5月31日前,启动,1.25;末期,2027年6月底,助餐,500元",
			total: "13,000.00, in advance 0.00",
			has:   "2027-06-30",
		},
		"a unit in a footnote": {
			who:   "contract",
			rows:  contract + ";首期,2027-05-31,启动,3;注：金额单位为千元",
			total: "3,000.00, in advance 0.00",
		},
		"a sum in a title": {
			who:   "contract",
			rows:  "合同总价 10 万元;" + contract + ";首期,2027-05-31,启动,100000",
			total: "100,000.00, in advance 0.00",
		},
		"namesakes by their telephones": {
			who:     "owners",
			rows:    "楼栋,房号,建筑面积,业主,电话;1,101,80,王伟,13800000001;1,102,80,王伟,13800000002;1,103,80,王伟,13800000001",
			answers: "phone",
			total:   "2 heads, 240 of 240 m²",
		},
		"a namesake without a number": {
			who:     "owners",
			rows:    owners + ";1,101" + home + "陈一,#0;1,102" + home + "陈一,123456",
			answers: "yes",
			total:   "1 heads, 160 of 160 m²",
		},
		"residents without numbers": {
			who:     "residents",
			rows:    "楼栋,房号,姓名;1,101,王伟;1,102,王伟;1,102,王伟",
			answers: "yes",
			total:   "2 heads, 0 of 0 m²",
		},
		"voters whose numbers are 0": {
			who:   "voters",
			rows:  voters + ",年龄,房号;王伟,0,1组,本地户籍,40,101;王伟,0,1组,本地户籍,50,102",
			total: "2 voters in 1 groups",
		},
		"spaces under an unknown heading": {
			who:   "owners",
			rows:  "楼栋,房号,建筑面积,业主,证件号码,种类;1,101,80,陈一,#0,住宅;1,B1,13,林二,#1,车位",
			total: "1 heads, 80 of 93 m²",
		},
		"spaces in a title": {
			who:     "owners",
			rows:    "车位业主名单;楼栋,房号,建筑面积,业主,证件号码;1,101,80,陈一,#0",
			answers: "all:非住宅",
			total:   "1 heads, 80 of 80 m²",
		},
		"items under the heading of another column": {
			who:   "list",
			rows:  "负面清单;序号,工作内容;1,招商引资",
			total: "negative",
			has:   "Title:招商引资",
		},
		"a list of one column": {
			who:   "list",
			rows:  "负面清单;事项;招商引资",
			total: "negative",
			has:   "Title:招商引资",
		},
		"a kind with a comma": {
			who:     "voters",
			rows:    voters + ";陈一,#0,1组,人在外地，户在这里;林二,#1,1组,人在外地，户在这里",
			answers: "~本地户籍",
			total:   "2 voters in 1 groups",
		},
		"a kind as a sentence": {
			who:   "voters",
			rows:  voters + ";陈一,#0,1组,户籍不在本社区，在本社区居住一年以上",
			total: "1 voters in 1 groups",
			has:   "Kind:resident",
		},
		"a sentence that names no kind": {
			who:     "voters",
			rows:    voters + ";陈一,#0,1组,户籍在本社区外",
			answers: "非户籍常住",
			total:   "1 voters in 1 groups",
			has:     "Kind:resident",
		},
		"a sentence that denies the community": {
			who:     "voters",
			rows:    voters + ";陈一,#0,1组,户籍在本地不在本社区",
			answers: "非户籍常住",
			total:   "1 voters in 1 groups",
			has:     "Kind:resident",
		},
		"a title with two lists": {
			who:     "list",
			rows:    "社区职责和协助事项;序号,事项;1,调解纠纷",
			answers: "all:职责",
			total:   "duty",
		},
		"a resettled estate": {
			who:     "households",
			rows:    "住址,户主,户籍地址;惠民搬迁新居1栋101室,陈一,示例县搬迁村8号;惠民搬迁新居1栋102室,林二,搬迁至示例小区",
			answers: "none",
			total:   "1 heads, 0 of 0 m²",
		},
		"a price and a sum": {
			who:   "contract",
			rows:  contract + ",;,,,单价,合价;首期,2027-05-31,启动,50,5000",
			total: "5,000.00, in advance 0.00",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var g grid
			for row := range strings.SplitSeq(
				strings.NewReplacer("#0", card(0), "#1", card(1), "#2", card(2)).Replace(test.rows), ";",
			) {
				g = append(g, strings.Split(row, ","))
			}
			got := importers[test.who].answered(t, g.csv(t), strings.Fields(test.answers)...)
			require.Equal(t, test.total, got.total, "%+v", got.Summary)
			require.Contains(t, strings.Join(got.entries, "\n"), test.has)
		})
	}
}
