package suppliers

import (
	"cmp"
	"context"
	"crypto/rand"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// This file lets officials reset the password of a supplier's account. Whoever holds the account could change its
// sealed offers, so a second official must confirm every reset. That applies whether or not the supplier has an
// offer, so that the need for confirmation reveals nothing, and no official can obtain a reset code alone ahead of an
// offer.

// resetDeciderRoles returns the roles that decide a reset: the head of the requesting street, and the
// district's confirmers.
func resetDeciderRoles() []procedure.Role {
	return append([]procedure.Role{procedure.StreetHead}, access.Confirmers...)
}

// resetsListed is how many of the latest resets are listed.
const resetsListed = 100

// ResetCode is a code with which a supplier sets a new password. It is shown once.
type ResetCode struct {
	Code    string    `json:"code"`
	Until   time.Time `json:"until"`
	ID      string    `json:"id" doc:"the id of the request"`
	Pending bool      `json:"pending" doc:"the code works only after a second person has confirmed the request"`
}

// SupplierResetRequest names a supplier that is not in the buyer's list.
type SupplierResetRequest struct {
	Code string `json:"code" maxLength:"40" doc:"统一社会信用代码"`
}

// SupplierReset is a request to reset a supplier's password.
type SupplierReset struct {
	ID        string                `json:"id"`
	Code      string                `json:"code" doc:"统一社会信用代码"`
	Name      string                `json:"name,omitempty" doc:"the name of the supplier; withheld from a street that does not deal with it"`
	Contact   string                `json:"contact,omitempty" doc:"the supplier's contact person, as registered; only for whoever may decide, to check the request with the supplier"`
	Phone     string                `json:"phone,omitempty" doc:"the supplier's phone number, as registered; only for whoever may decide, to check the request with the supplier"`
	State     bidding.RecoveryState `json:"state" enum:"pending,confirmed,declined,used,expired"`
	At        time.Time             `json:"at"`
	By        string                `json:"by"`
	UnitName  string                `json:"unit_name"`
	Second    string                `json:"second,omitempty"`
	Why       string                `json:"why,omitempty"`
	MayDecide bool                  `json:"may_decide"`
	WhyNot    string                `json:"why_not,omitempty" doc:"the reason why the session cannot decide a pending request"`
}

// SupplierResetDecision is the second person's answer.
type SupplierResetDecision struct {
	Confirmed bool   `json:"confirmed"`
	Why       string `json:"why,omitempty" maxLength:"200" text:"lines" doc:"the reason for the decision; needed if the request is not confirmed"`
}

// isWithinUnit reports whether the unit with the code `unit` is the unit with the code `above`, or one
// of its descendants.
func isWithinUnit(units map[string]record.Unit, unit, above string) bool {
	return units[above].Path != "" && strings.HasPrefix(units[unit].Path, units[above].Path)
}

// requestResetByID requests a password reset for the supplier in.ID, who must have dealings with the user. The user
// acts in the first buyer's post whose street deals with the supplier, or else in the active post.
func (s *Service) requestResetByID(ctx context.Context, in *rest.IDPath) (*rest.Reply[ResetCode], error) {
	k, err := s.LoadDealtSupplier(ctx, in.ID)
	if err != nil {
		return nil, err
	}

	by := access.From(ctx).Actor()
	for _, seat := range access.From(ctx).Seats("") {
		if !slices.Contains(access.Buyers, seat.Post.Role) {
			continue
		}
		d, err := s.UnitDealings(ctx, seat.Post.Unit, k.ID)
		if err != nil {
			return nil, err
		}
		if d.dealsWith(k.ID) {
			by = seat.Actor
			break
		}
	}

	return s.requestReset(ctx, by, k.Code)
}

// requestResetByCode requests a password reset for a credit code. The response does not reveal whether the
// code has an account.
func (s *Service) requestResetByCode(
	ctx context.Context, in *rest.Body[SupplierResetRequest],
) (*rest.Reply[ResetCode], error) {
	code, err := bidding.ReadCode(in.Body.Code)
	if err != nil {
		return nil, err
	}
	return s.requestReset(ctx, access.From(ctx).Actor(), code)
}

// requestReset stores a request to reset the password of the credit code code, voids the street's pending requests
// for it, and notifies the supplier and the deciders. It returns the reset code, which works only after a second
// person has confirmed.
func (s *Service) requestReset(
	ctx context.Context,
	by procedure.Actor,
	code string,
) (*rest.Reply[ResetCode], error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	secret := newResetCode()
	r := bidding.Recovery{
		ID:       rand.Text(),
		Code:     code,
		Until:    s.Clock.Engine().Add(givenCodeLifetime),
		At:       s.Clock.Now(),
		By:       by,
		UnitName: units[by.Unit].Name,
	}
	if r.Secret, err = s.Auth.Hash(ctx, secret); err != nil {
		return nil, err
	}

	_, known, err := s.resetSubject(ctx, r)
	if err != nil {
		return nil, err
	}
	if err := s.Bidding.Store.RequestRecovery(ctx, r); err != nil {
		return nil, err
	}

	s.notifyOfReset(ctx, r)
	return rest.Answer(ResetCode{
		Code:    hyphenateCode(secret),
		Until:   r.At.Add(givenCodeLifetime),
		ID:      r.ID,
		Pending: true,
	}), s.notifyResetDeciders(ctx, r, units[by.Unit].District, known)
}

// findSupplier returns the supplier with a credit code, or the zero value if there is no such account.
func (s *Service) findSupplier(ctx context.Context, code string) (bidding.Supplier, error) {
	who, _, err := s.Bidding.Store.Supplier(ctx, code)
	if procedure.AsError(err) != nil {
		return bidding.Supplier{}, nil
	}
	return who, err
}

// resetSubject returns the supplier whose password r resets (zero without an account), and whether r's
// street deals with it.
func (s *Service) resetSubject(
	ctx context.Context,
	r bidding.Recovery,
) (who bidding.Supplier, known bool, err error) {
	if who, err = s.findSupplier(ctx, r.Code); err != nil {
		return who, false, err
	}
	d, err := s.UnitDealings(ctx, r.By.Unit, who.ID)
	return who, d.dealsWith(who.ID), err
}

// withResetSeat activates the user's post for the reset request r: a confirmer in its district, else the head of its
// street, else a buyer there. concerned is false if the user holds none of these.
func withResetSeat(
	ctx context.Context, units map[string]record.Unit, r bidding.Recovery,
) (_ context.Context, concerned bool) {
	for _, roles := range [][]procedure.Role{access.Confirmers, {procedure.StreetHead}, access.Buyers} {
		match := func(p record.Post) bool {
			area := p.Unit
			if slices.Contains(access.Confirmers, p.Role) {
				area = cmp.Or(units[p.Unit].District, p.Unit)
			}
			return slices.Contains(roles, p.Role) && isWithinUnit(units, r.By.Unit, area)
		}
		if in := access.Prefer(ctx, match); match(access.From(in).Active) {
			return in, true
		}
	}
	return ctx, false
}

// checkResetDecider returns why the user's active post may not decide r, or nil. known says that r's street deals
// with the supplier.
func checkResetDecider(ctx context.Context, r bidding.Recovery, known bool) *procedure.Error {
	who := access.From(ctx)
	switch {
	case slices.Contains(access.Confirmers, who.Active.Role) && who.User.ID != r.By.User:
		return nil
	case !known:
		return procedure.Errorf(procedure.Forbidden, bidding.CodeSecond,
			"该单位与本街道尚无业务往来，须由区运行监控或督查岗位的其他人员复核。")
	case who.Active.Role != procedure.StreetHead || who.User.ID == r.By.User:
		return procedure.Errorf(procedure.Forbidden, bidding.CodeSecond,
			"须由申请人以外的街道负责人，或区运行监控、督查岗位人员复核。")
	}
	return nil
}

// viewReset formats a reset request. Only a user who may decide a pending request sees the supplier's contact. The name
// is shown to that user and to a street that deals with the supplier; once the request is not pending, only to a
// confirmer who did not request it.
func (s *Service) viewReset(ctx context.Context, r bidding.Recovery) (SupplierReset, error) {
	v := SupplierReset{
		ID:       r.ID,
		Code:     r.Code,
		State:    r.State(s.Clock.Engine()),
		At:       r.At,
		By:       r.By.Name,
		UnitName: r.UnitName,
		Second:   r.Second.Name,
		Why:      r.Why,
	}
	if v.State != bidding.Requested {
		if checkResetDecider(ctx, r, false) != nil {
			return v, nil
		}
		who, err := s.findSupplier(ctx, r.Code)
		v.Name = who.Name
		return v, err
	}

	who, known, err := s.resetSubject(ctx, r)
	no := checkResetDecider(ctx, r, known)
	v.MayDecide = no == nil
	if !v.MayDecide {
		v.WhyNot = no.Message
	}
	if known || v.MayDecide {
		v.Name = who.Name
	}
	if v.MayDecide {
		v.Contact, v.Phone = who.Contact, who.Phone
	}

	return v, err
}

// listResets lists the latest resetsListed password reset requests of the user's street or district, newest first.
func (s *Service) listResets(ctx context.Context, _ *rest.None) (*rest.Reply[[]SupplierReset], error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	all, err := s.Bidding.Store.Recoveries(ctx, "")
	if err != nil {
		return nil, err
	}

	list := []SupplierReset{}
	for _, r := range slices.Backward(all) {
		if ctx, concerned := withResetSeat(ctx, units, r); concerned && len(list) < resetsListed {
			v, err := s.viewReset(ctx, r)
			if err != nil {
				return nil, err
			}
			list = append(list, v)
		}
	}

	return rest.Answer(list), nil
}

// decideReset records the second person's decision on a reset. Confirming voids the supplier's password and
// sessions, and notifies it.
func (s *Service) decideReset(
	ctx context.Context, in *rest.IDBody[SupplierResetDecision],
) (*rest.Reply[SupplierReset], error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	all, err := s.Bidding.Store.Recoveries(ctx, "")
	if err != nil {
		return nil, err
	}
	r := slicex.First(all, func(r bidding.Recovery) bool { return r.ID == in.ID })
	ctx, concerned := withResetSeat(ctx, units, r)
	if !concerned {
		return nil, procedure.Errorf(procedure.NotFound, bidding.CodeNoRecovery, "未找到该申请。")
	}

	who, known, err := s.resetSubject(ctx, r)
	if err != nil {
		return nil, err
	}
	if no := checkResetDecider(ctx, r, known); no != nil {
		return nil, no
	}

	var unusable string
	if in.Body.Confirmed {
		if err := s.checkResetConfirmation(ctx, units, r, who, known); err != nil {
			return nil, err
		}
		if unusable, err = s.Auth.Hash(ctx, rand.Text()); err != nil {
			return nil, err
		}
	}

	d := bidding.Decision{
		By:        access.From(ctx).Actor(),
		At:        s.Clock.Now(),
		Confirmed: in.Body.Confirmed,
		Why:       in.Body.Why,
	}
	if r, err = s.Bidding.Store.DecideRecovery(ctx, r, d, s.Clock.Engine(), unusable); err != nil {
		return nil, err
	}

	if r.Confirmed {
		s.notifyOfReset(ctx, r)
	}
	return rest.ReplyOf(s.viewReset(ctx, r))
}

// checkResetConfirmation refuses to confirm a reset unless the user has just re-authenticated and is independent of the
// requester. If the street has no dealings with the supplier (known is false), the reset must also pass
// checkResetWithoutDealings.
func (s *Service) checkResetConfirmation(
	ctx context.Context, units map[string]record.Unit, r bidding.Recovery, who bidding.Supplier, known bool,
) error {
	if !known {
		if err := s.checkResetWithoutDealings(ctx, units, r, who); err != nil {
			return err
		}
	}
	if err := s.Auth.RequireProof(ctx); err != nil {
		return err
	}
	return s.Access.RequireTwoPeople(ctx, access.Step{Title: "重设供应商的密码", Unit: r.By.Unit},
		record.Act{User: r.By.User, At: r.At})
}

// checkResetWithoutDealings checks a reset that a street requests for a supplier unknown to it. It refuses if the
// supplier has no account, has dealings with another street, or has submitted offers only in other districts.
func (s *Service) checkResetWithoutDealings(
	ctx context.Context, units map[string]record.Unit, r bidding.Recovery, who bidding.Supplier,
) error {
	if who.ID == "" {
		return procedure.Conflictf(bidding.CodeArea, "该统一社会信用代码尚未注册。请点击「不同意」，并告知对方直接注册。")
	}

	all, err := s.listTenders(ctx, nil)
	if err != nil {
		return err
	}
	streets, err := s.dealingsByStreet(ctx, all, who.ID)
	if err != nil {
		return err
	}
	if len(streets) > 0 {
		unit := slices.Min(slices.Collect(maps.Keys(streets)))
		return procedure.Conflictf(bidding.CodeArea,
			"该单位与%s有业务往来，须由该街道提出申请。请点击「不同意」，并告知对方前往该街道办理。", units[unit].Name)
	}

	acts, err := s.offerActs(ctx, all, who.ID)
	if err != nil {
		return err
	}

	if len(acts) > 0 && !slices.ContainsFunc(acts, func(a offerAct) bool {
		return units[a.tender.unit].District == units[r.By.Unit].District
	}) {
		return procedure.Conflictf(bidding.CodeArea,
			"该单位不属于本区受理范围。请点击「不同意」，并告知对方联系其所参加项目的采购单位。")
	}

	return nil
}
