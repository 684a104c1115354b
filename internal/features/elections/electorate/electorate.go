// Package electorate keeps the voters' roll (选民名单) of an election: who may vote, read from the tables that people bring, corrected person by
// person, and settled before anybody votes. How somebody voted never comes here.
package electorate

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/identity"
	"gongzhi/procedure"
)

// Kind is why somebody may vote in a community (城市居民委员会组织法 art. 16).
type Kind string

// The kinds.
const (
	Local    Kind = "local"    // household registered here
	Resident Kind = "resident" // registered elsewhere, lives here
	Worker   Kind = "worker"   // community worker, registered elsewhere
)

var kindWords = map[Kind]string{Local: "本地户籍", Resident: "非户籍常住", Worker: "社区工作者"}

// Label is the kind in Chinese.
func (k Kind) Label() string { return kindWords[k] }

// Elector is one person on the roll. The day of birth is looked at when the roll is read, and not kept.
type Elector struct {
	No    string `json:"no"`   // 0001
	Name  string `json:"name"` // as written
	ID    string `json:"id"`   // masked
	Group string `json:"group"`
	Home  string `json:"home,omitempty"` // 3-1-201
	Kind  Kind   `json:"kind"`
	Traits
	Prints
}

// Prints are the digests by which a person is found on two rolls. They need a key, and tell nobody a number.
type Prints struct {
	Number string `json:"number,omitempty" hidden:"true"` // of the complete number; empty: it was masked
	Shown  string `json:"shown,omitempty" hidden:"true"`  // of the name and of what a masked number shows
}

// printed makes the digests of a person.
func printed(key identity.Key, name string, n identity.Number) Prints {
	p := Prints{Shown: key.Digest("shown", identity.FoldName(name), n.Shown())}
	if n.Complete() && n.Hidden() != "" {
		p.Number = key.Digest("number", n.Hidden())
	}
	return p
}

// Same tells whether two entries are one person, as far as their numbers tell.
func (p Prints) Same(o Prints) bool {
	if p.Number != "" && o.Number != "" {
		return p.Number == o.Number
	}
	return p.Shown == o.Shown
}

// Roll is where the roll of an election stands.
type Roll struct {
	Version int  `json:"version"` // 0: none was brought
	Voters  int  `json:"voters"`
	Settled bool `json:"settled"` // it counts, and nobody changes it any more
	// Anonymous: its period is over, and who was on it is erased.
	Anonymous bool `json:"anonymous,omitempty"`
}

// Edition is a state of the roll. A correction makes a new one; none is ever changed.
type Edition struct {
	Version     int       `json:"version"`
	Fingerprint string    `json:"fingerprint" doc:"hex SHA-256 over the voters: see Fingerprint"`
	Voters      int       `json:"voters"`
	Why         string    `json:"why"`
	By          string    `json:"by"`
	At          time.Time `json:"at"`
}

// ResidentGroup is how many voters a group of residents (居民小组) has.
type ResidentGroup struct {
	Name   string `json:"name"`
	Voters int    `json:"voters"`
}

// Twice is a voter who is on the roll of another community, too.
type Twice struct {
	No        string `json:"no"`
	Name      string `json:"name"`
	Case      string `json:"case"`
	Community string `json:"community"` // unit
}

// Appeal is what somebody says against the roll (申诉).
type Appeal struct {
	ID       string     `json:"id"`
	Who      string     `json:"who"`
	Voter    string     `json:"voter,omitempty" doc:"number on the roll; empty: somebody who is missing"`
	Text     string     `json:"text"`
	At       time.Time  `json:"at"`
	Due      string     `json:"due" doc:"last day on which it may be decided"`
	Answer   string     `json:"answer,omitempty"`
	Upheld   bool       `json:"upheld"`
	Answered *time.Time `json:"answered,omitempty"`
	By       string     `json:"by,omitempty"`
}

// Place is where a roll belongs: what other rolls are looked through for the same people.
type Place struct {
	District  string `json:"district"`
	Community string `json:"community"`
	Day       string `json:"day"` // election day
}

// Former is an earlier roll of a community.
type Former struct {
	Case   string `json:"case"`
	Day    string `json:"day"` // on which people voted by it
	Voters int    `json:"voters"`
}

// Filter chooses voters.
type Filter struct {
	Group string
	Text  string // part of a name, a home or a number
}

// Reader reads rolls. An election without one has the zero Roll.
type Reader interface {
	Electorate(ctx context.Context, number string) (Roll, error)
	// ElectorateVersions are those of a roll, newest first.
	ElectorateVersions(ctx context.Context, number string) ([]Edition, error)
	// ElectorateGroups are the groups of the newest version, in the order in which its voters stand.
	ElectorateGroups(ctx context.Context, number string) ([]ResidentGroup, error)
	// RollVoters are those of the newest version, by number, after one.
	RollVoters(ctx context.Context, number string, f Filter, after string, limit int) ([]Elector, error)
	// OnRolls finds people on the newest rolls of other communities of the district that elect within a year of the same day.
	OnRolls(ctx context.Context, number string, p Place, voters []Elector) ([]Twice, error)
	// Namesakes are the voters of the newest version who have one of some names, as Called compares them, by number.
	Namesakes(ctx context.Context, number string, names []string) ([]procedure.RollLine, error)
	// RollObjections are those to a roll, oldest first.
	RollObjections(ctx context.Context, number string) ([]Appeal, error)
	// FormerRoll is the one by which a community voted last before a day; the zero value: there is none here.
	FormerRoll(ctx context.Context, number string, p Place) (Former, error)
	// Compositions are those of the newest rolls of some cases. Cases without a roll are left out.
	Compositions(ctx context.Context, numbers []string) (map[string]Composition, error)
	// Handouts are the ballot papers that some voters have collected, by their numbers.
	Handouts(ctx context.Context, number string, ballot int, voters []string) (map[string]Handout, error)
	// Attendance is who has collected a ballot paper, by the roll that stood then.
	Attendance(ctx context.Context, number string, ballot int) (Attendance, error)
	// Came is how many papers were collected in each ballot of some cases.
	Came(ctx context.Context, numbers []string) (map[string]map[int]int, error)
}

// Store keeps rolls. Every write is whole or not at all; a settled roll refuses them with CodeSettled.
type Store interface {
	Reader
	// BringElectorate stores a roll anew. The newest version again, as after a cut connection, adds none.
	BringElectorate(ctx context.Context, number string, p Place, voters []Elector, v Edition) (Edition, error)
	// CorrectElectorate strikes voters off the newest version and adds others, who get the next numbers.
	CorrectElectorate(ctx context.Context, number string, strike []string, add []Elector, v Edition) (Edition, error)
	// SettleElectorate makes the newest version the one that counts, and tells how many may vote; 0: no roll was brought.
	SettleElectorate(ctx context.Context, number string) (int64, error)
	// ReopenElectorate lets a settled roll be changed again: it is verified anew for a later election day.
	ReopenElectorate(ctx context.Context, number string) error
	AddRollObjection(ctx context.Context, number string, o Appeal) (Appeal, error)
	AnswerRollObjection(ctx context.Context, number string, o Appeal) error
	// HandOut notes that a voter has collected a ballot paper. Told twice by the same person, it is one; anybody else is refused with
	// CodeHandout, because nobody gets a second paper.
	HandOut(ctx context.Context, number string, h Handout) (Handout, error)
	// TakeBackHandout takes a mistake back: the voter of h has not come. By, Name and At are those of whoever says so.
	TakeBackHandout(ctx context.Context, number string, h Handout) error
}

// Codes of refusals.
const (
	CodeNone      = "electorate.none"      // no roll, or no such voter
	CodeSettled   = "electorate.settled"   // the roll counts already
	CodeObjection = "electorate.objection" // one has no answer, or has one
	CodeTwice     = "electorate.twice"     // somebody is on two rolls
	CodeEmpty     = "electorate.empty"     // nobody would be left
	CodePerson    = "electorate.person"    // somebody who may not be on it
	CodeFormer    = "electorate.former"    // no earlier roll can be taken over
	CodeHandout   = "electorate.handout"   // a second ballot paper, or one before the roll is settled
)

// Ready refuses to settle a roll while an objection has no answer, or somebody is on the roll of another community too (art. 16). Page and
// case both ask it. An election without a roll of its own has nothing to settle.
func Ready(ctx context.Context, r Reader, number string, p Place) error {
	roll, err := r.Electorate(ctx, number)
	if err != nil || roll.Version == 0 || roll.Settled {
		return err
	}
	objections, err := r.RollObjections(ctx, number)
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(objections, func(o Appeal) bool { return o.Answered == nil }); i >= 0 {
		return procedure.Errorf(procedure.Conflict, CodeObjection, "%s对选民名单的申诉还没有答复。", objections[i].Who)
	}
	twice, err := OnOthers(ctx, r, number, p)
	if err != nil || len(twice) == 0 {
		return err
	}
	return procedure.Errorf(procedure.Conflict, CodeTwice, "%s等 %d 人同时在别的社区的选民名单上：一人只能在一个社区登记，请先核对更正。", twice[0].Name, len(twice))
}

// eachPage is how many voters are held in memory at a time where all are looked through.
const eachPage = 2000

// Pages are all voters of a roll, some thousand at a time.
func Pages(ctx context.Context, r Reader, number string) iter.Seq2[[]Elector, error] {
	return func(yield func([]Elector, error) bool) {
		for after := ""; ; {
			voters, err := r.RollVoters(ctx, number, Filter{}, after, eachPage)
			if err == nil && len(voters) == 0 || !yield(voters, err) || err != nil {
				return
			}
			after = voters[len(voters)-1].No
		}
	}
}

// OnOthers finds the voters of a stored roll on those of other communities.
func OnOthers(ctx context.Context, r Reader, number string, p Place) ([]Twice, error) {
	var all []Twice
	for voters, err := range Pages(ctx, r, number) {
		if err != nil {
			return nil, err
		}
		found, err := r.OnRolls(ctx, number, p, voters)
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	return all, nil
}

// Called is a name as it is compared with others.
func Called(name string) string { return identity.BareName(name) }

// Number gives the voters of a new roll their numbers, in the order of groups and homes: whoever goes from door to door finds them so.
func Number(voters []Elector) {
	type place struct{ group, home string }
	order := make(map[string]place, len(voters))
	for _, v := range voters {
		if _, known := order[v.Group+"\n"+v.Home]; !known {
			order[v.Group+"\n"+v.Home] = place{identity.Order(v.Group), identity.Order(v.Home)}
		}
	}
	slices.SortStableFunc(voters, func(a, b Elector) int {
		x, y := order[a.Group+"\n"+a.Home], order[b.Group+"\n"+b.Home]
		if by := strings.Compare(x.group, y.group); by != 0 {
			return by
		}
		return strings.Compare(x.home, y.home)
	})
	for i := range voters {
		voters[i].No = No(i + 1)
	}
}

// No writes the n-th number of a roll. As texts, numbers are in their order.
func No(n int) string { return fmt.Sprintf("%05d", n) }

// Fingerprint is what the notice prints of a roll: the hex SHA-256 over its voters as JSON, one a line, in the order of their numbers, after
// the line «gongzhi voters 1». The digests of people are not part of it, so that whoever has the roll can reckon it.
func Fingerprint(voters []Elector) string {
	lines := make([][]byte, len(voters))
	for i, v := range voters {
		v.Prints = Prints{}
		line, err := json.Marshal(v)
		if err != nil {
			panic(err) // a Voter has nothing that JSON cannot write
		}
		lines[i] = line
	}
	slices.SortFunc(lines, bytes.Compare) // the number comes first in each
	hash := sha256.New()
	hash.Write([]byte("gongzhi voters 1\n"))
	for _, line := range lines {
		hash.Write(append(line, '\n'))
	}
	return hex.EncodeToString(hash.Sum(nil))
}
