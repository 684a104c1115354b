package purchase

import (
	"cmp"
	"context"
	"encoding/json"
	"reflect"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/planning"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file deals with the bidders as they are recorded at the opening, when the sealed offers are opened and each
// supplier's qualifications are checked. A firm is identified by its credit code (统一社会信用代码), the national
// registration number. Money is in fen, a hundredth of a yuan.

// Bidder is a supplier that has handed in an offer.
type Bidder struct {
	Name   string `json:"name"`
	Code   string `json:"code,omitempty"`   // 统一社会信用代码
	Price  int64  `json:"price,omitempty"`  // fen, as read out at the opening
	Passed bool   `json:"passed,omitempty"` // 资格审查
	Why    string `json:"why,omitempty"`    // why it did not pass
	// Members are the firms of a consortium, the lead first. Name and Code are then the lead's.
	Members []purchases.ConsortiumMember `json:"members,omitempty"`
}

func (b Bidder) firm() identity.Firm { return identity.Firm{Name: b.Name, Code: b.Code} }

func (f Form) bidderFirms() []identity.Firm {
	return slicex.Map(f.Bidders, Bidder.firm)
}

func onlineFirms(offers []purchases.OpenedOffer) []identity.Firm {
	return slicex.Map(offers, func(o purchases.OpenedOffer) identity.Firm {
		return identity.Firm{Name: o.Name, Code: o.Code}
	})
}

// firmOf returns the firm that made an offer, under the name recorded at the opening.
func (f Form) firmOf(o Offer) identity.Firm {
	ref := identity.Firm{Name: o.Name, Code: o.Code}
	if at := ref.Find(f.bidderFirms()); len(at) == 1 {
		b := f.Bidders[at[0]]
		ref = identity.Firm{Name: b.Name, Code: cmp.Or(b.Code, o.Code)}
	}
	ref.Code, _ = identity.CreditCode(ref.Code)
	return ref
}

// offerLabel names the supplier of an offer in the ranking and in notices.
func (f Form) offerLabel(o Offer) string {
	firm := f.firmOf(o)
	return f.bidderLabel(Bidder{Name: firm.Name, Code: firm.Code, Members: f.MembersOf(o)})
}

// bidderLabel returns Bidder.Label, followed by the credit code if another bidder has the same name.
func (f Form) bidderLabel(b Bidder) string {
	namesakes := slicex.Count(f.Bidders, func(other Bidder) bool { return identity.SameName(other.Label(), b.Label()) })
	if code, _ := identity.CreditCode(b.Code); namesakes > 1 && code != "" {
		return nameWithCode(identity.Firm{Name: b.Label(), Code: code})
	}
	return b.Label()
}

func nameWithCode(firm identity.Firm) string { return firm.Name + "（" + firm.Code + "）" }

// offerByLabel returns the offer whose offerLabel equals label. If there is none, it returns an Offer with only
// Name set, to label.
func (f Form) offerByLabel(label string) Offer {
	if i := slices.IndexFunc(f.Offers, func(o Offer) bool { return f.offerLabel(o) == label }); i >= 0 {
		return f.Offers[i]
	}
	return Offer{Name: label}
}

// TookPart reports whether a supplier is among the bidders recorded at the opening, alone or in a consortium.
func (f Form) TookPart(supplier identity.Firm) bool {
	return slices.ContainsFunc(f.Bidders, func(b Bidder) bool {
		return slices.ContainsFunc(b.firmAndMembers(), supplier.Same)
	})
}

// loadOffers sets c.Offered and c.Finals to the online offers and final prices. It uses the stored form, so that user
// input cannot move the opening.
func (i intake) loadOffers(ctx context.Context, _ Form, c *Context) (err error) {
	tender := c.Stored.tender(c.Tenders)
	if c.Offered, err = i.OpenedOffers(ctx, c.Case, tender); err != nil {
		return err
	}
	if last := tender.Last(); last != nil && len(last.Finals) > 0 {
		c.Finals.Rounds = last.Finals
		c.Finals.Prices, c.Finals.Sealed, err = i.FinalPrices(ctx, c.Case, tender)
	}
	return err
}

// openingProposals proposes the online and the counted offers as the list of bidders.
func (ch *checker) openingProposals() map[string]any {
	received := ch.receivedBidders()
	if len(received) == 0 {
		return nil
	}
	return map[string]any{"bidders": received}
}

// withRoundCleared sets to nil in derived, and so removes from the form, the fields that a round records from the count
// of paper offers to the evaluation report. It leaves the bidders alone.
func withRoundCleared(derived map[string]any) map[string]any {
	for _, field := range slices.Concat(Count.Asks, FinalCall.Asks, Evaluation.Asks, []string{
		"left_over", "final_round", "final_record",
	}) {
		derived = withValue(derived, field, nil)
	}
	return derived
}

// IsResent reports whether the finding f only objects to values that the server has removed from the stored form,
// either for a new round or at the opening. An API client that keeps its own copy of the form still sends those values.
func IsResent(f procedure.Finding, reached []string, stored, sent json.RawMessage) bool {
	fields, _ := jsontree.Decode(stored).(map[string]any)
	_, isOfRound := withRoundCleared(map[string]any{"bidders": nil})[f.Field]
	isCounted := slices.Contains(Count.Asks, f.Field) && slices.Contains(reached, Count.Name)
	isCleared := isOfRound && fields[f.Field] == nil && (isCounted || slices.Contains(reached, Again.Name))
	was, _ := Parse(stored) // a form that cannot be read has no bidders
	now, _ := Parse(sent)
	isUnopened := f.Field == "bidders" && len(was.Bidders) > 0 &&
		slices.EqualFunc(was.Bidders, now.Bidders, func(kept, b Bidder) bool {
			unpriced := Bidder{Name: b.Name, Code: b.Code, Members: b.Members, Passed: b.Passed, Why: b.Why}
			return reflect.DeepEqual(kept, b) || reflect.DeepEqual(kept, unpriced) ||
				reflect.DeepEqual(kept, Bidder{Name: b.Name, Code: b.Code, Members: b.Members})
		})
	return (f.Code == "form.fixed" || f.Code == "form.later") && (isCleared || isUnopened)
}

// deriveOpening completes the bidders in ch.form, and returns the fields to store. These are the bidders if they have
// changed, "left_over" if two suppliers suffice (see isLeftOver), and the nils of withRoundCleared.
func (ch *checker) deriveOpening() map[string]any {
	derived := withRoundCleared(nil)
	typed := ch.form.Bidders
	ch.completeBidders()
	ch.form.Bidders = ch.withoutUnopenedPrices()
	if !reflect.DeepEqual(typed, ch.form.Bidders) {
		derived["bidders"] = ch.form.Bidders
	}
	ch.form.LeftOver = ch.isLeftOver()
	if ch.form.LeftOver {
		derived["left_over"] = true
	}
	return derived
}

// checkOpening checks the opening record: its day, each bidder's qualification and online offer, and the
// number of suppliers.
func (ch *checker) checkOpening() {
	form := ch.form
	if ch.Today.Before(form.Open) {
		ch.Block("purchase.open_early", "bidders", "截止时间为%s，此前不得开启响应文件（%s）",
			form.Open.Long(), schedule.BasisOf(ch.Pack.Figures[planning.WindowFigure(form.Channel)].Source).Text)
	}
	ch.doubtOpenChallenges()

	isUnexamined := !slices.ContainsFunc(form.Bidders, func(b Bidder) bool {
		return b.Passed || strings.TrimSpace(b.Why) != ""
	})
	listed := make([]bool, len(ch.Offered))
	for i, b := range form.Bidders {
		ch.checkOpenedBidder(i, isUnexamined)
		if at, found := ch.compareWithOnlineOffer(b); found {
			listed[at] = true
		}
	}
	for i, firm := range onlineFirms(ch.Offered) {
		if !listed[i] {
			ch.Block("purchase.bidder_left_out", "bidders",
				"%s已递交响应文件，须登记；不合格的，请勿勾选「通过资格审查」", nameWithCode(firm))
		}
	}

	ch.checkSoleSupplier("bidders", form.countQualified(), "仅为已公示的供应商勾选「通过资格审查」")
	ch.checkNumberOfBidders(isUnexamined)
	if ch.bids().areOffersWithheld() && !form.hasTooFewToOpen(ch.rule) {
		ch.Warn(codeUnopened, "bidders", "网上递交的文件尚未开启。需查阅文件后再审查资格的，请先在办件页办理「%s」",
			Count.Title)
	}
	ch.checkPublishedSupplier()
}

// checkOpenedBidder checks the name, price and qualification of the bidder with the index i. isUnexamined says that no
// bidder's qualification is recorded yet.
func (ch *checker) checkOpenedBidder(i int, isUnexamined bool) {
	form := ch.form
	bidder := form.Bidders[i]
	ch.checkCreditCode("bidders", bidder.firm())
	if bidder.Price != 0 {
		ch.blockOnRuleError("bidders", rules.CheckMoney(bidder.Name+"的报价", bidder.Price))
	}

	name := ch.nameIncompleteRow(i, bidder.Name)
	if form.Channel == rules.Tender && bidder.Passed && bidder.Price == 0 && !ch.bids().hasOnlineOffer(bidder) {
		ch.Block("purchase.price_unrecorded", "bidders",
			"请登记开标时宣布的%s的报价，否则评审时无法核对（%s第四十一条、第四十二条）", name, lawTender)
	}
	if !bidder.Passed && strings.TrimSpace(bidder.Why) == "" && !isUnexamined {
		ch.Block("purchase.why_unqualified", "bidders",
			"%s合格的，请勾选「通过资格审查」；不合格的，请写明原因。原因须载入评审报告，并告知该供应商", name)
	}

	isKept := slices.ContainsFunc(ch.Stored.Bidders, func(old Bidder) bool { return reflect.DeepEqual(old, bidder) })
	if isKept && bidder.Price > 0 && !ch.IsRecheck && !ch.bids().hasOnlineOffer(bidder) {
		ch.Doubt("purchase.bidder_kept", "bidders",
			"第 %d 项与上次开标的登记内容完全相同，且本次未在网上递交文件。如也未递交纸质文件，请移除", i+1)
	}
	ch.checkConsortium(bidder)
	ch.checkQualification(i)
	ch.warnOfPriceOverLimit(bidder)

	twice := slices.ContainsFunc(form.Bidders[:i], func(o Bidder) bool {
		return o.firm().Same(bidder.firm()) && sameMembers(o.Members, bidder.Members)
	})
	if strings.TrimSpace(bidder.Name) == "" || twice {
		ch.Block("purchase.name", "bidders", "第 %d 项的名称未填写或重复；同名的供应商，请分别填写统一社会信用代码",
			i+1)
	}
}

// compareWithOnlineOffer returns the index of a bidder's online offer, and blocks a price that differs from it. If
// there is none, it warns of an offer under a similar name.
func (ch *checker) compareWithOnlineOffer(bidder Bidder) (at int, found bool) {
	if at, found = ch.findOnlineOffer("bidders", bidder.firm()); found {
		sealed := ch.Offered[at].Fen
		if bidder.Price != 0 && bidder.Price != sealed && !ch.bids().isSecondBid(bidder, ch.Offered[at]) {
			ch.Block("purchase.price", "bidders", "%s在网上递交的报价为 %s 元，请据此登记（%s第四十一条）",
				bidder.Name, rules.Yuan(sealed), lawTender)
		}
		return at, true
	}

	similar := slices.IndexFunc(ch.Offered, func(o purchases.OpenedOffer) bool {
		return identity.SimilarFirm(o.Name, bidder.Name)
	})
	if similar >= 0 && bidder.Code == "" {
		ch.Warn("purchase.similar", "bidders",
			"“%s”与网上递交的%s名称相近。属同一供应商的，仅登记一次；否则请填写统一社会信用代码",
			bidder.Name, ch.Offered[similar].Name)
	}
	return 0, false
}

// checkNumberOfBidders checks that enough suppliers have bid for the offers to be opened, and that enough qualify.
func (ch *checker) checkNumberOfBidders(isUnexamined bool) {
	form := ch.form
	switch err := form.checkEnoughSuppliers(ch.rule, ch.Pack, form.countQualified()); {
	case len(form.Bidders) == 0 && len(ch.Offered) > 0: // checkOpening reports each online offer as left out
	case len(form.Bidders) == 0:
		ch.Warn(rules.CodeSuppliers, "bidders",
			"尚未登记供应商。已收到纸质文件的，请逐家登记；确无供应商递交的，提交后即发布终止公告")
	case form.hasTooFewToOpen(ch.rule) && len(ch.Offered) > 0 && !ch.bids().areOffersWithheld():
		// A count has opened them.
		ch.Block("purchase.bidder_left_out", "bidders",
			"投标文件已开启，请列出全部供应商；清点有误的也须列出，并在未通过原因中写明")
	case form.hasTooFewToOpen(ch.rule):
		ch.Warn(
			codeUnopened,
			"bidders",
			"投标人仅 %d 家，不足 %d 家，不得开标（%s第四十一条）：文件不拆封，报价不登记，资格不审查，登记后即发布终止公告。"+
				"另有纸质文件的，请先在办件页办理「%s」",
			len(form.Bidders),
			ch.rule.Suppliers,
			lawTender,
			Count.Title,
		)
	case isUnexamined:
		ch.Block(rules.CodeSuppliers, "bidders",
			"请逐家登记：合格的勾选「通过资格审查」，不合格的写明原因。无合格供应商的，登记后重新采购")
	case err != nil:
		ch.Warn(rules.CodeSuppliers, "bidders", "%s", errorMessage(err))
	}
}

// checkPublishedSupplier blocks qualifying any supplier but the one named in the single-source notice.
func (ch *checker) checkPublishedSupplier() {
	f := ch.form
	for _, b := range f.Bidders {
		if b.Passed && f.Channel == rules.SoleSource && f.Sole.Supplier != "" &&
			!f.Sole.firm().Same(ch.bids().withOnlineOffer(b).firm()) {
			ch.Block("purchase.sole_source", "bidders",
				"公示的唯一供应商为%s，与%s不符。属同一供应商的，请按公示的名称填写；改向其他供应商采购的，请勿勾选「通过资格审查」，重新采购时另行公示",
				f.Sole.Supplier, b.Name)
		}
	}
}

// checkSoleSupplier blocks a single-source purchase with n > 1 suppliers. instead is the advice to the user.
func (ch *checker) checkSoleSupplier(field string, n int64, instead string) {
	if ch.form.Channel == rules.SoleSource && n > 1 {
		ch.Block("purchase.sole_source", field,
			"单一来源只能向一家供应商采购，当前有 %d 家（%s第三十一条）：请%s。确有多家能够承接的，请勿选择任何一家，终止采购后改用其他方式",
			n, lawBuy, instead)
	}
}

func (ch *checker) checkCreditCode(field string, firm identity.Firm) {
	if _, valid := identity.CreditCode(firm.Code); firm.Code != "" && !valid {
		ch.Block("purchase.code", field, "%s的统一社会信用代码有误，请对照营业执照或登记证书核对", firm.Name)
	}
}

// findOnlineOffer returns the index of firm's offer in ch.Offered. It adds a blocking finding if several match, or one
// under another name.
func (ch *checker) findOnlineOffer(field string, firm identity.Firm) (index int, found bool) {
	all := onlineFirms(ch.Offered)
	return ch.requireSingleMatch(field, firm, all, firm.Find(all))
}

// requireSingleMatch returns the only index in matches, which are indexes into among. It blocks several matches, and a
// match under another name; found is false for none or several.
func (ch *checker) requireSingleMatch(
	field string, firm identity.Firm, among []identity.Firm, matches []int,
) (index int, found bool) {
	switch {
	case len(matches) == 0:
		return 0, false
	case len(matches) > 1:
		ch.Block("purchase.ambiguous", field, "有 %d 家供应商的名称均为“%s”，请逐家填写统一社会信用代码",
			len(matches), firm.Name)
		return 0, false
	}
	if known := among[matches[0]]; !identity.SameName(known.Name, firm.Name) {
		ch.Block("purchase.code", field, "统一社会信用代码 %s 属于%s，与%s不符", known.Code, known.Name, firm.Name)
	}
	return matches[0], true
}

// receivedBidders returns a row for each online offer and each counted paper offer. If the content of an offer is
// withheld, its row only identifies the supplier.
func (ch *checker) receivedBidders() []Bidder {
	proposed := *ch
	proposed.form.Bidders = nil
	for _, o := range ch.Offered {
		proposed.form.Bidders = append(proposed.form.Bidders, Bidder{Name: o.Name, Code: o.Code, Price: o.Fen})
	}
	if !ch.bids().areOffersWithheld() {
		proposed.completeBidders()
	}
	return append(proposed.form.Bidders,
		slicex.Map(ch.OnPaper, func(name string) Bidder { return Bidder{Name: name} })...)
}

// bidReader finds what each bidder of a form has submitted, online or on paper. It adds no findings.
type bidReader struct {
	form    Form
	offered []purchases.OpenedOffer
	finals  Finals
}

// bids returns a reader of the form as it is now.
func (ch *checker) bids() bidReader {
	return bidReader{form: ch.form, offered: ch.Offered, finals: ch.Finals}
}

// withOnlineOffer returns b with the credit code and the price of its online offer, if it has one.
func (r bidReader) withOnlineOffer(b Bidder) Bidder {
	if at := b.firm().Find(onlineFirms(r.offered)); len(at) == 1 && !r.isSecondBid(b, r.offered[at[0]]) {
		b.Code, b.Price = r.offered[at[0]].Code, r.offered[at[0]].Fen
	}
	return b
}

// isLeftOver reports whether the form is an approved negotiation with the only two suppliers left from the failed
// tender before it (财政部令第74号 art. 27). Depending on how far that tender got, these are its bidders, its qualified
// bidders, or the suppliers whose bids were valid.
func (ch *checker) isLeftOver() bool {
	f := ch.form
	if f.Channel != rules.Negotiation || !rules.NamesApproval(f.Approval) || f.countQualified() != 2 ||
		len(ch.Rounds) < 2 {
		return false
	}

	failed := ch.Rounds[len(ch.Rounds)-2]
	// A round that was never opened has no form, so Parse fails.
	was, err := Parse(cmp.Or(failed.Evaluation, failed.Opening, &procedure.Moment{}).Form)
	if err != nil || was.Channel != rules.Tender {
		return false
	}

	left := was.qualifiedFirms()
	if was.hasTooFewToOpen(ch.rule) {
		left = was.bidderFirms()
	} else if failed.Evaluation != nil {
		left = slicex.Map(slices.DeleteFunc(slices.Clone(was.Offers), func(o Offer) bool { return o.Void }), was.firmOf)
	}

	isMissing := func(firm identity.Firm) bool { return len(firm.Find(f.qualifiedFirms())) == 0 }
	return len(left) == 2 && !slices.ContainsFunc(left, isMissing)
}

func (f Form) qualifiedFirms() []identity.Firm {
	return slicex.Map(slices.DeleteFunc(slices.Clone(f.Bidders), func(b Bidder) bool { return !b.Passed }), Bidder.firm)
}
