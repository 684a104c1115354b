package suppliers

import (
	"context"
	"slices"
	"time"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/server/purchases/tenders"
)

// This file traces a supplier's password resets and the offers that the account has submitted or withdrawn, so that
// misuse of a reset can be noticed.

// describeReset says who reset a password.
func describeReset(r bidding.Recovery) string {
	if r.By.User == "" {
		return "通过注册邮箱或手机收到的重设码设置新密码"
	}
	return r.UnitName + "的" + r.By.Name + "申请、" + r.Second.Name + "复核后重设密码"
}

// offerAct is a submission or a withdrawal.
type offerAct struct {
	tender tenderView
	round  int
	at     time.Time
	what   string
	print  string // the fingerprint of the offer
}

func (a offerAct) String() string {
	return tenders.PreciseTime(a.at) + " " + a.what + "，核对码 " + a.print[:8]
}

// offerActs returns a supplier's submissions and withdrawals of offers in some tenders, oldest first.
func (s *Service) offerActs(
	ctx context.Context,
	tenders []tenderView,
	supplier string,
) (acts []offerAct, err error) {
	var rounds []bidding.Round
	var of []tenderView
	for _, t := range tenders {
		for _, r := range t.rounds() {
			rounds, of = append(rounds, r), append(of, t)
		}
	}

	receipts, err := s.Bidding.Receipts(ctx, rounds, supplier)
	if err != nil {
		return nil, err
	}
	withdrawn, err := s.Bidding.Withdrawals(ctx, rounds, supplier)
	if err != nil {
		return nil, err
	}

	for i, r := range rounds {
		what := "递交"
		for _, f := range withdrawn[i] {
			acts = append(acts, offerAct{tender: of[i], round: r.No, at: f.At, what: what, print: f.Fingerprint})
			what = "重新递交，替换原文件"
			if !f.Replaced {
				acts, what = append(acts, offerAct{
					tender: of[i],
					round:  r.No,
					at:     f.Ended,
					what:   "撤回",
					print:  f.Fingerprint,
				}), "递交"
			}
		}
		if receipt, has := receipts[i]; has {
			acts = append(acts, offerAct{
				tender: of[i],
				round:  r.No,
				at:     receipt.At,
				what:   what,
				print:  receipt.Fingerprint,
			})
		}
	}

	slices.SortStableFunc(acts, func(a, b offerAct) int { return a.at.Compare(b.at) })
	return acts, nil
}

// ownReset is a reset as its supplier sees it.
type ownReset struct {
	At    string
	What  string
	Since []string // what was done with the account afterwards
}

// resetShownFor is how long every page warns a supplier of a reset.
const resetShownFor = 30 * 24 * time.Hour

// recentReset formats the time of a supplier's last password reset or request, or returns "" if none is
// within resetShownFor.
func (s *Service) recentReset(ctx context.Context, who *bidding.Supplier) (string, error) {
	all, err := s.Bidding.Store.Recoveries(ctx, who.Code)
	if len(all) == 0 || s.Clock.Now().Sub(all[len(all)-1].At) > resetShownFor {
		return "", err
	}
	return tenders.PreciseTime(all[len(all)-1].At), err
}

// ownResets lists a supplier's resets and reset requests, newest first. Each effective reset carries the offer
// submissions, withdrawals and mandate uploads that followed it, up to the next effective reset.
func (s *Service) ownResets(
	ctx context.Context, who *bidding.Supplier, mandates bidding.Mandates,
) (list []ownReset, err error) {
	all, err := s.Bidding.Store.Recoveries(ctx, who.Code)
	if err != nil || len(all) == 0 {
		return nil, err
	}

	views, err := s.listTenders(ctx, nil)
	if err := damage.Skip(ctx, err); err != nil {
		return nil, err
	}
	acts, err := s.offerActs(ctx, views, who.ID)
	if err != nil {
		return nil, err
	}

	var next time.Time
	for _, r := range slices.Backward(all) {
		from := r.Effective()
		if from.IsZero() {
			state := "未生效"
			if r.State(s.Clock.Engine()) == bidding.Requested {
				state = "待复核"
			}
			list = append(list, ownReset{
				At:   tenders.PreciseTime(r.At),
				What: r.UnitName + "的" + r.By.Name + "申请重设密码，" + state,
			})
			continue
		}

		v := ownReset{At: tenders.PreciseTime(from), What: describeReset(r)}
		follows := func(at time.Time) bool { return !at.Before(from) && (next.IsZero() || at.Before(next)) }
		for _, a := range acts {
			if follows(a.at) {
				v.Since = append(v.Since, a.tender.Number+"「"+a.tender.Title+"」："+a.String())
			}
		}

		for _, m := range mandates {
			if follows(m.At) {
				v.Since = append(v.Since, tenders.PreciseTime(m.At)+" 上传授权委托书")
			}
		}

		list, next = append(list, v), from
	}

	return list, nil
}

// OpenedReset is a reset of a supplier's password before the deadline of an opened round.
type OpenedReset struct {
	Supplier string    `json:"supplier"`
	Code     string    `json:"code" doc:"统一社会信用代码"`
	At       time.Time `json:"at"`
	What     string    `json:"what" doc:"a note on who reset the password"`
	Since    []string  `json:"since" doc:"the things that the account submitted, replaced or withdrew in this round afterwards"`
}

// RoundResets returns the password resets that took effect before an opened round's deadline: all those of its
// participants, and those that the buyer (unit) requested and that took effect during the round, which may have kept a
// supplier out. prints are the fingerprints of the offers submitted or withdrawn after a reset.
func (s *Service) RoundResets(
	ctx context.Context, unit string, t purchases.Tender, round bidding.Round,
) (list []OpenedReset, prints []string, err error) {
	all, err := s.Bidding.Store.Recoveries(ctx, "")
	if err != nil {
		return nil, nil, err
	}

	for _, r := range all {
		at := r.Effective()
		if at.IsZero() || !at.Before(round.Until) {
			continue
		}

		who, _, err := s.Bidding.Store.Supplier(ctx, r.Code)
		if err != nil {
			return nil, nil, err
		}
		acts, err := s.offerActs(ctx, []tenderView{{Tender: t, Number: round.Case}}, who.ID)
		if err != nil {
			return nil, nil, err
		}

		acts = slices.DeleteFunc(acts, func(a offerAct) bool { return a.round != round.No })
		if len(acts) == 0 && (r.By.Unit != unit || at.Before(t.Rounds[round.No-1].From)) {
			continue
		}

		v := OpenedReset{Supplier: who.Name, Code: who.Code, At: at, What: describeReset(r), Since: []string{}}
		for _, a := range acts {
			if !a.at.Before(at) {
				v.Since, prints = append(v.Since, a.String()), append(prints, a.print)
			}
		}

		list = append(list, v)
	}

	return list, prints, nil
}
