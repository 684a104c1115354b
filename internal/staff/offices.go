package staff

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/record"
	"gongzhi/rules/identity"
)

// An office (科室) is a section within a unit, such as a street's finance office. This file reads from the Chinese
// job titles in a staff table in which office each person works, and who heads it.

// unitOfficeKey is one office of one unit.
type unitOfficeKey struct{ unit, office string }

const headTitle = `(主任|科长|股长|所长|站长|队长|处长|部长|(主要)?负责人)`

var (
	// officeInTitle splits a folded title that begins with an office: 党政办主任, 预算科长, 城管办工作人员.
	officeInTitle = whole(`(办公室|.*?[^副](?:办公室|办|科|股|所|室|中心|站|队))((?:常务)?副?(?:` + headTitle +
		`|长)|工作人员|科员|办事员|干事|专干|会计|出纳)(\(.*\))?`)
	// headOfItsOffice matches the title of an office's head without the office. A deputy counts while he is in charge.
	headOfItsOffice = whole(`(科室|部门|办公室|中心)?(` + headTitle + `|长)(\(.*\))?|副.*主持.*`)
)

// readOffice returns the office that a title names, if any, and whether its holder heads the office in which he works.
func (r *reader) readOffice(t *title, row *placedRow) (office string, heads bool) {
	text := strings.TrimPrefix(identity.FoldName(t.written), identity.FoldName(row.unit.Plain().Name))
	if notHeld.MatchString(text) {
		return "", false
	}
	if rest, found := strings.CutPrefix(text, identity.FoldName(row.office)); found && row.office != "" {
		return row.office, headOfItsOffice.MatchString(rest)
	}
	m := officeInTitle.FindStringSubmatch(text)
	if m == nil || m[1] == "科室" || groupName.MatchString(m[1]) || (m[1] == "办公室" && row.office != "") {
		return "", headOfItsOffice.MatchString(text)
	}
	return m[1], headOfItsOffice.MatchString(text[len(m[1]):])
}

// readOffices sets the office of each title of a row. The row's column stands for the first office that a title names,
// since tables shorten it there: 党政综合办公室, 党政办主任.
func (r *reader) readOffices(row *placedRow) {
	own, isNamed := row.office, false
	for _, t := range row.titles {
		office, heads := r.readOffice(t, row)
		if office != "" && !isNamed {
			own, isNamed = cmp.Or(own, office), true
			office = own
		}
		row.placements = append(row.placements, record.Placement{
			Office:      office,
			HeadsOffice: heads && cmp.Or(office, row.office) != "",
		})
	}
	for i := range row.placements {
		p := &row.placements[i]
		p.Office = cmp.Or(p.Office, own)
		if !p.HeadsOffice {
			continue
		}
		key := unitOfficeKey{row.unit.Code, record.OfficeKey(p.Office)}
		if first := r.officeHeads[key]; first != "" && first != row.user {
			row.Doubt(postRoles, "%s已有负责人%s，本行人员不设为负责人", p.Office, r.known.Users[first].Name)
			p.HeadsOffice = false
			continue
		}
		r.officeHeads[key] = row.user
	}
}

// officeHead returns the login of the head whom the table gives to an office, or "".
func (r *reader) officeHead(unit, office string) string {
	return r.officeHeads[unitOfficeKey{unit, record.OfficeKey(office)}]
}

// keepPosts notes that the table lists these posts of one person, and adds the changes of their placements to the
// report. What the table leaves blank stays as it is. The first row that lists an appointment decides.
func (r *reader) keepPosts(posts []record.Post, given record.Placement) {
	for _, p := range posts {
		if r.listed[appointmentOf(p)] || isOfficer(p) {
			continue
		}
		old := p.Placement
		if given.Office != "" {
			staysHead := old.Heads(given.Office) && r.officeHead(p.Unit, given.Office) == ""
			p.Office, p.HeadsOffice = given.Office, given.HeadsOffice || staysHead
		}
		p.Superior = cmp.Or(given.Superior, old.Superior)
		r.noteListed(p)
		if p.Placement == old || p.Waits {
			continue
		}
		if r.Placements == nil {
			r.Placements = map[string]record.Placement{}
		}
		r.Placements[p.ID] = p.Placement
	}
}

// describePlacement adds a row's offices and superior to its result.
func (r *reader) describePlacement(row *placedRow) {
	for _, p := range row.placements {
		if text := p.Describe(r.known.Users[p.Superior].Name); text != "" && !slices.Contains(row.Result, text) {
			row.Result = append(row.Result, text)
		}
	}
}
