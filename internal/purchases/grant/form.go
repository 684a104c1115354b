package grant

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/purchase/evaluation"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// Form holds everything that users enter for a call for grant proposals. The street (the subdistrict office) starts
// the case with the terms of the call, and later stages add the rest. Money is in fen, a hundredth of a yuan.
type Form struct {
	// Version selects the steps of the call and its projects: see versions.go.
	Version procedure.StepsVersion `json:"version,omitempty"`

	Title      string                `json:"title"`
	Needs      []Need                `json:"needs"`
	Budget     int64                 `json:"budget"`
	Source     string                `json:"source"`           // 资金来源
	Ceiling    int64                 `json:"ceiling"`          // the most that one project may get
	Expected   int                   `json:"expected"`         // how many projects are expected to be funded
	Social     bool                  `json:"social,omitempty"` // only social organisations may propose one
	Contact    purchase.Contact      `json:"contact,omitzero"`
	Conditions string                `json:"conditions"`
	From       calendar.Date         `json:"from,omitzero"` // the first day of the projects
	Until      calendar.Date         `json:"until,omitzero"`
	Criteria   []purchases.Criterion `json:"criteria"`

	Last      calendar.Date `json:"last,omitzero"`    // the last day for submitting proposals
	Served    []string      `json:"served,omitempty"` // the names of Communities, for the notice
	Change    string        `json:"change,omitempty"`
	Proposals []Proposal    `json:"proposals,omitempty"`

	Judges   []Judge                 `json:"judges,omitempty"`
	Sheets   []purchases.ScoreSheet  `json:"sheets,omitempty"`
	Signs    []purchases.Sign        `json:"signs,omitempty"`
	Replaced []purchases.Replacement `json:"replaced,omitempty"`
	Grants   []Grant                 `json:"grants,omitempty"`
	Answers  string                  `json:"answers,omitempty"`  // objections, and what was said to them
	Objected int                     `json:"objected,omitempty"` // computed: the letters that Answers answers
}

// Need is what a community wants.
type Need struct {
	Community string `json:"community"` // unit code
	Field     string `json:"field"`     // 方向: 为老、助残
	Text      string `json:"text"`
}

// Proposal is a project that an organisation has proposed (申报书).
type Proposal struct {
	Name   string `json:"name"`           // the organisation's name
	Code   string `json:"code,omitempty"` // its unified social credit code
	Title  string `json:"title"`          // the project's title
	Price  int64  `json:"price"`          // the amount asked for
	Passed bool   `json:"passed,omitempty"`
	Why    string `json:"why,omitempty"` // why it has not passed, or what it still lacks
}

// Judge is an expert who scores the proposals.
type Judge struct {
	Name string   `json:"name"`
	Ties []string `json:"ties,omitempty"` // organisations in which the expert has an interest
}

// Grant is what a proposal gets, in the order of the ranking.
type Grant struct {
	Name   string `json:"name"`
	Points string `json:"points"`
	Fen    int64  `json:"fen"` // 0: nothing
	// Why explains a grant below the amount asked for, or how a tie was broken. A proposal with no grant and an empty
	// Why is a reserve (候补): it moves up when another organisation declines.
	Why string `json:"why,omitempty"`
}

// Facts holds what the workflow decides on: no names of organisations.
type Facts struct {
	Version     procedure.StepsVersion `json:"version,omitempty"` // see Form.Version
	Title       string                 `json:"title"`
	Host        string                 `json:"host"` // the street, as its notices are signed
	Communities []string               `json:"communities"`
	Places      []string               `json:"places"` // the names of Communities
	Last        calendar.Date          `json:"last,omitzero"`
	Passed      int                    `json:"passed,omitempty"`
	Expected    int                    `json:"expected"`
	Budget      int64                  `json:"budget"`
	Ranking     []Ranked               `json:"ranking,omitempty"`
	Scores      string                 `json:"scores,omitempty"` // a digest of the proposals' scores
}

// Ranked holds the amounts asked for and granted at one place of the ranking.
type Ranked struct {
	Row     int   `json:"row,omitempty"` // the row of the proposal in the form, from 1
	Asked   int64 `json:"asked"`
	Fen     int64 `json:"fen,omitempty"`
	Reserve bool  `json:"reserve,omitempty"` // it moves up when another organisation declines
}

// FundsAny reports whether the list gives money to a project.
func (f Facts) FundsAny() bool {
	return slices.ContainsFunc(f.Ranking, func(r Ranked) bool { return r.Fen > 0 })
}

// Parse decodes a form strictly.
func Parse(raw []byte) (Form, error) { return procedure.Decode[Form](raw) }

// Communities returns the unit codes of the communities that f.Needs names, each once.
func (f Form) Communities() (codes []string) {
	for _, n := range f.Needs {
		if !slices.Contains(codes, n.Community) {
			codes = append(codes, n.Community)
		}
	}
	return codes
}

// Facts returns the form's values that the workflow decides on. street and places are the names of the
// street and communities.
func (f Form) Facts(street string, places []string) Facts {
	facts := Facts{
		Version:     f.Version,
		Title:       f.Title,
		Host:        street,
		Communities: f.Communities(),
		Places:      places,
		Last:        f.Last,
		Expected:    f.Expected,
		Budget:      f.Budget,
	}

	facts.Passed = slicex.Count(f.Proposals, func(p Proposal) bool { return p.Passed })
	for _, g := range f.Grants {
		p, _ := f.findProposal(g.Name)
		place := Ranked{
			Row:     slices.Index(f.Proposals, p) + 1,
			Asked:   p.Price,
			Fen:     g.Fen,
			Reserve: g.Fen == 0 && g.Why == "",
		}
		facts.Ranking = append(facts.Ranking, place)
	}

	if ranked, err := f.rankProposals(); err == nil && len(ranked) > 0 { // what cannot be ranked was not reviewed
		facts.Scores = purchases.Digest(slicex.Map(ranked, func(r rules.Scored) string {
			p, _ := f.findProposal(r.Bidder)
			return fmt.Sprint(slices.Index(f.Proposals, p), ":", r.TotalShown)
		}))
	}

	return facts
}

// NextReserve returns the rank, from 1, of the best reserve proposal whose rank is not in taken. It returns 0 if
// there is none, or if that proposal asks for more than left, the remaining budget in fen: a better proposal is
// never passed over.
func (f Facts) NextReserve(left int64, taken map[int]bool) int {
	for i, r := range f.Ranking {
		if !r.Reserve || taken[i+1] {
			continue
		}
		if r.Asked <= left {
			return i + 1
		}
		return 0
	}
	return 0
}

func (p Proposal) firm() identity.Firm { return identity.Firm{Name: p.Name, Code: p.Code} }

func (f Form) firms() []identity.Firm {
	return slicex.Map(f.Proposals, Proposal.firm)
}

// label returns the name of a proposal's organisation, followed by its credit code if another organisation
// has the same name.
func (f Form) label(p Proposal) string {
	if p.Code != "" && slices.ContainsFunc(f.Proposals, func(o Proposal) bool {
		return o.Code != p.Code && identity.SameName(o.Name, p.Name)
	}) {
		return p.Name + "（" + p.Code + "）"
	}
	return p.Name
}

// findProposal finds a proposal by its label, exactly or else by identity.SameName.
func (f Form) findProposal(label string) (Proposal, bool) {
	i := slices.IndexFunc(f.Proposals, func(p Proposal) bool { return f.label(p) == label })
	if i < 0 {
		i = slices.IndexFunc(f.Proposals, func(p Proposal) bool { return identity.SameName(f.label(p), label) })
	}
	if i < 0 {
		return Proposal{}, false
	}
	return f.Proposals[i], true
}

// ProposalAt returns the proposal at a place of the ranking, from 1.
func (f Form) ProposalAt(place int) (Proposal, bool) {
	if place < 1 || place > len(f.Grants) {
		return Proposal{}, false
	}
	return f.findProposal(f.Grants[place-1].Name)
}

func (f Form) judgeNames() []string {
	return slicex.Map(f.Judges, func(j Judge) string { return j.Name })
}

func (f Form) scoringRules() rules.Scoring {
	return rules.Scoring{Channel: rules.Grant, Criteria: evaluation.ReadCriteria(f.Criteria)}
}

// passedOffers returns the proposals that passed the screening, as offers, and their labels.
func (f Form) passedOffers() (offers []rules.Offer, names []string) {
	for _, p := range f.Proposals {
		if p.Passed {
			offers, names = append(offers, rules.Offer{Bidder: f.label(p), Fen: p.Price}), append(names, f.label(p))
		}
	}
	return offers, names
}

// rankProposals ranks the proposals that passed the screening by the judges' average marks. It returns
// nil if none passed.
func (f Form) rankProposals() ([]rules.Scored, error) {
	offers, names := f.passedOffers()
	if len(offers) == 0 { // objections have struck them all
		return nil, nil
	}
	sheets, err := evaluation.ReadSheets(f.countedSheets())
	if err != nil {
		return nil, err
	}
	s := f.scoringRules()
	points, err := s.Average(f.judgeNames(), names, sheets)
	if err != nil {
		return nil, err
	}
	return s.Rank(offers, points)
}

// allocateBudget funds proposals in rank order while the budget lasts; the rest are reserves. A score below pass
// points is rejected.
func (f Form) allocateBudget(ranked []rules.Scored, pass int64) []Grant {
	list := make([]Grant, len(ranked))
	for i, fen := range rules.Spread(ranked, f.Budget, pass) {
		list[i] = Grant{Name: ranked[i].Bidder, Points: ranked[i].TotalShown, Fen: fen}
		if !ranked[i].Reaches(pass) {
			list[i].Why = fmt.Sprintf("得分低于 %d 分", pass)
		}
	}
	return list
}

// grantListText formats the grants, one a line: 1. 暖阳社工《楼道互助》，92.50 分，资助 50,000.00 元.
func (f Form) grantListText() string {
	var lines []string
	for i, g := range f.Grants {
		p, _ := f.findProposal(g.Name)
		line := fmt.Sprintf("%d. %s《%s》，%s 分，", i+1, g.Name, p.Title, g.Points)
		switch {
		case g.Fen > 0:
			line += "资助 " + rules.Yuan(g.Fen) + " 元"
			if g.Why != "" {
				line += "（" + g.Why + "）"
			}
		case g.Why == "":
			line += "候补"
		default:
			line += "不资助：" + g.Why
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}
