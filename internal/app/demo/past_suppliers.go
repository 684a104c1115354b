package demo

import (
	"fmt"
	"net/http"
	"net/url"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
)

// The suppliers that have accounts.
var (
	careProvider  = contracts.Provider{Name: "示例-安康养老", Code: "52510100MJ0000018W"}
	otherProvider = contracts.Provider{Name: "示例-暖阳服务", Code: "91510100MA0000021N"}
)

func (p *player) registerSupplierStep(who contracts.Provider) func() error {
	return func() error {
		return p.supplierPost(apiclient.New(p.base), "/register", url.Values{
			"code":     {who.Code},
			"name":     {who.Name},
			"contact":  {who.Name + "联系人"},
			"phone":    {"13900" + who.Code[11:17]},
			"password": {Password},
			"again":    {Password},
		})
	}
}

// inquiryStep returns a step in which the given supplier signs in and sends an inquiry (询问) about the
// current purchase.
func (p *player) inquiryStep(who contracts.Provider, question string) func() error {
	return func() error {
		c := apiclient.New(p.base)
		if err := p.supplierPost(c, "/login", url.Values{"code": {who.Code}, "password": {Password}}); err != nil {
			return err
		}
		return p.supplierPost(c, "/cg/"+url.PathEscape(p.number)+"/letter", url.Values{
			"about":  {string(purchases.AboutQuestion)},
			"points": {question},
		})
	}
}

// supplierPost submits a form on the suppliers' pages, and does not load the page that follows.
func (p *player) supplierPost(c *apiclient.Client, path string, form url.Values) error {
	c.HTTP.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	if err := c.Post(p.ctx, "//gys"+path, apiclient.Form(form), nil); err != nil {
		return fmt.Errorf("供应商网页 %s：%w", path, err)
	}
	return nil
}
