package vacancy

import (
	"regexp"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Two departments direct a district's elections, but have no task in most of them, and so would see hardly any. This
// file advises the posts with which they see all, and proposes people for those posts from the staff.

// ProposedHolder is a person who is proposed for a vacant post.
type ProposedHolder struct {
	User  string        `json:"user"`
	Name  string        `json:"name"`
	Posts []record.Post `json:"posts" doc:"the person's posts in the department for which the post is advised"`
}

// electionReader is a post that sees all elections, with the department that needs it.
type electionReader struct {
	role       procedure.Role
	department *regexp.Regexp // matches the department's name
	why        string
}

var electionReaders = []electionReader{
	{
		role:       procedure.DistrictReader,
		department: regexp.MustCompile(`社会工作部|社工部`),
		why:        "区委社会工作部等指导换届的部门凭此岗位查看全区的换届进度和结果，否则只能看到本部门经办过的。该岗位可查看全区各类办件，无办理权限",
	},
	{
		role:       procedure.Organisation,
		department: regexp.MustCompile(`组织部`),
		why:        "组织部门凭此岗位查看全区的换届进度和结果，否则只能看到本部门经办过的。该岗位可查看全区各类办件，并办理党建事项的区级备案",
	},
}

// electionOffice matches the names of the offices (科室) that deal with the communities' elections.
var electionOffice = regexp.MustCompile(`基层|社区|政权|治理|组织|党建`)

// AdviseElectionReaders returns needs with the posts that see all elections of the district. staff are the district's
// people with their present posts, and districtRoles are the roles that see all its cases. A street that stands alone
// needs no such post.
func (r *Roster) AdviseElectionReaders(
	needs []PostNeed, staff []record.User, districtRoles []procedure.Role,
) []PostNeed {
	if len(r.Units(procedure.District)) == 0 {
		return needs
	}

	for _, reader := range electionReaders {
		advice := r.adviseReader(reader, staff, districtRoles)
		i := slices.IndexFunc(needs, func(n PostNeed) bool { return n.Role == reader.role })
		if i < 0 {
			needs = append(needs, advice)
			continue
		}
		needs[i].Why, needs[i].Proposed = advice.Why, advice.Proposed // a stage needs the post too
	}
	return needs
}

// adviseReader returns the need for one post. The post counts as filled if somebody holds it, or if those of the
// department who would be proposed see the district through other posts.
func (r *Roster) adviseReader(reader electionReader, staff []record.User, districtRoles []procedure.Role) PostNeed {
	var proposed []ProposedHolder
	isHeld, departmentSeesAll := false, false
	for _, person := range staff {
		isHeld = isHeld || slices.ContainsFunc(person.Posts, func(p record.Post) bool { return p.Role == reader.role })
		seesAll := slices.ContainsFunc(person.Posts, func(p record.Post) bool {
			return slices.Contains(districtRoles, p.Role)
		})
		posts := slices.DeleteFunc(slices.Clone(person.Posts), func(p record.Post) bool {
			unit := r.all[p.Unit]
			return unit.Level != procedure.Department || !reader.department.MatchString(unit.Name)
		})

		switch {
		case !slices.ContainsFunc(posts, directsElections):
		case seesAll:
			departmentSeesAll = true
		default:
			proposed = append(proposed, ProposedHolder{User: person.ID, Name: person.Name, Posts: posts})
		}
	}

	need := PostNeed{
		Role:     reader.role,
		RoleName: reader.role.Title(),
		For:      []string{"查看全区换届"},
		Filled:   isHeld || (departmentSeesAll && len(proposed) == 0),
		Later:    true,
		Advised:  true,
		Why:      reader.why,
		Text:     "已有人员可查看全区换届",
		Vacant:   []VacantUnits{},
	}
	if !need.Filled {
		need.Text, need.Proposed = "本区尚未任命"+need.RoleName, proposed
	}
	return need
}

// directsElections reports whether a post heads its department, or an office that deals with elections.
func directsElections(p record.Post) bool {
	return record.LeadsUnit(p.Role) || (p.HeadsOffice && electionOffice.MatchString(p.Office))
}
