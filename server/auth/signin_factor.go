package auth

import (
	"context"
	"net/http"
	"strconv"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// maxCodes is how many wrong codes in a row lock an account from all addresses, because six digits are few. Recovery
// codes still work then.
const maxCodes = 100

var (
	errCodeNeeded = rest.NewProblem(http.StatusUnauthorized, "login.code", "请输入手机上的动态口令。")
	errCodeWrong  = rest.NewProblem(http.StatusUnauthorized, "login.code_wrong",
		"动态口令不正确或已使用。请待手机上的 6 位数字更新后重新输入。")
	errFactorLost = procedure.Conflictf("factor.lost",
		"系统已更换密钥，您的动态口令已失效。请联系系统管理员清除后重新设置。")
)

// checkSecondFactor verifies and consumes the code of a user who has a second factor, and refuses an empty code.
// Other users pass.
func (s *Service) checkSecondFactor(ctx context.Context, user, code string) error {
	f, err := s.Logins.Factor(ctx, user)
	if err != nil || !f.On() {
		return err
	}
	if code == "" {
		return errCodeNeeded
	}
	return s.acceptCode(ctx, user, f, code)
}

// acceptCode verifies and consumes a TOTP or recovery code. Wrong TOTP codes count towards the lockout. It refuses
// all codes if f.Lost.
func (s *Service) acceptCode(ctx context.Context, user string, f record.Factor, code string) error {
	if f.Lost {
		return errFactorLost
	}

	code = normaliseCode(code)
	if len(code) == recoverySize { // too many to be guessed
		ok, err := s.Logins.UseRecoveryCode(ctx, user, code)
		if err == nil && !ok {
			err = errCodeWrong
		}
		return err
	}

	since := strconv.FormatInt(f.Since.UnixMicro(), 10) // a new factor begins without attempts
	account, pair := attemptKey(user, "", since), attemptKey(user, s.Proxies.Client(rest.RequestOf(ctx)), since)
	if err := s.countAttempt(ctx, account, pair, maxCodes); err != nil {
		return err
	}

	step, ok := findCodeStep(f.Secret, code, s.Clock.Engine())
	if !ok {
		return errCodeWrong
	}

	switch unused, err := s.Logins.UseTOTPStep(ctx, user, step); {
	case err != nil:
		return err
	case !unused:
		return errCodeWrong
	}

	return s.Logins.ClearLoginAttempts(ctx, account, pair)
}

func (s *Service) getOwnFactor(ctx context.Context, _ *rest.None) (*rest.Reply[FactorView], error) {
	f, err := s.Logins.Factor(ctx, access.From(ctx).User.ID)
	if err != nil {
		return nil, err
	}
	needed, err := s.needsFactor(ctx, access.From(ctx).Posts)
	v := FactorView{On: f.On(), Needed: needed, Recoveries: f.Recoveries}
	if f.On() {
		v.Since = new(s.Clock.Mapping().Case(f.Since))
	}
	return rest.Answer(v), err
}

// prepareFactor stores and returns a new TOTP secret, after re-authentication. It takes effect once startFactor has
// received a code for it.
func (s *Service) prepareFactor(ctx context.Context, _ *rest.None) (*rest.Reply[FactorOffer], error) {
	if err := s.RequireProof(ctx); err != nil {
		return nil, err
	}
	user, secret := access.From(ctx).User.ID, newSecret()
	return rest.Answer(FactorOffer{
		Key: secret,
		URL: secretURL(user, secret),
	}), s.Logins.PrepareFactor(ctx, user, secret)
}

// startFactor activates the prepared second factor if the code matches it, and returns new recovery codes. It ends
// the user's other sessions, which were made without it.
func (s *Service) startFactor(ctx context.Context, in *rest.Body[FactorCode]) (*rest.Reply[Recoveries], error) {
	user := access.From(ctx).User.ID
	f, err := s.Logins.Factor(ctx, user)
	if err != nil {
		return nil, err
	}

	step, ok := findCodeStep(f.Prepared, normaliseCode(in.Body.Code), s.Clock.Engine())
	codes := newRecoveryCodes()
	if ok {
		ok, err = s.Logins.StartFactor(ctx, user, f.Prepared, step, codes)
	}

	if err != nil {
		return nil, err
	}
	if !ok {
		return nil, procedure.Invalidf("factor.code",
			"动态口令不正确。请核对手机的时间是否准确，再输入手机上当前显示的 6 位数字。")
	}

	if _, err := s.endOtherSessions(ctx, nil); err != nil {
		return nil, err
	}
	return rest.Answer(Recoveries{Codes: codes}), s.updatePendingSetup(ctx)
}

// renewRecoveryCodes replaces the caller's recovery codes, after re-authentication.
func (s *Service) renewRecoveryCodes(ctx context.Context, _ *rest.None) (*rest.Reply[Recoveries], error) {
	if err := s.RequireProof(ctx); err != nil {
		return nil, err
	}
	f, err := s.Logins.Factor(ctx, access.From(ctx).User.ID)
	if err != nil {
		return nil, err
	}
	if !f.On() {
		return nil, procedure.Errorf(procedure.NotFound, "factor.none", "您尚未设置动态口令。")
	}
	codes := newRecoveryCodes()
	return rest.Answer(Recoveries{Codes: codes}), s.Logins.SetRecoveryCodes(ctx, access.From(ctx).User.ID, codes)
}

// dropFactor removes the caller's second factor, after re-authentication. It refuses if one of the caller's
// posts requires one.
func (s *Service) dropFactor(ctx context.Context, _ *rest.None) (*rest.Done, error) {
	who := access.From(ctx)
	needed, err := s.needsFactor(ctx, who.Posts)
	if err != nil {
		return nil, err
	}
	if needed {
		return nil, procedure.Conflictf("factor.needed", "您的岗位必须使用动态口令，不得停用。如更换手机，请重新设置。")
	}
	if err := s.RequireProof(ctx); err != nil {
		return nil, err
	}
	return &rest.Done{}, s.Logins.DropFactor(ctx, who.User.ID)
}
