package table

import "regexp"

// Text that the Spec has no column for may still change the result: 备注 says that somebody has died, a sheet holds those who have sold.
// The user is asked unless it is known to be harmless. These patterns only select a question; they never decide what a row means.
var (
	// harmlessHeading are the headings of columns that say nothing about whether or how a row counts.
	harmlessHeading = regexp.MustCompile(`^(序号?|编号|no|id|性别|民族|籍贯|学历|文化程度|专业|职业|职称|职级|工作单位|政治面貌|是否(中共)?党员|婚姻(状况)?|` +
		`户型|房型|朝向|结构|建筑结构|装修(情况)?|(套内|分摊|公摊|使用|土地)(建筑)?(面积.*|m2|平方米)?|.*(缴费|物业费|欠费|车牌).*|(不动产权?|产权|房产)?证书?号|.*(电话|手机|邮箱|微信|联系方式).*|` +
		`(家庭|户籍|通讯|通信|联系|居住|详细|现)?(住址|地址)|(房屋)?坐落|证件(类型|种类|名称)|(本人)?签[名字]|照片|血型|兵役状况|服务处所|数据来源|登记方式|科室|编制(类型)?|分管工作|领域|办理时限|紧急联系人|户主姓名|责任人|资金来源|` +
		`数量|(计量|金额|货币)?单位|单价.*|规格|税率|比例|付款比例|` +
		`(所属|所在)?(区县?|街道|乡镇|社区|网格|(居民)?小组)|网格员|楼长|(录入|经办|登记)人|出生(日期|年月日?)|年龄|` +
		`(更新|制表|填表|录入|打印|导出|创建|修改|发证|签约|合同|购房|登记|推选|入党|参加工作)(日期|时间))$`)
	// placeHeading is a harmless heading whose column may tell homes of one number apart.
	placeHeading = regexp.MustCompile(`(区|街道|社区|网格|小组)$`)
	// neutralTitle is the name of a sheet or section that only divides a table: by place, by unit, by stage or by number.
	neutralTitle = regexp.MustCompile(`^(?i:sheet|table|page|工作表|表格?|附[表件])?([-\s0-9A-Za-z#第一二三四五六七八九十东西南北中上下]*` +
		`(号?楼|栋|幢|座|单元|层|(居民|村民)?小?组|网格|片|页|期|批|阶段|季度|半年|年度?|部分)?){1,3}$|(社区|街道|镇|局|委员会|办公室)$|` +
		`^(在册|在职|在岗|现有|全部|全体|正式|户籍|常住)?(业主|住户|居民|选民|人员|房屋|数据)?(清册|名册|花名册|名单|明细|信息|登记|汇总|总)?表?$`)
	// alarmingText matches a text that suggests that its row does not count. Each gets its own question, in any column.
	alarmingText = regexp.MustCompile(`死亡|已故|已亡|亡故|身故|病故|去世|过世|离世|逝世|殁|(^|[（(])[故亡]($|[)）])|拆除|有误|不在本|注销|销户|迁出|迁走|迁往|搬走|搬离|搬迁|过户|卖给|已卖|转让|空挂|不予|剥夺|剥权|服刑|(无|没有)(选举|表决|投票)权|` +
		`未成年|未满|不参[加选]|租户|租客|承租|未交[付房]|未售|未出售|离职|辞职|调离|调出|免职|作废|取消|删除|废止|撤销`)
	// cancelledText matches the words that get a question even within free text.
	cancelledText = regexp.MustCompile(`已经?(废止|取消|作废|收回|撤销|删除)`)
	// affirmingText is a text that says no more than that the row counts.
	affirmingText = regexp.MustCompile(`^(业主|业主本人|本人|户主|产权人|权利人|正常|在住|自住|常住|健在|在职|在岗|有效|已售|已交付|已交房|已入住|已登记|已核实|中国|健康|良好)$`)
	// flagHeading is the heading of a column whose numbers are codes for words.
	flagHeading = regexp.MustCompile(`是否|有无|状态|标记|标志|备注`)

	maskedNumber = regexp.MustCompile(`^[0-9]{3,6}\*{4,}[0-9]{2,3}[0-9Xx]$`)
	longNumber   = regexp.MustCompile(`[0-9]{14,17}[0-9Xx]`)
	twoYears     = regexp.MustCompile(`(19|20)[0-9]{2}\D.*(19|20)[0-9]{2}(\D|$)`)
	plainNumber  = regexp.MustCompile(`^[-+0-9.,:/ ]*[0-9][-0-9.,:/ %A-Za-z]*$`)
)
