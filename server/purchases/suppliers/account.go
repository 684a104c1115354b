package suppliers

import (
	"context"
	"crypto/rand"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/personal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/server/auth"
	"gongzhi/server/purchases/tenders"
	"gongzhi/server/rest"
)

// MaxRegistered is how many suppliers may register from one address within auth.LockFor. The people of one office
// share an address.
const MaxRegistered = 20

// MaxRegisteredDaily is how many suppliers may register from one address on a calendar day.
const MaxRegisteredDaily = 50

func registerPage(form rest.Form) supplierPage {
	return supplierPage{
		Show:     "register",
		Title:    "供应商注册",
		Form:     form,
		Personal: personal.CurrentNotice(personal.Supplier),
	}
}

func loginPage(form rest.Form) supplierPage {
	return supplierPage{Show: "login", Title: "供应商登录", Form: form}
}

// returnForm returns a form whose only field, cg, is the number of the purchase to which the visitor
// returns afterwards.
func returnForm(v supplierVisit) rest.Form {
	return rest.Form{Values: url.Values{"cg": {v.Query("cg")}}}
}

// redirectBack redirects to the purchase that the form remembers, or to the home page.
func redirectBack(form rest.Form) supplierPage {
	if number := form.Line("cg"); number != "" {
		return supplierPage{next: tenders.PublicPath(number)}
	}
	return supplierPage{next: tenders.SuppliersPath}
}

// showEmptyForm returns the handler that shows the page of a form before anything is typed.
func showEmptyForm(page func(rest.Form) supplierPage) supplierHandler {
	return func(_ context.Context, v supplierVisit) (supplierPage, error) { return page(returnForm(v)), nil }
}

// shownNoticeVersion returns the version of the privacy notice that the registration form showed, or 0 if the
// form does not say.
func shownNoticeVersion(form rest.Form) int {
	version, err := strconv.Atoi(form.Get("notice"))
	if err != nil {
		return 0
	}
	return personal.NoticeVersion(personal.Supplier, version).Version
}

// registerSupplier creates a supplier's account and signs it in. It limits the registrations from one network address.
func (s *Service) registerSupplier(ctx context.Context, visit supplierVisit) (supplierPage, error) {
	page := registerPage(visit.form)
	if err := s.Auth.MayHaveSession(visit.Request); err != nil {
		return page, err
	}

	who, err := bidding.Supplier{
		ID:      rand.Text(),
		Code:    visit.form.Get("code"),
		Name:    visit.form.Get("name"),
		Contact: visit.form.Get("contact"),
		Phone:   visit.form.Get("phone"),
		Mail:    visit.form.Get("mail"),
		At:      s.Clock.Now(),
		Notice:  shownNoticeVersion(visit.form),
	}.Check()
	if err != nil {
		return page, err
	}

	reached := notify.DefaultQuietHours()
	reached.Address = who.Mail
	if err := reached.Check(); err != nil {
		return page, err
	}

	password, err := readNewPassword(visit.form, who.Code)
	if err != nil {
		return page, err
	}
	allowed, err := s.Auth.Throttle(
		ctx,
		"register "+tenders.SuppliersPath,
		s.Proxies.Client(visit.Request),
		auth.LockFor,
		MaxRegistered,
	)
	if err != nil {
		return page, err
	}
	if !allowed {
		return page, rest.NewProblem(http.StatusTooManyRequests, "supplier.too_many",
			"同一网络地址连续注册不得超过 20 次，请 15 分钟后重试。").RetryIn(int(auth.LockFor.Seconds()))
	}

	today := calendar.DateOf(s.Clock.Engine()).String()
	allowed, err = s.Auth.Throttle(ctx, "register "+tenders.SuppliersPath+" "+today, s.Proxies.Client(visit.Request),
		24*time.Hour, MaxRegisteredDaily)
	if err != nil {
		return page, err
	}
	if !allowed {
		return page, rest.NewProblem(http.StatusTooManyRequests, "supplier.too_many",
			"同一网络地址每日最多注册 50 次。请更换网络，或次日重试。")
	}

	hash, err := s.Auth.Hash(ctx, password)
	if err != nil {
		return page, err
	}
	if err := s.Bidding.Store.AddSupplier(ctx, who, hash); err != nil {
		return page, err
	}

	return redirectBack(visit.form), s.signInSupplier(ctx, who, hash)
}

var errSupplierLogin = rest.NewProblem(http.StatusUnauthorized, "login.failed",
	"统一社会信用代码或密码不正确。密码被重设的，原密码已失效，请点击「忘记密码」。连续输错 5 次，15 分钟内将限制登录。")

// supplierLogin checks a supplier's credit code and password, and starts its session.
func (s *Service) supplierLogin(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page := loginPage(v.form)
	if err := s.Auth.MayHaveSession(v.Request); err != nil {
		return page, err
	}

	code, err := bidding.ReadCode(v.form.Get("code"))
	if err != nil {
		return page, err
	}
	who, hash, err := s.Bidding.Store.Supplier(ctx, code)
	if err != nil && procedure.AsError(err) == nil {
		return page, err
	}

	ok, err := s.Auth.IsPassword(ctx, tenders.SuppliersPath+" "+code, v.form.Get("password"), hash)
	if err != nil {
		return page, err
	}
	if !ok {
		return page, errSupplierLogin
	}

	return redirectBack(v.form), s.signInSupplier(ctx, who, hash)
}

func (s *Service) supplierLogout(ctx context.Context, _ supplierVisit) (supplierPage, error) {
	return supplierPage{next: tenders.SuppliersPath}, auth.SignOut(ctx)
}
