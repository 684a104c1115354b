package notify

import (
	"encoding/json"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// A community that refuses work gets a receipt (回执), which is valid at once. This file has the messages which say
// that a receipt is no longer valid.

// tellReadersOfReceipt applies if a refusal of work is withdrawn or terminated. It tells everybody who has learnt of
// the receipt from a task or from the procedure's copy. They must not read that work need not be continued, since the
// end of a refusal means the opposite.
func (r *endReport) tellReadersOfReceipt() error {
	s := r.state
	if !s.Procedure.Refuses || s.Case.State == procedure.Completed {
		return nil
	}

	text := r.result + "，回执不再有效"
	if s.Case.State == procedure.Withdrawn {
		text = procedure.RefusalWithdrawn
	}
	r.tell(r.template, text, s.listInterrupted())
	r.tell(r.template, text, s.listContributors())

	copies, err := s.Earlier(procedure.CaseCopied)
	if err != nil {
		return err
	}
	for _, sent := range copies {
		var copied procedure.Copied
		if err := json.Unmarshal(sent.Data, &copied); err != nil {
			return err
		}
		if sent.Actor.IsSystem() {
			r.tell(r.template, text, []procedure.Holder{copied.To})
		}
	}
	return nil
}

// describeSettingAside returns a sentence with the reason for which a refusal of work was set aside, if e directly
// follows that decision. Otherwise it returns "".
func (s CaseState) describeSettingAside(e procedure.Event) (string, error) {
	if !s.Procedure.Refuses {
		return "", nil
	}
	decisions, err := s.Earlier(procedure.ReceiptSetAside)
	if err != nil || len(decisions) == 0 {
		return "", err
	}

	decision := decisions[0]
	if e.Seq < decision.Seq || e.At.Sub(decision.At) >= ownActWithin {
		return "", nil
	}

	var overruled procedure.Overruled
	if err := json.Unmarshal(decision.Data, &overruled); err != nil {
		return "", err
	}
	reason := decision.Note
	if overruled.Stage != "" {
		ruling, _ := s.lastAnswered(func(t record.Task) bool { return t.Stage == overruled.Stage })
		reason = ruling.Opinion
	}

	if strings.TrimSpace(reason) == "" {
		return reasonInCase, nil
	}
	return quoteReason(reason), nil
}
