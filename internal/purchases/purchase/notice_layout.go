package purchase

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/noticeformat"
	"gongzhi/rules"
)

// Lines returns the rows of a contact in a notice.
func (c Contact) Lines() blocks.Body {
	return blocks.Join(
		noticeformat.Field("联系人", oneLine(c.Name)),
		noticeformat.Field("联系电话", oneLine(c.Phone)),
		noticeformat.Field("联系地址", oneLine(c.Address)),
	)
}

func joinNonEmpty(separator string, texts ...string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(texts), func(t string) bool {
		return strings.TrimSpace(t) == ""
	}), separator)
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// inYuan formats fen as yuan with the unit. It returns "" for 0.
func inYuan(fen int64) string {
	if fen == 0 {
		return ""
	}
	return rules.Yuan(fen) + " 元"
}

// PagePath starts the path of a case's public page. Recorded notices name the page by its path; the origin is
// added on display.
const PagePath = "/gys/cg/"

// notice is a notice of a purchase that is being written.
type notice struct {
	noticeformat.Layout
	posted procedure.Posted
	form   Form
	state  State
	facts  noticeformat.NoticeFacts
}

// newNotice returns an empty notice to write, with the form parsed from raw and the state folded from the
// events before it.
func newNotice(posted procedure.Posted, raw []byte, before []procedure.Event) (*notice, error) {
	f, s, err := purchases.ParseAndFold[Form](raw, before, Fold)
	return &notice{posted: posted, form: f, state: s}, err
}

// projectNumber returns the project number, followed by the case's own number if that is another.
func (n *notice) projectNumber() string {
	own := n.state.Pinned.Case
	if number := n.form.ProjectNumber(own); number != own {
		return number + "（本件编号 " + own + "）"
	}
	if n.state.isRoundReported() {
		return "见采购代理机构发布的公告（本件编号 " + own + "）"
	}
	return own
}

func (n *notice) projectTitle() string { return oneLine(n.form.Title) }

func (n *notice) servicePeriodText() string { return n.form.From.Long() + "至 " + n.form.Until.Long() }

// placeRow returns the table row that names the communities where the service is given.
func (n *notice) placeRow() blocks.Body { return noticeformat.Field("服务地点", n.form.Served) }

func (n *notice) writeContacts() {
	c, a := n.form.Contact, n.form.Agency
	n.Section(
		"凡对本次公告内容提出询问，请按以下方式联系",
		blocks.Text("1. 采购人信息"),
		noticeformat.Field("名称", n.posted.Signed),
		noticeformat.Field("地址", oneLine(c.Address)),
		noticeformat.Field("联系方式", oneLine(c.Phone)),
		blocks.Text("2. 采购代理机构信息"),
		a.lines().Or(noticeformat.EmptySection),
		blocks.Text("3. 项目联系方式"),
		blocks.Join(noticeformat.Field("项目联系人", oneLine(c.Name)), noticeformat.Field("电话", oneLine(c.Phone))).
			Or(noticeformat.EmptySection),
	)
}

// lines returns the rows of a notice with the agency's name, address and phone.
func (a Agency) lines() blocks.Body {
	return blocks.Join(
		noticeformat.Field("名称", oneLine(a.Name)),
		noticeformat.Field("地址", oneLine(a.Address)),
		noticeformat.Field("联系方式", oneLine(a.Phone)),
	)
}

// awardWord returns the official word for winning: 中标 in a tender, otherwise 成交.
func (f Form) awardWord() string {
	if f.Channel == rules.Tender {
		return "中标"
	}
	return "成交"
}

// offerWord returns the official word for an offer: 投标 in a tender, otherwise 响应.
func (f Form) offerWord() string {
	if f.Channel == rules.Tender {
		return "投标"
	}
	return "响应"
}

// feeLine states the agency's fee and who pays it; empty if no fee is recorded.
func (f Form) feeLine() string {
	a := f.Agency
	switch {
	case a.Fee == 0:
		return ""
	case a.WinnerPays:
		return inYuan(a.Fee) + "，由" + f.awardWord() + "供应商支付"
	}
	return inYuan(a.Fee) + "，由采购人支付"
}
