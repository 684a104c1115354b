package bidding

import (
	"strings"
	"time"
	"unicode/utf8"

	"gongzhi/internal/procedure"
)

// Mandate is a letter of authorisation (授权委托书) with an organisation's stamp. A supplier uploads it to prove that
// its account may act for the organisation, and an official compares it with the account.
type Mandate struct {
	ID       string    `json:"id"`
	Supplier string    `json:"supplier"` // id
	Name     string    `json:"name"`     // the name of the file
	Type     string    `json:"type"`
	Size     int64     `json:"size"`
	SHA256   string    `json:"sha256"` // the file's key in the blob store
	At       time.Time `json:"at"`
	Verdicts []Verdict `json:"verdicts,omitempty"` // the last one counts
}

// Verdict is the result of an official's review of a mandate.
type Verdict struct {
	Confirmed bool      `json:"confirmed"`
	Why       string    `json:"why,omitempty"`
	By        string    `json:"by"`
	At        time.Time `json:"at"`
}

// Trust is the verification state of a supplier's authority to act for its organisation.
type Trust string

// The states of trust, in the order in which an account goes through them.
const (
	Unproven  Trust = "unproven" // the supplier has sent no mandate
	Waiting   Trust = "waiting"  // the mandate is not reviewed yet
	Confirmed Trust = "confirmed"
	Distrust  Trust = "refused"
)

// Values lists the values of the type, for the API.
func (Trust) Values() []Trust { return []Trust{Unproven, Waiting, Confirmed, Distrust} }

// Trust returns the mandate's verification state. A supplier's state is that of its last mandate.
func (m Mandate) Trust() Trust {
	switch {
	case m.ID == "":
		return Unproven
	case len(m.Verdicts) == 0:
		return Waiting
	case m.Last().Confirmed:
		return Confirmed
	}
	return Distrust
}

// Last returns the verdict in force, or the zero value if there is none.
func (m Mandate) Last() Verdict {
	if len(m.Verdicts) == 0 {
		return Verdict{}
	}
	return m.Verdicts[len(m.Verdicts)-1]
}

// Judge returns the mandate with v added, unless v repeats the last verdict. It refuses a rejection without a reason.
func (m Mandate) Judge(v Verdict) (Mandate, error) {
	v.Why = strings.TrimSpace(v.Why)
	if (!v.Confirmed && v.Why == "") || utf8.RuneCountInString(v.Why) > 200 {
		return m, procedure.Errorf(procedure.Invalid, CodeMandate,
			"不予通过的，请写明理由，最多 200 个字。理由将告知供应商。")
	}
	if last := m.Last(); len(m.Verdicts) > 0 && last.Confirmed == v.Confirmed && last.Why == v.Why {
		return m, nil
	}
	m.Verdicts = append(m.Verdicts[:len(m.Verdicts):len(m.Verdicts)], v)
	return m, nil
}

// TrustFor returns the state that counts for a round that began at from. A rejection bars only later rounds, so that
// one official cannot keep a supplier out of a running one.
func (m Mandate) TrustFor(from time.Time) Trust {
	if m.Trust() == Distrust && !m.Last().At.Before(from) {
		return Waiting
	}
	return m.Trust()
}

// MayOffer returns an error if the supplier has no mandate or a rejected one. An unreviewed mandate is enough,
// so that a supplier does not depend on how quickly an official works. Offers already accepted stay valid
// whatever the review finds.
func (t Trust) MayOffer() error {
	switch t {
	case Unproven:
		return procedure.Errorf(procedure.Forbidden, CodeMandate, "递交响应文件前，请先上传加盖公章的授权委托书。")
	case Distrust:
		return procedure.Errorf(procedure.Forbidden, CodeMandate,
			"授权委托书未通过核实，无法递交或修改响应文件，已收到的文件仍然有效。请重新上传授权委托书。")
	}
	return nil
}
