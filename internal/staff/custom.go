package staff

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/rules/identity"
)

// A custom post is a job title that an administrator defines. Its duties are the built-in roles whose rights it
// carries. This file validates custom posts.

const maxTitle = 20

// findBuiltInRole returns the built-in role that a title names. It also accepts the usual names of administrator,
// operator and auditor.
func findBuiltInRole(title string) (procedure.Role, bool) {
	for _, role := range procedure.GrantableRoles() {
		if identity.SameName(role.Title(), title) {
			return role, true
		}
	}
	role, found := map[string]procedure.Role{
		"系统管理员": procedure.Admin,
		"安全管理员": procedure.Operator,
		"审计员":   procedure.Auditor,
	}[identity.FoldName(title)]
	return role, found
}

// CustomDuties returns the roles that a custom post may carry. It omits administrator, operator and auditor
// (三员分立), because a second person must approve an appointment to those.
func CustomDuties() []procedure.Role {
	return slices.DeleteFunc(procedure.GrantableRoles(), func(r procedure.Role) bool {
		return slices.Contains(procedure.SeparatedRoles(), r)
	})
}

// CheckCustomPost returns c with its title and duties normalized. It refuses a bad or built-in title, and a duty
// not in CustomDuties.
func CheckCustomPost(c record.CustomPost) (record.CustomPost, *procedure.Error) {
	c.Title = strings.Join(strings.Fields(c.Title), "")
	if !strings.ContainsFunc(c.Title, unicode.IsLetter) || utf8.RuneCountInString(c.Title) > maxTitle ||
		len(identity.Parts(c.Title)) != 1 {
		return c, procedure.Errorf(procedure.Invalid, "custom_post.title",
			"请填写单个岗位名称，最多 %d 个字，不得以顿号、逗号并列多个名称。", maxTitle)
	}
	if role, taken := findBuiltInRole(c.Title); taken {
		return c, procedure.Errorf(procedure.Invalid, "custom_post.built_in",
			"「%s」是内置岗位「%s」的名称，可直接任职。自设岗位请使用其他名称。", c.Title, role.Title())
	}

	for _, role := range c.Duties {
		switch {
		case slices.Contains(procedure.SeparatedRoles(), role):
			return c, procedure.Errorf(procedure.Invalid, "custom_post.separated",
				"%s不得作为自设岗位的职责，请在账号中单独任命。系统管理、运行监控、审计须由不同人员担任，任命须经复核。", role.Title())
		case !slices.Contains(procedure.GrantableRoles(), role):
			return c, procedure.Errorf(procedure.Invalid, "custom_post.duty", "未找到职责「%.40s」。", role)
		}
	}

	c.Duties = slices.DeleteFunc(CustomDuties(), func(r procedure.Role) bool { return !slices.Contains(c.Duties, r) })
	return c, nil
}
