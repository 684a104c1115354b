package ballot

import (
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/roll"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
)

// This file defines the columns of the spreadsheet from which a roll, the list of who may vote, is imported. They
// depend on whether owners, households or residents vote.

type field int

// The fields, in the order of the template.
const (
	fieldCode field = iota
	fieldEstate
	fieldBuilding
	fieldStair
	fieldFloor
	fieldRoom
	fieldUse
	fieldArea
	fieldSource
	fieldHolding
	fieldNames
	fieldIDs
	fieldShares
	fieldBuyer
	fieldDeveloper
	fieldDelivered
	fieldVoter
	fieldGuardian
	fieldContact
	fieldHandover
	fieldAddress
	fieldBorn
	fieldAge
	fieldSpace
	fieldSpaceArea
	fields // how many there are
)

// parseUse converts a word of the column 用途 (use of the property). It returns "" for an unknown word.
func parseUse(word string) rules.UnitUse {
	return useOfWord[word]
}

var useOfWord = map[string]rules.UnitUse{
	"住宅":  rules.Residential,
	"非住宅": rules.NonResidential,
	"车位":  rules.Parking,
}

// parseAreaSource converts a word of the column 面积来源 (source of the floor area) to register, survey or contract,
// the three sources in 最高法建筑物区分所有权解释第八条. It returns "" for an unknown word.
func parseAreaSource(word string) string {
	return areaSourceOfWord[word]
}

var areaSourceOfWord = map[string]string{"登记簿": "register", "实测": "survey", "合同": "contract"}

// layout describes the columns of one kind of roll.
type layout struct {
	spec spreadsheet.Spec
	at   [fields]int // the column of each field; -1: this roll has none
}

// newLayout returns the columns of a roll of owners, households or residents, and refuses any other counting.
func newLayout(counting rules.Counting, limits Limits) (layout, error) {
	all := commonColumns()
	code, ids := &all[fieldCode], &all[fieldIDs]
	switch counting {
	case rules.ByOwner:
		addOwnerColumns(&all)
	case rules.ByHousehold:
		code.Note = "户的编号，全表不得重复"
		code.Example = "3-1-201"
		ids.Note = "完整的身份证号码导入时隐去出生日期"
		code.Also, all[fieldGuardian] = append(code.Also, "户号"), spreadsheet.Column{}
		all[fieldNames] = spreadsheet.Column{
			Head:     "户代表",
			Kind:     spreadsheet.Name,
			Required: true,
			Joint:    true,
			Max:      60,
			Note:     "可填写一人，也可填写夫妻二人等多人，每户均计一票",
			Example:  "示例-张一",
			Like:     regexp.MustCompile(`^(住户|业主|居民|产权人|房主)(姓名|名称)?$`),
			Also:     []string{"户代表姓名", "户主", "户主姓名", "代表姓名", "姓名"},
			Rival:    regexp.MustCompile(`[居现]住|使用|代表|` + spreadsheet.TenantText.String()),
		}
	case rules.ByResident:
		code.Note, code.Example = "居民的编号，全表不得重复", "0101-00001"
		ids.Required = true
		ids.Waiver = roll.NoNumbers
		ids.Note = "完整号码用于核对是否为同一人、是否年满十八周岁，核对后隐去出生日期"
		all[fieldNames] = spreadsheet.Column{
			Head:     "姓名",
			Kind:     spreadsheet.Name,
			Required: true,
			Max:      60,
			Note:     "年满十八周岁的居民，一人一行",
			Example:  "示例-张一",
			Also:     []string{"居民姓名", "居民"},
			Like:     regexp.MustCompile(`^(人员|成员|家庭成员|住户)姓名$|^名字$`),
		}
	default:
		return layout{}, refuse(procedure.Invalid, CodeRollCounting, "计票单位“%.20s”无效", string(counting))
	}

	l := layout{
		spec: spreadsheet.Spec{
			Name:     "清册",
			Code:     "roll",
			Limits:   limits,
			Partial:  true,
			Everyone: counting == rules.ByResident,
		},
	}

	l.spec.Opinions = []string{Yes.Label(), Abstain.Label(), "反对", "意见", "建议", "不参加", "放弃"}
	for f, column := range all {
		l.at[f] = -1
		if column.Head != "" {
			column.Shared = counting != rules.ByResident && slices.Contains(homeFields, field(f))
			l.at[f], l.spec.Columns = len(l.spec.Columns), append(l.spec.Columns, column)
		}
	}

	l.spec.Subject = l.at[fieldNames]
	l.spec.Place = []int{l.at[fieldBuilding], l.at[fieldStair], l.at[fieldAddress], l.at[fieldRoom]}
	if counting == rules.ByOwner {
		l.spec.Standing = []string{"业主", "业主本人", "产权人", "权利人", "房主", householdHead}
		l.spec.Unfit = isTenant
		l.spec.Caution = "房屋不列入的，不计入总人数和总面积；业主已变更的，请改为现业主。"
		l.spec.Outcomes = []spreadsheet.Outcome{
			{Label: "尚未交付，由建设单位投票", Column: l.at[fieldDelivered], Text: spreadsheet.No},
			{Label: "尚未售出，由建设单位投票", Column: l.at[fieldDeveloper], Text: spreadsheet.Yes},
		}
	}

	return l, nil
}

// isTenant matches a remark that calls a person a tenant. It does not match if more words follow, as in 租户居住
// ("occupied by a tenant"), which describes the home.
var isTenant = regexp.MustCompile(`(` + spreadsheet.TenantText.String() + `)人?($|\pP)`)

// homeFields are the columns that identify a home and give its weight.
var homeFields = []field{
	fieldCode, fieldBuilding, fieldStair, fieldFloor, fieldRoom, fieldUse, fieldArea, fieldSource, fieldAddress,
}

// addressColumns returns the column indexes of the parts of an address.
func (l *layout) addressColumns() roll.Places {
	return roll.Places{
		Estate:   l.at[fieldEstate],
		Building: l.at[fieldBuilding],
		Stair:    l.at[fieldStair],
		Floor:    l.at[fieldFloor],
		Room:     l.at[fieldRoom],
		Address:  l.at[fieldAddress],
		Exact:    true,
	}
}

// commonColumns returns the columns that every kind of roll has.
func commonColumns() [fields]spreadsheet.Column {
	all := [fields]spreadsheet.Column{
		fieldCode: {
			Head:     "编号",
			Required: true,
			Max:      40,
			Instead:  []string{roll.Room.Head, roll.Address.Head}, // see generateCode
			Also: []string{
				"房屋编号", "房屋编码", "房屋代码", "房产编号", "专有部分编号", "户编号", "居民编号", "人员编号",
			},
		},
		fieldEstate:   roll.Estate,
		fieldBuilding: roll.Building,
		fieldStair:    roll.Stair,
		fieldFloor:    roll.Floor,
		fieldRoom:     roll.Room,
		fieldAddress:  roll.Address,
		fieldIDs:      roll.Document,
		fieldBorn:     roll.Born,
		fieldAge:      roll.Age,
		fieldGuardian: {
			Head:    "监护人",
			Kind:    spreadsheet.Name,
			Several: true,
			Max:     30,
			Also:    []string{"监护人姓名", "法定监护人"},
			Note:    "未成年人或不具有完全民事行为能力的人，由监护人投票",
		},
		fieldContact: {
			Head:    "联系方式",
			Kind:    spreadsheet.Phone,
			Several: true,
			Max:     60,
			Note:    "用于送达材料和上门走访",
			Example: "13800000000",
			Also: []string{
				"联系电话", "电话", "电话号码", "手机", "手机号", "手机号码", "移动电话", "联系手机", "业主电话",
				"业主联系电话", "业主联系方式", "产权人电话",
			},
		},
	}

	all[fieldBuilding].Required, all[fieldBuilding].Note = true, "用于按楼栋统计参与情况"
	all[fieldRoom].Max = 20
	return all
}

// These texts may replace a name in the columns for the owners and for the voter. They mean "unsold" and
// "the owner in person".
const (
	unsoldName = "未售"
	selfName   = "本人"
)

var areaUnits = []string{"平方米", "㎡", "平米", "平方"}

// addOwnerColumns adds the columns that only a roll of owners has.
func addOwnerColumns(all *[fields]spreadsheet.Column) {
	all[fieldCode].Note, all[fieldCode].Example = "专有部分的编号，全表不得重复", "1-1-101"
	all[fieldUse] = spreadsheet.Column{
		Head:     "用途",
		Kind:     spreadsheet.Word,
		Required: true,
		Max:      20,
		Words:    []string{"住宅", "非住宅", "车位"},
		Means:    normalizeUse,
		Note:     "填写住宅、非住宅或车位",
		Example:  "住宅",
		Assume:   "住宅",
		Guess:    guessUse,
		Also: []string{
			"房屋用途", "规划用途", "房屋规划用途", "证载用途", "设计用途", "房屋性质", "房屋类型", "物业类型",
		},
		// A cellar that is registered with its home has no vote, one with a title of its own has
		// (最高法建筑物区分所有权解释第二条).
		Labels: map[string]string{
			"住宅":  "住宅，参与计票",
			"非住宅": "有独立产权登记，按非住宅计票",
			"车位":  "按车位处理",
			"":    "无独立产权登记，不列入清册",
		},
	}

	all[fieldArea] = spreadsheet.Column{
		Head:     "建筑面积（平方米）",
		Kind:     spreadsheet.Amount,
		Required: true,
		Max:      20,
		Units:    areaUnits,
		Note:     "单位为平方米，最多两位小数",
		Example:  "80.00",
		Like: regexp.MustCompile(
			`^(房屋|房产|实测|测绘|产权|产证|合同|登记|证载|确权|专有部分)*总?(建筑)?总?面积(平方米|平米|m2)?$|^建面`,
		),
		Also:      []string{"面积", "房屋建筑面积", "产权面积", "登记面积", "证载面积", "产权建筑面积", "房屋面积"},
		Ambiguous: "费面积",
	}

	all[fieldSource] = spreadsheet.Column{
		Head:     "面积来源",
		Kind:     spreadsheet.Word,
		Required: true,
		Max:      20,
		Words:    []string{"登记簿", "实测", "合同"},
		Note:     "以登记簿为准；未登记的按实测面积，未实测的按合同面积",
		Example:  "登记簿",
		Also:     []string{"面积依据", "面积出处", "建筑面积来源"},
		Assume:   spreadsheet.Absent,
		Waiver:   "未注明，不影响计票",
		Means: spreadsheet.Synonyms(map[string]string{
			"登记簿": "不动产登记簿 不动产权证书 不动产权证 房屋所有权证 房产证 产权证 登记 登记薄 房屋登记簿 产权登记 不动产登记",
			"实测":  "测绘 测绘成果 实测绘 实测面积 实测报告 测绘报告",
			"合同":  "网签合同 买卖合同 购房合同 商品房买卖合同 合同面积",
		}),
	}

	all[fieldHolding] = spreadsheet.Column{
		Head:    "持有方式",
		Kind:    spreadsheet.Word,
		Max:     10,
		Words:   []string{"单独", "共同", "按份"},
		Note:    "填写单独、共同或按份；按份共有的须填写份额",
		Example: "按份",
		Also:    []string{"共有情况", "共有方式", "权利共有情况", "产权共有方式", "共有类型", "所有方式"},
		Means: spreadsheet.Synonyms(map[string]string{
			"单独": "单独所有 个人所有 独有",
			"共同": "共同共有 夫妻共有 夫妻共同共有 共同所有",
			"按份": "按份共有",
		}),
	}

	all[fieldNames] = spreadsheet.Column{
		Head:     "业主姓名",
		Kind:     spreadsheet.Name,
		Several:  true,
		Required: true,
		Max:      600,
		Note:     "多人之间用分号隔开；尚未出售的可以不填",
		Example:  "示例-张一；示例-李二",
		Also: []string{
			"姓名", "业主", "业主名称", "产权人", "产权人姓名", "产权人名称", "权利人", "权利人姓名", "权利人名称",
			"所有权人", "所有权人姓名", "房屋所有权人", "所有人", "房主", "房主姓名", "业主姓名名称",
		},
		Like: regexp.MustCompile(`^(买受人|购房人|购房者|客户|户主|产权所有人|房屋产权人|不动产权利人)(姓名|名称)?$`),
		More: coOwnerHeadings("", "姓名"),
		Means: spreadsheet.Synonyms(map[string]string{
			unsoldName: "未售 未售出 未出售 尚未出售 未销售 待售 在售 库存 开发商 开发商所有 建设单位 建设单位所有",
		}),
	}

	ids := &all[fieldIDs]
	ids.Several = true
	ids.Max = 600
	ids.More = coOwnerHeadings("身份证", "身份证号", "身份证号码",
		"证件号", "证件号码")
	ids.Note = "与姓名一一对应，用分号隔开；完整号码用于核对是否为同一人，核对后隐去出生日期；未填写的，须确认同名业主是否为同一人"
	ids.Example = "990101********0015；990101********0028"

	all[fieldShares] = spreadsheet.Column{
		Head:    "份额",
		Kind:    spreadsheet.Amount,
		Several: true,
		Max:     600,
		Note:    "分数，与姓名一一对应，用分号隔开，合计等于 1",
		Example: "1/2；1/2",
		Also:    []string{"共有份额", "产权份额", "所占份额", "占有份额", "持有份额"},
		More:    coOwnerHeadings("份额"),
	}

	all[fieldBuyer] = spreadsheet.Column{
		Head:    "买受人标识",
		Max:     40,
		Also:    []string{"买受人编号", "业主标识", "买受人代码"},
		Note:    "标识相同的视为同一买受人，其名下各处房屋按一人计算；本列须全部填写或全部留空",
		Example: "K002",
	}

	all[fieldDeveloper] = spreadsheet.YesNo(
		spreadsheet.Column{
			Head:    "建设单位所有",
			Max:     10,
			Note:    "尚未出售的填“是”；建设单位名下各处房屋按一人计算",
			Example: spreadsheet.No,
			Assume:  spreadsheet.No,
			Also: []string{
				"是否建设单位所有", "开发商所有", "是否开发商所有", "是否未售", "未售", "建设单位持有", "销售状态",
				"销售情况", "售出情况",
			},
			Labels: map[string]string{spreadsheet.Yes: "尚未售出，属建设单位所有", spreadsheet.No: "已售出"},
		},
		"未售 未售出 未出售 尚未出售 未销售 待售 在售",
		"已售 已售出 已出售 已销售 售出",
	)

	all[fieldDelivered] = spreadsheet.YesNo(
		spreadsheet.Column{
			Head:    "已交付",
			Max:     10,
			Note:    "已出售但尚未交付的填“否”，由建设单位投票；不填视为已交付",
			Example: spreadsheet.Yes,
			Assume:  spreadsheet.Yes,
			Also: []string{
				"是否交付", "是否已交付", "交付", "交付情况", "交付状态", "是否交房", "已交房", "交房情况", "是否收房",
				"收房情况", "是否交楼", "交楼情况", "交房状态", "交楼状态",
			},
			Labels: map[string]string{spreadsheet.Yes: "已交付，由业主投票", spreadsheet.No: "尚未交付，由建设单位投票"},
		},
		"已交 已收房 已交楼 已交付 已交房 已入住",
		"未交 尚未交付 未收房 未交楼 未交付 未交房",
	)

	all[fieldVoter] = spreadsheet.Column{
		Head:    "投票人",
		Kind:    spreadsheet.Name,
		Max:     30,
		Note:    "共有人推选的一人，须是业主之一；单位业主填经办人",
		Example: "示例-张一",
		Also:    []string{"表决人", "投票代表", "共有人代表", "推选的投票人"},
		Means:   spreadsheet.Synonyms(map[string]string{selfName: "本人 业主 业主本人 户主 户主本人 同业主 产权人"}),
	}

	// Many lists say on which day a home was handed over, and not whether it was.
	all[fieldHandover] = spreadsheet.Column{
		Head:  "交房日期",
		Kind:  spreadsheet.Day,
		Max:   40,
		Extra: true,
		Like:  regexp.MustCompile(`^(实际)?[交收接][房楼付](日期|时间|日)$`),
		Also: []string{
			"交房时间", "交付日期", "交付时间", "实际交付日期", "实际交房日期", "交楼日期", "交楼时间", "收房日期",
			"收房时间", "接房日期", "接房时间", "入伙日期", "入伙时间",
		},
	}

	all[fieldSpace] = spreadsheet.Column{
		Head:  "车位号",
		Max:   20,
		Extra: true,
		Also:  []string{"车位编号", "车位号码", "车库号", "车库编号"},
	}
	all[fieldSpaceArea] = spreadsheet.Column{
		Head:  "车位面积",
		Kind:  spreadsheet.Amount,
		Max:   20,
		Extra: true,
		Units: areaUnits,
		Also:  []string{"车位建筑面积", "车库面积"},
	}
}

// coOwnerHeadings returns the headings of a co-owner's columns: each word for co-owner with each of the endings.
func coOwnerHeadings(endings ...string) (heads []string) {
	for _, who := range []string{"共有人", "共有权人", "共有产权人", "共同产权人", "其他产权人", "其他共有人"} {
		for _, ending := range endings {
			heads = append(heads, who+ending)
		}
	}
	return heads
}

var (
	uses = spreadsheet.Synonyms(map[string]string{
		"住宅": "住宅 成套住宅 普通住宅 商品住宅 住宅用房 非成套住宅 城镇住宅 普通住房 自用住宅 住宅用途 住房 居住 别墅 公寓 住宅公寓",
		"非住宅": "非住宅 商业 商业用房 商铺 店铺 商业服务 商服 商业服务用房 批发零售 办公 办公用房 写字楼 商务办公 非居住 商住 商住两用 商住用房 商住楼 住商 " +
			"酒店式公寓 商务公寓 厂房 工业 门面 门面房 店面 底商 网点 商业网点 酒店 幼儿园 会所",
		"车位": "车位 车库 地下车位 停车位 机动车位 地下车库 机动车停车位 车库车位 人防车位 产权车位 地上车位 地面车位",
	})
	// landUse is what a certificate of title says of the land, before what it says of the building:
	// 城镇住宅用地/成套住宅.
	landUse = regexp.MustCompile(`^[^/]+地/`)
)

// normalizeUse maps a synonym in the column 用途 to 住宅, 非住宅 or 车位. It ignores a prefix that names the land's
// use, such as 城镇住宅用地/.
func normalizeUse(text string) string {
	if strings.Contains(text, "/") {
		text = landUse.ReplaceAllString(text, "")
	}
	return uses(text)
}

// dwelling is a kind of home: 高层住宅, 经济适用住房.
var dwelling = regexp.MustCompile(
	`^[^不非商]*(住宅|住房|洋房|别墅|安置房|房改房|适用房|回迁房|商品房)$|^([多高跃]层|小高层|复式)$`,
)

// guessUse suggests 住宅 for a kind of home. A title suggests nothing: 业主车位表 may list homes with their spaces.
func guessUse(head, text string) string {
	if head != "" && dwelling.MatchString(text) {
		return "住宅"
	}
	return ""
}

// Template returns an empty roll to fill in and import. format is "xlsx" or "csv".
func Template(c rules.Counting, format string) ([]byte, error) {
	l, err := newLayout(c, DefaultLimits())
	if err != nil {
		return nil, err
	}
	return spreadsheet.Template(l.spec, format)
}
