package bidding

import (
	"strings"
	"time"
	"unicode/utf8"

	"gongzhi/internal/procedure"
)

// Recovery is a reset of a supplier's password. An official requests it and a second person decides; one without a
// requester was made with a code sent to the supplier's own address.
type Recovery struct {
	ID       string          `json:"id"`
	Code     string          `json:"code"` // the supplier's unified social credit code (统一社会信用代码)
	Secret   string          `json:"-"`    // the hash of the reset code; empty once it is used or void
	Until    time.Time       `json:"until"`
	At       time.Time       `json:"at"`
	By       procedure.Actor `json:"by"`
	UnitName string          `json:"unit_name,omitempty"`
	// Second, Decided, Confirmed and Why are the second person's decision.
	Second    procedure.Actor `json:"second"`
	Decided   time.Time       `json:"decided,omitzero"`
	Confirmed bool            `json:"confirmed,omitempty"`
	Why       string          `json:"why,omitempty"`
	Used      time.Time       `json:"used,omitzero"` // the new password was set
}

// RecoveryState is how far a reset has come.
type RecoveryState string

// The states of a reset.
const (
	Requested RecoveryState = "pending"
	Approved  RecoveryState = "confirmed" // the old password is void, and the code sets a new one
	Declined  RecoveryState = "declined"
	Completed RecoveryState = "used"
	Expired   RecoveryState = "expired" // or superseded
)

// State returns the state of the reset at now, which is engine time like Until.
func (r Recovery) State(now time.Time) RecoveryState {
	switch {
	case !r.Used.IsZero():
		return Completed
	case !r.Decided.IsZero() && !r.Confirmed:
		return Declined
	case r.Secret == "" || !now.Before(r.Until):
		return Expired
	case r.Confirmed:
		return Approved
	}
	return Requested
}

// Effective returns when the old password stopped working, or the zero time if it did not.
func (r Recovery) Effective() time.Time {
	if r.Confirmed {
		return r.Decided
	}
	return r.Used
}

// Decision is what the second person says about a reset.
type Decision struct {
	By        procedure.Actor
	At        time.Time
	Confirmed bool
	Why       string
}

// Decide returns the request with the decision d. It refuses unless r is pending at now (engine time);
// declining needs a reason.
func (r Recovery) Decide(d Decision, now time.Time) (Recovery, error) {
	why := strings.TrimSpace(d.Why)
	switch {
	case r.State(now) != Requested:
		return r, procedure.Errorf(procedure.Conflict, CodeRecovery,
			"该申请已复核或已失效，请刷新页面。如仍需重设，请街道社区办重新申请。")
	case (!d.Confirmed && why == "") || utf8.RuneCountInString(why) > 200:
		return r, procedure.Errorf(procedure.Invalid, CodeRecovery, "不同意的，请写明理由，最多 200 个字。")
	}

	r.Second = d.By
	r.Decided = d.At
	r.Confirmed = d.Confirmed
	r.Why = why
	if !d.Confirmed {
		r.Secret = ""
	}

	return r, nil
}
