package staff

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/rules/identity"
)

// This file compares an imported staff table with the stored appointments, to find the people who seem to have left a
// post. An appointment is one person's post in one unit, and may carry several roles (duties).

// Departure is an appointment that a newer table no longer has, in a unit that the table contains.
type Departure struct {
	ID            string `json:"id" doc:"the id to send in keep_departures"`
	User          string `json:"user"`
	Name          string `json:"name"`
	Unit          string `json:"unit"`
	UnitName      string `json:"unit_name"`
	Post          string `json:"post" doc:"the title of the post"`
	Now           string `json:"now,omitempty" doc:"the place where the table lists the person; absent: nowhere"`
	Twice         bool   `json:"twice,omitempty" doc:"whether one person holds such a post, and the table gives it to another"`
	Successor     string `json:"successor,omitempty" doc:"the login of the person who gets the open work"`
	SuccessorName string `json:"successor_name,omitempty"`
	Stays         bool   `json:"stays,omitempty" doc:"whether ending the appointment needs a second person, so that the import leaves it"`

	Work  []string      `json:"work,omitempty" doc:"the open cases that he has filed in the post, and its open tasks, in words"`
	Posts []record.Post `json:"-"` // one for each duty
}

// appointment identifies a person's built-in or custom post in a unit, whatever its duties.
type appointment struct {
	user string
	unitPost
}

// unitPost is a built-in role or the id of a custom post, in a unit.
type unitPost struct{ unit, post string }

func appointmentOf(p record.Post) appointment {
	if p.Custom != "" {
		return appointment{p.User, unitPost{p.Unit, p.Custom}}
	}
	return appointment{p.User, unitPost{p.Unit, string(p.Role)}}
}

// comparison is what a table says about who is where, to be compared with the stored posts.
type comparison struct {
	compared map[string]bool       // the units whose people the table lists with their titles
	untitled map[string]bool       // the people who have a row without a title, which says nothing of their posts
	worksIn  map[personUnit]bool   // where the table lists a person, or else where he has posts
	firstRow map[string]string     // by login: the unit and the titles of his first row
	leaders  map[unitPost][]string // whom the table makes head or secretary
	listed   map[appointment]bool
	holders  map[unitPost][]string // the logins of listed
	leavers  map[string][]string   // by unit: the folded names of those whom the table lists as having left
}

func newComparison() comparison {
	return comparison{
		compared: map[string]bool{},
		untitled: map[string]bool{},
		worksIn:  map[personUnit]bool{},
		firstRow: map[string]string{},
		leaders:  map[unitPost][]string{},
		listed:   map[appointment]bool{},
		holders:  map[unitPost][]string{},
		leavers:  map[string][]string{},
	}
}

func (c *comparison) noteUnit(row *placedRow) {
	if row.Text(personName) != "" && row.Text(postRoles) != "" {
		c.compared[row.unit.Code] = true
	}
}

func (c *comparison) noteListed(p record.Post) {
	a := appointmentOf(p)
	c.listed[a], c.holders[a.unitPost] = true, record.AppendOnce(c.holders[a.unitPost], p.User)
}

// indexRows indexes where people work and who leads each unit, and marks a second head or secretary of a community.
func (r *reader) indexRows(rows []*placedRow) {
	for _, row := range rows {
		r.worksIn[personUnit{row.user, row.unit.Code}] = true
		r.firstRow[row.user] = cmp.Or(r.firstRow[row.user], row.unit.Name+" "+row.Text(postRoles))
		for _, t := range row.titles {
			role, isBuiltIn := strings.CutPrefix(t.meaning, asBuiltIn)
			if !isBuiltIn || !record.LeadsUnit(procedure.Role(role)) {
				continue
			}
			key := unitPost{row.unit.Code, role}
			r.leaders[key] = record.AppendOnce(r.leaders[key], row.user)
			if first := r.leaders[key][0]; first != row.user && row.unit.Level == procedure.Community {
				row.Doubt(postRoles, "%s的%s已填写%s，导入后两人同时在任",
					row.unit.Name, t.text, r.known.Users[first].Name)
			}
		}
	}
	for _, p := range r.before.Ranks() {
		if r.firstRow[p.User] == "" {
			r.worksIn[personUnit{p.User, p.Unit}] = true
		}
	}
}

// isTakenOver reports whether p is a head's or secretary's post that the table gives to others only.
func (r *reader) isTakenOver(p record.Post) bool {
	given := r.leaders[appointmentOf(p).unitPost]
	return len(given) > 0 && !slices.Contains(given, p.User)
}

func isOfficer(p record.Post) bool { return slices.Contains(procedure.SeparatedRoles(), p.Role) }

// isSideDuty reports whether a role is given by hand beside a job, or to an outsider, so that staff tables do not show
// it. The duties for the district count as that only for a person who is still listed.
func isSideDuty(role procedure.Role, isListed bool) bool {
	switch role {
	case procedure.StreetCounsel, procedure.PurchaseAgent, procedure.PurchaseReview, procedure.ElectionCommittee:
		return true
	case procedure.DepartmentHead, procedure.DepartmentClerk:
		return false
	}
	return isListed && role.IsDistrictRole()
}

// residentsTitle matches the titles of custom posts that residents hold.
var residentsTitle = regexp.MustCompile(
	`业委会|业主委员会|物管会|物业管理委员会|监委|监督委员会|[居村]民代表|楼栋?长|[居村]民小组长`,
)

// isResidentsOffice reports whether an appointment, given as one post for each duty, is one that residents
// hold and not staff.
func (r *reader) isResidentsOffice(posts []record.Post) bool {
	duties := slices.DeleteFunc(slices.Clone(posts), func(p record.Post) bool {
		return p.Role == procedure.Member || p.Role.Own()
	})
	isOfStaff := func(p record.Post) bool { return p.Role != procedure.OwnersCommittee && p.Role != procedure.Witness }
	hasTitle := r.known.Units[posts[0].Unit].Level == procedure.Community &&
		residentsTitle.MatchString(posts[0].Title())
	return hasTitle || (len(duties) > 0 && !slices.ContainsFunc(duties, isOfStaff))
}

// isBeyondTable reports whether the table says nothing about an appointment, because it is a resident's office. The
// table speaks of one only if it lists the holder as having left, or if he is its only holder in the unit and the table
// gives it to another.
func (r *reader) isBeyondTable(posts []record.Post) bool {
	a := appointmentOf(posts[0])
	hasLeft := slices.Contains(r.leavers[a.unit], identity.FoldName(r.known.Users[a.user].Name))
	if hasLeft || !r.isResidentsOffice(posts) {
		return false
	}
	isFellow := func(p record.Post) bool { return p.User != a.user && appointmentOf(p).unitPost == a.unitPost }
	return len(r.holders[a.unitPost]) == 0 || slices.ContainsFunc(r.before.Ranks(), isFellow)
}

// listDepartures sets r.Departures. A person who is still listed in a unit loses a post there only if the table gives
// him a new one, or gives his single post to another: the rest the administrator has added by hand.
func (r *reader) listDepartures() {
	isNew, promoted := map[appointment]bool{}, map[personUnit]bool{}
	for _, p := range r.Posts {
		isNew[appointmentOf(p)], promoted[personUnit{p.User, p.Unit}] = true, true
	}

	var order []appointment
	stored := map[appointment][]record.Post{}
	for _, p := range r.before.Ranks() {
		a := appointmentOf(p)
		if r.compared[p.Unit] && r.known.Own[p.User] && !r.listed[a] && !isOfficer(p) && p.From <= r.known.Today {
			if stored[a] == nil {
				order = append(order, a)
			}
			stored[a] = append(stored[a], p)
		}
	}

	for _, a := range order {
		p, here := stored[a][0], personUnit{a.user, a.unit}
		now, isListed := r.firstRow[p.User]
		d := Departure{
			ID:       p.ID,
			User:     p.User,
			Name:     r.known.Users[p.User].Name,
			Unit:     p.Unit,
			UnitName: r.known.Units[p.Unit].Name,
			Post:     p.Title(),
			Posts:    stored[a],
		}

		d.Successor, d.Twice = r.findSuccessor(d.Posts, isNew)
		isKept := r.untitled[p.User] || (p.Custom == "" && isSideDuty(p.Role, isListed)) ||
			(r.rowUnits[here] && !promoted[here])
		if p.Waits || r.isBeyondTable(d.Posts) || (isKept && !d.Twice) {
			continue
		}

		d.SuccessorName, d.Now = r.known.Users[d.Successor].Name, now
		r.Departures = append(r.Departures, d)
	}

	slices.SortStableFunc(r.Departures, func(a, b Departure) int { return strings.Compare(a.Unit, b.Unit) })
}

// findSuccessor returns who follows the holder of an appointment: the new head of his office, or the only newcomer
// to the post, or else its only listed holder. twice reports that the post is meant for one person and the table
// gives it to another.
func (r *reader) findSuccessor(posts []record.Post, isNew map[appointment]bool) (login string, twice bool) {
	p, post := posts[0], appointmentOf(posts[0]).unitPost
	if head := r.officeHead(p.Unit, p.Office); p.HeadsOffice && head != "" && head != p.User {
		return head, true
	}

	holders := r.holders[post]
	twice = len(holders) > 0 && slices.ContainsFunc(posts, func(p record.Post) bool { return record.LeadsUnit(p.Role) })
	newcomers := slices.DeleteFunc(slices.Clone(holders), func(login string) bool {
		return !isNew[appointment{login, post}]
	})
	switch {
	case len(newcomers) == 1:
		return newcomers[0], twice
	case len(holders) == 1:
		return holders[0], twice
	}

	return "", twice
}
