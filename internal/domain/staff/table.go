// Package staff parses a table of units, people and posts and returns what importing it would add. Of existing
// entries it changes only the contacts, and importing the same table again is idempotent.
package staff

import (
	"strings"
	"unicode/utf16"

	"gongzhi/internal/domain/table"
	"gongzhi/procedure"
)

// MaxBytes is the maximum size of a file.
const MaxBytes = 5 << 20

// The columns, in the order of the spec.
const (
	unitName = iota
	unitCode
	unitLevel
	unitParent
	personName
	personLogin
	postRoles
	postFrom
	postTo
	postTerm
	personPhone
	personMail
	personWorkplace
)

func staffTableSpec() table.Spec {
	return table.Spec{Name: "人员表", Code: "staff", Subject: personName, Limits: table.Limits{File: MaxBytes, Unpacked: 32 << 20, Rows: 3000, Columns: 64}, Columns: []table.Column{
		unitName: {Head: "单位", Also: []string{"单位名称", "所在单位", "工作单位", "部门"}, Kind: table.Label, Max: 80, Required: true, PerSheet: true, Sparse: true,
			Note: "一行写一个人的岗位；只建单位的，姓名以后的各栏空着。", Example: "银杏社区"},
		unitCode: {Head: "单位代码", Also: []string{"单位编码", "机构代码"}, Max: 80, Note: "新单位要写，写一次就够：字母、数字和短横。", Example: "0104"},
		unitLevel: {Head: "单位层级", Also: []string{"层级", "单位类型", "单位类别"}, Kind: table.Word, Words: []string{"区", "区级部门", "街道", "社区"},
			Means: table.Synonyms(map[string]string{"区": "县", "区级部门": "部门", "街道": "镇"}), Note: "新单位要写。", Example: "社区"},
		unitParent:  {Head: "上级单位", Also: []string{"上级", "所属街道"}, Kind: table.Label, Max: 80, Note: "新单位要写：名称或者代码，可以是这张表里的新单位。", Example: "梧桐里街道"},
		personName:  {Head: "姓名", Also: []string{"人员姓名", "名字"}, Kind: table.Name, Max: 50, Note: "已有账号的，要和账号上的一样。", Example: "示例-林杏"},
		personLogin: {Head: "账号", Also: []string{"帐号", "登录名", "用户名"}, Max: 80, Note: "小写字母、数字、点和短横。初始密码由系统生成。", Example: "sq0104.lin"},
		postRoles: {Head: "岗位", Also: []string{"角色", "岗位名称", "职务"}, Kind: table.Label, Several: true, Max: 80, Example: "社区主任",
			Note: "一人几个岗位的，分几行写。列出的以外的岗位照实写，导入时会问它承担什么职责。系统管理、运行监控、审计不能导入。"},
		postFrom: {Head: "任职日期", Also: []string{"任期开始", "开始日期", "任职时间", "任期起"}, Kind: table.Day, Note: "不写就是今天。", Example: "2026-09-01"},
		postTo:   {Head: "任期至", Also: []string{"任期结束", "结束日期", "任期截止", "任期止"}, Kind: table.Day, Note: "不写就是长期。", Example: "2031-08-31"},
		postTerm: {Head: "任期", Also: []string{"任职起止", "任职起止时间", "起止时间", "任期起止"}, Units: []string{"年"}, Kind: table.Day, Extra: true},
		personPhone: {Head: HeadPhone, Also: []string{"手机号", "手机号码", "联系电话", "电话", "电话号码", "联系方式", "移动电话", "联系手机"}, Kind: table.Phone, Max: 80,
			Note: "收短信提醒用。一个人写一次就够；空着的不改原来的。", Example: "13800000000"},
		personMail: {Head: HeadMail, Also: []string{"电子邮箱", "电子邮件", "邮件", "邮件地址", "邮箱地址", "工作邮箱", "企业邮箱", "Email", "E-mail"}, Kind: table.Label, Max: 254,
			Note: "收邮件提醒用。", Example: "lin@example.cn"},
		personWorkplace: {Head: HeadWorkplace, Max: 80, Example: "LinXing",
			Also: []string{"企业微信账号", "企业微信帐号", "企业微信", "企微账号", "政务微信账号", "钉钉账号", "钉钉帐号", "钉钉", "UserID", "员工UserID", "钉钉UserID", "企业微信UserID"},
			Note: "通讯录里的账号（UserID），不是姓名或者昵称。用它可以直接登录，请核对。"},
	}}
}

var levels = map[string]procedure.Level{
	"区": procedure.District, "区级部门": procedure.Department, "街道": procedure.Street, "社区": procedure.Community,
}

// maxDropList is how many characters a drop-down list of a spreadsheet holds.
const maxDropList = 255

// Template returns the empty staff .xlsx. Its list of posts offers CustomDuties, and as many of the custom titles as fit in maxDropList.
func Template(custom ...string) ([]byte, error) {
	var roles []string
	for _, r := range CustomDuties() {
		roles = append(roles, r.Title())
	}
	for _, title := range custom {
		if longer := append(roles, title); len(utf16.Encode([]rune(strings.Join(longer, ",")))) <= maxDropList {
			roles = longer
		}
	}
	s := staffTableSpec()
	s.Columns[postRoles].Words = roles
	return table.Template(s, "xlsx")
}
