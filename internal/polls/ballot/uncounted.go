package ballot

import (
	"slices"
	"strings"

	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file is about paper and door ballots that were handed in, but have no choice that counts.

// CountsSpoiled reports whether a signed ballot whose choice cannot be read is entered as an abstention.
func (t Terms) CountsSpoiled() bool { return !t.Has(polls.SpoiledBallotIsSetAside) }

// SpoiledRule tells voters what becomes of a ballot whose choice cannot be read.
func (t Terms) SpoiledRule() string {
	if t.CountsSpoiled() {
		return polls.SpoiledRuleText
	}
	return "多选、不选或涂改无法辨认的，为无效票。"
}

// Uncounted says why a voter who has handed in a ballot has none that counts. It reveals no choice.
type Uncounted string

// The values of Uncounted. It is empty for a voter whose ballot counts, and for one who has handed in none.
const (
	UncountedWaiting Uncounted = "waiting" // two entries do not agree yet
	UncountedAside   Uncounted = "aside"
)

// Label returns the state in Chinese, or "" if it is empty.
func (u Uncounted) Label() string {
	return map[Uncounted]string{UncountedWaiting: "已交票，待复录", UncountedAside: "已交票，未计入"}[u]
}

// Uncounted returns what the paper ballot means for a voter who has no ballot that counts.
func (s PaperBallot) Uncounted() Uncounted {
	switch {
	case s.Waiting():
		return UncountedWaiting
	case s.State == PaperAside && !s.IsOnlyMistyped():
		return UncountedAside
	}
	return ""
}

// UncountedWeight sums the voters who have handed in a ballot, and have none that counts.
type UncountedWeight struct {
	All    rules.Weight `json:"all" doc:"the weight of all these voters"`
	Signed rules.Weight `json:"signed" doc:"the weight of those among them who signed for a ballot or logged in"`
}

// SilentWord names the voters who have no ballot in the result. They include those whose ballot was set aside.
func (r Result) SilentWord() string {
	if r.SetAside > 0 {
		return "未表决或交票未计入"
	}
	return "未表决"
}

// AsideGround is why a ballot is set aside. None of them concerns the choice on it.
type AsideGround string

var asideGrounds = map[AsideGround]string{
	"unsigned":    "未签名",
	"late":        "截止后收到",
	"not_own":     "非本人或受托人签名",
	"unconfirmed": "未能按期由两人录入、确认",
}

// Explain returns the reason that is recorded: the ground in words, if there is one, and then the remark.
func (g AsideGround) Explain(remark string) string {
	parts := []string{asideGrounds[g], strings.TrimSpace(remark)}
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), "：")
}

// CheckAsideGround refuses to set a ballot aside without a ground if spoiled ballots count, because one person would
// otherwise decide who takes part.
func (t Terms) CheckAsideGround(g AsideGround) error {
	if t.CountsSpoiled() && asideGrounds[g] == "" {
		return refuse(procedure.Invalid, CodeSheet,
			"请选择不计入的事由。已签名的表决票多选、不选或无法辨认的，不得登记为不计入，请由两人分别按「弃权」录入。")
	}
	return nil
}
