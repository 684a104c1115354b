package admin

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// ProcedureGroup is a set of built-in procedures that a district switches on or off together.
type ProcedureGroup struct {
	Key     string `json:"key"`
	Title   string `json:"title"`
	Summary string `json:"summary"`
	InUse   bool   `json:"in_use"`
}

// SetupChange is a partial update of a district's choices.
type SetupChange struct {
	District     string    `json:"district" minLength:"1" maxLength:"32"`
	InUse        *[]string `json:"in_use,omitempty" maxItems:"20" doc:"the keys of all groups that are to be in use"`
	RulesChecked bool      `json:"rules_checked,omitempty" doc:"whether the district starts with the rules as they are"`
	rest.Revised
}

// groupsOf returns the groups, each with whether setup uses it. Their keys are the values of cases.Service.Groups.
func groupsOf(setup record.DistrictSetup) []ProcedureGroup {
	groups := []ProcedureGroup{
		{Key: "admission", Title: "社区工作准入", Summary: "部门需社区协助工作的，须先申请准入"},
		{Key: "polls", Title: "居民表决", Summary: "改造事项、居民公约"},
		{Key: "elections", Title: "两委换届", Summary: "选举、补选、罢免"},
		{Key: "purchases", Title: "购买服务", Summary: "采购、合同、公益创投"},
	}
	for i, g := range groups {
		groups[i].InUse = setup.Uses(g.Key)
	}
	return groups
}

// newDistrictSetup returns the choices of a district that is created in the browser: only the first group is in use.
func newDistrictSetup() record.DistrictSetup {
	setup := record.DistrictSetup{Unconfirmed: true}
	setup.Unused = slicex.Map(groupsOf(setup)[1:], func(g ProcedureGroup) string { return g.Key })
	return setup
}

// describeGroupsInUse lists the titles of the groups that setup uses.
func describeGroupsInUse(setup record.DistrictSetup) string {
	titles := slicex.FilterMap(groupsOf(setup), func(g ProcedureGroup) (string, bool) { return g.Title, g.InUse })
	return cmp.Or(strings.Join(titles, "、"), "仅本区自定义事项")
}

// proceduresInUse returns the procedures that a district can file and has not switched off.
func (s *Service) proceduresInUse(district string, setup record.DistrictSetup) []procedure.Procedure {
	return slices.DeleteFunc(slices.Clone(s.Cases.Catalog()), func(p procedure.Procedure) bool {
		return !p.IsOfferedIn(district) || !setup.Uses(s.Cases.Groups[p.Kind])
	})
}

// changeSetup stores which groups a district uses, or that it has checked its rules. It audits a change of the groups.
func (s *Service) changeSetup(ctx context.Context, in *rest.Body[SetupChange]) (*rest.Done, error) {
	district, err := findDistrict(administeredDistricts(ctx), in.Body.District)
	if err != nil {
		return nil, err
	}

	setup, err := s.Reader.DistrictSetup(ctx, district.Code)
	if err != nil {
		return nil, err
	}
	before, stored := describeGroupsInUse(setup), rest.RevisionOfSet(setup.Unused)

	setup.RulesChecked = setup.RulesChecked || in.Body.RulesChecked
	if in.Body.InUse != nil {
		setup.Unconfirmed = false
		if setup.Unused, err = groupsOtherThan(*in.Body.InUse); err != nil {
			return nil, err
		}
	}

	if err := in.Body.Check(stored, rest.RevisionOfSet(setup.Unused)); err != nil {
		return nil, err
	}

	entry := record.AuditEntry{
		Kind:  record.AuditUnit,
		What:  "开通或者关闭事项",
		Thing: district.Code,
		Name:  district.Name,
		Area:  district.Path,
	}

	if after := describeGroupsInUse(setup); after != before {
		entry.Changes = []record.AuditChange{{Name: "开通的事项", Before: before, After: after}}
	}
	return &rest.Done{}, s.People.SaveDistrictSetup(ctx, district.Code, setup, entry)
}

// groupsOtherThan returns the keys of the groups that are not among keys. It refuses an unknown key.
func groupsOtherThan(keys []string) ([]string, error) {
	all := slicex.Map(groupsOf(record.DistrictSetup{}), func(g ProcedureGroup) string { return g.Key })
	for _, key := range keys {
		if !slices.Contains(all, key) {
			return nil, procedure.Invalidf("setup.group", "未找到事项类别「%.40s」。", key)
		}
	}
	return slices.DeleteFunc(all, func(key string) bool { return slices.Contains(keys, key) }), nil
}
