package electorate

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/rules/identity"
)

// Pick is a voter as a form's picker shows one. Of the traits it has only the sex, which a nomination must state.
type Pick struct {
	No    string `json:"no" doc:"the number on the roll; empty for somebody who lives with a household's representative"`
	Name  string `json:"name"`
	Group string `json:"group"`
	Home  string `json:"home,omitempty"`
	Sex   string `json:"sex,omitempty" doc:"the voter's sex: female or male; empty if neither the roll nor the identity number says"`
	// Namesake is true if the name alone does not identify the voter.
	Namesake bool `json:"namesake,omitempty" doc:"whether another voter, or somebody who lives with one, has the same name"`
}

// Found is what one search term matches.
type Found struct {
	Term    string `json:"term"`
	Exact   []Pick `json:"exact" doc:"voters with this number or this whole name"`
	Similar []Pick `json:"similar" doc:"other voters whose name or home contains the term, or whose group it is"`
	More    int    `json:"more,omitempty" doc:"similar voters that are left out"`
}

// mostSimilar bounds the partial matches of a search, over all its terms.
const mostSimilar = 100

// Search returns the voters on case number's roll who match each term: a roll number, a name (with or without a remark
// that tells namesakes apart), a group, or part of a name or home. The terms share a limit of mostSimilar partial
// matches, at least 5 each.
func Search(ctx context.Context, r Reader, number string, terms []string) ([]Found, error) {
	found := make([]Found, len(terms))
	wanted := make([]searchTerm, len(terms))
	for i, term := range terms {
		found[i] = Found{Term: term, Exact: []Pick{}, Similar: []Pick{}}
		wanted[i] = newSearchTerm(term)
	}

	most := max(mostSimilar/max(len(terms), 1), 5)
	bearers := map[string]int{}
	for voters, err := range Pages(ctx, r, number) {
		if err != nil {
			return nil, err
		}
		for _, v := range voters {
			name := NormalizeName(v.Name)
			group := identity.FoldName(v.Group)
			home := strings.ToLower(v.Home)
			bearers[name]++
			for i, t := range wanted {
				switch f := &found[i]; {
				case t.text == "":
				case t.no == v.No, t.name == name:
					f.Exact = append(f.Exact, newVoterOption(v))
				case !strings.Contains(name, t.name) && t.name != group && !strings.Contains(home, t.text):
				case len(f.Similar) < most:
					f.Similar = append(f.Similar, newVoterOption(v))
				default:
					f.More++
				}
			}
		}
	}

	lines, err := r.Bearers(ctx, number, terms)
	if err != nil {
		return nil, err
	}
	housemates := elections.IndexRoll(slices.DeleteFunc(lines, func(l elections.RollLine) bool { return l.No != "" }))
	for name, lines := range housemates {
		bearers[name] += len(lines)
	}

	for i := range found {
		f := &found[i]
		for _, l := range housemates[wanted[i].name] {
			f.Exact = append(f.Exact, Pick{Name: l.Name, Group: l.Group, Home: l.Home, Sex: l.KnownSex()})
		}
		for _, picks := range [][]Pick{f.Exact, f.Similar} {
			for j, p := range picks {
				picks[j].Namesake = bearers[NormalizeName(p.Name)] > 1
			}
		}
		f.applyRemark()
	}

	return found, nil
}

// searchTerm is a term in the forms in which it is compared.
type searchTerm struct{ text, name, no string }

func newSearchTerm(term string) searchTerm {
	t := searchTerm{text: strings.ToLower(strings.TrimSpace(term)), name: NormalizeName(term)}
	if t.name == "" { // only a remark
		t.name = t.text
	}
	if !strings.ContainsAny(term, "-－—./") { // 1-101 is a home, not voter 1101
		t.no = elections.RollNumber(term)
	}
	return t
}

// applyRemark moves to f.Similar the exact matches that do not fit the term's remark, the addition that
// tells namesakes apart.
func (f *Found) applyRemark() {
	if _, remark := identity.SplitRemark(f.Term); remark == "" {
		return
	}
	var others []Pick
	f.Exact = slices.DeleteFunc(f.Exact, func(p Pick) bool {
		line := elections.RollLine{No: p.No, Name: p.Name, Group: p.Group, Home: p.Home}
		meant := len(elections.IndexRoll([]elections.RollLine{line}).FindByRemark(f.Term)) > 0
		if !meant {
			others = append(others, p)
		}
		return !meant
	})
	f.Similar = slices.Insert(f.Similar, 0, others...)
}

func newVoterOption(v Elector) Pick {
	return Pick{No: v.No, Name: v.Name, Group: v.Group, Home: v.Home, Sex: v.Line().KnownSex()}
}
