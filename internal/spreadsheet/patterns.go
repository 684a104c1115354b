package spreadsheet

import (
	"regexp"
	"strings"

	"gongzhi/rules/pattern"
)

// Text outside the expected columns may show that a row should not be imported. For example, a remark (备注) says
// that somebody has died, or a sheet lists owners who have sold. These patterns recognise such Chinese wording, and
// shape.go finds the rows that stand out in a column. The patterns only choose whether the user gets a question, a
// mark on the row or a summary. They never decide what a row means.
var (
	deathText = regexp.MustCompile(`死亡|已故|已亡|亡故|身故|病故|去世|过世|离世|逝世|殁`)
	// goneText matches death, departure and lost rights, whatever else the text says.
	goneText = pattern.MustCompile(deathText.String() +
		`|(^|[（(])[故亡]($|[)）])|户.*注销|销户|迁出|迁走|迁往|搬走|搬离|搬迁|(过户|转让|卖)给|已卖|空挂|` +
		`剥夺|剥权|服刑|(无|没有)(选举|表决|投票)权|未交[付房]|未售|未出售|离职|辞职|调离|调出|免职`)
	// withdrawnText matches the words that may also be said of an item in a list.
	withdrawnText = pattern.MustCompile(`注销|有误|不予|作废|取消|删除|废止|撤销`)
	// alarmingText matches a text that suggests that its row does not count.
	alarmingText = pattern.MustCompile(goneText.String() + `|` + withdrawnText.String() +
		`|已拆除|拆除$|不在本|过户|转让|未成年([^人]|人?$)|未满|不参[加选]`)
	// movingText matches the words of goneText for moving away, which are also said of objects. thingText matches
	// such objects, wishText the start of a request, and wishHeading the heading of a column of requests.
	movingText  = regexp.MustCompile(`[搬迁][走离出往迁]`)
	thingText   = regexp.MustCompile(`杂物|垃圾|废品|物品|家具|建材|车辆?|[桶箱柜摊棚杆桩]|基站|变压器`)
	wishText    = regexp.MustCompile(`请|希望|要求|建议|呼吁|能否|尽快|咨询|询问`)
	wishHeading = regexp.MustCompile(`诉求|建议|需求|反映|投诉`)
	// resettledEstate matches a place name that alarmingText would mistake for a move, such as 幸福搬迁小区 (Xingfu
	// resettlement estate).
	resettledEstate = regexp.MustCompile(`搬迁([^\P{Han}至到往去]{0,2}(小区|社区|家园|安置|[楼苑园点区房村街路巷])|[^\P{Han}至到往去]{0,4}[0-9]+[栋幢号#-])`)
	// TenantText matches a tenant, who has no vote among owners.
	TenantText = pattern.MustCompile(`租户|租客|承租`)
	// leavingText matches the less certain words for a departure.
	leavingText = regexp.MustCompile(`走了|失踪|移民|外迁|迁至|[在回][^\P{Han}本]+(参选|参加选举)`)
	// countingText matches a value that speaks of whether its row counts, and countingHeading such a heading.
	countingText = regexp.MustCompile(leavingText.String() +
		`|不[算计列属]|非本[人户]|资格$|原籍|无效|退出$|[放自]弃|(^|已经?)出售|出售给|售出|重复|另行`)
	countingHeading = regexp.MustCompile(`(是否|有无).*((资格|选[民举]?|表决)权?$|有效|售|列入|计入|在职|在岗|在册|健在)|^(选民|选举|参选|表决|投票)?(资格|权)$`)
	// inForceText says that a row counts, and so suggests that rows with other values in its column do not.
	inForceText = regexp.MustCompile(`^(有效|在册|健在|已售)$`)
	// cancelledText matches the words that get a question even within free text.
	cancelledText = regexp.MustCompile(`已经?(废止|取消|作废|收回|撤销|删除)`)
	// affirmingText is a text that says no more than that the row counts.
	affirmingText = regexp.MustCompile(`^(业主|业主本人|本人|户主|产权人|权利人|正常|在住|自住|常住|健在|在职|在岗|有效|已售|已交付|已交房|已入住|已登记|已核实|中国|健康|良好)$`)
	// flagHeading is the heading of a column whose numbers are codes for words, and remarkHeading that of a
	// column of free remarks.
	flagHeading   = regexp.MustCompile(`是否|有无|状态|标记|标志|备注`)
	remarkHeading = regexp.MustCompile(`[备附]注|说明|^(其他)?(情况)?$`)
	// changeText is a remark that says that somebody or something has gone, or that its row is no home. It marks its
	// row in any column.
	changeText = regexp.MustCompile(`已[售迁调离停免]|[拍转]卖|卖[了掉出房]|撤|退房|换人|借调|回老家|网签|不再|不是|收回|[未才]收房|查封|别处|(^[^未本]*[地区处外位]|[^未]在[^本]+)登记|合并|并入|^含?(车[位库]$|储藏)|商铺|用房`)
	// checkHeading is the heading of the result of a check, or of a fact on which a vote depends.
	checkHeading = regexp.MustCompile(
		`([审查验]|[审复]核|结果|结论|意见|认定|确认)(情况|状态)?$|^[审核查].$|人员状态|去向$|国籍|变更|^票数`,
	)
	// otherMeasure is the heading of an amount that is a part of another, or serves another purpose:
	// 套内面积 beside 建筑面积.
	otherMeasure = regexp.MustCompile(
		`套内|[分公]摊|专有建筑|使用|土地|宗地|车|储|地下|阳台|预测|费|暖|其中|单价|[已未]付`,
	)
	// neutralTitle is the name of a sheet or section that only divides a table: by place, by unit, by
	// stage or by number.
	neutralTitle = regexp.MustCompile(
		`^(?i:sheet|table|page|工作表|表格?|附[表件])?([-\s0-9A-Za-z#第一二三四五六七八九十东西南北中上下]*` +
			`(号?楼|栋|幢|座|单元|层|(居民|村民)?小?组|网格|片|页|期|批|阶段|季度|半年|年度?|部分)?){1,3}$|(社区|街道|镇|局|委员会|办公室|部门|机关|单位)$|` +
			`^(在册|在职|在岗|现有|全部|全体|正式|户籍|常住)?(业主|住户|居民|选民|人员|房屋|数据)?(清册|名册|花名册|名单|明细|信息|登记|汇总|总)?表?$`,
	)

	maskedNumber = regexp.MustCompile(`^[0-9]{3,6}\*{4,}[0-9]{2,3}[0-9Xx]$`)
	longNumber   = regexp.MustCompile(`[0-9]{14,17}[0-9Xx]`)
	twoYears     = regexp.MustCompile(`(19|20)[0-9]{2}\D.*(19|20)[0-9]{2}(\D|$)`)
	plainNumber  = regexp.MustCompile(`^[-+0-9.,:/ ]*[0-9][-0-9.,:/ %A-Za-z]*$`)
)

// isAlarming reports whether a text suggests that its row does not count.
func isAlarming(text string) bool { return alarmsInAnyTable(text) || TenantText.MatchString(text) }

// alarmsInAnyTable reports whether a text speaks of death, departure or lost rights.
func alarmsInAnyTable(text string) bool {
	if strings.Contains(text, "搬迁") && !strings.Contains(text, "已搬迁") {
		text = resettledEstate.ReplaceAllString(text, "")
	}
	return alarmingText.MatchString(text)
}

// maskNumbers hides the days of birth in the identity numbers of a text.
func maskNumbers(text string) string {
	return longNumber.ReplaceAllStringFunc(text, func(n string) string { return n[:6] + "********" + n[len(n)-4:] })
}

// excerpt is Shorten for a text that a question quotes. It masks identity numbers.
func excerpt(text string) string {
	return Shorten(maskNumbers(strings.Join(strings.Fields(text), " ")))
}
