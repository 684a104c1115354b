// Package staff parses a table of units, people and posts and returns what importing it would add. Of existing
// entries it changes only contacts, offices, superiors and, if the user says so, names.
// It lists the posts that the table no longer has. Importing the same table again is idempotent.
package staff

import (
	"regexp"
	"strings"
	"unicode/utf16"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
)

// MaxBytes is the maximum size of a file.
const MaxBytes = 5 << 20

// The columns, in the order of the spec.
const (
	unitName = iota
	unitCode
	unitLevel
	unitParent
	unitStreet
	unitCommunity
	unitDivision
	personName
	personLogin
	postRoles
	postFrom
	postTo
	postTerm
	personPhone
	personMail
	personWorkplace
	unitAndRoles
	unitOffice
	postSuperior
	postLeader
	postLeft
	personOfficePhone
)

func staffTableSpec() spreadsheet.Spec {
	return spreadsheet.Spec{
		Name:        "人员表",
		Code:        "staff",
		Subject:     personName,
		ResultHead:  "导入后的岗位",
		IsPartTitle: isPartTitle,
		Standing:    []string{"在职", "在岗"},
		Unfit:       regexp.MustCompile(`退休$|拟任`),
		Limits:      spreadsheet.Limits{File: MaxBytes, Unpacked: 32 << 20, Rows: 3000, Columns: 64},
		Columns: []spreadsheet.Column{
			unitName: {
				Head:     "单位",
				Also:     []string{"单位名称", "所在单位", "工作单位", "所属单位", "任职单位", "机构", "机构名称"},
				Kind:     spreadsheet.Label,
				Max:      80,
				Required: true,
				Instead:  []string{"街道", "社区", "部门", "科室", "单位及职务"},
				PerSheet: true,
				Sparse:   true,
				Like:     regexp.MustCompile(`^(所[在属]|任职|工作)?(单位|部门|科室|社区|村居?|居委会){1,4}(名称)?$`),
				Guess:    guessUnit,
				Assume:   spreadsheet.Absent,
				Waiver:   "按表格标题确定",
				Note:     "每行填写一人；仅创建单位时，姓名及其后各列留空。",
				Example:  "银杏社区",
			},
			unitCode: {
				Head:    "单位代码",
				Also:    []string{"单位编码", "机构代码"},
				Max:     80,
				Note:    "留空则自动生成。可使用字母、数字和连字符，每个单位填写一次即可。",
				Example: "0104",
			},
			unitLevel: {
				Head:  "单位层级",
				Also:  []string{"层级", "单位类型", "单位类别"},
				Kind:  spreadsheet.Word,
				Words: []string{"区", "区级部门", "街道", "社区"},
				Means: spreadsheet.Synonyms(map[string]string{
					"区":    "县",
					"区级部门": "部门 区直部门 区直单位 区直机关",
					"街道":   "镇 乡 乡镇 镇街 街道办事处",
					"社区":   "村 行政村 村居",
				}),
				Note:    "无法根据名称判断层级时填写。",
				Example: "社区",
			},
			unitParent: {
				Head:    "上级单位",
				Also:    []string{"上级", "所属街道"},
				Kind:    spreadsheet.Label,
				Max:     80,
				Note:    "新社区请填写所属街道。",
				Example: "梧桐里街道",
			},
			unitStreet: {
				Head:  "街道",
				Kind:  spreadsheet.Label,
				Max:   80,
				Extra: true,
				Also: []string{
					"街道名称", "所在街道", "乡镇", "镇街", "街镇", "镇", "镇街道", "街道镇", "乡镇街道", "街道乡镇",
					"所属乡镇", "所属镇街", "所属乡镇街道", "乡镇名称", "镇街名称", "乡镇街道名称", "街道办事处",
				},
			},
			unitCommunity: {
				Head:  "社区",
				Kind:  spreadsheet.Label,
				Max:   80,
				Extra: true,
				Also: []string{
					"社区名称", "所在社区", "所属社区", "工作社区", "任职社区", "村", "村名", "行政村", "行政村名称",
					"村别", "社区名", "居委", "村居", "村社", "村社区", "社区村", "村居名称", "村社区名称",
					"社区村名称", "所在村社区", "所属村社区", "居委会", "居委会名称", "街道社区", "社区科室",
					"科室社区",
				},
			},
			unitDivision: {
				Head:  "部门",
				Also:  []string{"部门名称", "所在部门", "所属部门", "主部门", "1级部门", "一级部门"},
				Kind:  spreadsheet.Label,
				Max:   200,
				Extra: true,
			},
			personName: {
				Head:    "姓名",
				Also:    []string{"人员姓名", "名字", "员工姓名", "工作人员"},
				Kind:    spreadsheet.Name,
				Max:     50,
				Means:   readVacancy,
				Like:    regexp.MustCompile(`.姓名$|^(网格员|联络员|联系人)$`),
				Note:    "已有账号时，须与账号的姓名一致。",
				Example: "示例-林杏",
			},
			personLogin: {
				Head:    "账号",
				Also:    []string{"帐号", "登录名", "用户名", "登录账号"},
				Max:     80,
				Note:    "留空则使用姓名拼音。可使用小写字母、数字、点和连字符。初始密码由系统生成。",
				Example: "sq0104.lin",
			},
			postRoles: {
				Head: "岗位",
				Also: []string{
					"角色", "岗位名称", "职务", "职位", "现任职务", "担任职务", "现职务", "职务岗位", "岗位职务",
					"职务职级",
				},
				More: []string{
					"党内职务", "党组织职务", "行政职务", "居委会职务", "村委会职务", "居委职务", "社区职务",
					"兼任职务", "两委职务",
				},
				Kind:    spreadsheet.Label,
				Several: true,
				Max:     80,
				Example: "社区主任",
				Heads:   isJobTitle,
				Like:    regexp.MustCompile(`^[^原前曾拟上否]*(职务|岗位)$`),
				Note:    "按常用名称填写，多个岗位以顿号分隔。系统管理、运行监控、审计岗位不可导入。",
			},
			postFrom: {
				Head:    "任职日期",
				Also:    []string{"任期开始", "开始日期", "任职时间", "任期起"},
				Kind:    spreadsheet.Day,
				Note:    "默认为当天。",
				Example: "2026-09-01",
			},
			postTo: {
				Head:    "任期至",
				Also:    []string{"任期结束", "结束日期", "任期截止", "任期止"},
				Kind:    spreadsheet.Day,
				Note:    "默认为长期。",
				Example: "2031-08-31",
			},
			postTerm: {
				Head:  "任期",
				Also:  []string{"任职起止", "任职起止时间", "起止时间", "任期起止"},
				Units: []string{"年"},
				Kind:  spreadsheet.Day,
				Extra: true,
			},
			personPhone: {
				Head: HeadPhone,
				Also: []string{
					"手机号", "手机号码", "联系电话", "电话", "电话号码", "联系方式", "移动电话", "联系手机",
				},
				Kind:    spreadsheet.Phone,
				Max:     80,
				Note:    "用于接收短信提醒。每人填写一次即可，留空则不修改。",
				Example: "13800000000",
			},
			personMail: {
				Head: HeadMail,
				Also: []string{
					"电子邮箱", "电子邮件", "邮件", "邮件地址", "邮箱地址", "工作邮箱", "企业邮箱", "Email", "E-mail",
				},
				Kind:    spreadsheet.Label,
				Max:     254,
				Note:    "用于接收邮件提醒。",
				Example: "lin@example.cn",
			},
			personWorkplace: {
				Head:    HeadWorkplace,
				Max:     80,
				Example: "LinXing",
				Also: []string{
					"企业微信账号", "企业微信帐号", "企业微信", "企微账号", "政务微信账号", "钉钉账号", "钉钉帐号",
					"钉钉", "UserID", "员工UserID", "钉钉UserID", "企业微信UserID",
				},
				Note: "通讯录中的账号（UserID），并非姓名或昵称。该账号可用于直接登录，请核对。",
			},
			unitAndRoles: {
				Head:  "单位及职务",
				Kind:  spreadsheet.Label,
				Max:   160,
				Extra: true,
				Also: []string{
					"单位职务", "单位和职务", "单位与职务", "工作单位及职务", "工作单位职务", "所在单位及职务",
					"现任单位及职务", "现工作单位及职务",
				},
			},
			unitOffice: {
				Head: "科室",
				Also: []string{
					"科室名称", "所在科室", "所属科室", "股室", "处室", "内设机构", "科室部门", "部门科室",
				},
				Kind:    spreadsheet.Label,
				Max:     80,
				Several: true,
				More:    []string{"2级部门", "3级部门", "4级部门", "二级部门", "三级部门", "四级部门"},
				Note:    "单位内设科室。岗位为主任、科长、负责人的，视为科室负责人。",
			},
			postSuperior: {
				Head:      "直接上级",
				OverNames: "上级",
				Kind:      spreadsheet.Label,
				Max:       80,
				Extra:     true,
				Also: []string{
					"直属上级", "直接领导", "直属领导", "上级领导", "直接主管", "直属主管", "汇报对象", "上级姓名",
				},
			},
			postLeader: {
				Head: "分管领导",
				Kind: spreadsheet.Label,
				Max:  80,
				Note: "填写姓名。留空则由单位负责人审批。",
				Also: []string{
					"主管领导", "分管负责人", "分管领导姓名", "联系领导", "包联领导", "包片领导", "挂点领导", "分管",
				},
			},
			postLeft: {
				Head:  "离任时间",
				Kind:  spreadsheet.Day,
				Extra: true,
				Also:  []string{"离任日期", "离任年月", "卸任时间", "卸任日期", "退休时间", "退休日期", "退休年月"},
			},
			personOfficePhone: {
				Head:    HeadOfficePhone,
				Also:    []string{"办公室电话", "单位电话", "工作电话", "固定电话", "座机", "座机号码", "分机", "分机号"},
				Kind:    spreadsheet.Label,
				Max:     80,
				Note:    "座机或分机号码。待办超期时显示在「运行监控」。",
				Example: "0571-85001234",
			},
		},
	}
}

var levels = map[string]procedure.Level{
	"区": procedure.District, "区级部门": procedure.Department, "街道": procedure.Street, "社区": procedure.Community,
}

// maxDropList is how many characters a drop-down list of a spreadsheet holds.
const maxDropList = 255

// Template returns the empty staff .xlsx. Its list of posts offers CustomDuties, and as many of the custom titles as
// fit in maxDropList.
func Template(custom ...string) ([]byte, error) {
	roles := slicex.Map(CustomDuties(), procedure.Role.Title)
	for _, title := range custom {
		if longer := append(roles, title); len(utf16.Encode([]rune(strings.Join(longer, ",")))) <= maxDropList {
			roles = longer
		}
	}
	s := staffTableSpec()
	s.Columns[postRoles].Words = roles
	return spreadsheet.Template(s, "xlsx")
}
