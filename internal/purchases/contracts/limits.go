package contracts

import (
	"maps"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// PackID names the rule pack of purchases, the data file that holds their legal periods and limits.
const PackID = "purchase"

// Limits holds the legal limits on a contract's amounts and periods.
type Limits struct {
	rules.PurchaseRule
	PayWithin, PayMost int   // days from acceptance: when the contract says nothing, and at most
	AcceptWithin       int   // working days from the end of a milestone to accept it
	BondReturn         int   // working days from the signature to give the bid bond back
	LateInterest       int64 // default interest per day, in ten thousandths
	Remind             int   // how many days before a deadline the buyer is reminded
	GrantMonths        int   // the longest term of a grant
	Thresholds         rules.Limits
	// Local are the provincial and district rules among these limits.
	Local rules.Sources
}

// LoadLimits reads the limits from the rule packs.
func LoadLimits(r procedure.Rules) (Limits, error) {
	pack, err := r.Load(PackID)
	if err != nil {
		return Limits{}, err
	}

	grants, err := r.Load("grant")
	if err != nil {
		return Limits{}, err
	}
	figures := pack.Values()
	rule, err := rules.NewPurchaseRule(figures)
	local := rules.Sources{}
	maps.Copy(local, pack.Local)
	if term, set := grants.Local["project_term"]; set {
		local["project_term"] = term
	}

	return Limits{
		PurchaseRule: rule,
		PayWithin:    int(figures["payment"]),
		PayMost:      int(figures["payment_longest"]),
		AcceptWithin: int(figures["acceptance"]),
		BondReturn:   int(figures["bond_winner"]),
		LateInterest: figures["late_interest"],
		Remind:       int(figures["contract_reminder"]),
		GrantMonths:  int(grants.Figures["project_term"].Value),
		Thresholds:   pack.Limits(),
		Local:        local,
	}, err
}
