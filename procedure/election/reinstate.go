package election

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/procedure"
)

// A withdrawal or a death that LateLeave has recorded by mistake is taken back with the same amendment. That is possible while the
// person is on the latest ballot: counting it again then gives the true result.

// leftLate follows who can be reinstated, and puts back those whom an answer has reinstated.
func (h *history) leftLate(stage string, form Form) {
	switch stage {
	case EarlyLeave.Name: // the ballot is opened again without them
		h.reinstatable = nil
	case LateLeave.Name:
		back := except(h.reinstatable, form.Withdrawn)
		h.reinstatable = union(except(h.reinstatable, back), except(form.Withdrawn, h.withdrawn)...)
		h.withdrawn = except(h.withdrawn, back)
		for _, p := range form.People {
			if p.among(back) {
				h.standing = append(slices.Clone(h.standing), p)
			}
		}
	}
}

// enteredStage notes that another ballot is open.
func (h *history) enteredStage(e procedure.Event) error {
	var entered struct{ Stage string }
	err := json.Unmarshal(e.Data, &entered)
	h.counting = h.counting || entered.Stage == Count.Name
	if entered.Stage == Count.Name && h.called {
		h.reinstatable, h.called = nil, false
	}
	return err
}

// reinstate takes those whom the form reinstates off the lists of those who have left.
func (k *checker) reinstate(h history) {
	k.derive("reinstated", nil)
	back := k.form.Reinstated
	if len(back) == 0 {
		return
	}
	if wrong := except(back, h.reinstatable); len(wrong) > 0 {
		k.Block("election.reinstated", "reinstated", "%s的登记不能撤销：只能撤销在这里登记的，而且须在下一次投票以前；还没有发票的，请办理「发票前候选人变动」。可以撤销的：%s。此后对结果有异议的，请发起「选举结果申诉」",
			strings.Join(wrong, "、"), cmp.Or(strings.Join(h.reinstatable, "、"), "没有"))
		return
	}
	k.form.Died = except(k.form.Died, back)
	k.setLeft(except(k.form.Withdrawn, slices.Concat(back, k.form.Died)))
	retired := except(union(k.form.Retired, except(k.form.Withdrawn, h.withdrawn)...), back)
	if k.derive("retired", nil); len(retired) > 0 {
		k.derive("retired", retired)
	}
	k.Warn("election.reinstated", "reinstated", "%s的登记撤销以后，得票照常计入当选；已经公布的结果因此改变的，随即重新公布", strings.Join(back, "、"))
}
