package rules

import (
	"slices"
	"strings"
)

// This file has the basic types for counting the election of a residents' committee. An article without the name of a
// law is one of lawCommittee, the national law on such committees.

// The laws by which elections are counted, as error messages and threshold tests cite them.
const (
	lawCommittee = "城市居民委员会组织法（2025年修订）"
	// countingRules is cited for the checks of a count that national law does not spell out. They are the same
	// in every province.
	countingRules = "计票规则"
)

// ElectionMode says who elects a residents' committee (居民委员会). One is fixed before voters register (art. 14).
type ElectionMode string

// The modes.
const (
	AllVoters     ElectionMode = "all_voters"
	HouseholdReps ElectionMode = "household_reps"
	ResidentReps  ElectionMode = "resident_reps"
)

// Label returns who votes, in Chinese; it is empty for an unknown mode.
func (m ElectionMode) Label() string {
	return map[ElectionMode]string{
		AllVoters:     "全体有选举权的居民",
		HouseholdReps: "每户派代表",
		ResidentReps:  "居民代表",
	}[m]
}

// Office is a position that a person is elected to (职务).
type Office string

// The offices, from the highest down. WomanMember is a seat among the members that only a woman can have: a second
// ballot is held for it when no woman was elected, and some places put it on the first ballot.
const (
	Chair       Office = "chair"
	ViceChair   Office = "vice_chair"
	WomanMember Office = "woman_member"
	Member      Office = "member"
)

// CommitteeOffices returns the offices of a residents' committee, from the highest down.
func CommitteeOffices() []Office { return []Office{Chair, ViceChair, WomanMember, Member} }

// Label returns the name of the office in Chinese.
func (o Office) Label() string {
	return map[Office]string{
		Chair: "主任", ViceChair: "副主任", WomanMember: "委员（妇女名额）", Member: "委员",
		PartyMember: "党组织委员", Recalled: "罢免",
	}[o]
}

// Contest is the election to one office: its seats (应选名额), and the candidates on the ballot. Voters may name
// others (另选他人).
type Contest struct {
	Office     Office   `json:"office" doc:"the code of the office to fill, such as chair, vice_chair, woman_member or member"`
	Seats      int64    `json:"seats" doc:"the number of people to elect (应选名额)"`
	Candidates []string `json:"candidates,omitempty" doc:"the names on the ballot; voters may name others"`
}

// Seated is a person who holds a seat on the committee.
type Seated struct {
	Name   string `json:"name"`
	Office Office `json:"office"`
	// Sitting marks a member from before a by-election (补选): no vote of this election takes the seat away.
	Sitting bool `json:"sitting,omitempty"`
}

// Election is one round of voting for a residents' committee, with everything other than the votes that decides its
// result. A by-election (补选) has the contests of the vacant seats, and the other members as Seated. People are
// identified by name, so two of the same name need a distinguishing addition, as on the ballot paper.
type Election struct {
	Mode ElectionMode `json:"mode"`
	// on the roll of the mode, as corrected: voters, household representatives or residents' representatives
	Voters   int64        `json:"voters"`
	Rule     ElectionRule `json:"rule"`
	Contests []Contest    `json:"contests"`
	// Women are the women among all whom a ballot names: one belongs on the committee (art. 8).
	Women []string `json:"women,omitempty"`
	// Relatives are pairs of close relatives: only one of a pair can sit (art. 8).
	Relatives [][2]string `json:"relatives,omitempty"`
	Seated    []Seated    `json:"seated,omitempty"`
	// Barred are people whose election is void: a write-in who did not pass the review (资格复核), or an election by
	// illegal means (art. 22).
	Barred []string `json:"barred,omitempty"`
	// BarredBefore are those of Barred who were known to be so before this ballot. Votes for them keep nobody
	// else from a seat.
	BarredBefore []string `json:"-"`
	// Announced are those whom an earlier count of this ballot has elected. Nobody displaces them when others leave.
	Announced []Seated `json:"-"`
	// Withdrawn are candidates who have withdrawn or died: see Refill.
	Withdrawn []string `json:"withdrawn,omitempty"`
	// Retired are people who have died, or have withdrawn once the poll had begun. Their votes are counted, and
	// they take no seat.
	Retired []string `json:"retired,omitempty"`
	// Runners are those from whom the candidates of a second ballot are taken: see Refill.
	Runners []Runners `json:"runners,omitempty"`
	// Second marks a second ballot (另行选举) for the seats that the first left open.
	Second bool `json:"second,omitempty"`
}

func (e Election) findContest(o Office) (Contest, bool) {
	i := slices.IndexFunc(e.Contests, func(c Contest) bool { return c.Office == o })
	if i < 0 {
		return Contest{}, false
	}
	return e.Contests[i], true
}

func (e Election) areRelatives(a, b string) bool {
	return slices.ContainsFunc(e.Relatives, func(p [2]string) bool {
		return p == [2]string{a, b} || p == [2]string{b, a}
	})
}

func (e Election) isWoman(v Votes) bool        { return slices.Contains(e.Women, v.Name) }
func (e Election) isSeatedWoman(s Seated) bool { return slices.Contains(e.Women, s.Name) }

// validate refuses an unknown mode or office, a repeated office, no contests, and voters or seats out of range.
// Faults checks the law.
func (e Election) validate() error {
	if e.Mode.Label() == "" {
		return newError(CodeElection, "选举方式 %.60q 无效", e.Mode)
	}
	if e.Voters < 0 || e.Voters > maxCount {
		return newError(CodeElection, "有选举权的人数 %d 无效", e.Voters)
	}
	if len(e.Contests) == 0 {
		return newError(CodeElection, "未指定选举职务")
	}

	for i, c := range e.Contests {
		if !slices.Contains(CommitteeOffices(), c.Office) || c.Seats < 1 || c.Seats > maxCount {
			return newError(CodeElection, "职务“%.60s”的应选名额 %d 无效", c.Office, c.Seats)
		}
		if slices.ContainsFunc(e.Contests[:i], func(d Contest) bool { return d.Office == c.Office }) {
			return newError(CodeElection, "职务“%s”重复", c.Office.Label())
		}
	}

	return nil
}

// Faults returns the violations of the law in an election's offices and candidates. Call it before the
// ballots are printed.
func (e Election) Faults() []Fault {
	if err := e.validate(); err != nil {
		return []Fault{toFault(err)}
	}

	var f faults
	total, standing := int64(len(e.Seated)), map[string]Office{}
	for _, c := range e.Contests {
		total += c.Seats
		more, label := int64(len(c.Candidates))-c.Seats, c.Office.Label()
		most := e.Rule.maxExtraCandidates(c.Office)
		if more < 1 {
			f.add(CodeElection, c.Office, "", "%s应选 %d 人，候选人仅有 %d 人：候选人须多于应选名额（%s第十八条）",
				label, c.Seats, len(c.Candidates), lawCommittee)
		} else if more > most && !e.Second {
			f.add(CodeElection, c.Office, "", "%s候选人比应选名额多 %d 人，超过差额上限 %d 人，须先预选", label, more, most)
		}
		for _, name := range c.Candidates {
			if strings.TrimSpace(name) == "" {
				f.add(CodeSheetNames, c.Office, name, "%s的候选人缺少姓名", label)
			} else if other, twice := standing[name]; twice {
				f.add(CodeSheetNames, c.Office, name, "%s已是%s候选人：一人只能接受一个职务的提名", name, other.Label())
			}
			standing[name] = c.Office
		}
	}

	if total < e.Rule.Least || total > e.Rule.Most {
		f.add(CodeElection, "", "", "居民委员会共 %d 人：应为 %d 至 %d 人（%s第八条）",
			total, e.Rule.Least, e.Rule.Most, lawCommittee)
	}
	return f
}
