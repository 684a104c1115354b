package purchase

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/rules/identity"
)

// Contact is how suppliers reach the buyer. Notices publish it.
type Contact struct {
	Name    string `json:"name,omitempty"` // 项目联系人
	Phone   string `json:"phone,omitempty"`
	Address string `json:"address,omitempty"`
}

// Sole is the only supplier that can deliver a single-source purchase, as named in the public notice that announces
// it (单一来源公示).
type Sole struct {
	Supplier string `json:"supplier,omitempty"`
	Code     string `json:"code,omitempty"` // 统一社会信用代码
	Address  string `json:"address,omitempty"`
	Reasons  string `json:"reasons,omitempty"`
}

func (s Sole) firm() identity.Firm { return identity.Firm{Name: s.Supplier, Code: s.Code} }

// SoleExpert is an expert's opinion that only one supplier can serve (财政部令第74号 art. 38).
type SoleExpert struct {
	Name     string `json:"name"`
	Employer string `json:"employer"`
	Title    string `json:"title"`
	Opinion  string `json:"opinion"`
}

// Awardee holds the winner's contact details.
type Awardee struct {
	Address string `json:"address,omitempty"`
	Phone   string `json:"phone,omitempty"`
}

// currentAwardee returns the winner's contact details, or none if stale (State.StaleAwardee) says that they are an
// earlier winner's.
func (f Form) currentAwardee(stale bool) Awardee {
	if stale {
		return Awardee{}
	}
	return f.Awardee
}

// Booked holds the details of the last acceptance (the buyer's inspection of the delivered service) as the contract
// ledger has them, without its verdicts.
type Booked struct {
	Number    string        `json:"number,omitempty"` // the contract number
	Part      int           `json:"part,omitempty"`   // the part's number, from 1; zero with UnnumberedAcceptances
	Day       calendar.Date `json:"day,omitzero"`
	Group     []string      `json:"group,omitempty"`
	Opinion   string        `json:"opinion,omitempty"` // the opinion of the service's users
	Said      []string      `json:"said,omitempty"`    // what the communities have said, in their own words
	Asked     int64         `json:"asked,omitempty"`
	Satisfied int64         `json:"satisfied,omitempty"`
	// Each has a sentence for each of several acceptances. Asked and Satisfied are then those of the largest.
	Each []string `json:"each,omitempty"`
}

// listUnaffectedNotices implements procedure.CorrectionRules.Unaffected. Nobody looks for a contact in a notice whose
// business is over. So a correction of that alone reaches only the last notice or, before the result, the invitation
// and what has followed it.
func listUnaffectedNotices(p procedure.Progress) (ids []string) {
	if !slices.Equal(jsontree.NewPatch(p.Form, p.Corrected).Members(), []string{"contact"}) {
		return listNoticesOfEndedRounds(p)
	}

	first := tenderStart(p)
	isAwarded := slices.ContainsFunc(p.Notices, func(n procedure.PostedNotice) bool {
		return n.Index > first && awardedPlace(n.What) > 0
	})
	if first == 0 || isAwarded {
		for _, n := range p.Notices {
			if n.Actor.IsSystem() {
				first = n.Index
			}
		}
	}

	for _, n := range p.Notices {
		if n.Index < first {
			ids = append(ids, n.Notice)
		}
	}
	return ids
}
