package elections

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/test/sim"
)

// The offices of a residents' committee, and the modes of its election, as the API spells them.
const (
	officeChair  = "chair"
	officeVice   = "vice_chair"
	officeMember = "member"
	officeWoman  = "woman_member" // a member's seat that only a woman can have

	modeVoters     = "all_voters"
	modeHouseholds = "household_reps"
	modeDelegates  = "resident_reps"
)

var (
	committeeOffices = []string{officeChair, officeVice, officeMember}
	electionModes    = []string{modeVoters, modeVoters, modeHouseholds, modeDelegates}
	// seatFields are the fields of a form that say how many seats each office has.
	seatFields = map[string]string{officeChair: "chairs", officeVice: "vices", officeMember: "members"}
)

// minCommittee is the least number of members (城市居民委员会组织法 art. 8).
const minCommittee = 5

// elector is an adult resident. Names repeat; the home is his alone.
type elector struct {
	name, id, home string
	woman          bool
	user           string // his account, if he holds a post
}

func (p *elector) sex() string {
	if p.woman {
		return "female"
	}
	return "male"
}

// committeeSeat is somebody in an office.
type committeeSeat struct {
	Name    string
	Office  string
	Sitting bool // since before a by-election
}

// electionCommunity is what is true of a community between its cases.
type electionCommunity struct {
	code      string
	residents []*elector
	rolls     map[string]int // size of the last published roll, by mode

	electedHere bool // its committee was elected in a case of this world
	mode        string
	seats       map[string]int // by office
	members     []committeeSeat
	women       map[string]bool // by plain name, of everybody who has stood or was written in
	deceased    []string        // former members
}

// electionCommunityOf generates a community's residents when it is first asked for. Its officials are among them.
func electionCommunityOf(w *sim.World, code string) *electionCommunity {
	key := "election " + code
	if m, ok := w.Memory[key].(*electionCommunity); ok {
		return m
	}

	m := &electionCommunity{code: code, rolls: map[string]int{}, women: map[string]bool{}}
	for _, a := range w.Holders(code, "") {
		if !slices.ContainsFunc(m.residents, func(p *elector) bool { return p.user == a.User }) {
			m.add(w, a.Name).user = a.User
		}
	}

	for range w.Between(50, 110) {
		name := w.PersonName()
		if len(m.residents) > 0 && w.Chance(4) {
			name = sim.Pick(w, m.residents).name
		}
		m.add(w, name)
	}

	m.residents = sim.Shuffled(w, m.residents)
	w.Memory[key] = m
	return m
}

// add makes a resident, with an identity number (GB 11643) of a region that does not exist.
func (m *electionCommunity) add(w *sim.World, name string) *elector {
	n, woman := len(m.residents), w.Chance(45)
	serial := 2 * n
	if !woman {
		serial++
	}

	// the community's code serves as month and day
	id, sum := fmt.Sprintf("990101%d%s%03d", 1950+n%50, m.code, serial), 0
	for i, r := range id {
		sum += int(r-'0') * (1 << (len(id) - i) % 11)
	}

	p := &elector{
		name:  name,
		id:    id + string("10X98765432"[sum%11]),
		home:  fmt.Sprintf("%d-1-%d", 1+n/10, 101+n%10),
		woman: woman,
	}

	m.residents = append(m.residents, p)
	return p
}

// eligible are those who vote in a mode.
func (m *electionCommunity) eligible(mode string) []*elector {
	share := map[string]int{modeVoters: 100, modeHouseholds: 70, modeDelegates: 45}[mode]
	return slices.Clone(m.residents[:len(m.residents)*share/100])
}

// listNames returns the names under which people are listed as representatives: a namesake has his home added.
func (m *electionCommunity) listNames(people []*elector) []string {
	names := electorNames(people)
	for i, p := range people {
		if m.hasNamesake(p) {
			names[i] += "（" + p.home + "）"
		}
	}
	return names
}

func (m *electionCommunity) hasNamesake(p *elector) bool {
	return slices.ContainsFunc(m.residents, func(o *elector) bool {
		return o != p && plainName(o.name) == plainName(p.name)
	})
}

// sits tells whether somebody is on the committee.
func (m *electionCommunity) sits(name string) bool { return seatOf(m.members, name) != nil }

func (m *electionCommunity) leave(name string) {
	m.members = slices.DeleteFunc(m.members, func(s committeeSeat) bool { return samePerson(s.Name, name) })
}

// vacant is how many seats of an office nobody has.
func (m *electionCommunity) vacant(office string) int {
	return m.seats[office] - seatsTaken(m.members, office)
}

func seatOf(seats []committeeSeat, name string) *committeeSeat {
	if i := slices.IndexFunc(seats, func(s committeeSeat) bool { return samePerson(s.Name, name) }); i >= 0 {
		return &seats[i]
	}
	return nil
}

func seatsTaken(seats []committeeSeat, office string) (n int) {
	for _, s := range seats {
		if plainOffice(s.Office) == office {
			n++
		}
	}
	return n
}

func plainOffice(office string) string {
	if office == officeWoman {
		return officeMember
	}
	return office
}

// plainName is a name without the spaces that mistypedName puts in.
func plainName(name string) string { return strings.Join(strings.Fields(name), "") }

func samePerson(a, b string) bool { return plainName(a) == plainName(b) }

func hasPerson(names []string, name string) bool {
	return slices.ContainsFunc(names, func(n string) bool { return samePerson(n, name) })
}

// mistypedName is a name with a space in it.
func mistypedName(w *sim.World, name string) string {
	r := []rune(name)
	at := w.Between(1, len(r))
	return string(r[:at]) + sim.Pick(w, []string{" ", "　"}) + string(r[at:])
}

// mistypedCount is a number with a wrong, a doubled or a missing digit.
func mistypedCount(w *sim.World, n int) int {
	return max(sim.Pick(w, []int{n + 1, n - 1, n + 10*w.Between(1, 6), n - 10, n*10 + n%10, n / 10}), 0)
}
