// Package electorate maintains the voters' roll (选民名单) of an election: it is imported from tables, corrected
// person by person, and settled before anybody votes. It never holds how anybody voted.
package electorate

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules/identity"
)

// Kind is why a person may vote in a community (城市居民委员会组织法 art. 16).
type Kind string

// The kinds.
const (
	Local    Kind = "local"    // household registered here
	Resident Kind = "resident" // registered elsewhere, lives here
	Worker   Kind = "worker"   // community worker, registered elsewhere
)

var kindWords = map[Kind]string{Local: "本地户籍", Resident: "非户籍常住", Worker: "社区工作者"}

// Label returns the kind in Chinese.
func (k Kind) Label() string { return kindWords[k] }

// Elector is one person on the roll. Of the date of birth, only the year and the month are stored.
type Elector struct {
	No    string `json:"no"`   // 0001
	Name  string `json:"name"` // the name as written
	ID    string `json:"id"`   // masked
	Group string `json:"group"`
	Home  string `json:"home,omitempty"` // 3-1-201
	Kind  Kind   `json:"kind"`
	Particulars
	Traits
	Prints
}

// Prints are the keyed digests by which a person is matched across rolls. They do not reveal the identity number.
type Prints struct {
	// digest of the full identity number; empty if that was masked
	Number string `json:"number,omitempty" hidden:"true"`
	Shown  string `json:"shown,omitempty" hidden:"true"` // digest of the name and the masked identity number
}

// newMatchDigests returns the keyed digests that match a person across rolls: one of name and masked ID, and one of the
// full ID if known.
func newMatchDigests(key identity.Key, name string, n identity.Number) Prints {
	p := Prints{Shown: key.Digest("shown", identity.FoldName(name), n.Shown())}
	if n.Complete() && n.Hidden() != "" {
		p.Number = key.Digest("number", n.Hidden())
	}
	return p
}

// Same reports whether p and o are one person: by full identity number if both have one, or else by name
// and masked number.
func (p Prints) Same(o Prints) bool {
	if p.Number != "" && o.Number != "" {
		return p.Number == o.Number
	}
	return p.Shown == o.Shown
}

// Roll is the state of an election's roll.
type Roll struct {
	Version int  `json:"version"` // 0: none was imported
	Voters  int  `json:"voters"`
	Settled bool `json:"settled"` // the roll is final
	// Anonymous means that the retention period is over and the roll's personal data is erased.
	Anonymous bool `json:"anonymous,omitempty"`
}

// Edition is an immutable version of the roll. A correction creates a new one.
type Edition struct {
	Version     int       `json:"version"`
	Fingerprint string    `json:"fingerprint" doc:"hex SHA-256 over the voters: see Fingerprint"`
	Voters      int       `json:"voters"`
	Why         string    `json:"why"`
	By          string    `json:"by"`
	At          time.Time `json:"at"`
	// BeforePoll allows this correction even if the roll is settled. It is not stored.
	BeforePoll bool `json:"-"`
	// Deferred are the people whom the import of this version has deferred. They are not read back with it.
	Deferred []Elector `json:"-"`
	// Housemates come with an import. They are stored beside the roll, and are part of no version.
	Housemates []Elector `json:"-"`
}

// ResidentGroup is how many voters a group of residents (居民小组) has.
type ResidentGroup struct {
	Name   string `json:"name" doc:"the name of the residents' group (居民小组), as the roll writes it"`
	Voters int    `json:"voters" doc:"the number of the group's voters on the roll"`
}

// Twice is a voter who is on the roll of another community, too.
type Twice struct {
	No        string `json:"no"`
	Name      string `json:"name"`
	Case      string `json:"case"`
	Community string `json:"community"` // the unit code of the other community
}

// Appeal is an objection to the roll (申诉).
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
	// AgainstStriking allows this objection even if the roll is settled. It is not stored.
	AgainstStriking bool `json:"-"`
}

// Place identifies a roll's community and election day, which determine the rolls that are searched for duplicates.
type Place struct {
	District  string `json:"district"`
	Community string `json:"community"`
	Day       string `json:"day"` // election day
}

// Former is an earlier roll of a community.
type Former struct {
	Case   string `json:"case"`
	Day    string `json:"day"` // the election day of that case
	Voters int    `json:"voters"`
}

// Filter selects voters.
type Filter struct {
	Group string
	Text  string // part of a name, a home or a number
}

// Reader reads rolls. An election without one has the zero Roll.
type Reader interface {
	Electorate(ctx context.Context, number string) (Roll, error)
	// ElectorateVersions returns the versions of a roll, newest first.
	ElectorateVersions(ctx context.Context, number string) ([]Edition, error)
	// ElectorateGroups returns the groups of the newest version, in voter order.
	ElectorateGroups(ctx context.Context, number string) ([]ResidentGroup, error)
	// RollVoters returns a page of the newest version's voters, by number.
	RollVoters(ctx context.Context, number string, f Filter, after string, limit int) ([]Elector, error)
	// OnRolls returns those of the voters who are on the newest roll of another community of the district that elects
	// within a year of p.Day.
	OnRolls(ctx context.Context, number string, p Place, voters []Elector) ([]Twice, error)
	// Namesakes returns the voters of the newest version who have one of the names, compared with
	// NormalizeName, by number.
	Namesakes(ctx context.Context, number string, names []string) ([]elections.RollLine, error)
	// Bearers is Namesakes with the housemates of the households' representatives, who have no number.
	Bearers(ctx context.Context, number string, names []string) ([]elections.RollLine, error)
	// StruckSince returns the people of a version or of later ones who are not on the newest, in the order
	// of their removal.
	StruckSince(ctx context.Context, number string, version int) ([]Struck, error)
	// DeferredVoters returns the deferred people who have not been added since. Each has a key as its No.
	DeferredVoters(ctx context.Context, number string) ([]Elector, error)
	// Housemates returns those who live with the households' representatives.
	Housemates(ctx context.Context, number string) ([]Elector, error)
	// RollObjections returns the objections to a roll, oldest first.
	RollObjections(ctx context.Context, number string) ([]Appeal, error)
	// PreviousRoll returns the roll of the community's last election before p.Day, or the zero value if none is stored.
	PreviousRoll(ctx context.Context, number string, p Place) (Former, error)
	// Compositions returns the composition of each case's newest roll. Cases without a roll are omitted.
	Compositions(ctx context.Context, numbers []string) (map[string]Composition, error)
	// Handouts returns the ballot papers that the given voters have collected, by voter number.
	Handouts(ctx context.Context, number string, ballot int, voters []string) (map[string]Handout, error)
	// Attendance returns how many voters have collected a ballot paper, out of those on the roll at the
	// time of the ballot.
	Attendance(ctx context.Context, number string, ballot int) (Attendance, error)
	// Came returns how many ballot papers were collected, by case number and ballot.
	Came(ctx context.Context, numbers []string) (map[string]map[int]int, error)
}

// Store persists rolls. Every write is atomic. A settled roll refuses writes with CodeSettled.
type Store interface {
	Reader
	// BringElectorate stores an imported roll as a new version. Importing the newest version again, as in a retry,
	// adds none.
	BringElectorate(ctx context.Context, number string, p Place, voters []Elector, v Edition) (Edition, error)
	// SettleElectorate finalizes the newest version and returns the number of voters, or 0 if no roll was imported.
	SettleElectorate(ctx context.Context, number string) (int64, error)
	// ReopenElectorate lets a settled roll be changed again: it is verified anew for a later election day.
	ReopenElectorate(ctx context.Context, number string) error
}

// Error codes.
const (
	CodeNone           = "electorate.none"      // no roll, or no such voter
	CodeSettled        = "electorate.settled"   // the roll is already final
	CodeObjection      = "electorate.objection" // an objection is unknown, unanswered or already answered
	CodeTwice          = "electorate.twice"     // a voter is on two rolls
	CodeEmpty          = "electorate.empty"     // nobody would be left
	CodePerson         = "electorate.person"    // a person who may not be on the roll
	CodeNoPreviousRoll = "electorate.former"    // no earlier roll can be taken over
	CodeHandout        = "electorate.handout"   // a second ballot paper, or one before the roll is settled
)

// Ready returns a refusal while a roll cannot be settled: an objection has no answer, or a voter is on the
// roll of another community too (art. 16). Both the API and the workflow use it. An election without a
// stored roll is always ready.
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
		return procedure.Errorf(procedure.Conflict, CodeObjection, "%s对选民名单的申诉尚未答复。", objections[i].Who)
	}

	twice, err := FindDuplicates(ctx, r, number, p)
	if err != nil || len(twice) == 0 {
		return err
	}
	return procedure.Errorf(procedure.Conflict, CodeTwice,
		"%s等 %d 人同时列入其他社区的选民名单。每人只能在一个社区登记，请先核对更正。", twice[0].Name, len(twice))
}

// pageSize is how many voters Pages reads at a time.
const pageSize = 2000

// Pages iterates over all voters of a roll, in pages.
func Pages(ctx context.Context, r Reader, number string) iter.Seq2[[]Elector, error] {
	return func(yield func([]Elector, error) bool) {
		for after := ""; ; {
			voters, err := r.RollVoters(ctx, number, Filter{}, after, pageSize)
			if (err == nil && len(voters) == 0) || !yield(voters, err) || err != nil {
				return
			}
			after = voters[len(voters)-1].No
		}
	}
}

// AllVoters returns all voters on the newest version of case number's roll, sorted by roll number.
func AllVoters(ctx context.Context, r Reader, number string) (all []Elector, _ error) {
	for voters, err := range Pages(ctx, r, number) {
		if err != nil {
			return nil, err
		}
		all = append(all, voters...)
	}
	return all, nil
}

// FindDuplicates returns the voters of a stored roll who are also on the roll of another community.
func FindDuplicates(ctx context.Context, r Reader, number string, p Place) ([]Twice, error) {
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

// NormalizeName returns the form of a name in which rolls compare it.
func NormalizeName(name string) string { return identity.BareName(name) }

// AssignNumbers sorts voters in place by group and home, which is the order of door-to-door visits, and
// numbers them from 1.
func AssignNumbers(voters []Elector) {
	type place struct {
		group, home string
		index       int
	}
	order := make([]place, len(voters))
	for i, v := range voters {
		order[i] = place{group: identity.Order(v.Group), home: identity.Order(v.Home), index: i}
	}

	slices.SortFunc(order, func(a, b place) int {
		return cmp.Or(strings.Compare(a.group, b.group), strings.Compare(a.home, b.home), a.index-b.index)
	})

	unsorted := slices.Clone(voters)
	for i, p := range order {
		voters[i] = unsorted[p.index]
		voters[i].No = FormatNumber(i + 1)
	}
}

// FormatNumber formats the n-th voter number, zero-padded so that numbers sort as text.
func FormatNumber(n int) string { return fmt.Sprintf("%05d", n) }

// Fingerprint returns the hash of a roll that its notice prints: the hex SHA-256 of the line "gongzhi voters 1"
// followed by the voters as JSON, one per line, sorted by number. It excludes the keyed digests and the
// Particulars, so that anybody with the roll can recompute it.
func Fingerprint(voters []Elector) string {
	lines := make([][]byte, len(voters))
	for i, v := range voters {
		v.Prints, v.Particulars = Prints{}, Particulars{}
		line, err := json.Marshal(v)
		if err != nil {
			panic(err) // an Elector has nothing that JSON cannot write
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
