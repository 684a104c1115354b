package suppliers

import (
	"context"
	"crypto/rand"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"gongzhi/internal/notify"
	"gongzhi/internal/platform/retry"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/server/auth"
	"gongzhi/server/purchases/tenders"
	"gongzhi/server/rest"
)

// A supplier that has forgotten its password gets a reset code: by mail or SMS if the installation sends any, otherwise
// from an official who has checked its credentials.
const (
	SentCodeLifetime  = 15 * time.Minute // the lifetime of a code sent by mail or SMS
	givenCodeLifetime = 24 * time.Hour   // the lifetime of a code that an official hands over
	MaxSentCodes      = 3                // the most codes sent to one account within auth.LockFor
	resetLength       = 12
)

// newResetCode returns a random code without the easily misread digits 0, 1, 8 and 9.
func newResetCode() string { return rand.Text()[:resetLength] }

func normalizeResetCode(typed string) string {
	return strings.ToUpper(strings.NewReplacer("-", "", " ", "", "－", "").Replace(typed))
}

func hyphenateCode(code string) string { return strings.Join(chunks(code), "-") }

func forgottenPasswordPage(form rest.Form) supplierPage {
	return supplierPage{Show: "forgotten", Title: "忘记密码", Form: form}
}

func newPasswordPage(form rest.Form) supplierPage {
	return supplierPage{Show: "password", Title: "设置新密码", Form: form}
}

// describeCodeChannels names in Chinese the channels over which reset codes can be sent, or returns "".
func (s *Service) describeCodeChannels() string {
	var ways []string
	if s.canSendOver(notify.Mail) {
		ways = append(ways, "邮箱")
	}
	if s.canSendOver(notify.SMS) {
		ways = append(ways, "手机")
	}
	return strings.Join(ways, "或")
}

func (s *Service) canSendOver(way notify.Channel) bool {
	return s.Post != nil && slices.Contains(s.Channels, way)
}

// requestResetCode sends a reset code to the supplier with the typed credit code, if mail or SMS is set up, and shows
// the new-password page. It limits the requests of each client, and finds the account in the background, so that all
// visitors get the same response at once.
func (s *Service) requestResetCode(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page := forgottenPasswordPage(v.form)
	code, err := bidding.ReadCode(v.form.Get("code"))
	if err != nil {
		return page, err
	}

	allowed, err := s.Auth.Throttle(ctx, "forgotten "+tenders.SuppliersPath, s.Proxies.Client(v.Request), auth.LockFor,
		MaxRegistered)
	if err != nil {
		return page, err
	}
	if !allowed {
		return page, rest.NewProblem(http.StatusTooManyRequests, "supplier.too_many",
			"申请过于频繁，请 15 分钟后重试。").RetryIn(int(auth.LockFor.Seconds()))
	}

	ways := s.describeCodeChannels()
	if ways != "" {
		ctx := context.WithoutCancel(ctx)
		s.RunInBackground(func() {
			ctx, cancel := context.WithTimeout(ctx, rest.RequestTimeout)
			defer cancel()
			if err := s.deliverResetCode(ctx, code); err != nil {
				s.Logger.WarnContext(ctx, "a code for a new password was not sent", "error", err)
			}
		})
	}

	next := newPasswordPage(v.form)
	next.Done = "如该单位已注册，重设码已发送至注册时填写的" + ways +
		"，15 分钟内有效。未收到的，请联系采购单位。"
	if ways == "" {
		next.Done = "请向采购单位领取重设码，并在下方填写。"
	}

	return next, nil
}

// deliverResetCode stores and sends a new reset code for the supplier whose credit code is code. It silently does
// nothing if there is no such account, the supplier cannot be reached, or it has recently got MaxSentCodes codes.
func (s *Service) deliverResetCode(ctx context.Context, code string) error {
	who, err := s.findSupplier(ctx, code)
	if err != nil {
		return err
	}
	if way, _ := s.channelTo(who); way == "" {
		return nil
	}

	allowed, err := s.Auth.Throttle(ctx, "code "+tenders.SuppliersPath+" "+who.ID, "", auth.LockFor, MaxSentCodes)
	if err != nil || !allowed {
		return err
	}
	secret := newResetCode()
	hash, err := s.Auth.Hash(ctx, secret)
	if err != nil {
		return err
	}

	err = s.Bidding.Store.SaveReset(ctx, who.ID, bidding.Reset{
		Code:  hash,
		Until: s.Clock.Engine().Add(SentCodeLifetime),
	})
	if err != nil {
		return err
	}

	// Only the hash of a code is stored, so this message cannot wait in the outbox. The supplier can ask for another.
	return s.sendToSupplier(ctx,
		rand.Text(),
		who,
		tenders.SuppliersPath,
		"设置新密码",
		"重设码 "+hyphenateCode(secret)+
			"，15 分钟内有效，用于设置“政府购买服务·供应商”网页的新密码。如非本人申请，请勿告知他人。",
	)
}

// channelTo returns the channel and address that reach a supplier: mail if possible, otherwise SMS, otherwise
// an empty channel.
func (s *Service) channelTo(who bidding.Supplier) (notify.Channel, notify.Choice) {
	switch {
	case s.canSendOver(notify.Mail) && who.Mail != "":
		return notify.Mail, notify.Choice{Address: who.Mail}
	case s.canSendOver(notify.SMS) && mobileNumber(who.Phone) != "":
		return notify.SMS, notify.Choice{Phone: mobileNumber(who.Phone)}
	}
	return "", notify.Choice{}
}

// sendToSupplier makes one attempt to mail or text a supplier, with id for deduplication. Lacking an address is a
// permanent error. A mail links to the page at path, if a public URL is configured.
func (s *Service) sendToSupplier(
	ctx context.Context, id string, who bidding.Supplier, path, subject, text string,
) error {
	way, choice := s.channelTo(who)
	if way == "" {
		return &retry.PermanentError{Reason: "无可用的邮箱或手机号"}
	}

	link := ""
	if s.PublicURL != "" {
		link = s.Tenders.PrintedOrigin() + path
	}

	return s.Post(ctx, way, notify.Parcel{
		ID:     id,
		At:     s.Clock.Now(),
		Person: notify.Person{Name: who.Contact},
		Choice: choice,
		Letter: notify.Letter{Subject: "供应商网页：" + subject, Text: text},
		Link:   link,
	})
}

// mobileNumber returns the 11 digits of a Chinese mobile number, or "" if phone is not one.
func mobileNumber(phone string) string {
	digits := strings.Map(func(r rune) rune {
		if r < '0' || r > '9' {
			return -1
		}
		return r
	}, phone)
	digits = strings.TrimPrefix(strings.TrimPrefix(digits, "0086"), "86")
	if len(digits) != 11 || digits[0] != '1' || digits[1] < '3' {
		return ""
	}
	return digits
}

// matchReset returns the reset that the typed reset code unlocks for the credit code code: a confirmed request, or a
// new unsaved one for a mailed or texted code. A wrong code gives errResetCode, always after two hash comparisons, so
// that timing reveals nothing.
func (s *Service) matchReset(
	ctx context.Context,
	who bidding.Supplier,
	code, typed string,
) (bidding.Recovery, error) {
	now := s.Clock.Engine()
	sent, given := bidding.Recovery{ID: rand.Text(), Code: code, At: s.Clock.Now()}, bidding.Recovery{}
	reset, err := s.Bidding.Store.Reset(ctx, who.ID)
	if err != nil {
		return sent, err
	}

	if now.Before(reset.Until) {
		sent.Secret = reset.Code
	}
	all, err := s.Bidding.Store.Recoveries(ctx, code)
	if err != nil {
		return sent, err
	}

	if i := slices.IndexFunc(all, func(r bidding.Recovery) bool { return r.State(now) == bidding.Approved }); i >= 0 {
		given = all[i]
	}

	for i, r := range []bidding.Recovery{given, sent} {
		ok, err := s.Auth.IsPassword(ctx, tenders.SuppliersPath+" reset "+strconv.Itoa(i)+" "+code, typed, r.Secret)
		if err != nil || ok {
			return r, err
		}
	}

	return sent, errResetCode
}

var errResetCode = rest.NewProblem(http.StatusUnauthorized, bidding.CodeReset,
	"统一社会信用代码或重设码不正确，或重设码已过期、尚未通过复核。连续输错 5 次，15 分钟内将限制重设密码。")

// renewPassword sets a new password in exchange for a reset code, and signs the supplier in. Its earlier sessions end.
func (s *Service) renewPassword(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page := newPasswordPage(v.form)
	if err := s.Auth.MayHaveSession(v.Request); err != nil {
		return page, err
	}

	code, err := bidding.ReadCode(v.form.Get("code"))
	if err != nil {
		return page, err
	}
	password, err := readNewPassword(v.form, code)
	if err != nil {
		return page, err
	}

	who, err := s.findSupplier(ctx, code)
	if err != nil {
		return page, err
	}
	reset, err := s.matchReset(ctx, who, code, normalizeResetCode(v.form.Get("reset")))
	if err != nil {
		return page, err
	}

	reset.Used = s.Clock.Now()
	hash, err := s.Auth.Hash(ctx, password)
	if err != nil {
		return page, err
	}
	if err := s.Bidding.Store.ResetPassword(ctx, reset, hash); err != nil {
		return page, err
	}

	return redirectBack(v.form), s.signInSupplier(ctx, who, hash)
}

// readNewPassword returns the form's new password, and refuses a weak or wrongly repeated one. code is the
// account's credit code.
func readNewPassword(form rest.Form, code string) (string, error) {
	password := form.Get("password")
	if err := auth.CheckPassword(code, password); err != nil {
		return "", err
	}
	if password != form.Get("again") {
		return "", procedure.Invalidf("password.differs", "两次输入的密码不一致，请重新输入。")
	}
	return password, nil
}
